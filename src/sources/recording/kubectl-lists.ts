import { failure } from '../../errors.ts';
import { DumpFolder, withDumpsInText } from './cluster-info-dump.ts';
import { absentResources, coverageOfLists } from './coverage.ts';
import { latestState } from './latest-state.ts';
import type { PodLogFile } from './logs.ts';
import { joined, noteOnFiles, RecordedLists } from './recorded-lists.ts';
import { isDataFile, type RecordingFiles, textSink } from './recording-files.ts';
import type { Recording } from './recording-source.ts';

/** The output of `kubectl get --raw '/readyz?verbose' > readyz.txt`. */
const healthFile = /(?:^|\/)(readyz|livez)\.txt$/;

/** The output of `kubectl cluster-info dump > dump.txt`. */
const dumpFile = /(?:dump|cluster-?info)[^/]*\.(?:txt|log|out)(?:\.gz)?$/i;

/** Files of other programs that collect the lists of a cluster. Nobody can repair such a file, or record it again. */
const collectedFiles: readonly RegExp[] = [
  // Sonobuoy
  /(?:^|\/)resources\/(?:ns\/[^/]+|cluster)\/[^/]+$/,
  // cilium sysdump
  /-\d{8}-\d{6}\.(?:ya?ml|json)$/,
  // support-bundle-kit of Rancher, Longhorn and Harvester
  /(?:^|\/)yamls\/(?:namespaced|cluster)\//,
];

/**
 * Reads output of `kubectl get ... -o json|yaml` from files of any name, and output of `kubectl cluster-info dump`. A
 * resource without a file was not recorded.
 *
 * @throws KubefaultError if a file cannot be read, if files contradict each other, or if no file has an object
 */
export async function readKubectlLists(files: RecordingFiles): Promise<Recording> {
  const { path, names } = files;
  const folder = DumpFolder.in(files);
  const recorded = new RecordedLists(
    files,
    file => folder?.hasWritten(file) === true || collectedFiles.some(pattern => pattern.test(file)),
  );
  // The user named this file or packed it alone, so that it is read whatever its ending is.
  const isSingleFile = names.length === 1 && (files.isArchive || files.pathOf(names[0] ?? '') === path);
  const skippedFiles: string[] = [];
  const health: { readonly file: string; readonly endpoint: string; readonly text: string }[] = [];
  const modified = await files.read(file => {
    const endpoint = healthFile.exec(file)?.[1];
    if (endpoint) return textSink(files.pathOf(file), text => void health.push({ file, endpoint, text }));
    const sink = isSingleFile || isDataFile(file) || dumpFile.test(file) ? recorded.sink(file) : folder?.logSink(file);
    if (!sink) skippedFiles.push(file);
    return sink;
  });
  if (recorded.isEmpty) {
    const lacking = skippedFiles.length + health.length === names.length ? '.json, .yaml or .yml file' : undefined;
    const reason = `the recording contains no ${lacking ?? 'Kubernetes object'}`;
    throw recorded.firstError ?? failure('ERR_SNAPSHOT', { path, reason });
  }

  const inText = withDumpsInText(recorded);
  const inFolder = folder?.withDump(inText.lists);
  const { lists, isOutdated, notes: notesOnTimes } = latestState(path, (inFolder ?? inText).lists);
  const dumps = [...(inFolder?.dumps ?? []), ...inText.dumps].filter(({ file }) => !isOutdated(file));
  const coverageOf = coverageOfLists(lists);
  const absent = absentResources(lists, coverageOf);
  const notes = [...new Set(dumps.flatMap(dump => dump.notes)), ...notesOnTimes, ...recorded.notes];
  notes.push(...noteOnFiles('Skipped because of their file names:', skippedFiles));
  if (absent.length > 0)
    notes.push(`Empty lists are trusted, even if kubectl was forbidden: there are no ${joined(absent.toSorted())}.`);
  const logs: readonly ReadonlyMap<string, PodLogFile>[] = [
    ...[...recorded.logs].flatMap(([file, ofFile]) => (isOutdated(file) ? [] : [ofFile])),
    ...(folder && !isOutdated(folder.file) ? [folder.logs] : []),
  ];
  return {
    title: dumps.length > 0 ? 'cluster-info dump' : 'recording',
    objects: lists.flatMap(({ objects }) => objects),
    coverageOf,
    version: recorded.versionIn(file => !isOutdated(file)),
    logOf: ({ namespace, pod, container, previous }) => {
      const [log, otherLog] = logs.flatMap(ofFile => ofFile.get(`${namespace}/${pod}`) ?? []);
      return previous || otherLog ? undefined : log?.logOf(container);
    },
    health: agreedHealth(health.filter(({ file }) => !isOutdated(file))),
    hasHiddenValues: recorded.hasHiddenValues,
    notes,
    modified,
  };
}

/** Returns the answers by their endpoints. If two files disagree, the endpoint counts as not recorded. */
const agreedHealth = (
  answers: readonly { readonly endpoint: string; readonly text: string }[],
): ReadonlyMap<string, string> =>
  new Map(
    answers
      .filter(({ endpoint, text }) => answers.every(other => other.endpoint !== endpoint || other.text === text))
      .map(({ endpoint, text }) => [endpoint, text]),
  );
