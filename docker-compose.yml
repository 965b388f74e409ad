# Aether Gateway with all that it needs: two gateways behind a load balancer, on RabbitMQ,
# PostgreSQL and Redis.
#
#   scripts/secrets.sh deploy/secrets     makes keys and passwords, once
#   docker compose up --build --wait
#
# The gateway is then at 127.0.0.1:50051 (gRPC) and 127.0.0.1:8080 (HTTP). Nothing here encrypts:
# before other machines may reach it, put something in front that ends TLS.
name: aether

x-gateway: &gateway
  image: aether-gateway:${AETHER_VERSION:-devel}
  restart: unless-stopped
  user: "65532:65532"
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-postgres-environment: &postgres-environment
  AETHER_POSTGRES_URL: postgres://aether@postgres:5432/aether?sslmode=disable
  AETHER_POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password

x-gateway-environment: &gateway-environment
  <<: *postgres-environment
  AETHER_GRPC_ADDR: 0.0.0.0:50051
  AETHER_HTTP_ADDR: 0.0.0.0:8080
  # Metrics, and readiness with reasons: within the network only.
  AETHER_OPS_ADDR: 0.0.0.0:9464
  AETHER_RABBITMQ_STREAM_URL: rabbitmq-stream://aether@rabbitmq:5552/%2f
  AETHER_RABBITMQ_PASSWORD_FILE: /run/secrets/rabbitmq_password
  AETHER_REDIS_URL: redis://redis:6379/0
  AETHER_REDIS_PASSWORD_FILE: /run/secrets/redis_password
  AETHER_JWT_KEY_FILE: /run/secrets/signing.hs256
  AETHER_WORKSPACES_AUTO_CREATE: ${AETHER_WORKSPACES_AUTO_CREATE:-}
  AETHER_LOG_LEVEL: ${AETHER_LOG_LEVEL:-}

x-gateway-service: &gateway-service
  <<: *gateway
  # The service migrate builds the image; no registry has it.
  pull_policy: never
  command: ["serve"]
  # Longer than shutdown.timeout, so that every client is told.
  stop_grace_period: 30s
  secrets: [signing.hs256, postgres_password, rabbitmq_password, redis_password]
  expose: ["50051", "8080", "9464"]
  # The gateway waits for RabbitMQ and Redis by itself; that they are asked for here keeps its
  # log short.
  depends_on:
    migrate: {condition: service_completed_successfully}
    rabbitmq: {condition: service_healthy}
    redis: {condition: service_healthy}
  healthcheck:
    test: ["CMD", "/gateway", "health"]
    interval: 5s
    timeout: 5s
    retries: 3
    start_period: 60s

services:
  balancer:
    image: haproxy:3.0-alpine
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    ports:
      - "127.0.0.1:${AETHER_PORT:-50051}:50051"
      - "127.0.0.1:${AETHER_HTTP_PORT:-8080}:8080"
    environment:
      BALANCER_GRPC: "*:50051"
      BALANCER_HTTP: "*:8080"
      GATEWAY_1_HOST: gateway-1
      GATEWAY_1_GRPC_PORT: "50051"
      GATEWAY_1_HTTP_PORT: "8080"
      GATEWAY_2_HOST: gateway-2
      GATEWAY_2_GRPC_PORT: "50051"
      GATEWAY_2_HTTP_PORT: "8080"
    volumes:
      - ./deploy/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
    depends_on: [gateway-1, gateway-2]
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:8080/readyz"]
      interval: 5s
      timeout: 5s
      retries: 3
      start_period: 60s

  gateway-1:
    <<: *gateway-service
    environment:
      <<: *gateway-environment
      AETHER_INSTANCE_ID: gateway-1

  gateway-2:
    <<: *gateway-service
    environment:
      <<: *gateway-environment
      AETHER_INSTANCE_ID: gateway-2

  # Brings the tables up to date and ends; the gateways start after it. It alone builds the image,
  # because Compose can fail if several services build one tag.
  migrate:
    <<: *gateway
    build:
      context: .
      args:
        VERSION: ${AETHER_VERSION:-devel}
    restart: on-failure
    command: ["migrate", "up"]
    environment: *postgres-environment
    secrets: [postgres_password]
    depends_on:
      postgres: {condition: service_healthy}

  rabbitmq:
    image: rabbitmq:4.1
    restart: unless-stopped
    # The node's data belong to its name.
    hostname: rabbitmq
    expose: ["5552"]
    environment:
      # After a restart or an election a stream is away until its last segment has been read, chunk by chunk.
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: -osiris max_segment_size_chunks 8192
    ulimits:
      nofile: 65536
    volumes:
      - ./deploy/rabbitmq/enabled_plugins:/etc/rabbitmq/enabled_plugins:ro
      - ./deploy/rabbitmq/rabbitmq.conf:/etc/rabbitmq/conf.d/20-aether.conf:ro
      - rabbitmq:/var/lib/rabbitmq
    secrets:
      - source: rabbitmq_user.conf
        target: /etc/rabbitmq/conf.d/30-user.conf
    stop_grace_period: 60s
    healthcheck:
      test: ["CMD", "rabbitmq-diagnostics", "--quiet", "check_port_listener", "5552"]
      interval: 5s
      timeout: 15s
      retries: 5
      start_period: 60s

  postgres:
    image: postgres:17
    restart: unless-stopped
    expose: ["5432"]
    environment:
      POSTGRES_USER: aether
      POSTGRES_DB: aether
      POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password
    volumes:
      - postgres:/var/lib/postgresql/data
    secrets: [postgres_password]
    stop_grace_period: 60s
    healthcheck:
      # By TCP: while it sets itself up it listens on its socket only.
      test: ["CMD", "pg_isready", "--quiet", "--host", "127.0.0.1", "--username", "aether", "--dbname", "aether"]
      interval: 2s
      timeout: 5s
      retries: 10
      start_period: 60s

  # What it holds may be lost at any time, so it keeps nothing. It must never evict.
  redis:
    image: redis:7.4
    restart: unless-stopped
    read_only: true
    command: ["redis-server", "/run/secrets/redis.conf", "--save", "", "--appendonly", "no", "--maxmemory-policy", "noeviction"]
    expose: ["6379"]
    secrets: [redis.conf, redis_password]
    healthcheck:
      test: ["CMD-SHELL", "REDISCLI_AUTH=$$(cat /run/secrets/redis_password) redis-cli ping | grep -q PONG"]
      interval: 2s
      timeout: 5s
      retries: 10
      start_period: 30s

volumes:
  rabbitmq:
  postgres:

# Files of deploy/secrets, made by scripts/secrets.sh.
secrets:
  signing.hs256:
    file: ./deploy/secrets/signing.hs256
  postgres_password:
    file: ./deploy/secrets/postgres_password
  rabbitmq_password:
    file: ./deploy/secrets/rabbitmq_password
  rabbitmq_user.conf:
    file: ./deploy/secrets/rabbitmq_user.conf
  redis_password:
    file: ./deploy/secrets/redis_password
  redis.conf:
    file: ./deploy/secrets/redis.conf
