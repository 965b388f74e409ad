# Each field of the first release's structured configuration keys.
auth:
  certificates:
    - {subject: CN=a, kind: agent, workspaces: [acme], impl: i, spec: s, roles: [r]}
    - {dns: b.example.com, kind: user, workspaces: [acme], user: bob}
    - {uri: "spiffe://example.com/c", kind: service, workspaces: [acme], impl: i, spec: s}
    - {email: d@example.com, kind: operator}
streams:
  placement:
    - {prefix: metric}
    - {prefix: ag, workspace: imports}
    - {address: "ga::acme"}
topics:
  - {address: "ga::acme", capacity: 256, max_bytes: 8MiB, on_lag: disconnect}
  - {address: "gu::acme", on_lag: disconnect, ack: {mode: all, tracking: auto, max_in_flight: 64, timeout: 10s}}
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
