import { journalMarks, journalName } from '../../sources/recording/script-recording-format.ts';
import { knownGroups, maxLogs, type Request, type ScriptParts } from './requests.ts';

/** Writes a text as one word of a shell. */
const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;

/** Calls the function `ask` of the script. The function fails if the API server gives no answer. */
const ask = ({ file, path }: Pick<Request, 'file' | 'path'>): string => `ask ${quoted(file)} ${quoted(path)}`;

/**
 * The code for one request. If the API server refuses the request, the code asks for the lists of single namespaces.
 */
const codeFor = (request: Request): string =>
  request.perNamespace.length === 0
    ? ask(request)
    : `${ask(request)} || {\n${request.perNamespace.map(list => `  ${ask(list)}`).join('\n')}\n}`;

/** The script for a POSIX shell. */
export const shScript = (
  requests: readonly Request[],
  { hasLogs, hasCustomKinds, namespaces }: ScriptParts,
): string => `#!/bin/sh
# Records a Kubernetes cluster with kubectl. Usage: sh record.sh [FOLDER]
# Examine the folder on any machine: kubefault run --snapshot FOLDER
#
# NOTHING IS REDACTED. The folder contains ConfigMaps, environment variables and logs as they are.
# Create a redacted recording before you share anything: kubefault snapshot create redacted.tar.gz --snapshot FOLDER
#
# KUBECTL is the command to run, with its flags: KUBECTL='kubectl --context staging' sh record.sh
set -u
umask 077
KUBECTL=\${KUBECTL:-kubectl}
folder=\${1:-kubefault-recording}
if ! $KUBECTL version > /dev/null; then
  echo "Nothing was recorded: '$KUBECTL version' failed." >&2
  exit 1
fi
mkdir "$folder" && cd "$folder" || exit 1

# ask FILE PATH writes what the API server answers, and how kubectl ended.
ask() {
  mkdir -p "$(dirname "$1")"
  $KUBECTL get --raw "$2" < /dev/null > "$1" 2> "$1.error"
  code=$?
  printf '%s\\t%s\\n' "$code" "$1" >> ${journalName}
  return "$code"
}

printf '${journalMarks.first.replace('\t', '\\t')}\\n' > ${journalName}
${requests.map(codeFor).join('\n')}
${hasCustomKinds ? codeForCustomKinds(namespaces) : ''}
${hasLogs ? codeForLogs(namespaces) : ''}
printf '${journalMarks.last.replace('\t', '\\t')}%s\\n' "$(date -u +%Y-%m-%dT%H:%M:%SZ)" >> ${journalName}
echo "Recorded in $folder. Nothing in the folder is redacted."
`;

/** A template for kubectl. It prints `plural group version scope` for each served version, and marks the storage version. */
const definitionsTemplate =
  '{{range .items}}{{$spec := .spec}}{{range .spec.versions}}{{if .served}}{{$spec.names.plural}} {{$spec.group}} {{.name}} {{$spec.scope}} {{.storage}}{{"\\n"}}{{end}}{{end}}{{end}}';

const codeForCustomKinds = (namespaces: readonly string[]): string => `
# The objects of each custom kind, in its storage version if that is served.
{
  $KUBECTL get customresourcedefinitions -o go-template='${definitionsTemplate}' 2> /dev/null ||
    $KUBECTL api-resources --verbs=list --no-headers 2> /dev/null |
    awk -v known='${knownGroups}' '$(NF - 2) ~ known { sub("/", " ", $(NF - 2)); print $1, $(NF - 2), ($0 ~ / true / ? "Namespaced" : "Cluster") }'
} | sort -s -k 5,5r | awk '!seen[$1 "." $2]++' |
  while read -r plural group version scope _; do
    list="lists/$plural.$version.$group"
    [ -e "$list.json" ] || ask "$list.json" "/apis/$group/$version/$plural" || [ "$scope" = Cluster ] ||
      for namespace in ${namespaces.map(quoted).join(' ')}; do
        ask "$list/$namespace.json" "/apis/$group/$version/namespaces/$namespace/$plural"
      done
  done
`;

/** The part of the template for the containers in one field of the status of a Pod. */
const statuses = (field: string): string =>
  `{{range .status.${field}}}{{$namespace}} {{$pod}} {{.name}} {{.ready}} {{.restartCount}}{{"\\n"}}{{end}}`;

/**
 * A template for kubectl. It prints `namespace pod container ready restarts` for each container. The script puts the
 * template in single quotes, so the template contains none.
 */
const containersTemplate = `{{range .items}}{{$namespace := .metadata.namespace}}{{$pod := .metadata.name}}${statuses('initContainerStatuses')}${statuses('containerStatuses')}{{end}}`;

const codeForLogs = (namespaces: readonly string[]): string => `
# The logs of containers that are not ready or were restarted, and of those in kube-system.
containers() {
  $KUBECTL get pods "$@" -o go-template='${containersTemplate}' 2> /dev/null
}
{ ${listContainers(namespaces)}; } |
  awk '$1 == "kube-system" || $4 != "true" || $5 != 0' | sort -k 4,4 -k 5,5nr | head -n ${maxLogs} |
  while read -r namespace pod container ready restarts; do
    log="/api/v1/namespaces/$namespace/pods/$pod/log?container=$container&tailLines=2000&timestamps=true"
    ask "logs/$namespace/$pod/$container.txt" "$log"
    [ "$restarts" = 0 ] || ask "logs/$namespace/$pod/$container.previous.txt" "$log&previous=true"
  done
`;

/** Calls the function `containers` of the script for all namespaces. If this fails, calls it for each namespace. */
const listContainers = (namespaces: readonly string[]): string => {
  const calls = namespaces.map(namespace => `containers --namespace ${quoted(namespace)}`);
  return `containers --all-namespaces${calls.length > 0 ? ` || { ${calls.join('; ')}; }` : ''}`;
};
