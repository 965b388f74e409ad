# Aether Gateway with all that it needs: two gateways behind a load balancer, on RabbitMQ,
# PostgreSQL and Redis.
#
#   docker compose up --wait
#
# The gateway is then at 127.0.0.1:50051 (gRPC) and 127.0.0.1:8080 (HTTP). Containers in the stack's
# network use the host name balancer. The stack has no TLS: add it before you expose these ports.
# Put the gateways' settings into .env, or into deploy/gateway/gateway.yaml. That needs Compose 2.24 or newer.
# A power failure during the very first start can leave PostgreSQL or RabbitMQ half initialised. The stack holds
# no data yet, so run `docker compose down --volumes` and start again.
# docs/operate/upgrading.md shows how to replace one gateway at a time.
#
# The profile demo adds a workspace and an agent; docs/operate/deployment.md shows what to try:
#
#   docker compose --profile demo up --wait
name: aether

# Docker's default keeps a container's log without a limit.
x-logging: &logging
  driver: json-file
  options: {max-size: 20m, max-file: "5"}

x-gateway: &gateway
  image: aether-gateway:${AETHER_VERSION:-devel}
  # The service migrate builds the image; no registry has it.
  pull_policy: never
  restart: unless-stopped
  user: "65532:65532"
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: *logging

# A later file overrides an earlier one, so .env can change every setting that is not listed under "environment".
x-user-settings: &user-settings {path: .env, required: false}

x-gateway-environment: &gateway-environment
  # The balancer depends on these two.
  AETHER_GRPC_ADDR: 0.0.0.0:50051
  AETHER_HTTP_ADDR: 0.0.0.0:8080
  # These three come from the shell, or else from .env.
  AETHER_HTTP_PUBLIC_URL: ${AETHER_HTTP_PUBLIC_URL:-http://127.0.0.1:${AETHER_HTTP_PORT:-8080}}
  AETHER_WORKSPACES_AUTO_CREATE: ${AETHER_WORKSPACES_AUTO_CREATE:-}
  AETHER_LOG_LEVEL: ${AETHER_LOG_LEVEL:-}

x-gateway-service: &gateway-service
  <<: *gateway
  command: ["serve", "--config", "/etc/aether/gateway.yaml"]
  env_file:
    - path: deploy/compose/postgres.env
    - path: deploy/compose/gateway.env
    - *user-settings
  # Longer than shutdown.timeout, so that every client is told.
  stop_grace_period: 30s
  volumes:
    - gateway-secrets:/run/secrets
    - files:/data
    - &configuration ./deploy/gateway:/etc/aether:ro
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

# The demo's commands sign their own tokens. In production, give a launcher an API key instead, because
# its agents can read its files.
x-demo: &demo
  <<: *gateway
  profiles: [demo]
  env_file:
    - path: deploy/compose/demo.env
    - *user-settings
  volumes:
    - demo-secrets:/run/secrets
    - *configuration
  # The image's own check expects a gateway in the container, and `up --wait` can fail if it is disabled.
  healthcheck:
    test: ["CMD", "/gateway", "health", "--http-addr", "balancer:8080"]
    interval: 5s
    timeout: 5s
    retries: 3

x-after-setup: &after-setup
  setup: {condition: service_completed_successfully}

services:
  # Creates the missing keys and passwords in deploy/secrets, and ends. It needs only a shell.
  setup:
    image: &haproxy haproxy:3.0-alpine
    logging: *logging
    restart: "no"
    user: "0:0"
    read_only: true
    network_mode: none
    security_opt: ["no-new-privileges:true"]
    working_dir: /checkout
    command: ["sh", "scripts/compose-setup.sh", "/volumes"]
    volumes:
      - ./scripts:/checkout/scripts:ro
      - ./deploy:/checkout/deploy
      - gateway-secrets:/volumes/gateway
      - postgres-secrets:/volumes/postgres
      - rabbitmq-secrets:/volumes/rabbitmq
      - redis-secrets:/volumes/redis
      - demo-secrets:/volumes/demo

  balancer:
    image: *haproxy
    logging: *logging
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
      target: compose
      args:
        VERSION: ${AETHER_VERSION:-devel}
    restart: "no"
    command: ["migrate", "up", "--config", "/etc/aether/gateway.yaml"]
    env_file:
      - path: deploy/compose/postgres.env
      - *user-settings
    volumes:
      - postgres-secrets:/run/secrets
      - *configuration
    depends_on:
      check-postgres-password: {condition: service_completed_successfully}

  # Creates the workspace demo if it is missing, and ends.
  demo-workspace:
    <<: *demo
    restart: "no"
    command: ["workspace", "create", "demo", "--addr", "balancer:50051", "--plaintext"]
    depends_on:
      balancer: {condition: service_healthy}

  # Starts examples/reporter for each agent ag::demo::reporter::NAME that gets a message.
  demo-launcher:
    <<: *demo
    command: ["run", "--as", "ag::demo::reporter::*", "--idle", "1m", "--addr", "balancer:50051", "--plaintext", "--", "/reporter"]
    # Longer than the launcher's --stop-timeout.
    stop_grace_period: 40s
    depends_on:
      demo-workspace: {condition: service_completed_successfully}

  # `up --wait` prints only the name of a service that fails, so the most likely cause has its own.
  check-postgres-password:
    image: &postgres postgres:17
    logging: *logging
    restart: "no"
    user: postgres
    command:
      - sh
      - -c
      - |
        PGPASSWORD=$$(tr -d '\r\n' </run/secrets/postgres_password) psql --host postgres --username aether --command '' && exit
        echo "The volumes may be older than deploy/secrets. Restore the earlier secrets, or delete all data: docker compose down --volumes"
        exit 1
    # In place of the image's anonymous volume.
    tmpfs: [/var/lib/postgresql/data]
    volumes:
      - postgres-secrets:/run/secrets
    depends_on:
      postgres: {condition: service_healthy}

  rabbitmq:
    # A volume never returns to an older version; see docs/operate/upgrading.md.
    image: rabbitmq:${RABBITMQ_TAG:-4.3}
    logging: *logging
    restart: unless-stopped
    # The node's data belong to its name.
    hostname: rabbitmq
    user: rabbitmq
    command: ["bash", "/start.sh", "/var/lib/rabbitmq"]
    expose: ["5552"]
    environment:
      # When messages reach the disk: always (before their confirmation), second or off.
      AETHER_BROKER_SYNC: ${AETHER_BROKER_SYNC:-always}
      RABBITMQ_CONFIG_FILE: /run/secrets/rabbitmq_user.conf
      # After a restart or an election a stream is away until its last segment has been read, chunk by chunk.
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: -osiris max_segment_size_chunks 8192
    volumes:
      - ./deploy/rabbitmq/start.sh:/start.sh:ro
      - ./deploy/rabbitmq/enabled_plugins:/etc/rabbitmq/enabled_plugins:ro
      - ./deploy/rabbitmq/rabbitmq.conf:/etc/rabbitmq/conf.d/20-aether.conf:ro
      - rabbitmq:/var/lib/rabbitmq
      - rabbitmq-secrets:/run/secrets
    depends_on: *after-setup
    stop_grace_period: 60s
    healthcheck:
      # Finds a listener on port 5552 (0x15B0). rabbitmq-diagnostics would start an Erlang node each time.
      test: ["CMD", "grep", "-qsE", ":15B0 0+:0000 0A", "/proc/net/tcp", "/proc/net/tcp6"]
      interval: 2s
      timeout: 5s
      retries: 10
      start_period: 180s

  postgres:
    image: *postgres
    logging: *logging
    restart: unless-stopped
    expose: ["5432"]
    environment:
      POSTGRES_USER: aether
      POSTGRES_DB: aether
      POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password
    volumes:
      - postgres:/var/lib/postgresql/data
      - postgres-secrets:/run/secrets
    depends_on: *after-setup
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
    logging: *logging
    restart: unless-stopped
    read_only: true
    command: ["redis-server", "/run/secrets/redis.conf", "--save", "", "--appendonly", "no", "--maxmemory-policy", "noeviction"]
    expose: ["6379"]
    volumes:
      - redis-secrets:/run/secrets
    depends_on: *after-setup
    healthcheck:
      test: ["CMD-SHELL", "REDISCLI_AUTH=$$(cat /run/secrets/redis_password) redis-cli ping | grep -q PONG"]
      interval: 2s
      timeout: 5s
      retries: 10
      start_period: 30s

volumes:
  files:
  rabbitmq:
  postgres:
  # Copies of deploy/secrets. Compose's own secrets would have to exist before the first start.
  gateway-secrets:
  postgres-secrets:
  rabbitmq-secrets:
  redis-secrets:
  demo-secrets:
