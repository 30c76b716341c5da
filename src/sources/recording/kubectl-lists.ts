import { basename } from 'node:path';
import { failure } from '../../errors.ts';
import type { RawObject } from '../raw-object.ts';
import { absentResources, coverageOfLists } from './coverage.ts';
import { joined, namespacesOf, type RecordedList, RecordedLists } from './recorded-lists.ts';
import { isDataFile, type RecordingFiles, textSink } from './recording-files.ts';
import type { Recording } from './recording-source.ts';

/** The output of `kubectl get --raw '/readyz?verbose' > readyz.txt`. */
const healthFile = /(?:^|\/)(readyz|livez)\.txt$/;

/**
 * Reads output of `kubectl get ... -o json|yaml` from files of any name. A resource without a file was not recorded.
 *
 * @throws KubefaultError if a file cannot be read, or if no file contains a Kubernetes object
 */
export async function readKubectlLists(files: RecordingFiles): Promise<Recording> {
  const { path, names } = files;
  const lists = new RecordedLists(files);
  // The user named this file, so that it is read whatever its ending is.
  const isSingleFile = !files.isArchive && names.length === 1 && files.pathOf(names[0] ?? '') === path;
  const dataFiles = new Set(names.filter(name => isSingleFile || isDataFile(name)));
  const skippedFiles = names.filter(name => !dataFiles.has(name) && !healthFile.test(name));
  const health = new Map<string, string>();
  const modified = await files.read(name => {
    const endpoint = healthFile.exec(name)?.[1];
    if (endpoint) return textSink(files.pathOf(name), text => void health.set(endpoint, text));
    return dataFiles.has(name) ? lists.sink(name) : undefined;
  });
  if (lists.isEmpty)
    throw failure('ERR_SNAPSHOT', {
      path,
      reason:
        dataFiles.size === 0
          ? 'the recording contains no .json, .yaml or .yml file'
          : 'the recording contains no Kubernetes object',
    });
  refuseRepeatedCommands(path, lists.all);
  const coverageOf = coverageOfLists(lists.all);
  const absent = absentResources(lists.all, coverageOf);
  const notes = [...lists.notes];
  if (skippedFiles.length > 0) notes.push(`Skipped because of their file names: ${joined(skippedFiles)}.`);
  if (absent.length > 0)
    notes.push(`Empty lists are trusted, even if kubectl was forbidden: there are no ${joined(absent.toSorted())}.`);
  return {
    title: 'recording',
    objects: lists.objects,
    coverageOf,
    version: lists.version,
    logOf: ({ namespace, pod, container, previous }) =>
      previous ? undefined : lists.logs.get(`${namespace}/${pod}`)?.logOf(container),
    health,
    hasHiddenValues: lists.hasHiddenValues,
    notes,
    modified,
  };
}

/**
 * Refuses a recording that has the output of one command twice, from different times: `monday/pods.json` and
 * `friday/pods.json`. Together they would show Pods that were deleted in between. Lists of different namespaces are
 * allowed.
 *
 * @throws KubefaultError
 */
function refuseRepeatedCommands(path: string, lists: readonly RecordedList[]): void {
  const listsByCommand = new Map<string, { readonly file: string; readonly objectNames: string }>();
  for (const { file, objects, isComplete } of lists) {
    if (!isComplete || objects.length === 0) continue;
    // The command itself is unknown. Files of the same name and the same scope count as output of one command.
    const command = JSON.stringify([basename(file), scopeOf(objects)]);
    const objectNames = objects
      .map(({ kind, metadata }) => `${kind} ${metadata?.namespace}/${metadata?.name}`)
      .toSorted()
      .join();
    const other = listsByCommand.get(command);
    if (other && other.file !== file && other.objectNames !== objectNames)
      throw failure('ERR_SNAPSHOT', {
        path,
        reason: `${other.file} and ${file} are from different times or clusters: give the folder of one recording`,
      });
    listsByCommand.set(command, { file, objectNames });
  }
}

/** Returns the part of the cluster that a list shows: one namespace, several, or objects without a namespace. */
function scopeOf(objects: readonly RawObject[]): string {
  const [namespace, ...otherNamespaces] = namespacesOf(objects);
  if (namespace === undefined) return 'cluster';
  return otherNamespaces.length > 0 ? 'several namespaces' : `namespace ${namespace}`;
}
