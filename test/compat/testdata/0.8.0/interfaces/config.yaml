# The keys, fields and forms of values that release 0.8.0 added.
workspaces:
  isolate: true
  member_grace: 7d
# The test misspells a field of this entry.
topics:
  - {address: "tb::acme::render", durable: true}
