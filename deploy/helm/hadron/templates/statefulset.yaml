{{- $name := include "hadron.name" . }}
{{- $mode := .Values.security.mode }}
{{- $zones := .Values.zones }}
{{- $external := include "hadron.external" . | fromJson }}
{{- $lookup := and $zones.enabled (eq $zones.source "nodeLookup") -}}
apiVersion: apps/v1
kind: StatefulSet
{{ include "hadron.metadata" (list . "") }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.replicas }}
  # After a stop of all nodes, no node becomes ready alone.
  podManagementPolicy: Parallel
  {{- if eq (toString .Values.updateStrategy) "OnDelete" }}
  # A rolling update stops the last pod even while another one is down. Restart the pods with deploy/kubernetes/restart.
  # The null removes the default of an earlier rolling update, which Kubernetes rejects beside OnDelete.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  {{- end }}
  # Time for DNS caches to learn the new address of a pod before the next one stops.
  minReadySeconds: {{ .Values.minReadySeconds }}
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels:
        app: {{ $name }}
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      {{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- include "hadron.pod" (list . .Values) | nindent 6 }}
      terminationGracePeriodSeconds: 60
      {{- if or (eq .Values.spread "onePerMachine") .Values.nodeAffinity }}
      affinity:
        {{- with .Values.nodeAffinity }}
        nodeAffinity: {{ toJson . }}
        {{- end }}
        {{- if eq .Values.spread "onePerMachine" }}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: {{ $name }}}
        {{- end }}
      {{- end }}
      {{- /* By default, a tainted machine would count as an empty place that no pod can fill. */}}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: {{ eq .Values.spread "even" | ternary "DoNotSchedule" "ScheduleAnyway" }}
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: {{ $name }}}
        {{- if $zones.enabled }}
        - maxSkew: 1
          minDomains: {{ $zones.minimum }}
          topologyKey: {{ $zones.label }}
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: {{ $name }}}
        {{- end }}
      {{- if $lookup }}
      {{- if not .Values.serviceAccountName }}
      serviceAccountName: {{ $name }}
      {{- end }}
      initContainers:
        - name: zone
          {{- include "hadron.program" . | nindent 10 }}
          args:
            - io.hadron.cli.kubernetes.NodeLabel
            - $(KUBERNETES_SERVICE_HOST)
            - $(KUBERNETES_SERVICE_PORT)
            - /account
            - $(MACHINE)
            - {{ $zones.label }}
            - /zone/name
          env:
            - name: MACHINE
              valueFrom:
                fieldRef: {fieldPath: spec.nodeName}
          volumeMounts:
            - {name: account, mountPath: /account, readOnly: true}
            - {name: zone, mountPath: /zone}
            - {name: tmp, mountPath: /tmp}
      {{- end }}
      containers:
        - name: hadron
          image: {{ include "hadron.image" . }}
          {{- include "hadron.container" . | nindent 10 }}
          command:
            - bash
            - -ec
            - |
              {{- if $external }}
              {{- .Files.Get "files/external.sh" | trimPrefix "# shellcheck shell=bash" | trim | nindent 14 }}
              {{- end }}
              {{- .Files.Get "files/start.sh" | trimPrefix "# shellcheck shell=bash" | trim | nindent 14 }}
          env:
            {{- include "hadron.podEnv" . | nindent 12 }}
            - name: FOUNDER
              valueFrom:
                configMapKeyRef: {name: {{ $name }}-first-start, key: founder, optional: true}
            - {name: HADRON_NODE_ID, value: $(POD)}
            - {name: HADRON_NODE_DATA, value: /data/node}
            {{- range list "LISTEN_ADVERTISED_HOST" "PEER_ADVERTISED" "CONTROLLER_ADVERTISED" }}
            - {name: HADRON_{{ . }}, value: $(POD).{{ $name }}.$(NAMESPACE).svc}
            {{- end }}
            - {name: HADRON_CLUSTER_BOOTSTRAP, value: "false"}
            {{- include "hadron.memberEnv" . | nindent 12 }}
            - name: HADRON_SECURITY_MODE
            {{- if eq $mode "fromSecret" }}
              valueFrom:
                secretKeyRef: {name: {{ include "hadron.secret" . }}, key: mode}
            {{- else }}
              value: {{ $mode }}
            # For commands that are run with kubectl exec.
            {{- include "hadron.clientEnv" . | nindent 12 }}
            {{- end }}
            {{- if $zones.enabled }}
            - {name: ZONE_FILE, value: /zone/name}
            {{- end }}
            {{- if .Values.kafka.enabled }}
            - {name: HADRON_KAFKA_ENABLED, value: "true"}
            {{- end }}
            {{- with $external }}
            {{- $balancer := eq .type "LoadBalancer" }}
            - {name: EXTERNAL_TYPE, value: {{ .type }}}
            - {name: EXTERNAL_HOST, value: {{ quote .host }}}
            - {name: EXTERNAL_PORT, value: "{{ $balancer | ternary 7400 .firstNodePort }}"}
            {{- if $.Values.kafka.enabled }}
            - {name: EXTERNAL_KAFKA_PORT, value: "{{ $balancer | ternary 9092 .firstKafkaNodePort }}"}
            {{- end }}
            {{- if .tlsSecretName }}
            - {name: EXTERNAL_TLS, value: /tls-external}
            {{- end }}
            {{- end }}
            {{- if (.Values.tier).secretName }}
            - {name: HADRON_TIER_CREDENTIALS, value: /tier-credentials}
            {{- end }}
            {{- with .Values.heap }}
            - {name: HADRON_HEAP, value: -Xmx{{ include "hadron.mebibytes" . }}m}
            {{- end }}
            {{- if or .Values.jvmOptions (dig "limits" "directMemory" "" .Values.config) }}
            - name: HADRON_JVM_OPTS
              value: {{ printf "-XX:MaxDirectMemorySize=%sm %s" (include "hadron.directMebibytes" .) .Values.jvmOptions | trim | quote }}
            {{- end }}
            {{- range $section, $settings := .Values.config }}
            {{- range $key, $value := $settings }}
            - name: HADRON_{{ regexReplaceAll "[A-Z]" (print $section "_" $key) "_${0}" | upper }}
              {{- /* Without toJson, Helm would print a large number as 1e+06. */}}
              value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}
            {{- end }}
            {{- end }}
            {{- with .Values.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - {name: broker, containerPort: 7400}
            - {name: admin, containerPort: 7480}
            {{- if .Values.kafka.enabled }}
            - {name: kafka, containerPort: 9092}
            {{- end }}
            {{- if $external }}
            - {name: external, containerPort: 7410}
            {{- if .Values.kafka.enabled }}
            - {name: external-kafka, containerPort: 9094}
            {{- end }}
            {{- end }}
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
            {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            {{- if ne $mode "open" }}
            # No subPath: it would hide renewed certificates.
            - {name: tls, mountPath: /tls, readOnly: true}
            {{- end }}
            {{- if $external.tlsSecretName }}
            - {name: tls-external, mountPath: /tls-external, readOnly: true}
            {{- end }}
            {{- if include "hadron.secured" . }}
            - {name: ca, mountPath: /ca, readOnly: true}
            {{- end }}
            {{- if $zones.enabled }}
            - {name: zone, mountPath: /zone, readOnly: true}
            {{- end }}
            {{- if (.Values.tier).secretName }}
            - {name: tier-credentials, mountPath: /tier-credentials, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- if ne $mode "open" }}
        - name: tls
          # 288 is the file mode 0440.
          secret: {secretName: {{ include "hadron.tlsSecret" . }}, optional: {{ eq $mode "fromSecret" }}, defaultMode: 288}
        {{- end }}
        {{- with $external.tlsSecretName }}
        - name: tls-external
          secret: {secretName: {{ quote . }}, defaultMode: 288}
        {{- end }}
        {{- if include "hadron.secured" . }}
        {{- include "hadron.caVolume" . | nindent 8 }}
        {{- end }}
        {{- if $lookup }}
        - {name: zone, emptyDir: {}}
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token, expirationSeconds: 600}
              - configMap: {name: kube-root-ca.crt}
        {{- else if $zones.enabled }}
        - name: zone
          downwardAPI:
            items:
              - path: name
                fieldRef: {fieldPath: "metadata.labels['{{ $zones.label }}']"}
        {{- end }}
        {{- with (.Values.tier).secretName }}
        # A node starts without the Secret, and reports that it cannot reach the tier.
        - name: tier-credentials
          secret: {secretName: {{ quote . }}, optional: true, defaultMode: 288}
        {{- end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.persistence.size }}}
