import { Cluster, Event, Namespace } from '../../resources/index.ts';
import type { Plan } from '../../runner/plan.ts';
import { builtinSheets } from '../../sdk/custom-resources/sheets.ts';
import { listPath } from '../../sources/live/list-path.ts';
import { healthFile, listFile, versionFile } from '../../sources/recording/script-recording-format.ts';

/** The largest number of logs that a script records. A run does not read more logs either. */
export const maxLogs = 200;

/** A path of the API server, and the file for the answer. */
export interface Request {
  readonly file: string;
  readonly path: string;
  /** Lists of single namespaces. The script requests them if the API server refuses the whole list. */
  readonly perNamespace: readonly Pick<Request, 'file' | 'path'>[];
}

/** The requests of a script: the lists that a run reads, and the version and health of the API server. */
export function requestsOf({ resources, allowed }: Plan, namespaces: readonly string[] = []): readonly Request[] {
  const listed = new Map(
    [...resources, Namespace, ...(allowed.has('events') ? [Event] : [])].map(resource => [resource.id, resource]),
  );
  // The API server has no list of clusters. A run makes the object Cluster from the version of the API server.
  listed.delete(Cluster.id);
  const lists = [...listed.values()].map(resource => ({
    file: listFile(resource),
    path: listPath(resource, undefined),
    perNamespace: (resource.namespaced ? namespaces : []).map(namespace => ({
      file: listFile(resource, namespace),
      path: listPath(resource, namespace),
    })),
  }));
  return [
    { file: versionFile, path: '/version', perNamespace: [] },
    ...['readyz', 'livez'].map(name => ({ file: healthFile(name), path: `/${name}?verbose`, perNamespace: [] })),
    ...lists,
  ];
}

/** What a script records beside its requests. */
export interface ScriptParts {
  readonly hasLogs: boolean;
  readonly hasCustomKinds: boolean;
  readonly namespaces: readonly string[];
}

/**
 * Matches the API groups that have a built-in sheet. If the user may not list CustomResourceDefinitions, a script records
 * only these groups. Other groups can belong to an aggregated API, whose objects can be credentials.
 */
export const knownGroups = `^(${[...new Set(builtinSheets.flatMap(({ group, ignore }) => (ignore ? [] : group.replace('*', '.*'))))].join('|')})/`;
