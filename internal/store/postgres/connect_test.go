//go:build integration

package postgres_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestStoreUsesOnlyThePrimary(t *testing.T) {
	t.Parallel()
	db := testservices.NewPostgres(t)
	up(t, db.URL())
	primary, standby := fmt.Sprint("127.0.0.1:", db.Port()), fmt.Sprint("127.0.0.1:", db.Standby().Port())
	name := faultproxy.New(t, primary)
	named := open(t, strings.Replace(db.URL(), primary, name.Addr(), 1), postgres.Options{})

	name.Redirect(standby)
	name.Cut()
	if err := named.Ping(t.Context()); err == nil || !postgres.IsTransient(err) || !strings.Contains(err.Error(), "standby") {
		t.Errorf("at the standby: %v", err)
	}
	name.Redirect(primary)
	listed := open(t, strings.Replace(db.URL(), primary, standby+","+primary, 1), postgres.Options{})
	for i, s := range []*postgres.Store{named, listed} {
		if _, _, err := s.CreateWorkspace(t.Context(), fmt.Sprint("w", i), "operator"); err != nil {
			t.Errorf("store %d: %v", i, err)
		}
	}
}
