import { currentContext, excerpt, member, minorVersion, type OpenedFile, type RefusedValue } from 'kubefault/sdk';

/** A problem of one file. `problem` is the id of a message of the check. */
export type Problem = Omit<RefusedValue, 'problem'> & {
  readonly problem: RefusedValue['problem'] | 'noServer' | 'fileOutside';
};

/** Kubernetes mounts a token and the cluster's CA at this path in each container, without a volume in the DaemonSet. */
const serviceAccount = '/var/run/secrets/kubernetes.io/serviceaccount/';

/**
 * Finds what stops kube-proxy from reaching an API server with the current context of a kubeconfig. Inline
 * certificates, tokens and passwords are never read. A relative path starts at the folder of the kubeconfig.
 * https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/#file-references
 */
export function problemsOfKubeconfig(
  kubeconfig: unknown,
  at: string,
  open: (path: string) => OpenedFile,
): readonly Problem[] {
  const { cluster, user } = currentContext(kubeconfig);
  const server = member(cluster, 'server');
  const noServer = { problem: 'noServer', field: 'server', value: '(none)', wanted: 'server' } as const;
  const files = [
    ['certificate-authority', cluster],
    ['tokenFile', user],
    ['client-certificate', user],
    ['client-key', user],
  ] as const;
  return [
    ...(typeof server === 'string' && server !== '' ? [] : [noServer]),
    ...files.flatMap(([field, of]) => {
      const path = member(of, field);
      if (typeof path !== 'string' || path === '') return [];
      const full = path.startsWith('/') ? path : `${at.slice(0, at.lastIndexOf('/'))}/${path}`;
      if (full.startsWith(serviceAccount) || ['there', 'elsewhere'].includes(open(full).state)) return [];
      return { problem: 'fileOutside', field, value: excerpt(path), wanted: 'volume' } as const;
    }),
  ];
}

interface KeptFile {
  readonly configMap: string;
  readonly key: string;
}

/** The files of kube-proxy: first those of kubeadm, then those of EKS. Values under other keys are masked. */
const files: readonly KeptFile[] = [
  { configMap: 'kube-proxy', key: 'config.conf' },
  { configMap: 'kube-proxy', key: 'kubeconfig.conf' },
  { configMap: 'kube-proxy-config', key: 'config' },
  { configMap: 'kube-proxy', key: 'kubeconfig' },
];

export const readableFields: readonly string[] = files.map(
  ({ configMap, key }) => `ConfigMap kube-system/${configMap} data${key.includes('.') ? `["${key}"]` : `.${key}`}`,
);

export const isReadable = ({ configMap, key }: KeptFile): boolean =>
  files.some(file => file.configMap === configMap && file.key === key);

/**
 * Tests if the minor version of kube-proxy is within two bounds. The tag of the image gives the version. If the tag has
 * no version, the version of the API server decides. kube-proxy can be up to three minor versions older, but never
 * newer. If the answer is still uncertain, the test calls `unknown` and returns true.
 * https://kubernetes.io/releases/version-skew-policy/#kube-proxy
 */
export const versionTest =
  (image: string | undefined, clusterVersion: () => string | undefined, unknown: (reason: string) => void) =>
  (first: number, last: number): boolean => {
    const tagged = minorVersion(image);
    const newest = tagged ?? (image === undefined ? undefined : minorVersion(clusterVersion()));
    const oldest = tagged ?? (newest ?? 0) - 3;
    if (newest !== undefined && (newest < first || oldest > last)) return false;
    if (newest === undefined || oldest < first || newest > last)
      unknown('the version of kube-proxy, which decides the valid settings, is not known');
    return true;
  };
