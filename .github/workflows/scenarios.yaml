# Every scenario on the published node images of the supported minors: nightly, and when a scenario changes.
name: scenarios
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
  pull_request:
    paths: ['checks/**', 'clusters/**', 'src/scenarios/**']
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  contracts:
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: '22'
          cache: npm
      - run: npm ci
      - name: Try every reason for every gap
        run: npx kubefault verify
      - run: npm run mutations -- --sample 1000 --seed "$GITHUB_RUN_NUMBER"
  scenarios:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        # Those of the kind release that is installed: https://github.com/kubernetes-sigs/kind/releases
        kubernetes: [v1.35.0, v1.34.3, v1.33.7, v1.32.11]
    env:
      KIND: v0.31.0
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: '22'
          cache: npm
      - name: Install kind
        run: go install "sigs.k8s.io/kind@$KIND" && echo "$(go env GOPATH)/bin" >> "$GITHUB_PATH"
      - name: Make room for several nodes
        run: sudo sysctl fs.inotify.max_user_instances=1024 fs.inotify.max_user_watches=1048576
      - run: npm ci && npm run build
      - name: Break clusters
        env:
          IMAGE: kindest/node:${{ matrix.kubernetes }}
          # A pull request runs the scenarios that it changes. The nightly run has all scenarios.
          SINCE: ${{ github.event_name == 'pull_request' && github.event.pull_request.base.sha || '' }}
        run: |
          node dist/src/cli/main.js scenario run --no-config --grace 0s --together 8 --image "$IMAGE" \
            ${SINCE:+--changed "$SINCE"} --markdown matrix.md --json matrix.json
      - if: always()
        run: if [ -f matrix.md ]; then cat matrix.md >> "$GITHUB_STEP_SUMMARY"; fi
      - if: always()
        uses: actions/upload-artifact@v5
        with:
          name: matrix-${{ matrix.kubernetes }}
          path: matrix.json
          if-no-files-found: ignore
