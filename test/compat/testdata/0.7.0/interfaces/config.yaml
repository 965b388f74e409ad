# The keys, fields and forms of values that release 0.7.0 added.
auth:
  scope_metrics: true
streams:
  max_message_ids: 65536
http:
  cors:
    origins: ["https://shop.bücher.example"]
hooks:
  - {name: chat, scheme: slack, secret_file: ["${COMPAT_SECRET_FILE}", "${COMPAT_SECRET_FILE}"], to: "event::acme"}
  - {name: issues, scheme: hmac, header: X-Signature, time: /sentAt, id: X-Delivery, type: [/type, /action], secret_file: "${COMPAT_SECRET_FILE}", to: "event::acme"}
  - {name: desk, scheme: hmac, header: X-Signature, prefix: "{X-Timestamp}", id: [/event/id, X-Account], type: X-Topic, secret_file: "${COMPAT_SECRET_FILE}", to: "event::acme"}
triggers:
  - {name: collect, renamed_from: gather, from: "event::acme", source: "ag::acme::shop", call: "tb::acme::collector", key: [/shop, /order]}
# The test misspells a field of this entry.
topics:
  - {address: "tb::acme::render", durable: true}
