package config

// serverKeys are the keys of the listeners, and of the servers that a gateway uses.
var serverKeys = []Key{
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
		Doc: "The CORS origins allowed to call the gateway, such as `https://app.example.com`: scheme, host and any non-default port. " +
			"`https://*.example.com` stands for all subdomains, at any depth, but not for `example.com`. The gateway's own origin is always allowed; under `dev`, so is every local port. All other origins are denied.",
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
		Name: "data_dir", Type: TypeDirectory, DevDefault: ".aether", Flag: "--data-dir",
		Doc: "The directory of a single gateway. It holds the messages, the store unless `serve` has `postgres.url`, the files unless `serve` has " +
			"`files.url`, and the signing key of `dev`. `serve` keeps nothing there if `rabbitmq.stream_url` is set.",
		field: func(c *Config) any { return &c.DataDir },
	},
	{
		Name: "paths_from_file", Type: TypeBool, Default: "false",
		Doc:   "Begin each relative path of the configuration file at that file's directory, after following symbolic links, and never at the working directory.",
		field: func(c *Config) any { return &c.PathsFromFile },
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
		Doc:   "Apply pending database migrations at startup, like `gateway migrate up`. It also lets `serve` create a missing database in `data_dir`.",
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
}
