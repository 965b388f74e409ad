# Each field that release 0.4.0 added to the structured configuration keys.
webhooks:
  - name: backend
    url: "https://hooks.example.com/aether"
    secret_file: "${COMPAT_SECRET_FILE}"
    workspaces: [acme]
    events: [call.ended, question.asked]
# The test misspells a field of this entry.
topics:
  - {address: "tb::acme::render", durable: true}
