# docs/guide/kubernetes.md explains how to install and operate the chart.
# NAME is the name of the release, followed by "-hadron" unless it contains "hadron".

# Replaces NAME. Volumes are found by this name, so never change it after the installation.
fullnameOverride: ""

image:
  # Required: the repository to which you have pushed the image. It is in no public registry.
  repository: ""
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# The number of Hadron nodes: three or more. Drain and remove a node before you lower it.
replicas: 3

# Lets the first pod create a new cluster. Set it for the installation, and turn it off afterwards.
bootstrap: false

# Runs a Job before each upgrade and rollback, which rejects a change that could cost a partition its majority.
rolloutCheck: true

# RollingUpdate or OnDelete. Choose OnDelete if no hook runs, and restart the pods with deploy/kubernetes/restart.
updateStrategy: RollingUpdate

# The pause between two pods of a rolling update. Older versions of Kubernetes ignore it for pods that start in parallel.
minReadySeconds: 30

security:
  # required, mixed or open. With fromSecret, nodes read the key "mode" of the Secret, and do not start without it.
  mode: required
  # An existing Secret with the cluster secret in "secret", and "otherSecret" during a rotation. Default: NAME.
  secretName: ""

tls:
  # The Secret with tls.crt and tls.key. Default: NAME-tls.
  secretName: ""
  # The Secret whose ca.crt workers and Prometheus trust. Default: the Secret above.
  caSecretName: ""
  certManager:
    # Lets cert-manager create and renew the Secret.
    enabled: false
    # For example {name: internal-ca, kind: ClusterIssuer}.
    issuerRef: {}
    # Names besides those of the Service and the pods. localhost is for kubectl port-forward.
    extraNames: [localhost]
    clusterDomain: cluster.local

zones:
  # Spreads the pods over zones, and gives each Hadron node its zone as zone and rack.
  enabled: false
  # nodeLookup asks the API server, and needs a ClusterRole. podLabel needs no permission, but Kubernetes 1.35.
  source: nodeLookup
  label: topology.kubernetes.io/zone
  # With fewer zones than this, pods stay pending. A cluster needs three zones to survive the loss of any one.
  minimum: 3

kafka:
  # Serves Kafka's clients on port 9092.
  enabled: false

# A way in from outside Kubernetes: the Service NAME-N-external for each node. {n} stands for the number N of its pod.
external:
  enabled: false
  # LoadBalancer or NodePort. With NodePort, the audit trail shows the addresses of Kubernetes' machines, not those of clients.
  type: LoadBalancer
  # The name that clients connect to, such as hadron-{n}.example.org. With NodePort, one name of any machine can serve all nodes.
  host: ""
  # With NodePort, pod N gets these ports plus N. A load balancer has the ports 7400 and 9092.
  firstNodePort: 31400
  firstKafkaNodePort: 31500
  # For each Service, such as {external-dns.alpha.kubernetes.io/hostname: "hadron-{n}.example.org"}.
  annotations: {}
  # The networks that a load balancer admits. Default: all.
  sourceRanges: []
  # A Secret with tls.crt and tls.key for the names in host. Default: the certificate of the nodes.
  tlsSecretName: ""
  # Allows a security.mode other than required, in which everybody who reaches these ports can read and delete all data.
  allowUnsecured: false

# The bucket for old records is set below, such as config: {tier: {url: "s3://bucket/prefix", region: eu-west-1}}.
tier:
  # A Secret with access-key and secret-key, and optionally session-token and ca.pem. Changes need no restart.
  secretName: ""

# Settings of docs/reference/config.md, such as {cluster: {healAfter: 1h}}.
# The chart sets addresses, ports and TLS itself. Passwords belong in extraEnv, with a secretKeyRef.
config:
  cluster:
    # Rejects new streams without `replicas` until three nodes have joined. A lower defaultReplicas takes its place.
    minDefaultReplicas: 3

# The heap of a node, such as 4Gi. Default: 1Gi. The memory limit must cover heap, direct memory and 512Mi.
heap: ""
jvmOptions: ""
resources:
  requests: {cpu: "1", memory: 3Gi}
  limits: {memory: 3Gi}

# Kubernetes does not let an upgrade change these two values.
persistence:
  size: 50Gi
  # Default: the default class of the Kubernetes cluster.
  storageClass: ""

# How pods are spread over machines: onePerMachine, even or bestEffort.
# With the last two, pods may share a machine, and its failure can stop the cluster.
spread: onePerMachine
nodeSelector: {}
nodeAffinity: {}
tolerations: []
priorityClassName: ""

# For all pods. Set fsGroup to null where the platform assigns it, as OpenShift does.
podSecurityContext:
  fsGroup: 7400

# An existing ServiceAccount for the nodes, for example one whose cloud identity may use the tier.
serviceAccountName: ""

# For the pods of the nodes.
podLabels: {}
podAnnotations: {}
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# Pools of workers by name, such as {shop: {namespace: shop, tokenSecret: shop-worker}}.
workers: {}

# The keys of a pool, with their defaults. A key in a pool replaces the whole default.
workerDefaults:
  replicas: 1
  # The Hadron namespace that the pool serves.
  namespace: default
  # A Secret with a token in the key "token". Needed if security.mode is required.
  tokenSecret: ""
  slots: 4
  # A Secret for --secrets, and a PersistentVolumeClaim for --files.
  accountsSecret: ""
  filesClaim: ""
  # Further arguments of hadron worker run, such as [--allow-pushed, --label=size=large].
  args: []
  # Ports on which connectors listen. The Service NAME-worker-POOL leads to them.
  ports: []
  # An image that adds plugins to Hadron's. Default: the image of the nodes.
  image: ""
  # An existing ServiceAccount, for example one with a cloud identity.
  serviceAccountName: ""
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 1Gi}
  nodeSelector: {}
  tolerations: []
  podLabels: {}
  podAnnotations: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

monitoring:
  # PodMonitors and a PrometheusRule, for the Prometheus Operator.
  podMonitor: false
  alerts: false
  # The labels by which your Prometheus selects them.
  labels: {}
  # A Secret with a token of the role viewer in the key "token". Needed if security.mode is required.
  tokenSecret: ""
  interval: 15s
  # A ConfigMap for the dashboard sidecar of Grafana.
  dashboard: false
  dashboardLabels: {grafana_dashboard: "1"}
