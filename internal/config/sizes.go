package config

// EmbeddedLog reports whether the messages are in the data directory, and not in RabbitMQ.
func (c *Config) EmbeddedLog() bool {
	return c.Mode == Dev || c.DataDir != "" && len(c.RabbitMQ.StreamURLs) == 0
}

// EmbeddedStore reports whether the store is in the data directory too, and not in PostgreSQL.
func (c *Config) EmbeddedStore() bool {
	return c.Mode == Dev || c.EmbeddedLog() && c.Postgres.URL == ""
}

// requires reports whether a key must be set.
func (c *Config) requires(k *Key) bool {
	return k.Required == c.Mode && c.Mode != "" && !c.EmbeddedLog()
}

// checkSize finds the settings of serve that suggest a forgotten URL.
func (c *Config) checkSize(bad func(key string) bool, add func(key, format string, args ...any)) {
	if c.EmbeddedLog() && c.Redis.URL != "" && !bad("rabbitmq.stream_url") {
		add("redis.url", "needs rabbitmq.stream_url: only one gateway can use the log in data_dir")
	}
	if c.EmbeddedStore() && c.Postgres.DirectURL != "" && !bad("postgres.url") {
		add("postgres.direct_url", "is set, but postgres.url is not")
	}
}
