{{- if .Values.rolloutCheck }}
apiVersion: batch/v1
kind: Job
{{ include "hadron.metadata" (list . "-rollout-check") }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    # A failed Job stays, because its log has the reason.
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 280
  template:
    metadata:
      labels:
        app: {{ include "hadron.name" . }}-rollout-check
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      {{- include "hadron.pod" (list . (omit .Values "serviceAccountName")) | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: check
          {{- include "hadron.program" . | nindent 10 }}
          args: [io.hadron.server.cluster.RolloutCheck, {{ quote .Values.replicas }}]
          env:
            {{- include "hadron.podEnv" . | nindent 12 }}
            {{- include "hadron.memberEnv" . | nindent 12 }}
            - {name: HADRON_CLUSTER_BOOTSTRAP, value: {{ quote .Values.bootstrap }}}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
{{- end }}
