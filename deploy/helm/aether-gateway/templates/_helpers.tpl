{{- define "aether.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "aether.metadata" -}}
name: {{ .Release.Name }}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "aether.selector" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
  helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end -}}

{{/* The value of a key of the configuration, such as (list . "redis" "url"), whether nested or dotted. */}}
{{- define "aether.config" -}}
{{- $config := (first .).Values.config -}}
{{- get (get $config (index . 1) | default dict) (index . 2) | default (get $config (join "." (rest .))) -}}
{{- end -}}
