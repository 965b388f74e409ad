package config

import "time"

// messageKeys are the keys of streams, sessions and delivery.
var messageKeys = []Key{
	{
		Name: "streams.partitions", Type: TypeInt, Default: "4", DevDefault: "1", Min: 1, Max: 256,
		Doc:   "The number of partitions (streams) that addresses share. It cannot change after the first start; if it is not set, the gateway adopts the stored number.",
		field: func(c *Config) any { return &c.Streams.Partitions },
	},
	{
		Name: "streams.placement", Type: TypePlacement,
		Doc: "Rules that give addresses a dedicated stream: a list of `{prefix: …}`, `{prefix: …, workspace: …}` or `{address: …}`. The " +
			"first match wins. The rules cannot change after the first start.",
		field: func(c *Config) any { return &c.Streams.Placement },
	},
	{
		Name: "streams.retention.max_age", Type: TypeDuration, Default: "7d", Min: seconds(1), Max: int64(10 * 365 * day), ZeroOff: true, Remembered: true,
		Doc:   "How long the gateway keeps an unread message or a dead letter. 0 is no limit.",
		field: func(c *Config) any { return &c.Streams.Retention.MaxAge },
	},
	{
		Name: "streams.retention.max_bytes", Type: TypeSize, Default: "20GiB", DevDefault: "1GiB", Min: 1 * kib, Max: 1024 * tib, ZeroOff: true, Remembered: true,
		Doc: "The maximum size of a stream. The gateway copies [unread messages](../guarantees.md#unread-messages) to the database before this limit removes them. " +
			"The disk must hold one stream per partition. The [dead letters](../build/delivery.md#dead-letters) that no storage quota covers may take this size together. 0 is no limit; finished messages then count against the storage quota.",
		field: func(c *Config) any { return &c.Streams.Retention.MaxBytes },
	},
	{
		Name: "streams.segment_bytes", Type: TypeSize, Default: "16MiB", Min: 1 * kib, Max: 3 * gib, Only: Serve,
		Doc:   "The size of a stream segment; retention removes whole segments. A broker scans the last segment before a stream has a leader again, so large segments prolong outages. The log in `data_dir` removes individual messages.",
		field: func(c *Config) any { return &c.Streams.SegmentBytes },
	},

	{
		Name: "streams.recent_bytes", Type: TypeSize, Default: "16MiB", Min: 1 * mib, Max: 4 * gib,
		Doc:   "The size of each stream's in-memory cache of recent entries, for consumers that lag slightly. A quarter as much again caches the messages for offline addresses.",
		field: func(c *Config) any { return &c.Streams.RecentBytes },
	},
	{
		Name: "streams.max_message_ids", Type: TypeInt, Default: "1048576", Min: 16_384, Max: 1 << 26,
		Doc: "The number of message ids that a gateway remembers for deduplication, at about 110 bytes each. Each stream gets an equal part, and at least 16,384. " +
			"When a part is full, the workspace with the most ids loses its oldest.",
		field: func(c *Config) any { return &c.Streams.MaxMessageIDs },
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
		Doc:   "How long a connection may be idle before the gateway sends a heartbeat. [Workers get a shorter interval](../failures.md#a-frozen-gateway).",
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
			"128 for a pool, and `runtime.ring.messages` but at least 128 for a shared address), `max_bytes` (4MiB), `on_lag` (`drop_oldest` or `disconnect`), " +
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
		Name: "triggers", Type: TypeTriggers,
		Doc: "The rules that make a call of each event: a list of `{name: …, from: …, source: …, filter: …, call: …, key: …, when_busy: …, since: …, principal: …, renamed_from: …}`. " +
			"One of the gateways that know a trigger runs it for all. See [events.md](../build/events.md).",
		field: func(c *Config) any { return &c.Triggers },
	},
	{
		Name: "webhooks", Type: TypeWebhooks,
		Doc: "The endpoints that get a request when a call ends or asks: a list of `{name: …, url: …, secret_file: …, workspaces: […], events: […]}`. " +
			"All gateways of a deployment need the same list. See [http.md](../integrate/http.md#webhooks).",
		field: func(c *Config) any { return &c.Webhooks },
	},
	{
		Name: "hooks", Type: TypeHooks,
		Doc: "The endpoints under `/v1/hooks/` that turn signed requests into events: a list of `{name: …, scheme: …, secret_file: …, to: …}`. " +
			"`scheme` is `github`, `stripe`, `slack`, `standard` or `hmac`, and `to` is the address of events or of an agent, which may take fields of the body. The further options are `id`, `type`, `header`, `prefix` and `time`. See [hooks.md](../integrate/hooks.md).",
		field: func(c *Config) any { return &c.Hooks },
	},
}
