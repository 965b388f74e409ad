# Release 0.5.0 added no field to the structured configuration keys. These are its new keys and values.
conversations:
  retention: forever
search:
  enabled: true
tasks:
  max_steps: 20000
# The test misspells a field of this entry.
topics:
  - {address: "tb::acme::render", durable: true}
