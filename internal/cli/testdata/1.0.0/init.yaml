# "gateway doctor --config FILE" checks this file, and "gateway config print FILE" lists all keys.

# Relative paths begin at the directory of this file, so you can move or copy that directory.
paths_from_file: true

# The calls, conversations, messages and files. Save them with "gateway backup ARCHIVE --config FILE".
data_dir: data
jwt:
  # Anyone who reads this key can create any token. Keep a copy: a backup does not hold it.
  key_file: [signing.hs256]

# Both ports listen on loopback, for a proxy with TLS on this machine.
# grpc_addr: 127.0.0.1:50051
# http_addr: 127.0.0.1:8080
http:
  # Callback URLs and agent cards begin with this URL.
  public_url: https://agents.example.com
  cors:
    # The web pages that may call the gateway.
    origins: ["https://app.example.com"]

# The agents that users may reach. Without this key, they reach all agents of their workspace.
# auth:
#   user_agents: [shop::assistant]

tasks:
  # Users do not see the text of a handler's exception, which can quote a secret.
  hide_errors: true
  # Customers take turns in a pool, so that one customer's many tasks do not delay the others.
  fair_queues: true
  # A completed task takes storage quota for this long. Its idempotency key expires with it.
  completed_retention: 1d
audit:
  # Audit records count against no quota, so a task that completes gets none of its own.
  completed_tasks: false
conversations:
  # How long an idle conversation stays, such as 400d.
  retention: forever
search:
  # Users and support staff find chats by their words.
  enabled: true
streams:
  retention:
    # The log has 5 streams of up to this size. Keep them to about an eighth of the disk together,
    # because each backup and each upgrade copies them.
    max_bytes: 1GiB
limits:
  # At this size a workspace gets no new calls. Each workspace can store this much, so lower it if you
  # have many. It is independent of max_bytes, so one workspace's dead letters can push out another's.
  stored_bytes_per_workspace: 8GiB
workspaces:
  # The first credential that names a workspace creates it.
  auto_create: true
  # Clients cannot use the key scopes that all workspaces share, and a bridge stays in its workspaces.
  isolate: true
  # Messages to a user are still stored for this long after the user's token has expired. A former member
  # who has another workspace could read them, so remove such a user with "gateway workspace members".
  member_grace: 1d

# To grow: stop the gateway, set this URL, and run "gateway move --config FILE".
# postgres:
#   url: postgres://aether@db.example.com/aether
