# The keys, fields and forms of values that release 0.9.0 added.
auth:
  user_agents: ["shop::account::{user}", "shop::team::{role}"]
tasks:
  fair_queues: true
# The test misspells a field of this entry.
topics:
  - {address: "tb::acme::render", durable: true}
