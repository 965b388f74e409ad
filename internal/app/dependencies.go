package app

import (
	"fmt"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
)

// logCheck names the log as a dependency, and begins the names of its partitions' checks.
const logCheck = "log"

// filesCheck names the file store as a dependency.
const filesCheck = "files"

// dependencies returns the last result of each check.
func (g *running) dependencies() []ops.Result {
	results := g.health.Last()
	if files := g.files.Load(); files != nil {
		return append(slices.Clip(results), *files)
	}
	return results
}

func partitionCheck(n int) string { return fmt.Sprintf("%s partition %d", logCheck, n) }

// dependenciesUp reports for each dependency whether all its checks pass.
func dependenciesUp(results []ops.Result) map[string]bool {
	up := map[string]bool{}
	for _, r := range results {
		name := r.Dependency()
		was, known := up[name]
		up[name] = r.Err == nil && (was || !known)
	}
	return up
}

// secrets returns the passwords in the configured URLs, both decoded and as written.
func secrets(cfg *config.Config) []string {
	var list []string
	for _, text := range slices.Concat([]string{cfg.Postgres.URL, cfg.Postgres.DirectURL, cfg.Redis.URL, cfg.Files.URL}, cfg.Redis.SentinelURLs, cfg.RabbitMQ.StreamURLs) {
		u, err := config.ParseURL(text)
		if err != nil || u.User == nil {
			continue
		}
		password, _ := u.User.Password()
		_, written, _ := strings.Cut(u.User.String(), ":")
		if password != "guest" { // RabbitMQ's default, which is no secret
			list = append(list, password, written)
		}
	}
	return list
}
