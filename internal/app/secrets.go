package app

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store/blob/s3"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/streams/rabbitmq"
)

// WithURLProblems adds the problems that the drivers find in their URLs and certificates. It skips
// keys that already have one.
func WithURLProblems(cfg *config.Config, err error) error {
	var problems config.Problems
	if cfg.Mode != config.Serve || err != nil && !errors.As(err, &problems) {
		return err
	}
	check := func(key string, set bool, refusal func() error) {
		for _, p := range problems {
			if p.Key == key {
				return
			}
		}
		if !set {
			return
		}
		if refused := refusal(); refused != nil {
			problems = append(problems, config.Problem{Key: key, Source: cfg.Source(key), Text: refused.Error()})
		}
	}
	check(onPostgres.Key, cfg.Postgres.URL != "", func() error { return postgres.CheckURL(cfg.Postgres.URL) })
	check("postgres.direct_url", cfg.Postgres.DirectURL != "", func() error { return postgres.CheckURL(cfg.Postgres.DirectURL) })
	check(onLog.Key, len(cfg.RabbitMQ.StreamURLs) > 0, func() error { return rabbitmq.CheckURLs(cfg.RabbitMQ.StreamURLs) })
	check(onRedis.Key, cfg.Redis.URL != "", func() error { return redis.CheckURL(cfg.Redis.URL) })
	check("files.url", strings.HasPrefix(cfg.Files.URL, "s3:"), func() error { _, err := s3.New(cfg.Files.URL, os.Getenv); return err })
	checkTLS := func(section string, files config.ClientTLS) {
		check(section+".ca_file", files.CAFile != "", func() error { _, err := input.ReadCertPool(files.CAFile); return err })
		check(section+".cert_file", files.CertFile != "" && files.KeyFile != "", func() error {
			_, err := input.ReadKeyPair(files.CertFile, files.KeyFile)
			return err
		})
	}
	checkTLS("rabbitmq", cfg.RabbitMQ.TLS)
	checkTLS("redis", cfg.Redis.TLS)
	if len(problems) == 0 {
		return err
	}
	return problems
}

// containerSecrets is where container engines put secrets. Only the container can read there,
// whatever the files' modes are.
const containerSecrets = "/run/secrets/"

// exposedFile reports whether other users can read or write a secret file. They cannot if its
// directory excludes them.
func exposedFile(path string) bool {
	path = filepath.Clean(path)
	if strings.HasPrefix(path, containerSecrets) {
		return false
	}
	info, err := os.Stat(path)
	if err != nil || info.Mode().Perm()&0o006 == 0 {
		return false
	}
	dir, err := os.Stat(filepath.Dir(path))
	return err != nil || dir.Mode().Perm()&0o001 != 0
}

// ExposedPasswords returns notes on the password files that other users can read or write.
func ExposedPasswords(cfg *config.Config) (notes config.Problems) {
	for _, f := range []struct{ key, path string }{
		{"postgres.password_file", cfg.Postgres.PasswordFile},
		{"rabbitmq.password_file", cfg.RabbitMQ.PasswordFile},
		{"redis.password_file", cfg.Redis.PasswordFile},
		{"redis.sentinel_password_file", cfg.Redis.SentinelPasswordFile},
	} {
		if f.path != "" && cfg.Mode == config.Serve && exposedFile(f.path) {
			notes = append(notes, config.Problem{
				Key: f.key, Source: cfg.Source(f.key),
				Text: fmt.Sprintf("every user of this machine can read or change the password in %s: chmod 600 %s", f.path, f.path),
			})
		}
	}
	return notes
}
