package postgres_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// Passes distinguishes transient connection errors from permanent ones.
func TestPasses(t *testing.T) {
	t.Parallel()
	db := testservices.Postgres(t)
	const parameters = "?sslmode=disable"
	server, _, _ := strings.Cut(db.URL(), parameters)
	server = server[:strings.LastIndexByte(server, '/')]
	_, hostPort, _ := strings.Cut(server, "@")
	closed := fmt.Sprintf("postgres://u@127.0.0.1:%d/d", testservices.FreePort(t))
	for name, tt := range map[string]struct {
		url    string
		passes bool
	}{
		"tables are missing":   {db.URL(), false},
		"no such database":     {server + "/no_such_database" + parameters, false},
		"no such user":         {"postgres://nobody@" + hostPort + "/postgres" + parameters, false},
		"no TLS":               {server + "/postgres?sslmode=require", false},
		"not a URL":            {"postgres://h/d?pool_max_conns=x", false},
		"nothing there":        {closed + parameters, true},
		"nothing there, TLS":   {closed + "?sslmode=require", true},
		"no such name":         {"postgres://u@host.invalid/d" + parameters, true},
		"no such name, either": {"postgres://u@host.invalid/d", true},
	} {
		s, err := postgres.Open(t.Context(), tt.url, postgres.Options{})
		if err == nil {
			s.Close()
			t.Errorf("%s: it opens", name)
		} else if got := postgres.IsTransient(err); got != tt.passes {
			t.Errorf("%s: passes %v: %v", name, got, err)
		}
	}
}
