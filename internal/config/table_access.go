package config

import "time"

// accessKeys are the keys of authentication, permissions and quotas.
var accessKeys = []Key{
	{
		Name: "jwt.key_file", Type: TypeKeyFiles,
		Doc: "Files with the keys that verify tokens, or directories of `*.pem` and `*.hs256` files. List several during key rotation. A " +
			"PEM file holds a public or private key: RSA is RS256 (for another RS or PS algorithm, write it as in `PS256:PATH`), P-256 is ES256, " +
			"P-384 is ES384, P-521 is ES512, Ed25519 is EdDSA. An HS256 secret has at least 32 " +
			"bytes; name its file `*.hs256` or write `HS256:PATH`. The file name without its extension is the `kid`. The gateway reloads " +
			"changed files within a second. `serve` requires this key, `auth.providers` or `auth.jwks_url`; `dev` creates a key in its data directory and " +
			"also accepts these.",
		field: func(c *Config) any { return &c.JWT.KeyFiles },
	},
	{
		Name: "auth.issuer", Type: TypeString, Default: "aether", Max: maxName,
		Doc:   "The required `iss` claim.",
		field: func(c *Config) any { return &c.Auth.Issuer },
	},
	{
		Name: "auth.audience", Type: TypeString, Default: "aether", Max: maxName,
		Doc:   "The required `aud` claim.",
		field: func(c *Config) any { return &c.Auth.Audience },
	},
	{
		Name: "auth.leeway", Type: TypeDuration, Default: "10s", Min: 0, Max: seconds(30),
		Doc:   "The clock skew allowed when the gateway checks a token's times at connect.",
		field: func(c *Config) any { return &c.Auth.Leeway },
	},
	{
		Name: "auth.providers", Type: TypeProviders,
		Doc: "OpenID Connect providers whose tokens the gateway accepts: a list of `{issuer: …, audiences: […]}`, with options that map claims " +
			"and groups to users, workspaces and roles. See [identity-providers.md](../operate/identity-providers.md).",
		field: func(c *Config) any { return &c.Auth.Providers },
	},
	{
		Name: "auth.jwks_url", Type: TypeURL, Schemes: []string{"https", "http"},
		Doc: "The URL of a JSON Web Key Set with keys that verify tokens: `https://HOST/PATH`, or `http://` for loopback only. The gateway " +
			"uses its keys for the RS, PS and ES algorithms, and its Ed25519 (EdDSA) keys. The tokens must have the gateway's own claims.",
		field: func(c *Config) any { return &c.Auth.JWKSURL },
	},
	{
		Name: "auth.jwks_issuer", Type: TypeString, Max: maxName,
		Doc:   "The required `iss` claim of tokens signed with the keys from `auth.jwks_url`. Defaults to `auth.issuer`.",
		field: func(c *Config) any { return &c.Auth.JWKSIssuer },
	},
	{
		Name: "auth.jwks_kinds", Type: TypeNames,
		Doc:   "The values of the `kind` claim that tokens signed with the keys from `auth.jwks_url` may have, such as `[user]`. Without it, they may have any but `operator` and `viewer`.",
		field: func(c *Config) any { return &c.Auth.JWKSKinds },
	},
	{
		Name: "auth.jwks_refresh", Type: TypeDuration, Default: "5m", Min: seconds(1), Max: int64(day),
		Doc:   "The refresh interval of the key sets of `auth.providers` and `auth.jwks_url`, and so the longest time that a withdrawn key stays valid. An unknown `kid` triggers an immediate refresh, at most every 2 s.",
		field: func(c *Config) any { return &c.Auth.JWKSRefresh },
	},
	{
		Name: "auth.jwks_max_stale", Type: TypeDuration, Default: "1h", Min: seconds(1), Max: int64(30 * day),
		Doc:   "How long the cached key set stays valid while refreshes fail.",
		field: func(c *Config) any { return &c.Auth.JWKSMaxStale },
	},
	{
		Name: "auth.certificates", Type: TypeEntries,
		Doc: "Client certificates accepted as credentials: a list of `{uri: …, kind: agent, workspaces: [w], impl: i, spec: s}`. An entry " +
			"matches a certificate's `subject` (in RFC 2253 form) or a `dns`, `uri` or `email` name exactly. The other fields are the " +
			"same as a token's claims. Requires `tls.client_ca`.",
		field: func(c *Config) any { return &c.Auth.Certificates },
	},
	{
		Name: "auth.user_agents", Type: TypeNames,
		Doc: "The agents that users may reach, such as `[shop::assistant]`; `*` stands for a workspace or an implementation. " +
			"An entry such as `\"shop::account::{user}\"` or `\"shop::team::{role}\"` opens only the agents that are named after the user or her roles. It opens their `ag` addresses, or their `tu` addresses if it begins with `tu::`. The gateway denies users all other " +
			"agents, and broadcasts to agents. `[]` lists none. Without this key, a user can reach every agent of the workspace. See [security.md](../operate/security.md#which-agents-users-may-reach).",
		field: func(c *Config) any { return &c.Auth.UserAgents },
	},
	{
		Name: "auth.scope_metrics", Type: TypeBool, Default: "false",
		Doc:   "Has no effect: a metrics bridge whose credential names workspaces always gets only their metrics.",
		field: func(c *Config) any { return &c.Auth.ScopeMetrics },
	},
	{
		Name: "auth.failure_rate", Type: TypeInt, Default: "5", Min: 0, Max: 1_000_000,
		Doc: "Rate limit on failed authentications per second and IP address (per /64 for IPv6), with a burst of twenty times that. Above " +
			"it, failed attempts get a retry-later error; valid credentials still connect. 0 is no limit.",
		field: func(c *Config) any { return &c.Auth.FailureRate },
	},
	{
		Name: "auth.anonymous", Type: TypeBool, Default: "false",
		Doc:   "Let local (loopback) agents, tasks and users connect as any identity without a credential. All clients of a local proxy count as local.",
		field: func(c *Config) any { return &c.Auth.Anonymous },
	},
	{
		Name: "tls.cert_file", Type: TypeFile,
		Doc:   "The PEM certificate chain for TLS (1.2 or newer) on the gRPC and HTTP ports. The gateway reloads a changed file within a second.",
		field: func(c *Config) any { return &c.TLS.CertFile },
	},
	{
		Name: "tls.key_file", Type: TypeFile,
		Doc:   "The PEM private key of `tls.cert_file`.",
		field: func(c *Config) any { return &c.TLS.KeyFile },
	},
	{
		Name: "tls.client_ca", Type: TypeFile,
		Doc:   "The PEM CA certificates that verify client certificates on the gRPC port. A verified certificate authenticates a client only if `auth.certificates` lists it.",
		field: func(c *Config) any { return &c.TLS.ClientCA },
	},
	{
		Name: "workspaces.auto_create", Type: TypeBool, Default: "false", DevDefault: "true",
		Doc: "Create a workspace on first use. If false, an operator must run `gateway workspace create`; until then the gateway rejects " +
			"connections and sends to the workspace.",
		field: func(c *Config) any { return &c.Workspaces.AutoCreate },
	},
	{
		Name: "workspaces.isolate", Type: TypeBool, Default: "false",
		Doc:   "Deny the key scopes `user` and `global`, which all workspaces share, to clients that are limited to some workspaces. Set it on all gateways.",
		field: func(c *Config) any { return &c.Workspaces.Isolate },
	},
	{
		Name: "workspaces.member_grace", Type: TypeDuration, Default: "7d", Min: 0, Max: int64(30 * day),
		Doc: "How long the gateway still accepts messages and tasks for a user after her last token for the workspace has expired. " +
			"They wait until she is a member again. Removing, revoking or erasing her ends the grace. The default applies once the upgrade is final.",
		field: func(c *Config) any { return &c.Workspaces.MemberGrace },
	},

	{
		Name: "rules.max", Type: TypeInt, Default: "10000", Min: 1, Max: 100_000,
		Doc:   "The maximum number of policy rules. The gateway rejects further rules; existing rules stay in force.",
		field: func(c *Config) any { return &c.Rules.Max },
	},
	{
		Name: "grants.max_per_subject", Type: TypeInt, Default: "1000", Min: 1, Max: 10_000,
		Doc:   "The maximum number of authority grants per subject, including derived grants and grants that ended within the last hour.",
		field: func(c *Config) any { return &c.Grants.MaxPerSubject },
	},
	{
		Name: "grants.lifetime", Type: TypeDuration, Default: "1h", Min: int64(time.Second), Max: int64(366 * 24 * time.Hour),
		Doc:   "The default lifetime of a grant.",
		field: func(c *Config) any { return &c.Grants.Lifetime },
	},
	{
		Name: "grants.max_lifetime", Type: TypeDuration, Default: "720h", Min: int64(time.Second), Max: int64(366 * 24 * time.Hour),
		Doc:   "The maximum lifetime of a grant, including renewals.",
		field: func(c *Config) any { return &c.Grants.MaxLifetime },
	},
	{
		Name: "max_payload", Type: TypeSize, Default: "1000000", Min: 1, Max: MaxPayloadLimit,
		Doc:   "The maximum payload size. It cannot exceed 1,000,000 bytes, because payload and envelope must fit a 1 MiB broker frame.",
		field: func(c *Config) any { return &c.MaxPayload },
	},
	{
		Name: "files.url", Type: TypeURL, Schemes: []string{"s3", schemeFile}, Only: Serve,
		Doc: "The store of the files in calls: the absolute path of a directory that all gateways share, or " +
			"`s3://[KEY:SECRET@]BUCKET[/PREFIX][?endpoint=URL&region=NAME]`. The bucket must exist. The defaults of its parts are `AWS_ACCESS_KEY_ID`, " +
			"`AWS_SECRET_ACCESS_KEY`, `AWS_ENDPOINT_URL` and `AWS_REGION`; the parameter `credentials=iam` uses the role of the machine or pod. " +
			"Without this key, a gateway without RabbitMQ keeps files in `data_dir`; on RabbitMQ, `max_payload` then limits the content of a call.",
		field: func(c *Config) any { return &c.Files.URL },
	},
	{
		Name: "files.max_size", Type: TypeSize, Default: "100MiB", Min: 1, Max: 5 << 30,
		Doc:   "The maximum size of a file, and thus of a request, a reply, a data event or a step's result.",
		field: func(c *Config) any { return &c.Files.MaxSize },
	},
	{
		Name: "rate.messages", Type: TypeInt, Default: "10000", Min: 0, Max: 1_000_000_000,
		Doc:   "Rate limit per identity in messages per second, across all gateways, with a burst of twice that. 0 is no limit.",
		field: func(c *Config) any { return &c.Rate.Messages },
	},
	{
		Name: "rate.bytes", Type: TypeSize, Default: "16MiB", Min: 0, Max: 1 * tib,
		Doc:   "Rate limit per identity in bytes (payload, subject, metadata) per second, with a burst of twice that. 0 is no limit.",
		field: func(c *Config) any { return &c.Rate.Bytes },
	},
	{
		Name: "rate.credential.messages", Type: TypeInt, Default: auto, Min: 0, Max: 1_000_000_000, Auto: true,
		Doc:   "Rate limit in messages per second for all identities of one credential or one user. `auto` is `rate.workspace.messages` for a credential and `rate.messages` for a user; 0 is no limit.",
		field: func(c *Config) any { return &c.Rate.Credential.Messages },
	},
	{
		Name: "rate.credential.bytes", Type: TypeSize, Default: auto, Min: 0, Max: 1 * tib, Auto: true,
		Doc:   "Rate limit in bytes per second for all identities of one credential or one user. `auto` is `rate.workspace.bytes` for a credential and `rate.bytes` for a user; 0 is no limit.",
		field: func(c *Config) any { return &c.Rate.Credential.Bytes },
	},
	{
		Name: "rate.workspace.messages", Type: TypeInt, Default: auto, Min: 0, Max: 1_000_000_000, Auto: true,
		Doc:   "Rate limit per workspace in messages per second, with a burst of twice that. `auto` is twenty times `rate.messages`; 0 is no limit.",
		field: func(c *Config) any { return &c.Rate.Workspace.Messages },
	},
	{
		Name: "rate.workspace.bytes", Type: TypeSize, Default: auto, Min: 0, Max: 1 * tib, Auto: true,
		Doc:   "Rate limit per workspace in bytes per second. `auto` is twenty times `rate.bytes`; 0 is no limit.",
		field: func(c *Config) any { return &c.Rate.Workspace.Bytes },
	},
	{
		Name: "limits.request_bytes", Type: TypeSize, Default: "256MiB", Min: 64 * mib, Max: 1 * tib,
		Doc:   "The memory that the open requests of all callers may hold in one gateway. Unread frames may hold as much again. One caller gets at most about half. Below the default, the largest tasks cannot be read over A2A or MCP.",
		field: func(c *Config) any { return &c.Limits.RequestBytes },
	},
	{
		Name: "limits.sessions_per_workspace", Type: TypeInt, Default: "50000", Min: 0, Max: 10_000_000,
		Doc:   "The maximum number of agent, task and user sessions per workspace, across all gateways. 0 is no limit.",
		field: func(c *Config) any { return &c.Limits.SessionsPerWorkspace },
	},
	{
		Name: "limits.sessions_per_credential", Type: TypeInt, Default: "10000", Min: 0, Max: 10_000_000,
		Doc:   "The maximum number of sessions per credential or user, across all gateways. 0 is no limit.",
		field: func(c *Config) any { return &c.Limits.SessionsPerCredential },
	},
	{
		Name: "limits.stored_bytes_per_workspace", Type: TypeSize, Default: "8GiB", DevDefault: "0", Min: 0, Max: 1024 * tib,
		Doc: "The [storage quota](../guarantees.md#storage-quota) of each workspace: its unfinished messages, dead letters, tasks, calls, task events, files, keys, cards and grants together. " +
			"The gateway rejects new work that does not fit; running calls and routes wait for room. 0 is no limit.",
		field: func(c *Config) any { return &c.Limits.StoredBytesPerWorkspace },
	},
	{
		Name: "limits.addresses_per_workspace", Type: TypeInt, Default: "1000000", Min: 0, Max: 1_000_000_000,
		Doc: "The maximum number of addresses per workspace that have had a session or have a backlog, and of durable pools. " +
			"Unused addresses expire with retention. Above it, the gateway rejects sends to offline addresses that do not count yet. 0 is no limit.",
		field: func(c *Config) any { return &c.Limits.AddressesPerWorkspace },
	},
	{
		Name: "limits.schedules_per_workspace", Type: TypeInt, Default: "10000", Min: 1, Max: 1_000_000,
		Doc: "The maximum number of schedules per workspace, including those that agents have set. Above it, the gateway rejects new schedules. " +
			"Each takes up to 24 KiB, which does not count against the storage quota.",
		field: func(c *Config) any { return &c.Limits.SchedulesPerWorkspace },
	},
	{
		Name: "limits.keys_per_workspace", Type: TypeInt, Default: "100000", Min: 0, Max: 1_000_000_000,
		Doc: "The maximum number of keys, including checkpoints, per workspace in the key-value store. It also applies to each " +
			"implementation's keys that all workspaces share. Above it, the gateway rejects new keys. 0 is no limit.",
		field: func(c *Config) any { return &c.Limits.KeysPerWorkspace },
	},
	{
		Name: "limits.key_bytes_per_workspace", Type: TypeSize, Default: "1GiB", Min: 0, Max: 1024 * tib,
		Doc:   "The same limit in bytes of keys and values, each counted in steps of 1 KiB. They also count against the storage quota. 0 is no limit.",
		field: func(c *Config) any { return &c.Limits.KeyBytesPerWorkspace },
	},
	{
		Name: "kv.checkpoint_ttl", Type: TypeDuration, Default: "7d", Min: seconds(1), Max: int64(10 * 365 * day), ZeroOff: true,
		Doc:   "The TTL of a checkpoint saved with `ttl` -1. 0 means no expiry.",
		field: func(c *Config) any { return &c.KV.CheckpointTTL },
	},
	{
		Name: "kv.shared_scopes", Type: TypeBool, Default: "false",
		Doc:   "All implementations share the [key scopes](../build/kv.md#scopes) `GLOBAL` and `WORKSPACE`, as on the public Aether server. Give all gateways the same value.",
		field: func(c *Config) any { return &c.KV.SharedScopes },
	},
	{
		Name: "admission.rate", Type: TypeInt, Default: "500", Min: 0, Max: 1_000_000,
		Doc:   "Admission limit in new sessions per second, with an equal burst. Other clients get a retry delay. 0 is no limit.",
		field: func(c *Config) any { return &c.Admission.Rate },
	},
}
