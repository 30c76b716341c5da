# .github/workflows/promotion.yaml of a repository that promotes a cluster: staging is examined, then production may follow.
name: promotion
on:
  workflow_dispatch:
permissions: {}
concurrency:
  group: promotion
  cancel-in-progress: false
jobs:
  staging:
    runs-on: ubuntu-24.04
    # Above what --settle waits for.
    timeout-minutes: 30
    environment: staging
    permissions:
      contents: read
      # For upload-sarif, and for nothing else.
      security-events: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Credentials of the cluster
        env:
          # That of a ServiceAccount with the rights of `kubefault rbac`: it reads, and no more.
          KUBECONFIG_OF_STAGING: ${{ secrets.KUBECONFIG_OF_STAGING }}
        run: |
          umask 077
          printf '%s' "$KUBECONFIG_OF_STAGING" > "$RUNNER_TEMP/kubeconfig"
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
      - id: gate
        # Replace OWNER/kubefault with the repository from which you got kubefault.
        uses: OWNER/kubefault/pipelines/github@v0.2.0
        with:
          profile: all
      # A gate that blocks is when its reports are wanted.
      - if: always() && steps.gate.outputs.sarif != ''
        uses: github/codeql-action/upload-sarif@v4
        with:
          sarif_file: ${{ steps.gate.outputs.sarif }}
          category: kubefault-staging
      - if: always() && steps.gate.outputs.json != ''
        uses: actions/upload-artifact@v5
        with:
          name: kubefault-${{ github.run_attempt }}
          path: kubefault-reports
  production:
    needs: staging
    runs-on: ubuntu-24.04
    environment: production
    steps:
      - run: echo "promote here"
