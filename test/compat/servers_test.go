//go:build integration

package compat

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// servers are an empty PostgreSQL database, RabbitMQ virtual host and Redis.
type servers struct {
	postgres, rabbitmq, redis string // URLs
	keyFile                   string
	broker                    *testservices.VirtualHost
}

func newServers(t *testing.T) *servers {
	t.Helper()
	broker := testservices.NewVirtualHost(t)
	s := &servers{
		rabbitmq: broker.URL(), postgres: testservices.Postgres(t).URL(), redis: testservices.Redis(t).URL(),
		keyFile: testkey.File(t, testkey.New()), broker: broker,
	}
	return s
}

func (s *servers) env() []string {
	return []string{
		"AETHER_POSTGRES_URL=" + s.postgres, "AETHER_RABBITMQ_STREAM_URL=" + s.rabbitmq, "AETHER_REDIS_URL=" + s.redis,
		"AETHER_JWT_KEY_FILE=" + s.keyFile,
	}
}

// serve migrates the database and starts a gateway.
func (s *servers) serve(t *testing.T, program string, env ...string) *gateway {
	t.Helper()
	return startGateway(t, program, s.keyFile, append(s.env(), env...), "serve", "--migrate")
}
