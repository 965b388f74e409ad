package app

import (
	"cmp"
	"crypto/tls"
	"fmt"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/rabbitmq"
)

// SessionURL returns the database URL for work that needs one session, such as a migration.
func SessionURL(cfg *config.Config) string { return cmp.Or(cfg.Postgres.DirectURL, cfg.Postgres.URL) }

// PostgresOptions returns the configured settings of the connections to PostgreSQL.
func PostgresOptions(cfg *config.Config) postgres.Options {
	return postgres.Options{DirectURL: cfg.Postgres.DirectURL}
}

// RedisOptions returns the configured settings of the connections to Redis. It reads their TLS files.
func RedisOptions(cfg *config.Config, log *slog.Logger) (redis.Options, error) {
	certificates, err := serverTLS("redis", cfg.Redis.TLS)
	return redis.Options{URL: cfg.Redis.URL, SentinelURLs: cfg.Redis.SentinelURLs, TLS: certificates, Instance: instanceID(cfg), Logger: log}, err
}

// RabbitOptions returns the configured settings of the connections to RabbitMQ. It reads their TLS files.
func RabbitOptions(cfg *config.Config, log *slog.Logger) (rabbitmq.Options, error) {
	where := gateway.Placement(cfg)
	names := make([]string, where.Count())
	for i := range names {
		names[i] = where.StreamName(i)
	}
	certificates, err := serverTLS("rabbitmq", cfg.RabbitMQ.TLS)
	return rabbitmq.Options{
		URLs: cfg.RabbitMQ.StreamURLs, Streams: append(names, streams.DeadLetterStream), TLS: certificates, Logger: log,
		MaxAge:       orUnlimited(cfg.Streams.Retention.MaxAge, unlimitedAge),
		MaxBytes:     int64(orUnlimited(cfg.Streams.Retention.MaxBytes, unlimitedBytes)),
		SegmentBytes: int64(cfg.Streams.SegmentBytes), RetentionByPolicy: cfg.RabbitMQ.RetentionByPolicy,
	}, err
}

// The broker has no value for "no limit".
const (
	unlimitedAge   = 100 * 365 * 24 * time.Hour
	unlimitedBytes = config.Size(1 << 60)
)

func orUnlimited[T ~int64](limit, unlimited T) T {
	if limit == 0 {
		return unlimited
	}
	return limit
}

// serverTLS reads the certificates for connections to the server of a configuration section. Each
// connection reads the client certificate again, so a renewed one needs no restart.
func serverTLS(section string, files config.ClientTLS) (*tls.Config, error) {
	c := &tls.Config{MinVersion: tls.VersionTLS12}
	if files.CAFile != "" {
		var err error
		c.RootCAs, err = input.ReadCertPool(files.CAFile)
		if err != nil {
			return nil, fmt.Errorf("%s.ca_file: %w", section, err)
		}
	}
	if files.CertFile == "" || files.KeyFile == "" {
		return c, nil
	}
	c.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
		pair, err := input.ReadKeyPair(files.CertFile, files.KeyFile)
		if err != nil {
			return nil, fmt.Errorf("%s.cert_file: %w", section, err)
		}
		return &pair, nil
	}
	_, err := c.GetClientCertificate(nil)
	return c, err
}
