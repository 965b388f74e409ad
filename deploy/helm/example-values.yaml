image:
  repository: registry.example.com/aether-gateway
  tag: "1"
secrets:
  existingSecret: aether
config:
  postgres:
    url: postgres://aether@postgres:5432/aether
  rabbitmq:
    stream_url: rabbitmq-stream://aether@rabbitmq:5552/%2f
  redis:
    url: redis://redis:6379
  # deploy/recommended.env explains this setting.
  workspaces:
    isolate: true
