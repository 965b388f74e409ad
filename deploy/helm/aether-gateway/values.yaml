# docs/operate/kubernetes.md has the installation steps.

# Required. Build the repository's Dockerfile and push it to your registry.
image:
  repository: ""
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# More than one gateway needs config.redis.url.
# With Helm 4, an upgrade keeps the number that `kubectl scale` or an autoscaler has set, unless you change this value
# and pass --force-conflicts.
replicas: 2

# RollingUpdate replaces one gateway at a time. Recreate stops all of them first, which an upgrade from a release before 1.0.0 needs.
# Without Redis, the chart uses Recreate.
strategy: RollingUpdate

# The gateway's configuration file; see docs/reference/configuration.md. Leave the passwords out of the URLs.
# The chart sets the listen addresses, instance_id, shutdown.timeout and the files of the secrets below.
# http.public_url defaults to the Service's URL, http://RELEASE.NAMESPACE.svc:8080. Set it behind an Ingress or a load balancer.
# The chart includes no Ingress.
config: {}
#  postgres: {url: "postgres://aether@postgres:5432/aether"}
#  rabbitmq: {stream_url: "rabbitmq-stream://aether@rabbitmq:5552/%2f"}
#  redis: {url: "redis://redis:6379"}

# Apply pending database migrations at the start. The pods of the previous release keep serving.
migrate: true

# The chart creates no secret. It mounts these in /run/secrets/aether and /run/secrets/aether-tls.
secrets:
  # Required: the name of a Secret. config may refer to its other keys, such as a CA certificate.
  existingSecret: ""
  # The keys of that Secret. An empty value means that there is none.
  signingKeys: [signing.hs256]
  postgresPassword: postgres-password
  rabbitmqPassword: rabbitmq-password
  redisPassword: ""
tls:
  # A Secret of type kubernetes.io/tls. Without it, the gRPC and HTTP ports serve plain text.
  existingSecret: ""

# Files in calls need storage that all gateways share. For S3, set config.files.url in place of a claim,
# and pass AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in extraEnv.
files:
  # A PersistentVolumeClaim. More than one gateway needs the access mode ReadWriteMany.
  existingClaim: ""

drain:
  # How long a terminating pod keeps serving, until the Service has stopped sending it new clients.
  delaySeconds: 5
  # shutdown.timeout: how long the gateway then has to hand its clients over.
  timeoutSeconds: 20

disruptionBudget:
  enabled: true
  maxUnavailable: 1

service:
  type: ClusterIP
  grpcPort: 50051
  httpPort: 8080
  annotations: {}

# A PodMonitor for the Prometheus Operator.
podMonitor:
  enabled: false
  labels: {}

resources:
  requests: {cpu: 250m, memory: 512Mi}

# An existing service account; empty is the namespace's default. To return to that in an upgrade, write default.
serviceAccountName: ""
# Mount the token and the CA of the service account. The gateway needs them only to
# accept Kubernetes as an identity provider.
automountServiceAccountToken: false

# A variable in extraEnv replaces the chart's variable of that name.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
podAnnotations: {}
podLabels: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
