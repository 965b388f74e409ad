# Each field of the release's structured configuration keys, and each form of a value.
paths_from_file: true
audit:
  completed_tasks: false
auth:
  scope_metrics: true
  user_agents: ["acme::assistant", "*::help", "shop::account::{user}", "ag::shop::team::{role}"]
  certificates:
    - {subject: CN=a, kind: agent, workspaces: [acme], impl: i, spec: s, roles: [r]}
    - {dns: b.example.com, kind: user, workspaces: [acme], user: bob}
    - {uri: "spiffe://example.com/c", kind: service, workspaces: [acme], impl: i, spec: s}
    - {email: d@example.com, kind: operator}
  providers:
    - issuer: "https://id.example.com"
      audiences: [aether]
      kinds: [user, agent]
      require: {scope: [chat]}
      workspaces: [acme]
      claims: {user: email, workspaces: groups, roles: realm_access.roles, role_keys: grants, kind: kind, impl: impl, spec: spec}
      workspace_prefix: ws-
      user_namespace: corp
      jwks_url: "https://id.example.com/keys"
      ca_file: "${AETHER_TLS_CLIENT_CA}"
      token_file: "${COMPAT_TOKEN_FILE}"
      scopes: [openid, chat]
      name: Example
      client_id: console
      client_secret_file: "${COMPAT_TOKEN_FILE}"
      rules:
        - {when: {groups: [staff]}, workspaces: [staff], roles: [r]}
        - {when: {azp: [robot]}, kind: agent, impl: i, spec: s}
conversations:
  retention: forever
http:
  cors:
    origins: ["https://*.example.com", "https://shop.bücher.example"]
limits:
  schedules_per_workspace: 500
search:
  enabled: true
streams:
  max_message_ids: 65536
  placement:
    - {prefix: metric}
    - {prefix: ag, workspace: imports}
    - {address: "ga::acme"}
tasks:
  completed_retention: 1h
  fair_queues: true
  max_age: 1y
  max_steps: 20000
  retention: 2w
workspaces:
  isolate: true
  member_grace: 7d
topics:
  - {address: "ga::acme", capacity: 256, max_bytes: 8MiB, on_lag: disconnect}
  - {address: "gu::acme", on_lag: disconnect, ack: {mode: all, tracking: auto, max_in_flight: 64, timeout: 10s}}
  - {address: "tb::acme::render", durable: true, retry: {max_attempts: 5, max_crashes: 2, initial_delay: 1s, max_delay: 2m}}
  - {prefix: tb, workspace: acme, capacity: {queue: 64, ring: 64}, queue_on_full: drop_newest, observers: true}
  - {prefix: us, retention: {max_age: 1h}}
routes:
  - name: orders
    from: "ga::shop"
    filter: order.*
    grammar: subtree
    to: "tb::billing::worker"
    principal: "sv::router::main"
    workspaces: [shop, billing]
hooks:
  - {name: shop, scheme: standard, secret_file: "${COMPAT_SECRET_FILE}", to: "event::acme"}
  - {name: code, scheme: github, secret_file: "${COMPAT_SECRET_FILE}", to: "event::acme"}
  - {name: chat, scheme: slack, secret_file: ["${COMPAT_SECRET_FILE}", "${COMPAT_SECRET_FILE}"], to: "event::acme"}
  - {name: issues, scheme: hmac, header: X-Signature, time: /sentAt, id: X-Delivery, type: [/type, /action], secret_file: "${COMPAT_SECRET_FILE}", to: "event::acme"}
  - {name: desk, scheme: hmac, header: X-Signature, prefix: "{X-Timestamp}", id: [/event/id, X-Account], type: X-Topic, secret_file: "${COMPAT_SECRET_FILE}", to: "event::acme"}
triggers:
  - {name: collect, from: "event::acme", filter: "shop.item.*", call: "tb::acme::collector", key: /order, when_busy: join}
  - {name: ship, from: "event::acme", call: "tb::acme::shipper", key: subject.2, when_busy: exclusive, since: 24h, principal: "sv::trigger::collect"}
  - {name: pack, renamed_from: gather, from: "event::acme", source: "ag::acme::shop", call: "tb::acme::packer", key: [/shop, /order]}
webhooks:
  - name: backend
    url: "https://hooks.example.com/aether"
    secret_file: "${COMPAT_SECRET_FILE}"
    workspaces: [acme]
    events: [call.ended, question.asked]
