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

{{- /*
The number of gateways. Server-side apply may not overwrite a number that kubectl scale or an autoscaler
has set, so that number stays while the value replicas is unchanged.
*/}}
{{- define "aether.replicas" -}}
{{- $live := lookup "apps/v1" "Deployment" .Release.Namespace .Release.Name }}
{{- $wanted := toString .Values.replicas }}
{{- $applied := false }}
{{- $scaled := false }}
{{- range dig "metadata" "managedFields" list $live }}
{{- if eq .operation "Apply" }}{{ $applied = true }}{{ else if hasKey (dig "fieldsV1" "f:spec" dict .) "f:replicas" }}{{ $scaled = true }}{{ end }}
{{- end }}
{{- if and $applied $scaled (eq $wanted (dig "metadata" "annotations" "aether-gateway/replicas" $wanted $live)) }}
{{- $live.spec.replicas }}
{{- else }}
{{- $wanted }}
{{- end }}
{{- end }}
