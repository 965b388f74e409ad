{{- $redis := include "aether.config" (list . "redis" "url") }}
{{- if and (not $redis) (gt (int .Values.replicas) 1) }}
{{- fail "more than one gateway needs Redis: set config.redis.url, or replicas=1" }}
{{- end }}
{{- $secrets := "/run/secrets/aether" }}
{{- $env := dict "AETHER_GRPC_ADDR" ":50051" "AETHER_HTTP_ADDR" ":8080" "AETHER_OPS_ADDR" ":9464" "AETHER_SHUTDOWN_TIMEOUT" (printf "%vs" .Values.drain.timeoutSeconds) }}
{{- if not (include "aether.config" (list . "http" "public_url")) }}
{{- $_ := set $env "AETHER_HTTP_PUBLIC_URL" (printf "%s://%s.%s.svc:%d" (ternary "http" "https" (empty .Values.tls.existingSecret)) .Release.Name .Release.Namespace (int .Values.service.httpPort)) }}
{{- end }}
{{- if not (include "aether.config" (list . "http" "other_hosts")) }}
{{- $_ := set $env "AETHER_HTTP_OTHER_HOSTS" (printf "%[1]s,%[1]s.%[2]s,%[1]s.%[2]s.svc,%[1]s.%[2]s.svc.cluster.local" .Release.Name .Release.Namespace) }}
{{- end }}
{{- with .Values.secrets.signingKeys }}
{{- $_ := set $env "AETHER_JWT_KEY_FILE" (printf "%s/%s" $secrets (join (printf ",%s/" $secrets) .)) }}
{{- end }}
{{- range $server, $key := dict "POSTGRES" .Values.secrets.postgresPassword "RABBITMQ" .Values.secrets.rabbitmqPassword "REDIS" .Values.secrets.redisPassword }}
{{- if $key }}{{ $_ := set $env (printf "AETHER_%s_PASSWORD_FILE" $server) (printf "%s/%s" $secrets $key) }}{{ end }}
{{- end }}
{{- if .Values.tls.existingSecret }}
{{- $_ := merge $env (dict "AETHER_TLS_CERT_FILE" (print $secrets "-tls/tls.crt") "AETHER_TLS_KEY_FILE" (print $secrets "-tls/tls.key")) }}
{{- end }}
{{- $claim := (.Values.files).existingClaim }}
{{- if $claim }}
{{- if include "aether.config" (list . "files" "url") }}{{ fail "set either files.existingClaim or config.files.url" }}{{ end }}
{{- $_ := set $env "AETHER_FILES_URL" "/data/files" }}
{{- end }}
{{- /* Server-side apply rejects a repeated variable, so extraEnv replaces the chart's own. */}}
{{- $extra := dict }}
{{- range .Values.extraEnv }}{{ $_ := set $extra .name true }}{{ end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "aether.metadata" . | nindent 2 }}
  annotations:
    aether-gateway/replicas: {{ quote .Values.replicas }}
spec:
  replicas: {{ include "aether.replicas" . }}
  strategy:
    {{- if and $redis (eq .Values.strategy "RollingUpdate") }}
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
    {{- else }}
    type: Recreate
    {{- end }}
  selector:
    matchLabels:
      {{- include "aether.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "aether.selector" . | nindent 8 }}
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      annotations:
        checksum/config: {{ toJson .Values.config | sha256sum | quote }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      automountServiceAccountToken: {{ .Values.automountServiceAccountToken }}
      # The gateway rejects unknown AETHER_ variables, and the links of Services could add some.
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ add .Values.drain.delaySeconds .Values.drain.timeoutSeconds 5 }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: gateway
          image: {{ printf "%s:%s" (required "set image.repository" .Values.image.repository) (required "set image.tag" .Values.image.tag | toJson | trimAll "\"") | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [serve, --config, /etc/aether/gateway.yaml{{ if .Values.migrate }}, --migrate{{ end }}]
          env:
            {{- if not (hasKey $extra "AETHER_INSTANCE_ID") }}
            - name: AETHER_INSTANCE_ID
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            {{- end }}
            {{- range $name, $value := $env }}
            {{- if not (hasKey $extra $name) }}
            - {name: {{ $name }}, value: {{ quote $value }}}
            {{- end }}
            {{- end }}
            {{- with .Values.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - {name: grpc, containerPort: 50051}
            - {name: http, containerPort: 8080}
            - {name: ops, containerPort: 9464}
          # The gateway waits for its servers by itself, so a restart would not help while they are down.
          livenessProbe:
            httpGet: {path: /healthz, port: ops}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Connected browsers outlast a database outage, and calls a broker outage, only if the pod stays in the Service.
          readinessProbe:
            httpGet: {path: "/readyz?exclude=postgres&exclude=log", port: ops}
            periodSeconds: 5
            timeoutSeconds: 4
            failureThreshold: 2
          lifecycle:
            preStop:
              sleep: {seconds: {{ .Values.drain.delaySeconds }}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/aether, readOnly: true}
            - {name: secrets, mountPath: {{ $secrets }}, readOnly: true}
            {{- if .Values.tls.existingSecret }}
            - {name: tls, mountPath: {{ $secrets }}-tls, readOnly: true}
            {{- end }}
            {{- if $claim }}
            - {name: files, mountPath: /data}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - name: config
          configMap: {name: {{ .Release.Name }}}
        # Mode 288 is 0440: only the gateway's user and group can read the files.
        - name: secrets
          secret: {secretName: {{ required "set secrets.existingSecret" .Values.secrets.existingSecret | quote }}, defaultMode: 288}
        {{- with .Values.tls.existingSecret }}
        - name: tls
          secret: {secretName: {{ quote . }}, defaultMode: 288}
        {{- end }}
        {{- if $claim }}
        - name: files
          persistentVolumeClaim: {claimName: {{ quote $claim }}}
        {{- end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "aether.selector" . | nindent 14 }}
      {{- range $name, $value := pick .Values "serviceAccountName" "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
      {{- if $value }}
      {{ $name }}: {{ toJson $value }}
      {{- end }}
      {{- end }}
