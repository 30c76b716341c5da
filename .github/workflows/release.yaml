# A tag such as v0.2.0 becomes a draft release. See docs/releasing.md.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yaml
  archive:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      # With CRLF, the scripts in the archive would not run.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: '22'
          package-manager-cache: false
      - run: npm ci
      - run: npm run release -- --out release --repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - name: The archive has the version of the tag, and blocks on the example
        run: |
          mkdir unpacked
          tar -xzf release/kubefault-"${GITHUB_REF_NAME#v}"-*.tar.gz -C unpacked --strip-components=1
          code=0
          unpacked/kubefault run --snapshot clusters/examples/staging.tar.gz -A || code=$?
          test "$code" -eq 1
      - uses: actions/upload-artifact@v5
        with:
          name: archive-${{ matrix.runner }}
          path: release/*.tar.gz
  publish:
    needs: [test, archive]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: '22'
          package-manager-cache: false
      - uses: actions/download-artifact@v5
        with:
          pattern: archive-*
          path: release
          merge-multiple: true
      - run: npm ci
      - name: Add the package, the chart, the SBOM, and the checksums of all archives
        run: npm run release -- --out release --repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" release/* --draft --verify-tag --title "kubefault ${GITHUB_REF_NAME#v}"
