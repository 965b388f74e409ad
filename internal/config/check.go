package config

import (
	"fmt"
	"strings"

	"github.com/aether-gateway/gateway/internal/router/topology"
)

// maxStreams bounds the connections that a gateway keeps to the log.
const maxStreams = 256

// check finds conflicts between keys. It skips the keys that already have a problem in found.
func (c *Config) check(found Problems) Problems {
	var ps Problems
	bad := found.about
	add := func(key, format string, args ...any) {
		ps = append(ps, Problem{Key: key, Source: c.sources[key], Text: fmt.Sprintf(format, args...)})
	}
	alternative := ""
	if len(c.RabbitMQ.StreamURLs) == 0 {
		alternative = "; or set data_dir for a single gateway, as `gateway init` does"
	}
	for i := range table {
		k := &table[i]
		if c.requires(k) && !bad(k.Name) && c.isEmpty(k) {
			add(k.Name, "must be set for `gateway %s`: in the file, or by %s%s", c.Mode, k.Env(), alternative)
		}
	}
	if c.Mode == Serve && len(c.JWT.KeyFiles) == 0 && c.Auth.JWKSURL == "" && len(c.Auth.Providers) == 0 &&
		!bad("jwt.key_file") && !bad("auth.jwks_url") && !found.within("auth.providers") {
		add("jwt.key_file", "must be set for `gateway %s`: in the file, or by %s; or set auth.providers or auth.jwks_url instead", c.Mode, EnvName("jwt.key_file"))
	}
	c.checkTLS(add)
	if !found.within("auth.providers") {
		c.checkProviders(add)
	}
	c.checkServers(bad, add)
	if c.GRPCAddr != "" && c.GRPCAddr == c.HTTPAddr && !strings.HasSuffix(c.GRPCAddr, ":0") {
		add("http_addr", "is the same as grpc_addr (%s); each needs its own port", c.GRPCAddr)
	}
	if c.OpsAddr != Off && !strings.HasSuffix(c.OpsAddr, ":0") && (c.OpsAddr == c.GRPCAddr || c.OpsAddr == c.HTTPAddr) {
		add("ops_addr", "is the same as another listen address (%s)", c.OpsAddr)
	}
	if !bad("session.max_unacked") && !bad("session.max_unacked_limit") && c.Session.MaxUnacked > c.Session.MaxUnackedLimit {
		add("session.max_unacked", "is %d, above session.max_unacked_limit (%d)", c.Session.MaxUnacked, c.Session.MaxUnackedLimit)
	}
	if c.Mode == Serve && !c.EmbeddedLog() && !bad("streams.retention.max_bytes") && !bad("streams.segment_bytes") &&
		c.Streams.Retention.MaxBytes > 0 && c.Streams.SegmentBytes > c.Streams.Retention.MaxBytes {
		add("streams.segment_bytes", "is %s, above streams.retention.max_bytes (%s): retention would never remove anything", c.Streams.SegmentBytes, c.Streams.Retention.MaxBytes)
	}
	if !bad("session.queue_bytes") && !bad("max_payload") && c.Session.QueueBytes < c.MaxPayload+4*kib && c.IsSet("session.queue_bytes") {
		add("session.queue_bytes", "is %s; the largest message (max_payload %s) must fit", c.Session.QueueBytes, c.MaxPayload)
	}
	if !bad("retry.initial_delay") && !bad("retry.max_delay") && c.Retry.InitialDelay > c.Retry.MaxDelay {
		add("retry.initial_delay", "is %s, above retry.max_delay (%s)", FormatDuration(c.Retry.InitialDelay), FormatDuration(c.Retry.MaxDelay))
	}
	if c.Auth.Issuer == "" && !bad("auth.issuer") {
		add("auth.issuer", "must not be empty")
	}
	if c.Auth.Audience == "" && !bad("auth.audience") {
		add("auth.audience", "must not be empty")
	}
	if c.Mode == Dev && c.DataDir == "" && !bad("data_dir") {
		add("data_dir", "must not be empty")
	}
	if n := c.Streams.Partitions + int64(len(c.Streams.Placement)); n > maxStreams && !bad("streams.partitions") {
		add("streams.placement", "results in %d streams together with streams.partitions; the limit is %d", n, maxStreams)
	}
	for i, rule := range c.Streams.Placement {
		for j, earlier := range c.Streams.Placement[:i] {
			if earlier.covers(rule) {
				add("streams.placement", "rule %d is never used: rule %d matches its addresses first", i+1, j+1)
				break
			}
		}
	}
	return append(ps, c.checkTopology(found)...)
}

// checkTopology validates topics and routes. It also checks lists with entries that failed to
// parse; those entries keep their place, so the reported indexes are right.
func (c *Config) checkTopology(found Problems) (ps Problems) {
	add := func(key string, fs []topology.Fault) {
		for _, f := range fs {
			if path := key + f.Path; !found.about(path) {
				ps = append(ps, Problem{Key: path, Source: c.sources[key], Text: f.Text})
			}
		}
	}
	add("topics", topology.CheckTopics(c.Topics, int64(c.Runtime.MaxBytes)))
	add("topics", topology.CheckRetention(c.Topics, c.Streams.Retention.MaxAge))
	add("routes", topology.CheckRoutes(c.Routes))
	add("triggers", topology.CheckTriggers(c.Triggers))
	return ps
}

// checkTLS finds TLS and URL settings that are incomplete or depend on an unset key.
func (c *Config) checkTLS(add func(key, format string, args ...any)) {
	if (c.TLS.CertFile == "") != (c.TLS.KeyFile == "") {
		missing := map[bool]string{true: "tls.cert_file", false: "tls.key_file"}[c.TLS.CertFile == ""]
		add(missing, "must be set: a certificate requires its private key, and vice versa")
	}
	if c.TLS.ClientCA != "" && c.TLS.CertFile == "" {
		add("tls.client_ca", "needs tls.cert_file and tls.key_file: client certificates require TLS")
	}
	if len(c.Auth.Certificates) > 0 && c.TLS.ClientCA == "" {
		add("auth.certificates", "needs tls.client_ca to verify these certificates")
	}
	if c.Auth.JWKSIssuer != "" && c.Auth.JWKSURL == "" {
		add("auth.jwks_issuer", "needs auth.jwks_url")
	}
	if strings.ContainsAny(c.HTTP.PublicURL, "@?#") {
		add("http.public_url", "must not contain a user, a query or a fragment")
	}
	if strings.ContainsAny(strings.Join(c.HTTP.OtherHosts, ""), ":/*@ ") {
		add("http.other_hosts", "must be host names, without a scheme, a port or a pattern")
	}
}

// isEmpty reports whether a string or list key has no value.
func (c *Config) isEmpty(k *Key) bool {
	switch v := k.field(c).(type) {
	case *string:
		return *v == ""
	case *[]string:
		return len(*v) == 0
	case *[]KeyFile:
		return len(*v) == 0
	}
	return false
}
