import { customGroupOf } from '../../resources/api-groups.ts';
import { ownerOf } from '../../resources/owner-of.ts';
import { defineResource, type Ref, type Resource } from '../../resources/resource.ts';
import type { CustomObject } from './fields.ts';
import { messageKeys, reasonKeys, stepsOf, timeKeys } from './fields.ts';
import { conditionKeys, pathsOfGeneralRules } from './general-rules.ts';
import { pathsOfLink } from './links.ts';
import { pathsOfRule } from './rule.ts';
import type { BuiltinSheet } from './sheet.ts';
import { type GroupAndKind, pluralOf } from './sheets.ts';
import { pathsOfNodeTemplate } from './waiting-pods.ts';

/** Stands for every custom kind that is installed. A run finds the kinds in the CustomResourceDefinitions. */
export const CustomResource = defineResource<CustomObject>()({
  id: '*/*/CustomResource',
  plural: 'custom resources',
  namespaced: true,
  family: 'all',
});

/** Stands for every installed custom kind that has a sheet. */
export const AddOnResource = defineResource<CustomObject>()({
  ...CustomResource,
  id: '*/*/AddOnResource',
  family: 'with-sheet',
});

/** Stands for one kind of a family. A check may read it if the check declares the family. */
export type SameKind = Resource<never, CustomObject>;

/** The part of a family with the kind of this object. `list` then returns only objects of this kind. */
export const sameKindAs = ({ apiVersion, kind }: CustomObject): SameKind =>
  ({ id: `${apiVersion}/${kind}`, plural: kind, namespaced: true }) as never;

export const groupAndKindOf = ({ apiVersion, kind }: CustomObject): GroupAndKind => ({
  group: customGroupOf(apiVersion) ?? '',
  kind,
});

/** A custom kind in the version in which a source has its objects. */
export interface CustomKind extends GroupAndKind {
  readonly version: string;
  readonly plural?: string | undefined;
  readonly namespaced: boolean;
}

/** Declares a custom kind. Its objects keep only their metadata and the fields that rules and links read. */
export function customResource(of: CustomKind, sheet: BuiltinSheet | undefined): Resource<string, CustomObject> {
  let ofSheet: readonly (readonly string[])[] | undefined;
  return {
    id: `${of.group}/${of.version}/${of.kind}`,
    plural: of.plural ?? pluralOf({ ...sheet, kind: of.kind }),
    namespaced: of.namespaced,
    custom: true,
    links: object => ({ owner: anyOwnerOf(object) }),
    only: object => {
      ofSheet ??= sheet ? pathsOfSheet(sheet) : [];
      return [...marksOfTools, ...ofSheet, ...pathsOfGeneralRules(object as CustomObject)];
    },
  };
}

/** Many operators mark no owner as the controller. */
export function anyOwnerOf(object: Pick<CustomObject, 'metadata'>): Ref | undefined {
  const { namespace, ownerReferences: [{ kind, name } = {}] = [] } = object.metadata;
  return ownerOf(object) ?? (kind && name ? { kind, namespace, name } : undefined);
}

/** These annotations say which tool manages an object. */
const marksOfTools = ['argocd.argoproj.io/tracking-id', 'meta.helm.sh/release-name'].map(key => [
  'metadata',
  'annotations',
  key,
]);

function pathsOfSheet(sheet: BuiltinSheet): readonly (readonly string[])[] {
  const {
    normal = [],
    down = [],
    degraded = [],
    healthy = [],
    partsIf = [],
    needs = [],
    produces = [],
    parts = [],
  } = sheet;
  const ofRules = [...normal, ...down, ...degraded, ...healthy, ...partsIf].flatMap(pathsOfRule).map(stepsOf);
  const others = [...[...needs, ...produces, ...parts].flatMap(pathsOfLink), ...pathsOfNodeTemplate(sheet)];
  return [...ofRules.flatMap(withReasons), ...others.map(stepsOf)].map(path =>
    path.filter(step => !/^(?:\[\]|\d+)$/.test(step)),
  );
}

/** A finding quotes the reason, the message and the time beside a field of the status. */
function withReasons(path: readonly string[]): readonly (readonly string[])[] {
  const conditions = path.indexOf('conditions');
  if (conditions >= 0) {
    const keys = [...conditionKeys, ...path.slice(conditions + 2)];
    return [[...path.slice(0, conditions), 'name'], ...keys.map(key => [...path.slice(0, conditions + 1), key])];
  }
  const beside = path[0] === 'status' && path.length > 1 ? [...reasonKeys, ...messageKeys, ...timeKeys, 'name'] : [];
  return [path, ...beside.map(key => [...path.slice(0, -1), key])];
}
