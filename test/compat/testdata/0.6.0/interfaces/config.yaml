# The keys, fields and forms of values that release 0.6.0 added.
paths_from_file: true
auth:
  user_agents: ["acme::assistant", "*::help"]
http:
  cors:
    origins: ["https://*.example.com"]
tasks:
  retention: 2w
  max_age: 1y
hooks:
  - {name: shop, scheme: standard, secret_file: "${COMPAT_SECRET_FILE}", to: "event::acme"}
  - {name: code, scheme: github, secret_file: "${COMPAT_SECRET_FILE}", to: "event::acme"}
triggers:
  - {name: collect, from: "event::acme", filter: "shop.item.*", call: "tb::acme::collector", key: /order, when_busy: join}
  - {name: ship, from: "event::acme", call: "tb::acme::shipper", key: subject.2, when_busy: exclusive, since: 24h, principal: "sv::trigger::collect"}
# The test misspells a field of this entry.
topics:
  - {address: "tb::acme::render", durable: true}
