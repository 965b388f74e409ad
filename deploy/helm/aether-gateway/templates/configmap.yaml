{{- $_ := required "set config.postgres.url" (include "aether.config" (list . "postgres" "url")) }}
{{- $_ := required "set config.rabbitmq.stream_url" (include "aether.config" (list . "rabbitmq" "stream_url")) }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "aether.metadata" . | nindent 2 }}
data:
  # JSON is YAML too, and keeps large numbers as they were written.
  gateway.yaml: |
    {{- toPrettyJson .Values.config | nindent 4 }}
