# The gateway's configuration. Pass it to any command: .venv/bin/gateway status --config gateway.yaml
paths_from_file: true
data_dir: data
jwt:
  # run.py creates the secrets. Anyone who reads this one can create any token.
  key_file: [secrets/signing.hs256]

grpc_addr: 127.0.0.1:50051
http_addr: 127.0.0.1:8080
ops_addr: 127.0.0.1:9464

# Production needs the public URLs of the gateway and of the page.
# http:
#   public_url: https://agents.example.com
#   cors:
#     origins: [https://app.example.com]

auth:
  # Users are denied all other agents, such as the tool servers.
  user_agents: [app::assistant]

search:
  enabled: true
limits:
  # At this size the app gets no new calls. Keep it well below the size of the disk.
  stored_bytes_per_workspace: 32GiB

# Only the shop needs the rest of this file.
# A signed request to /v1/hooks/payments becomes an event, and that event starts a call.
# Without source, any agent of the workspace could send such an event.
hooks:
  - name: payments
    scheme: standard
    secret_file: secrets/hooks
    to: event::app
triggers:
  - name: ship
    from: event::app
    source: br::hook::payments
    filter: payments.order.paid
    call: tb::app::shipping
    key: /order
