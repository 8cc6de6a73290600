{{- if and .Values.zones.enabled (eq .Values.zones.source "nodeLookup") }}
{{- $name := include "hadron.name" . }}
{{- /* Releases in other namespaces may have the same name. */}}
{{- $role := printf "hadron:%s:%s" .Release.Namespace $name }}
{{- if not .Values.serviceAccountName }}
apiVersion: v1
kind: ServiceAccount
{{ include "hadron.metadata" (list . "") }}
---
{{- end }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $role }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $role }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ quote $role }}}
subjects:
  - {kind: ServiceAccount, name: {{ .Values.serviceAccountName | default $name | quote }}, namespace: {{ quote .Release.Namespace }}}
{{- end }}
