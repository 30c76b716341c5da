#!/bin/sh
# The gate of kubefault %version%. Examines the cluster of KUBECONFIG. Arguments go to `kubefault run`.
# Exit codes: 0 nothing blocks, 1 a finding blocks, 2 wrong command or configuration, 3 could not tell.
set -eu
%install%
mkdir -p kubefault-reports
exec %program% run -r console \
  -r json=kubefault-reports/report.json -r html=kubefault-reports/report.html -r junit=kubefault-reports/junit.xml "$@"
