//go:build release

package postgres_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

// The store sends its statements differently if a transaction pooler may be in between.
func TestConformanceWithoutPreparedStatements(t *testing.T) {
	t.Parallel()
	storetest.Run(t, storetest.Engine{New: func(t *testing.T, now func() time.Time) func() store.Store {
		url := withTables(t).URL()
		return func() store.Store { return open(t, url, postgres.Options{Now: now, DirectURL: url}) }
	}})
}
