package config

import "time"

// maxName bounds names that other servers choose, such as an issuer's URL.
const maxName = 512

// table defines every configuration key.
var table = []Key{
	{
		Name: "grpc_addr", Type: TypeListen, Default: "127.0.0.1:50051", Flag: "--grpc-addr",
		Doc:   "The gRPC listen address. Port 0 picks a free port; an empty host means every interface.",
		field: func(c *Config) any { return &c.GRPCAddr },
	},
	{
		Name: "http_addr", Type: TypeListen, Default: "127.0.0.1:8080", Flag: "--http-addr",
		Doc:   "The HTTP listen address, for the console, `/healthz`, `/readyz`, gRPC-Web, A2A and MCP; under `dev` also `/metrics`.",
		field: func(c *Config) any { return &c.HTTPAddr },
	},
	{
		Name: "http.cors.origins", Type: TypeOrigins,
		Doc: "The CORS origins allowed to call the gateway, such as `https://app.example.com`: scheme, host and any non-default port; no " +
			"patterns. The gateway's own origin is always allowed; under `dev`, so is every local port. All other origins are denied.",
		field: func(c *Config) any { return &c.HTTP.Origins },
	},
	{
		Name: "http.public_url", Type: TypeURL, Schemes: []string{"https", "http"},
		Doc: "The URL at which clients reach the HTTP port, such as `https://agents.example.com`; by default, the address in each request. " +
			"Agent cards contain it, and `serve` needs it for the URLs of callbacks. A2A and MCP requests must have its host, one of `http.other_hosts`, `localhost` or an IP address in their `Host` header.",
		field: func(c *Config) any { return &c.HTTP.PublicURL },
	},
	{
		Name: "http.other_hosts", Type: TypeNames,
		Doc: "Further host names of the HTTP port, such as its name inside a cluster, without a scheme or a port. For a request with one " +
			"of them, cards and OAuth metadata name that host in place of `http.public_url`, with `https` if `tls.cert_file` is set.",
		field: func(c *Config) any { return &c.HTTP.OtherHosts },
	},
	{
		Name: "http.public_cards", Type: TypeBool, Default: "false", DevDefault: "true",
		Doc:   "Serve the agent cards that are marked as public without a credential. If false, every card needs one.",
		field: func(c *Config) any { return &c.HTTP.PublicCards },
	},
	{
		Name: "ops_addr", Type: TypeListen, Default: "127.0.0.1:9464", DevDefault: Off,
		Doc: "The ops port: `/metrics`, `/debug/goroutines`, `/debug/cpu`, `/debug/heap`, and `/readyz` with reasons. `off` disables it. " +
			"If this key is unset and the default port is in use, the gateway picks a free port and logs it.",
		field: func(c *Config) any { return &c.OpsAddr },
	},
	{
		Name: "listen_host", Type: TypeString, Default: loopback, Values: []string{loopback, "0.0.0.0", "::"},
		Doc:   "The host of those listen addresses that are not set. The container image sets `0.0.0.0`, for every interface.",
		field: func(c *Config) any { return &c.ListenHost },
	},
	{
		Name: "instance_id", Type: TypeString,
		Doc: "The name of this gateway in logs and in the cluster. It must be unique among the gateways that share a Redis. Defaults to " +
			"the host name and process id.",
		field: func(c *Config) any { return &c.InstanceID },
	},
	{
		Name: "data_dir", Type: TypeDirectory, Default: ".aether", Only: Dev, Flag: "--data-dir",
		Doc:   "The directory for all data of `dev`: messages, positions and the signing key.",
		field: func(c *Config) any { return &c.DataDir },
	},

	{
		Name: "postgres.url", Type: TypeURL, Schemes: []string{"postgres", "postgresql"}, Only: Serve, Required: Serve,
		Doc:   "The PostgreSQL database for positions and other state: `postgres://USER:PASSWORD@HOST:PORT/NAME`. List several hosts, separated by commas, to follow a failover.",
		field: func(c *Config) any { return &c.Postgres.URL },
	},
	{
		Name: "postgres.direct_url", Type: TypeURL, Schemes: []string{"postgres", "postgresql"}, Only: Serve,
		Doc: "The same database without a transaction pooler, for notifications, locks and migrations. Set it if `postgres.url` names " +
			"PgBouncer in transaction mode. Without a password of its own, it uses the one from `postgres.password_file`.",
		field: func(c *Config) any { return &c.Postgres.DirectURL },
	},
	passwordFile("postgres.password_file", "postgres.url", func(c *Config) any { return &c.Postgres.PasswordFile }),
	{
		Name: "postgres.migrate", Type: TypeBool, Default: "false", Only: Serve, Flag: "--migrate",
		Doc:   "Apply pending database migrations at startup, like `gateway migrate up`.",
		field: func(c *Config) any { return &c.Postgres.Migrate },
	},
	{
		Name: "rabbitmq.stream_url", Type: TypeURLs, Schemes: []string{"rabbitmq-stream", "rabbitmq-stream+tls"}, Only: Serve, Required: Serve,
		Doc:   "The stream protocol URLs of the RabbitMQ nodes: `rabbitmq-stream://USER:PASSWORD@HOST:5552/%2f`, or `rabbitmq-stream+tls://` for TLS (default port 5551). List several for a cluster.",
		field: func(c *Config) any { return &c.RabbitMQ.StreamURLs },
	},
	passwordFile("rabbitmq.password_file", "rabbitmq.stream_url", func(c *Config) any { return &c.RabbitMQ.PasswordFile }),
	caFile("rabbitmq", "RabbitMQ", func(c *Config) any { return &c.RabbitMQ.TLS.CAFile }),
	certFile("rabbitmq", "RabbitMQ", func(c *Config) any { return &c.RabbitMQ.TLS.CertFile }),
	keyFile("rabbitmq", func(c *Config) any { return &c.RabbitMQ.TLS.KeyFile }),
	{
		Name: "rabbitmq.retention_by_policy", Type: TypeBool, Default: "false", Only: Serve,
		Doc: "Confirms that a RabbitMQ policy gives the streams the retention of `streams.retention`. The gateway cannot read policies; " +
			"without this key it logs an error for streams that were declared with another retention.",
		field: func(c *Config) any { return &c.RabbitMQ.RetentionByPolicy },
	},
	{
		Name: "redis.url", Type: TypeURL, Schemes: []string{"redis", "rediss"}, Only: Serve,
		Doc: "The Redis that the gateways share: `redis://[USER:PASSWORD@]HOST:PORT[/DB]`, or `rediss://` for TLS. It must not evict keys. " +
			"Without it, only one gateway can use the database, and it keeps leases in memory.",
		field: func(c *Config) any { return &c.Redis.URL },
	},
	passwordFile("redis.password_file", "redis.url", func(c *Config) any { return &c.Redis.PasswordFile }),
	{
		Name: "redis.sentinel_urls", Type: TypeURLs, Schemes: []string{"redis", "rediss"}, Only: Serve,
		Doc: "The Redis Sentinels: `redis://[USER:PASSWORD@]HOST:26379`. With this key, the host in `redis.url` is the name of the " +
			"monitored master, as in `redis://mymaster/0`.",
		field: func(c *Config) any { return &c.Redis.SentinelURLs },
	},
	passwordFile("redis.sentinel_password_file", "redis.sentinel_urls", func(c *Config) any { return &c.Redis.SentinelPasswordFile }),
	caFile("redis", "Redis and its Sentinels", func(c *Config) any { return &c.Redis.TLS.CAFile }),
	certFile("redis", "Redis and its Sentinels", func(c *Config) any { return &c.Redis.TLS.CertFile }),
	keyFile("redis", func(c *Config) any { return &c.Redis.TLS.KeyFile }),

	{
		Name: "jwt.key_file", Type: TypeKeyFiles,
		Doc: "Files with the keys that verify tokens, or directories of `*.pem` and `*.hs256` files. List several during key rotation. A " +
			"PEM file holds a public or private key: RSA is RS256 (or write `PS256:PATH`), P-256 is ES256, Ed25519 is EdDSA. An HS256 secret has at least 32 " +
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
			"uses its RSA (RS256, PS256), P-256 (ES256) and Ed25519 (EdDSA) keys. The tokens must have the gateway's own claims.",
		field: func(c *Config) any { return &c.Auth.JWKSURL },
	},
	{
		Name: "auth.jwks_issuer", Type: TypeString, Max: maxName,
		Doc:   "The required `iss` claim of tokens signed with the keys from `auth.jwks_url`. Defaults to `auth.issuer`.",
		field: func(c *Config) any { return &c.Auth.JWKSIssuer },
	},
	{
		Name: "auth.jwks_kinds", Type: TypeNames,
		Doc:   "The values of the `kind` claim that tokens signed with the keys from `auth.jwks_url` may have, such as `[user]`. Without it, they may have any, including `operator`.",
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
			"Without this key, `max_payload` limits the content of a call. `dev` keeps files in its data directory.",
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
		Doc:   "The memory that the open requests and unread frames of all callers may hold in one gateway. One caller gets at most about half. Below the default, the largest tasks cannot be read over A2A or MCP.",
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
		Doc: "The [storage quota](../guarantees.md#storage-quota) of each workspace: its messages, dead letters, tasks, calls, task events, files, keys, cards and grants together. " +
			"The gateway rejects a write that does not fit. " +
			"Keep it well below `streams.retention.max_bytes`, so that one workspace cannot evict another's backlog. 0 is no limit.",
		field: func(c *Config) any { return &c.Limits.StoredBytesPerWorkspace },
	},
	{
		Name: "limits.addresses_per_workspace", Type: TypeInt, Default: "1000000", Min: 0, Max: 1_000_000_000,
		Doc: "The maximum number of addresses per workspace that have had a session or have a backlog, and of durable pools. " +
			"Unused addresses expire with retention. Above it, the gateway rejects sends to offline addresses. 0 is no limit.",
		field: func(c *Config) any { return &c.Limits.AddressesPerWorkspace },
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

	{
		Name: "streams.partitions", Type: TypeInt, Default: "4", DevDefault: "1", Min: 1, Max: 256,
		Doc:   "The number of partitions (streams) that addresses share. It cannot change after the first start.",
		field: func(c *Config) any { return &c.Streams.Partitions },
	},
	{
		Name: "streams.placement", Type: TypePlacement,
		Doc: "Rules that give addresses a dedicated stream: a list of `{prefix: …}`, `{prefix: …, workspace: …}` or `{address: …}`. The " +
			"first match wins. The rules cannot change after the first start.",
		field: func(c *Config) any { return &c.Streams.Placement },
	},
	{
		Name: "streams.retention.max_age", Type: TypeDuration, Default: "7d", Min: seconds(1), Max: int64(10 * 365 * day), ZeroOff: true,
		Doc:   "How long a stream keeps messages. 0 is no limit.",
		field: func(c *Config) any { return &c.Streams.Retention.MaxAge },
	},
	{
		Name: "streams.retention.max_bytes", Type: TypeSize, Default: "20GiB", DevDefault: "1GiB", Min: 1 * kib, Max: 1024 * tib, ZeroOff: true,
		Doc:   "The maximum size of a stream. 0 is no limit.",
		field: func(c *Config) any { return &c.Streams.Retention.MaxBytes },
	},
	{
		Name: "streams.segment_bytes", Type: TypeSize, Default: "16MiB", Min: 1 * kib, Max: 3 * gib, Only: Serve,
		Doc:   "The size of a stream segment; retention removes whole segments. A broker scans the last segment before a stream has a leader again, so large segments prolong outages. `dev` removes individual messages.",
		field: func(c *Config) any { return &c.Streams.SegmentBytes },
	},

	{
		Name: "streams.recent_bytes", Type: TypeSize, Default: "16MiB", Min: 1 * mib, Max: 4 * gib,
		Doc:   "The size of each stream's in-memory cache of recent entries, for consumers that lag slightly. A quarter as much again caches the messages for offline addresses.",
		field: func(c *Config) any { return &c.Streams.RecentBytes },
	},

	{
		Name: "session.max_unacked", Type: TypeInt, Default: "256", Min: 1, Max: 65_536,
		Doc:   "The default number of unacknowledged messages at which delivery to a client pauses.",
		field: func(c *Config) any { return &c.Session.MaxUnacked },
	},
	{
		Name: "session.max_unacked_limit", Type: TypeInt, Default: "10000", Min: 1, Max: 65_536,
		Doc:   "The largest `max_unacked` that a client may request.",
		field: func(c *Config) any { return &c.Session.MaxUnackedLimit },
	},
	{
		Name: "session.init_timeout", Type: TypeDuration, Default: "10s", Min: int64(100 * time.Millisecond), Max: seconds(600),
		Doc:   "How long a new connection may take to send its init frame.",
		field: func(c *Config) any { return &c.Session.InitTimeout },
	},
	{
		Name: "session.write_timeout", Type: TypeDuration, Default: "60s", Min: int64(100 * time.Millisecond), Max: seconds(3600),
		Doc:   "How long writes to a client may block before the gateway disconnects it.",
		field: func(c *Config) any { return &c.Session.WriteTimeout },
	},
	{
		Name: "session.heartbeat_interval", Type: TypeDuration, Default: "15s", Min: int64(100 * time.Millisecond), Max: seconds(600),
		Doc:   "How long a connection may be idle before the gateway sends a heartbeat. [Workers get a shorter interval](liveness.md#a-frozen-gateway).",
		field: func(c *Config) any { return &c.Session.HeartbeatInterval },
	},
	{
		Name: "session.keepalive_time", Type: TypeDuration, Default: "10s", Min: seconds(1), Max: seconds(3600),
		Doc:   "How long a connection may be idle before the gateway sends a keepalive ping.",
		field: func(c *Config) any { return &c.Session.KeepaliveTime },
	},
	{
		Name: "session.keepalive_timeout", Type: TypeDuration, Default: "10s", Min: int64(100 * time.Millisecond), Max: seconds(600),
		Doc:   "How long the peer may take to answer a keepalive ping.",
		field: func(c *Config) any { return &c.Session.KeepaliveTimeout },
	},
	{
		Name: "session.queue_bytes", Type: TypeSize, Default: "1MiB", Min: 64 * kib, Max: 1 * gib,
		Doc:   "Bytes buffered in memory for one slow client. The rest of its backlog stays in the log.",
		field: func(c *Config) any { return &c.Session.QueueBytes },
	},
	{
		Name: "session.buffer_bytes", Type: TypeSize, Default: "256MiB", DevDefault: "8MiB", Min: 1 * mib, Max: 1 * tib,
		Doc: "The memory budget for the buffers of all sessions. A session may queue a quarter of the free budget, up to " +
			"`session.queue_bytes`, and always 32 KiB or, within its caller's share, one message. The rest of its backlog stays in the log.",
		field: func(c *Config) any { return &c.Session.BufferBytes },
	},
	{
		Name: "proxy.max_calls", Type: TypeInt, Default: "256", Min: 1, Max: 65_536,
		Doc:   "The open HTTP proxy calls of one caller. A target takes four times as many. The gateway refuses further calls.",
		field: func(c *Config) any { return &c.Proxy.MaxCalls },
	},
	{
		Name: "proxy.buffer_bytes", Type: TypeSize, Default: "32MiB", Min: 8 * mib, Max: 4 * gib,
		Doc: "The bytes of HTTP proxy calls buffered for one session; all sessions together get eight times as much. Above it, the " +
			"gateway ends the call with the most buffered bytes.",
		field: func(c *Config) any { return &c.Proxy.BufferBytes },
	},
	{
		Name: "proxy.idle_timeout", Type: TypeDuration, Default: "5m", Min: seconds(1), Max: int64(day),
		Doc:   "The gateway ends an HTTP proxy call that has had no frame in either direction for this long.",
		field: func(c *Config) any { return &c.Proxy.IdleTimeout },
	},
	{
		Name: "proxy.direct", Type: TypeBool, Default: "true",
		Doc:   "Gateways connect to each other's HTTP ports for HTTP proxy calls. With `false`, or if a port is unreachable, the calls pass through Redis.",
		field: func(c *Config) any { return &c.Proxy.Direct },
	},
	{
		Name: "runtime.max_bytes", Type: TypeSize, Default: "1GiB", Min: 1 * mib, Max: 1 * tib,
		Doc:   "The total memory for all buffers declared in `topics`. The gateway does not start if they need more.",
		field: func(c *Config) any { return &c.Runtime.MaxBytes },
	},
	{
		Name: "runtime.ring.messages", Type: TypeInt, Default: "1024", Min: 2, Max: 1 << 20,
		Doc:   "Messages buffered per shared address for lagging subscribers, rounded up to a power of two.",
		field: func(c *Config) any { return &c.Runtime.Ring.Messages },
	},
	{
		Name: "runtime.ring.bytes", Type: TypeSize, Default: "4MiB", Min: 64 * kib, Max: 1 * gib,
		Doc:   "Bytes buffered per shared address for lagging subscribers.",
		field: func(c *Config) any { return &c.Runtime.Ring.Bytes },
	},
	{
		Name: "runtime.group.messages", Type: TypeInt, Default: "128", Min: 1, Max: 1 << 20,
		Doc:   "Messages queued for a worker pool on this gateway, unless `topics` declares its address.",
		field: func(c *Config) any { return &c.Runtime.Group.Messages },
	},
	{
		Name: "runtime.group.bytes", Type: TypeSize, Default: "4MiB", Min: 64 * kib, Max: 1 * gib,
		Doc:   "Bytes queued for a worker pool on this gateway, unless `topics` declares its address.",
		field: func(c *Config) any { return &c.Runtime.Group.Bytes },
	},
	{
		Name: "runtime.group.max_attempts", Type: TypeInt, Default: "0", Min: 0, Max: 100,
		Doc:   "The number of failed attempts that dead-letters a pool job; 0 means retry.max_attempts.",
		field: func(c *Config) any { return &c.Runtime.Group.MaxAttempts },
	},
	{
		Name: "runtime.route.bytes", Type: TypeSize, Default: "1MiB", Min: 64 * kib, Max: 1 * gib,
		Doc:   "The queue size of one fair subscription or feed. A full queue drops its oldest message. It always fits the largest message.",
		field: func(c *Config) any { return &c.Runtime.Route.Bytes },
	},
	{
		Name: "runtime.route.messages", Type: TypeInt, Default: "16384", Min: 1, Max: 1 << 20,
		Doc:   "The queue size per sender within a fair queue.",
		field: func(c *Config) any { return &c.Runtime.Route.Messages },
	},
	{
		Name: "runtime.route.principals", Type: TypeInt, Default: "4096", Min: 1, Max: 1 << 20,
		Doc:   "The number of senders that get their own queue within a fair queue. Further senders share one.",
		field: func(c *Config) any { return &c.Runtime.Route.Principals },
	},
	{
		Name: "runtime.tracked.max_in_flight", Type: TypeInt, Default: "1024", Min: 1, Max: 1 << 20,
		Doc:   "The maximum number of tracked sends in flight per session.",
		field: func(c *Config) any { return &c.Runtime.Tracked.MaxInFlight },
	},
	{
		Name: "runtime.tracked.timeout", Type: TypeDuration, Default: "30s", Min: int64(time.Millisecond), Max: seconds(3600),
		Doc:   "The timeout of a tracked send whose sender sets none.",
		field: func(c *Config) any { return &c.Runtime.Tracked.Timeout },
	},
	{
		Name: "retry.max_attempts", Type: TypeInt, Default: "20", Min: 1, Max: 10_000,
		Doc:   "The number of failed attempts (nacks and crashes) that dead-letters a message. With the default delays, 20 attempts take about six minutes.",
		field: func(c *Config) any { return &c.Retry.MaxAttempts },
	},
	{
		Name: "retry.max_crashes", Type: TypeInt, Default: "3", Min: 1, Max: 10_000,
		Doc:   "The number of crashes that dead-letters a message. A crash is the loss of a session that held only this message, as a suspect.",
		field: func(c *Config) any { return &c.Retry.MaxCrashes },
	},
	{
		Name: "retry.initial_delay", Type: TypeDuration, Default: "200ms", Min: int64(time.Millisecond), Max: seconds(3600),
		Doc:   "The backoff after the first nack. It doubles with each further nack, and jitter shortens it by up to a fifth.",
		field: func(c *Config) any { return &c.Retry.InitialDelay },
	},
	{
		Name: "retry.max_delay", Type: TypeDuration, Default: "30s", Min: int64(time.Millisecond), Max: seconds(3600),
		Doc:   "The longest backoff between two attempts.",
		field: func(c *Config) any { return &c.Retry.MaxDelay },
	},
	{
		Name: "topics", Type: TypeTopics,
		Doc: "Topic declarations: a list of `{address: …}`, or of `{prefix: …}`, `{workspace: …}` or both. Options: `capacity` (messages; " +
			"128, less than the ring of an undeclared topic), `max_bytes` (4MiB), `on_lag` (`drop_oldest` or `disconnect`), " +
			"`queue_on_full` (`block` or `drop_newest`), `observers` (pools; `false` forbids observers regardless of rules), `durable` " +
			"(pools; `true` keeps jobs without workers, `false` forbids that), `retry: {max_attempts: …, max_crashes: …, initial_delay: " +
			"…, max_delay: …}` (the `retry.*` keys), `retention: {max_age: …}` (older messages are not delivered; defaults to stream " +
			"retention) and `ack: {mode: …, tracking: …, max_in_flight: …, timeout: …}` (`first` or `all`; `disabled`, or `auto`, which " +
			"applies the mode to tracked sends that set none; 1024; 30s). The most specific declaration applies: address, then prefix and " +
			"workspace, then prefix, then workspace. `retention`, `durable` and each `retry` option come from the first of these that sets them.",
		field: func(c *Config) any { return &c.Topics },
	},
	{
		Name: "routes", Type: TypeRoutes,
		Doc: "Forwarding rules: a list of `{name: …, from: …, filter: …, grammar: …, to: …, principal: …, workspaces: […]}`. `from` is an " +
			"address, or `ag`, `tu`, `ta` or `tb` with a workspace (`ag::acme`). `filter` is a subject pattern in `grammar` (`strict`, " +
			"`subtree` or `segmented`); without it the route forwards every message. `to` is an address. `principal` is the service " +
			"(`sv::…`) whose permissions apply, within `workspaces` (default: those of `from` and `to`). All gateways of a deployment " +
			"should have the same routes; one gateway at a time forwards for all. See [delivery.md](../build/delivery.md).",
		field: func(c *Config) any { return &c.Routes },
	},
	{
		Name: "webhooks", Type: TypeWebhooks,
		Doc: "The endpoints that get a request when a call ends or asks: a list of `{name: …, url: …, secret_file: …, workspaces: […], events: […]}`. " +
			"All gateways of a deployment need the same list. See [webhooks.md](webhooks.md).",
		field: func(c *Config) any { return &c.Webhooks },
	},
	{
		Name: "tasks.start_deadline", Type: TypeDuration, Default: "60s", Min: int64(100 * time.Millisecond), Max: seconds(86_400),
		Doc:   "How long a launched worker may take to connect before the gateway retries the launch.",
		field: func(c *Config) any { return &c.Tasks.StartDeadline },
	},
	{
		Name: "tasks.start_attempts", Type: TypeInt, Default: "3", Min: 1, Max: 100,
		Doc:   "The number of attempts before an on-demand launch fails. A failed launch, or three launches in ten minutes that consume nothing, starts a ten-minute cooldown. During the cooldown the backlog triggers no launch, but a new message does.",
		field: func(c *Config) any { return &c.Tasks.StartAttempts },
	},
	{
		Name: "tasks.starts_per_sender", Type: TypeInt, Default: "1000", Min: 0, Max: 1_000_000,
		Doc:   "Launches per minute that one sender's messages may trigger, across all gateways. Further launches are deferred. 0 is no limit.",
		field: func(c *Config) any { return &c.Tasks.StartsPerSender },
	},
	{
		Name: "tasks.starts_per_workspace", Type: TypeInt, Default: "5000", Min: 0, Max: 1_000_000,
		Doc:   "Launches per minute in one workspace. 0 is no limit.",
		field: func(c *Config) any { return &c.Tasks.StartsPerWorkspace },
	},
	{
		Name: "tasks.starts_per_implementation", Type: TypeInt, Default: "5000", Min: 0, Max: 1_000_000,
		Doc:   "Launches per minute of one implementation in one workspace. 0 is no limit.",
		field: func(c *Config) any { return &c.Tasks.StartsPerImplementation },
	},
	{
		Name: "tasks.max_open", Type: TypeInt, Default: "100000", Min: 1, Max: 100_000_000,
		Doc: "Open tasks of one workspace. Beyond it, a caller can call while it has fewer queued or waiting calls than a hundredth of " +
			"this number, until the workspace has twice the number.",
		field: func(c *Config) any { return &c.Tasks.MaxOpen },
	},
	{
		Name: "tasks.retention", Type: TypeDuration, Default: "7d", Min: seconds(60), Max: int64(10 * 365 * day),
		Doc:   "How long ended tasks are kept, and how long a task waits for a worker before it fails.",
		field: func(c *Config) any { return &c.Tasks.Retention },
	},
	{
		Name: "tasks.max_age", Type: TypeDuration, Default: "90d", Min: seconds(60), Max: int64(10 * 365 * day),
		Doc: "The longest time for which a [conversation](../build/conversations.md#retention) that is in use keeps a call after its end. " +
			"A longer `tasks.retention` takes precedence.",
		field: func(c *Config) any { return &c.Tasks.MaxAge },
	},
	{
		Name: "tasks.max_tree_depth", Type: TypeInt, Default: "16", Min: 1, Max: 64,
		Doc:   "The most levels of children below the root of a [tree of calls](../build/trees.md#limits).",
		field: func(c *Config) any { return &c.Tasks.MaxTreeDepth },
	},
	{
		Name: "tasks.max_tree_calls", Type: TypeInt, Default: "1000", Min: 1, Max: 100_000,
		Doc:   "The most calls in one tree, including the root and the calls that have ended.",
		field: func(c *Config) any { return &c.Tasks.MaxTreeCalls },
	},
	{
		Name: "tasks.hide_errors", Type: TypeBool, Default: "false",
		Doc: "When a handler fails the call of a user or an end user, store a generic text with the call's id as its reason, unless the handler chose " +
			"the text, as with `Drop`. Operators still read the cause. Turn it on in production, because an exception can quote a secret.",
		field: func(c *Config) any { return &c.Tasks.HideErrors },
	},
	{
		Name: "tasks.grace_window", Type: TypeDuration, Default: "30s", Min: 0, Max: seconds(86_400),
		Doc: "How long a task's worker may be offline before the attempt fails. The gateway retries while attempts remain; it relaunches a " +
			"worker that was launched for a backlog even if that backlog is now empty. A worker launched for a task completes the task " +
			"immediately by disconnecting cleanly.",
		field: func(c *Config) any { return &c.Tasks.GraceWindow },
	},

	{
		Name: "audit.retention", Type: TypeDuration, Default: "90d", Min: seconds(60), Max: int64(10 * 365 * day), ZeroOff: true,
		Doc:   "Retention of the audit log (connections, denials, operator actions). 0 is no limit.",
		field: func(c *Config) any { return &c.Audit.Retention },
	},
	{
		Name: "grpc.reflection", Type: TypeBool, Default: "false", DevDefault: "true",
		Doc:   "Enable gRPC reflection, so that tools can list the service.",
		field: func(c *Config) any { return &c.GRPC.Reflection },
	},
	{
		Name: "tracing.endpoint", Type: TypeURL, Schemes: []string{"http", "https"},
		Doc: "The OpenTelemetry endpoint for the spans of calls and messages: `http://HOST:4317` for OTLP over gRPC, or `https://` for TLS. " +
			"The port 4318 or a path selects OTLP over HTTP. Without it, " +
			"the standard `OTEL_EXPORTER_OTLP_ENDPOINT` applies; without both, tracing is off. A message's trace continues from the `traceparent` in its metadata, and the delivered message carries it on.",
		field: func(c *Config) any { return &c.Tracing.Endpoint },
	},
	{
		Name: "tracing.one_in", Type: TypeInt, Default: "100", Min: 1, Max: 1_000_000_000,
		Doc:   "Trace one in this many messages that have no trace context. A message with a trace context is traced if that trace is sampled.",
		field: func(c *Config) any { return &c.Tracing.OneIn },
	},
	{
		Name: "tracing.calls_one_in", Type: TypeInt, Default: "1", Min: 1, Max: 1_000_000_000,
		Doc:   "Trace one in this many trees of calls whose root has no trace context. Give all gateways the same value.",
		field: func(c *Config) any { return &c.Tracing.CallsOneIn },
	},
	{
		Name: "shutdown.timeout", Type: TypeDuration, Default: "20s", Min: int64(100 * time.Millisecond), Max: seconds(3600),
		Doc:   "The maximum duration of a graceful shutdown, regardless of clients.",
		field: func(c *Config) any { return &c.Shutdown.Timeout },
	},
	{
		Name: "log.level", Type: TypeString, Default: "info", Values: []string{"debug", "info", "warn", "error"},
		Doc:   "The minimum log level.",
		field: func(c *Config) any { return &c.Log.Level },
	},
	{
		Name: "log.format", Type: TypeString, Default: "auto", Values: []string{"auto", "json", "text"},
		Doc:   "`auto` is text on a terminal and JSON otherwise.",
		field: func(c *Config) any { return &c.Log.Format },
	},
}

// passwordFile is a key that names the file with the password of a URL.
func passwordFile(name, of string, field func(*Config) any) Key {
	return Key{
		Name: name, Type: TypeFile, Only: Serve, PasswordOf: of,
		Doc:   "A file with the password for `" + of + "`, which must then contain no password. The file holds only the password and an optional newline. The gateway reads it at startup.",
		field: field,
	}
}
