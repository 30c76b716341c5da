# A small healthy cluster in which every check looks at all that it may read. KUBELET_ADDRESS and KUBELET_PORT are those of a stub.
apiVersion: v1
kind: Node
metadata: { name: worker-1 }
spec: {}
status:
  addresses: [{ type: InternalIP, address: KUBELET_ADDRESS }]
  daemonEndpoints: { kubeletEndpoint: { Port: KUBELET_PORT } }
  conditions: [{ type: Ready, status: 'True', lastHeartbeatTime: '2026-01-01T12:00:00Z', lastTransitionTime: '2026-01-01T12:00:00Z' }]
---
# Times to come are of age 0: nothing gets older while the test runs.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: { name: worker-1, namespace: kube-node-lease }
spec: { holderIdentity: worker-1, renewTime: '2100-01-01T00:00:00.000000Z' }
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: { name: kube-scheduler, namespace: kube-system }
spec: { holderIdentity: control-plane-1, renewTime: '2100-01-01T00:00:00.000000Z' }
---
apiVersion: v1
kind: Service
metadata: { name: kube-dns, namespace: kube-system }
spec:
  selector: { k8s-app: kube-dns }
  ports: [{ name: dns, port: 53, protocol: UDP }, { name: dns-tcp, port: 53, protocol: TCP }]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: kube-dns-1, namespace: kube-system, labels: { kubernetes.io/service-name: kube-dns } }
addressType: IPv4
ports: [{ name: dns, port: 53, protocol: UDP }, { name: dns-tcp, port: 53, protocol: TCP }]
endpoints:
  - { addresses: [10.1.0.2], conditions: { ready: true }, targetRef: { kind: Pod, namespace: kube-system, name: coredns-1 } }
---
apiVersion: v1
kind: Pod
metadata: { name: coredns-1, namespace: kube-system, labels: { k8s-app: kube-dns } }
spec:
  nodeName: worker-1
  containers: [{ name: coredns, image: coredns, ports: [{ containerPort: 53, protocol: UDP }, { containerPort: 53, protocol: TCP }] }]
status:
  phase: Running
  conditions: [{ type: Ready, status: 'True', lastTransitionTime: '2026-01-01T12:00:00Z' }]
  containerStatuses:
    - name: coredns
      image: coredns
      imageID: coredns
      ready: true
      restartCount: 1
      state: { running: { startedAt: '2026-01-01T12:00:00Z' } }
      lastState: { terminated: { exitCode: 2, containerID: 'containerd://1', finishedAt: '2026-01-01T11:59:00Z' } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: kube-proxy, namespace: kube-system }
data:
  config.conf: |
    apiVersion: kubeproxy.config.k8s.io/v1alpha1
    kind: KubeProxyConfiguration
    mode: iptables
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: kube-proxy, namespace: kube-system }
spec:
  selector: { matchLabels: { k8s-app: kube-proxy } }
  template:
    metadata: { labels: { k8s-app: kube-proxy } }
    spec:
      containers:
        - name: kube-proxy
          image: kube-proxy:v1.34.0
          command: [kube-proxy, --config=/var/lib/kube-proxy/config.conf]
          volumeMounts: [{ name: config, mountPath: /var/lib/kube-proxy }]
      volumes: [{ name: config, configMap: { name: kube-proxy } }]
---
# Nobody makes its endpoints: who names it decides whether that matters.
apiVersion: v1
kind: Service
metadata: { name: elsewhere, namespace: shop }
spec: { ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Pod
metadata: { name: web-1, namespace: shop, labels: { app: web } }
spec:
  nodeName: worker-1
  containers: [{ name: web, image: web }]
status:
  phase: Running
  conditions: [{ type: Ready, status: 'True', lastTransitionTime: '2026-01-01T12:00:00Z' }]
  containerStatuses:
    - name: web
      image: web
      imageID: web
      ready: true
      restartCount: 3
      state: { running: { startedAt: '2026-01-01T12:00:00Z' } }
      lastState: { terminated: { exitCode: 2, containerID: 'containerd://2', finishedAt: '2026-01-01T11:59:00Z' } }
---
apiVersion: v1
kind: Event
metadata: { name: web-1.1, namespace: shop }
involvedObject: { kind: Pod, namespace: shop, name: web-1 }
type: Warning
reason: BackOff
message: Back-off restarting failed container
---
apiVersion: v1
kind: Event
metadata: { name: coredns-1.1, namespace: kube-system }
involvedObject: { kind: Pod, namespace: kube-system, name: coredns-1 }
type: Warning
reason: BackOff
message: Back-off restarting failed container
