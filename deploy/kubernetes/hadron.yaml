# Three nodes. See "Without Helm" in docs/guide/kubernetes.md for the Secrets and the first start.
# deploy/kubernetes/generate makes this file from the Helm chart.
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: hadron
  labels:
    app.kubernetes.io/name: hadron
    app.kubernetes.io/instance: "hadron"
spec:
  # In a cluster of any size, two nodes can be the majority of a partition.
  maxUnavailable: 1
  selector:
    matchLabels: {app: hadron}
---
apiVersion: v1
kind: Service
metadata:
  name: hadron
  labels:
    app.kubernetes.io/name: hadron
    app.kubernetes.io/instance: "hadron"
spec:
  clusterIP: None
  # Nodes need each other to become ready.
  publishNotReadyAddresses: true
  selector: {app: hadron}
  ports:
    - {name: broker, port: 7400}
    - {name: admin, port: 7480}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: hadron
  labels:
    app.kubernetes.io/name: hadron
    app.kubernetes.io/instance: "hadron"
spec:
  serviceName: hadron
  replicas: 3
  # After a stop of all nodes, no node becomes ready alone.
  podManagementPolicy: Parallel
  # A rolling update stops the last pod even while another one is down. Restart the pods with deploy/kubernetes/restart.
  # The null removes the default of an earlier rolling update, which Kubernetes rejects beside OnDelete.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  # Time for DNS caches to learn the new address of a pod before the next one stops.
  minReadySeconds: 30
  selector:
    matchLabels: {app: hadron}
  template:
    metadata:
      labels:
        app: hadron
    spec:
      # Service links would set HADRON_ variables that are not settings.
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
        fsGroupChangePolicy: OnRootMismatch
        fsGroup: 7400
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: hadron}
      containers:
        - name: hadron
          image: hadron/hadron:2.0.0-SNAPSHOT
          imagePullPolicy: IfNotPresent
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          command:
            - bash
            - -ec
            - |
              if [ "${HADRON_SECURITY_MODE:-open}" != open ]; then
                export HADRON_LISTEN_TLS_CERTIFICATE=/tls/tls.crt HADRON_LISTEN_TLS_KEY=/tls/tls.key
              fi
              if [ -n "${ZONE_FILE:-}" ]; then
                read -r zone < "$ZONE_FILE" || true
                if [ -z "${zone:-}" ]; then
                  echo "error: this pod has no zone. Before Kubernetes 1.35, set zones.source to nodeLookup." >&2
                  exit 2
                fi
                export HADRON_NODE_PROPERTIES=zone=$zone,rack=$zone
              fi
              # Only members open the broker port. If one runs, a founder that has lost its volume must join it.
              member_runs() {
                for peer in ${HADRON_CLUSTER_JOIN//,/ }; do
                  if (: <> "/dev/tcp/${peer/://}") 2> /dev/null; then return 0; fi
                done
                return 1
              }
              if [ ! -e "$HADRON_NODE_DATA/session" ]; then
                if [ "$HADRON_NODE_ID" = "${FOUNDER:-}" ] && ! member_runs; then
                  export HADRON_CLUSTER_BOOTSTRAP=true HADRON_CLUSTER_JOIN=
                elif [ -z "${FOUNDER:-}" ]; then
                  echo "This new node joins an existing cluster. To create one, see bootstrap in docs/guide/kubernetes.md." >&2
                fi
              fi
              exec hadron server start
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: FOUNDER
              valueFrom:
                configMapKeyRef: {name: hadron-first-start, key: founder, optional: true}
            - {name: HADRON_NODE_ID, value: $(POD)}
            - {name: HADRON_NODE_DATA, value: /data/node}
            - {name: HADRON_LISTEN_ADVERTISED_HOST, value: $(POD).hadron.$(NAMESPACE).svc}
            - {name: HADRON_PEER_ADVERTISED, value: $(POD).hadron.$(NAMESPACE).svc}
            - {name: HADRON_CONTROLLER_ADVERTISED, value: $(POD).hadron.$(NAMESPACE).svc}
            - {name: HADRON_CLUSTER_BOOTSTRAP, value: "false"}
            - name: HADRON_CLUSTER_JOIN
              value: hadron-0.hadron.$(NAMESPACE).svc:7400,hadron-1.hadron.$(NAMESPACE).svc:7400,hadron-2.hadron.$(NAMESPACE).svc:7400
            - name: HADRON_CLUSTER_SECRET
              valueFrom:
                secretKeyRef: {name: hadron, key: secret}
            - name: HADRON_CLUSTER_OTHER_SECRET
              valueFrom:
                secretKeyRef: {name: hadron, key: otherSecret, optional: true}
            - name: HADRON_SECURITY_MODE
              valueFrom:
                secretKeyRef: {name: hadron, key: mode}
          ports:
            - {name: broker, containerPort: 7400}
            - {name: admin, containerPort: 7480}
          # These pages answer without TLS and without a token in every mode.
          startupProbe:
            httpGet: {path: /health, port: admin}
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /health, port: admin}
            timeoutSeconds: 5
          # Rolling updates and evictions go on when a pod is ready, so its replicas must have caught up by then.
          readinessProbe:
            httpGet: {path: "/ready?caught-up", port: admin}
            periodSeconds: 2
          resources:
            limits:
              memory: 3Gi
            requests:
              cpu: "1"
              memory: 3Gi
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            # No subPath: it would hide renewed certificates.
            - {name: tls, mountPath: /tls, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - name: tls
          # 288 is the file mode 0440.
          secret: {secretName: hadron-tls, optional: true, defaultMode: 288}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 50Gi}
