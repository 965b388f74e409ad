//go:build release

package operations

import (
	"os"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestBackupOfServe(t *testing.T) {
	broker, database := testservices.NewBroker(t), testservices.NewPostgres(t)
	s := serveSite(t, database.URL(), broker.URL())
	check(t, s.Start())
	shell := append(broker.Environ(), "BROKER_DATA="+broker.DataDir())
	drill(t, s, func() { s.follow("Back up `serve`", append(shell, "DATABASE="+database.URL())...) }, func() {
		broker.Kill()
		database.Kill()
		check(t, os.RemoveAll(broker.DataDir()))
		check(t, os.Mkdir(broker.DataDir(), 0o700))
		empty := testservices.Postgres(t).URL()
		s.Env = append(s.Env, "AETHER_POSTGRES_URL="+empty, "AETHER_REDIS_URL="+testservices.Redis(t).URL())
		s.follow("Restore `serve`", append(shell, "DATABASE="+empty)...)
		broker.Start()
	})
}
