# Each field that release 0.3.0 added to the structured configuration keys.
auth:
  providers:
    - issuer: "https://id.example.com"
      audiences: [aether]
      workspaces: [acme]
      scopes: [openid, chat]
      name: Example
      client_id: console
      client_secret_file: "${COMPAT_TOKEN_FILE}"
# The test misspells a field of this entry.
topics:
  - {address: "tb::acme::render", durable: true}
