#!/bin/sh
# Prints a report of the last night. The default is the HTML page:
#
#   sh last-night.sh > last-night.html
#   sh last-night.sh diff.txt
#
# No running Pod mounts the volume of the reports. So this script starts the Job of the CronJob with another command, reads
# the file and deletes the Job. NAMESPACE and CRON_JOB name the CronJob. The default of both is kubefault.
set -eu

file=${1:-report.html}
namespace=${NAMESPACE:-kubefault}
cron_job=${CRON_JOB:-kubefault}
job=$cron_job-reader-$$

remove() { kubectl -n "$namespace" delete job "$job" --ignore-not-found --wait=false >&2; }
trap remove EXIT
trap 'exit 130' INT TERM

container=/spec/template/spec/containers/0
kubectl -n "$namespace" create job "$job" --from="cronjob/$cron_job" --dry-run=client -o json |
  kubectl patch --local -f - --type=json -o json -p "[
    {\"op\": \"add\", \"path\": \"$container/command\", \"value\": [\"sleep\", \"300\"]},
    {\"op\": \"add\", \"path\": \"$container/args\", \"value\": []}
  ]" |
  kubectl create -f - >&2
kubectl -n "$namespace" wait pod --for=condition=Ready -l "job-name=$job" --timeout=2m >&2

# The names of the folders are times, so that the last name is the last night.
kubectl -n "$namespace" exec "job/$job" -- sh -c '
  for folder in /reports/????-??-??T??-??-??Z; do night=$folder; done
  if ! [ -d "$night" ]; then echo "no night is complete yet" >&2; exit 1; fi
  cat "$night/$1"' sh "$file"
