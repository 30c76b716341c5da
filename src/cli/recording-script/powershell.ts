import { journalMarks, journalName } from '../../sources/recording/script-recording-format.ts';
import { knownGroups, maxLogs, type Request, type ScriptParts } from './requests.ts';

const quoted = (text: string): string => `'${text.replaceAll("'", "''")}'`;

/** Calls the function `Ask` of the script. The function returns whether the API server answered. */
const ask = ({ file, path }: Pick<Request, 'file' | 'path'>): string => `Ask ${quoted(file)} ${quoted(path)}`;

/**
 * The code for one request. If the API server refuses the request, the code asks for the lists of single namespaces.
 */
const codeFor = (request: Request): string =>
  request.perNamespace.length === 0
    ? `[void](${ask(request)})`
    : `if (-not (${ask(request)})) {\n${request.perNamespace.map(list => `  [void](${ask(list)})`).join('\n')}\n}`;

/** Writes a tab as a string of PowerShell does: a backtick and the letter t. */
const withEscapedTab = (text: string): string => text.replaceAll('\t', '`t');

/** The script for Windows PowerShell 5 and PowerShell 7. */
export const powershellScript = (
  requests: readonly Request[],
  { hasLogs, hasCustomKinds, namespaces }: ScriptParts,
): string => `# Records a Kubernetes cluster with kubectl. Usage: .\\record.ps1 [FOLDER] [-Context CONTEXT]
# Examine the folder on any machine: kubefault run --snapshot FOLDER
#
# NOTHING IS REDACTED. The folder contains ConfigMaps, environment variables and logs as they are.
# Create a redacted recording before you share anything: kubefault snapshot create redacted.tar.gz --snapshot FOLDER
param([string]$Folder = 'kubefault-recording', [string]$Context = '')
$flags = @()
if ($Context -ne '') { $flags = @('--context', $Context) }
$utf8 = New-Object System.Text.UTF8Encoding($false)
[Console]::OutputEncoding = $utf8
kubectl @flags version | Out-Null
if ($LASTEXITCODE -ne 0) { Write-Error 'Nothing was recorded: kubectl version failed.'; exit 1 }
if (Test-Path $Folder) { Write-Error "$Folder exists: name a new folder."; exit 1 }
$top = (New-Item -ItemType Directory $Folder).FullName
$journal = Join-Path $top '${journalName}'

# Writes what the API server answers, and how kubectl ended.
function Ask([string]$File, [string]$Path) {
  $target = Join-Path $top $File
  [void](New-Item -ItemType Directory -Force (Split-Path $target))
  $answer = & kubectl @flags get --raw $Path 2> "$target.error"
  $code = $LASTEXITCODE
  [System.IO.File]::WriteAllText($target, ($answer -join "\`n"), $utf8)
  [System.IO.File]::AppendAllText($journal, "$code\`t$File\`n", $utf8)
  return $code -eq 0
}

[System.IO.File]::WriteAllText($journal, "${withEscapedTab(journalMarks.first)}\`n", $utf8)
${requests.map(codeFor).join('\n')}
${hasCustomKinds ? codeForCustomKinds(namespaces) : ''}
${hasLogs ? codeForLogs : ''}
$ended = (Get-Date).ToUniversalTime().ToString('yyyy-MM-ddTHH:mm:ssZ')
[System.IO.File]::AppendAllText($journal, "${withEscapedTab(journalMarks.last)}$ended\`n", $utf8)
Write-Output "Recorded in $Folder. Nothing in the folder is redacted."
`;

const codeForCustomKinds = (namespaces: readonly string[]): string => `
# The objects of each custom kind, in its storage version if that is served.
$columns = 'a:.spec.names.plural,b:.spec.group,c:.spec.scope,d:.spec.versions[*].name,e:.spec.versions[*].served,f:.spec.versions[*].storage'
$kinds = & kubectl @flags get customresourcedefinitions --no-headers -o "custom-columns=$columns" 2> $null | ForEach-Object {
  $plural, $group, $scope, $names, $served, $stored = -split $_
  $usable = 0..($names.Split(',').Count - 1) | Where-Object { $served.Split(',')[$_] -eq 'true' } | Sort-Object { $stored.Split(',')[$_] -ne 'true' }, { $_ }
  if ($null -ne $usable) { "$plural $group $($names.Split(',')[@($usable)[0]]) $scope" }
}
if ($LASTEXITCODE -ne 0) {
  $kinds = & kubectl @flags api-resources --verbs=list --no-headers 2> $null | ForEach-Object {
    $words = -split $_
    if ($words[-3] -match ${quoted(knownGroups)}) { "$($words[0]) $($words[-3].Replace('/', ' ')) $(if ($words[-2] -eq 'true') { 'Namespaced' })" }
  }
}
foreach ($kind in $kinds) {
  $plural, $group, $version, $scope = -split $kind
  $list = "lists/$plural.$version.$group"
  if ((Test-Path (Join-Path $top "$list.json")) -or (Ask "$list.json" "/apis/$group/$version/$plural") -or $scope -ne 'Namespaced') { continue }
  foreach ($namespace in @(${namespaces.map(quoted).join(', ')})) { [void](Ask "$list/$namespace.json" "/apis/$group/$version/namespaces/$namespace/$plural") }
}
`;

const codeForLogs = `
# The logs of containers that are not ready or were restarted, and of those in kube-system.
$lists = Get-ChildItem (Join-Path $top 'lists') -Recurse -Filter '*.json' | Where-Object { $_.Length -gt 0 -and $_.FullName -match 'pods\\.v1(\\.json$|[\\\\/])' }
$pods = foreach ($list in $lists) { (Get-Content -Raw -Encoding UTF8 $list.FullName | ConvertFrom-Json).items }
$containers = foreach ($pod in $pods) {
  foreach ($status in @($pod.status.initContainerStatuses) + @($pod.status.containerStatuses)) {
    if (-not $status) { continue }
    if ($pod.metadata.namespace -eq 'kube-system' -or -not $status.ready -or $status.restartCount -gt 0) {
      [pscustomobject]@{ Namespace = $pod.metadata.namespace; Pod = $pod.metadata.name; Name = $status.name; Ready = $status.ready; Restarts = $status.restartCount }
    }
  }
}
foreach ($one in $containers | Sort-Object Ready, @{ Expression = 'Restarts'; Descending = $true } | Select-Object -First ${maxLogs}) {
  $log = "/api/v1/namespaces/$($one.Namespace)/pods/$($one.Pod)/log?container=$($one.Name)&tailLines=2000&timestamps=true"
  [void](Ask "logs/$($one.Namespace)/$($one.Pod)/$($one.Name).txt" $log)
  if ($one.Restarts -gt 0) { [void](Ask "logs/$($one.Namespace)/$($one.Pod)/$($one.Name).previous.txt" "$log&previous=true") }
}
`;
