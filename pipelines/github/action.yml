# A step that examines a cluster, with the exit code of kubefault: 0 nothing blocks, 1 a finding blocks, 2 usage or configuration,
# 3 could not tell. Needs Node 20.19 or newer, which GitHub's runners have, and credentials that an earlier step has put in place.
name: kubefault
description: Examine a Kubernetes cluster, and say whether it may be promoted
author: kubefault
branding:
  icon: shield
  color: blue
inputs:
  kubeconfig:
    description: 'A kubeconfig file. Default: KUBECONFIG, ~/.kube/config'
  context:
    description: 'Context of the kubeconfig. Several, with commas between them: several clusters'
  snapshot:
    description: A recording, in place of a cluster
  kind-cluster:
    description: The name of a kind cluster on this runner, or the kind configuration of a new cluster for this step
  profile:
    description: platform, workloads or all
  fail-on:
    description: 'The lowest severity that blocks: critical, high, medium, low or never'
  config:
    description: 'A configuration file. Default: kubefault.config.* upwards from the working directory'
  baseline:
    description: 'The JSON report of an earlier run: only what is new since then blocks'
  settle:
    description: 'How long young problems are waited for, such as 10m'
  reports:
    description: Folder that the reports are written to
    default: kubefault-reports
  version:
    description: "Default: the kubefault of this action. path: the kubefault on the PATH. A version: the package in your npm registry"
outputs:
  exit:
    description: The exit code of kubefault
    value: ${{ steps.kubefault.outputs.exit }}
  verdict:
    description: 'pass (0), blocked (1), could-not-tell (3), or error: there is no verdict'
    value: ${{ steps.kubefault.outputs.verdict }}
  json:
    description: Path of the JSON report, the one to keep. This and the others are empty where there is none
    value: ${{ steps.kubefault.outputs.json }}
  sarif:
    description: Path of the SARIF report
    value: ${{ steps.kubefault.outputs.sarif }}
  junit:
    description: Path of the JUnit report
    value: ${{ steps.kubefault.outputs.junit }}
  markdown:
    description: Path of the Markdown report, which the summary of the job shows as well
    value: ${{ steps.kubefault.outputs.markdown }}
runs:
  using: composite
  steps:
    - id: kubefault
      shell: bash
      # Inputs come as variables only: what a branch or an issue is called must never become a command.
      env:
        INPUT_KUBECONFIG: ${{ inputs.kubeconfig }}
        INPUT_CONTEXT: ${{ inputs.context }}
        INPUT_SNAPSHOT: ${{ inputs.snapshot }}
        INPUT_KIND_CLUSTER: ${{ inputs.kind-cluster }}
        INPUT_PROFILE: ${{ inputs.profile }}
        INPUT_FAIL_ON: ${{ inputs.fail-on }}
        INPUT_CONFIG: ${{ inputs.config }}
        INPUT_BASELINE: ${{ inputs.baseline }}
        INPUT_SETTLE: ${{ inputs.settle }}
        INPUT_REPORTS: ${{ inputs.reports }}
        INPUT_VERSION: ${{ inputs.version }}
      run: bash "$GITHUB_ACTION_PATH/run.sh"
