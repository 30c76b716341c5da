# The gate of kubefault %version%. To gate a promotion, call this workflow from a job that the promotion needs:
#   gate: { uses: ./.github/workflows/kubefault.yaml, secrets: inherit }
name: kubefault
on:
  workflow_dispatch:
  workflow_call:
    secrets:
      KUBECONFIG_OF_STAGING:
        required: true
permissions:
  contents: read
jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Install kubefault
        shell: bash
        env:
          ARCHIVE_OF_KUBEFAULT: ${{ vars.ARCHIVE_OF_KUBEFAULT }}
        run: |
          %install%
      - name: Examine the cluster
        env:
          KUBECONFIG_OF_STAGING: ${{ secrets.KUBECONFIG_OF_STAGING }}
        run: |
          umask 077
          printf '%s' "${KUBECONFIG_OF_STAGING:?expected a kubeconfig in this secret}" > "$RUNNER_TEMP/kubeconfig"
          mkdir -p kubefault-reports
          %program% run --kubeconfig "$RUNNER_TEMP/kubeconfig" -r github -r console \
            -r json=kubefault-reports/report.json -r html=kubefault-reports/report.html -r markdown=kubefault-reports/report.md
      - if: always() && hashFiles('kubefault-reports/report.md') != ''
        run: cat kubefault-reports/report.md >> "$GITHUB_STEP_SUMMARY"
      - if: always()
        uses: actions/upload-artifact@v5
        with:
          name: kubefault-${{ github.run_attempt }}
          path: kubefault-reports
          if-no-files-found: ignore
