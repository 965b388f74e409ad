# The ops port is not part of the Service, because it serves profiles without authentication.
apiVersion: v1
kind: Service
metadata:
  {{- include "aether.metadata" . | nindent 2 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "aether.selector" . | nindent 4 }}
  ports:
    - name: grpc
      port: {{ .Values.service.grpcPort }}
      targetPort: grpc
      {{- if not .Values.tls.existingSecret }}
      appProtocol: kubernetes.io/h2c
      {{- end }}
    - name: http
      port: {{ .Values.service.httpPort }}
      targetPort: http
