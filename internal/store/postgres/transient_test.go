//go:build integration

package postgres_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestIsTransient(t *testing.T) {
	t.Parallel()
	db := testservices.Postgres(t)
	const parameters = "?sslmode=disable"
	server, _, _ := strings.Cut(db.URL(), parameters)
	server = server[:strings.LastIndexByte(server, '/')]
	_, hostPort, _ := strings.Cut(server, "@")
	closed := fmt.Sprintf("postgres://u@127.0.0.1:%d/d", testservices.FreePort(t))
	for name, tt := range map[string]struct {
		url       string
		transient bool
	}{
		"tables are missing":            {db.URL(), false},
		"no such database":              {server + "/no_such_database" + parameters, false},
		"no such user":                  {"postgres://unknown@" + hostPort + "/postgres" + parameters, false},
		"no TLS":                        {server + "/postgres?sslmode=require", false},
		"not a URL":                     {"postgres://h/d?pool_max_conns=x", false},
		"closed port":                   {closed + parameters, true},
		"closed port, TLS":              {closed + "?sslmode=require", true},
		"unknown host":                  {"postgres://u@host.invalid/d" + parameters, true},
		"unknown host, default sslmode": {"postgres://u@host.invalid/d", true},
	} {
		s, err := postgres.Open(t.Context(), tt.url, postgres.Options{})
		if err == nil {
			s.Close()
			t.Errorf("%s: Open succeeded", name)
		} else if got := postgres.IsTransient(err); got != tt.transient {
			t.Errorf("%s: transient is %v: %v", name, got, err)
		}
	}
}
