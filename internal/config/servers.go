package config

import (
	"slices"
	"strings"
)

// ClientTLS names the PEM files with which the gateway connects to a server. Each may be empty.
type ClientTLS struct {
	CAFile, CertFile, KeyFile string
}

func caFile(section, server string, field func(*Config) any) Key {
	return Key{
		Name: section + ".ca_file", Type: TypeFile, Only: Serve, field: field,
		Doc: "The PEM CA certificates that verify " + server + ", in place of the system's.",
	}
}

func certFile(section, server string, field func(*Config) any) Key {
	return Key{
		Name: section + ".cert_file", Type: TypeFile, Only: Serve, field: field,
		Doc: "The PEM client certificate that the gateway presents to " + server + ". New connections use a renewed file.",
	}
}

func keyFile(section string, field func(*Config) any) Key {
	return Key{
		Name: section + ".key_file", Type: TypeFile, Only: Serve, field: field,
		Doc: "The PEM private key of `" + section + ".cert_file`.",
	}
}

// shareDatabasePassword gives postgres.direct_url the password of postgres.password_file, unless it
// has its own.
func (c *Config) shareDatabasePassword(password string) error {
	u, err := ParseURL(c.Postgres.DirectURL)
	if err != nil {
		return err
	}
	if _, has := u.User.Password(); has || c.Postgres.DirectURL == "" {
		return nil
	}
	return setPassword(byName["postgres.direct_url"], &c.Postgres.DirectURL, password)
}

// checkServers finds settings of Redis and RabbitMQ that contradict each other. bad reports
// whether a key already has a problem.
func (c *Config) checkServers(bad func(key string) bool, add func(key, format string, args ...any)) {
	if c.Mode != Serve {
		return
	}
	c.checkSize(bad, add)
	checkTLS := func(section string, t ClientTLS, urlKey, scheme string, urls ...string) {
		cert, key := section+".cert_file", section+".key_file"
		switch {
		case bad(cert) || bad(key):
		case t.CertFile == "" && t.KeyFile != "":
			add(cert, "must be set together with %s", key)
		case t.CertFile != "" && t.KeyFile == "":
			add(key, "must be set together with %s", cert)
		}
		if t != (ClientTLS{}) && !bad(urlKey) && !slices.ContainsFunc(urls, hasScheme(scheme)) {
			add(urlKey, "must begin with %s://, because %s.ca_file or %s is set", scheme, section, cert)
		}
	}
	checkTLS("rabbitmq", c.RabbitMQ.TLS, "rabbitmq.stream_url", "rabbitmq-stream+tls", c.RabbitMQ.StreamURLs...)
	checkTLS("redis", c.Redis.TLS, "redis.url", "rediss", c.Redis.URL)

	if len(c.Redis.SentinelURLs) == 0 || bad("redis.url") {
		return
	}
	scheme, _, _ := strings.Cut(c.Redis.URL, "://")
	_, master, _ := cutHosts(c.Redis.URL)
	switch {
	case c.Redis.URL == "" || strings.Contains(master, ":"):
		add("redis.url", "must name the monitored master without a port, as in redis://mymaster/0, because redis.sentinel_urls is set")
	case slices.ContainsFunc(c.Redis.SentinelURLs, func(u string) bool { return !hasScheme(scheme)(u) }):
		add("redis.sentinel_urls", "must begin with %s://, like redis.url", scheme)
	}
}

func hasScheme(scheme string) func(url string) bool {
	return func(url string) bool { return strings.HasPrefix(url, scheme+"://") }
}
