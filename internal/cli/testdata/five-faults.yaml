# Everything that is wrong here is reported at once: a cycle of three routes, and
# four other faults.
postgres: {url: "postgres://aether@127.0.0.1:5432/aether"}
rabbitmq: {stream_url: ["rabbitmq-stream://127.0.0.1:5552/%2f"]}

topics:
  - {prefix: ga, capacity: 0}
  - {address: "tb::shop::billing", queue_on_full: drop_oldest}
  - address: "ga::shop"
    ack: {mode: all, tracking: auto}

routes:
  - {name: taken, from: "ga::shop", to: "tb::shop::billing", principal: "sv::router::main"}
  - {name: billed, from: "tb::shop::billing", to: "ag::shop::ledger::main", principal: "sv::router::main"}
  - {name: told, from: "ag::shop", filter: "ledger.*", to: "ga::shop", principal: "sv::router::main"}
  - {name: shown, from: "ga::stock", to: "gu::stock", principal: "sv::router::main"}
