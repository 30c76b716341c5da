import { capabilities } from '../resources/capability.ts';
import { severities } from '../results/severity.ts';
import type { AnyCheck, Option } from '../sdk/check.ts';
import { waiverList } from '../waivers/waivers-schema.ts';
import { sheetList } from './sheet-schema.ts';

type JsonSchema = { readonly [keyword: string]: unknown };

const names = (description: string): JsonSchema => ({
  type: 'array',
  items: { type: 'string', minLength: 1 },
  description,
});
const capabilityList = (description: string): JsonSchema => ({
  type: 'array',
  items: { enum: capabilities.filter(name => name !== 'api') },
  description,
});
const duration = (description: string): JsonSchema => ({ type: 'string', format: 'duration', description });

/** The JSON Schema of a configuration, with the ids and options of these checks. */
export const configSchema = (checks: Readonly<Record<string, AnyCheck>>): JsonSchema => ({
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  $id: 'urn:kubefault:config:1',
  title: 'Configuration of kubefault',
  type: 'object',
  additionalProperties: false,
  properties: {
    $schema: { type: 'string' },
    plugins: {
      type: 'array',
      description: 'Packages or folders (./checks) with more checks. Their code runs with your permissions.',
      items: {
        anyOf: [
          { type: 'string', minLength: 1 },
          {
            type: 'object',
            additionalProperties: false,
            required: ['path', 'name'],
            properties: {
              path: { type: 'string', description: 'A folder with <layer>/<name>/check.ts' },
              name: { type: 'string', pattern: '^[a-z][a-z0-9-]*$', description: 'The prefix of the check ids' },
            },
          },
        ],
      },
    },
    profile: {
      enum: ['platform', 'workloads', 'all'],
      description: 'Which checks run when none is named. With namespaces, the default is all',
    },
    skip: names('Ids or globs of checks that do not run'),
    namespaces: names('Only objects in these namespaces are examined. Absent or empty: all namespaces'),
    failOn: { enum: [...severities, 'never'], description: 'The lowest severity that blocks' },
    pin: {
      type: 'string',
      description: 'A version of kubefault, such as 0.2.0. Checks that later versions added report, and do not block',
    },
    failOnNew: { type: 'boolean', description: 'Only findings that are not in the baseline block' },
    baseline: {
      type: 'string',
      minLength: 1,
      description: 'A report or a baseline to compare with, relative to this file',
    },
    waivers: waiverList,
    waiversFile: { type: 'string', minLength: 1, description: 'A file with additional waivers, relative to this file' },
    expect: {
      type: 'object',
      description: 'Conditions that identify the expected cluster. A run refuses any other cluster',
      additionalProperties: false,
      properties: {
        uid: { type: 'string', minLength: 1, description: 'metadata.uid of Namespace kube-system' },
        nodes: { type: 'integer', minimum: 1, description: 'The minimum number of Nodes' },
        namespaces: names('Namespaces that must exist'),
      },
    },
    allow: capabilityList('What a run may do beyond listing objects'),
    deny: capabilityList('Capabilities to deny, although they are allowed by default'),
    settle: duration('How long to wait for young problems'),
    grace: duration('Caps the grace of every check'),
    timeout: duration('The time limit of one check'),
    requestTimeout: duration('The time limit of one request'),
    runTimeout: duration('The time limit of a run over one cluster, excluding the time for settle'),
    qps: { type: 'number', exclusiveMinimum: 0, description: 'The maximum number of requests per second' },
    probeImage: {
      type: 'string',
      minLength: 1,
      description: 'The image with Node.js for the Pods that test the network. Default: node:22-slim of Docker Hub',
    },
    probePullSecret: {
      type: 'string',
      minLength: 1,
      description: 'The imagePullSecret for probeImage, in the namespace of the Pods',
    },
    probeNodes: { type: 'integer', minimum: 1, description: 'From how many Nodes the network is tested. Default: 4' },
    prometheus: {
      type: 'string',
      pattern: '^https?://',
      description: 'The URL of a Prometheus with the metrics of the API servers',
    },
    reporters: names('As with -r: console, junit=out.xml'),
    kubeconfig: { type: 'string', description: 'The kubeconfig file' },
    context: { type: 'string', description: 'The context of the kubeconfig' },
    cluster: {
      type: 'object',
      description: 'Facts about the cluster that checks cannot read from its objects',
      additionalProperties: false,
      properties: {
        targetVersion: {
          type: 'string',
          pattern: '^v\\d+\\.\\d+',
          description: 'The target Kubernetes version of the next upgrade',
        },
        clusterDomain: { type: 'string', description: 'The end of all DNS names in the cluster' },
        dns: {
          type: 'object',
          description: 'Where cluster DNS runs',
          additionalProperties: false,
          properties: {
            namespace: { type: 'string', description: 'The namespace of its Service' },
            service: { type: 'string', description: 'The name of its Service' },
            labels: { type: 'object', additionalProperties: { type: 'string' }, description: 'The labels of its Pods' },
          },
        },
        schedulers: names('Valid values of spec.schedulerName in Pods'),
        systemNamespaces: names('Namespaces of the platform'),
      },
    },
    customResources: sheetList,
    checks: {
      type: 'object',
      description: 'Options of individual checks, by id',
      additionalProperties: false,
      properties: Object.fromEntries(Object.entries(checks).map(([id, check]) => [id, checkSchema(id, check)])),
    },
  },
});

/** These checks also accept `grace` by its released name `patience`. */
const checksWithPatience = [
  'access/api-server-to-kubelet-denied',
  'capacity/node-cpu-saturated',
  'capacity/node-memory-low',
  'control-plane/api-server-not-ready',
  'control-plane/component-missing',
  'control-plane/kubernetes-service-endpoints-stale',
  'etcd/api-server-cannot-reach-etcd',
  'etcd/etcd-servers-mismatch',
  'etcd/member-count-unsafe',
  'kube-proxy/healthz-failing',
  'kube-proxy/rules-missing',
  'node/kubelet-unhealthy',
];

/** The schema for the configuration of one check. The options of a check are declared as JSON Schema already. */
const checkSchema = (id: string, check: AnyCheck): JsonSchema => ({
  type: 'object',
  description: check.title,
  additionalProperties: false,
  properties: {
    options: {
      type: 'object',
      additionalProperties: false,
      properties: {
        grace: duration('How long a problem may last before it counts'),
        ...(checksWithPatience.includes(id) && { patience: duration('An alias of grace') }),
        ...(check.options as Record<string, Option> | undefined),
      },
    },
  },
});
