# Each field that release 0.2.0 added to the structured configuration keys.
auth:
  providers:
    - issuer: "https://id.example.com"
      audiences: [aether]
      kinds: [user, agent]
      require: {scope: [chat]}
      workspaces: [acme]
      claims: {user: email, workspaces: groups, roles: realm_access.roles, kind: kind, impl: impl, spec: spec}
      workspace_prefix: ws-
      user_namespace: corp
      jwks_url: "https://id.example.com/keys"
      ca_file: "${AETHER_TLS_CLIENT_CA}"
      token_file: "${COMPAT_TOKEN_FILE}"
      rules:
        - {when: {groups: [staff]}, workspaces: [staff], roles: [r]}
        - {when: {azp: [robot]}, kind: agent, impl: i, spec: s}
topics:
  - {address: "tb::acme::render", durable: true, retry: {max_attempts: 5, max_crashes: 2, initial_delay: 1s, max_delay: 2m}}
