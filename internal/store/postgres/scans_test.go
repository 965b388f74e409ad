//go:build integration

package postgres_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
)

func TestUsageOutlastsTheTimeout(t *testing.T) {
	t.Parallel()
	url := withTables(t).URL()
	s := openImpatient(t, url, postgres.Options{Timeout: 5 * time.Second})
	exec(t, url, `insert into daily_usage values (0, 'w', 'c', 'i', 1, 0, 0, 0); alter table daily_usage rename to fast;
		create view daily_usage as select fast.* from fast, pg_sleep(5.1)`)
	if totals, err := s.CallTotals(t.Context(), store.TotalsQuery{By: "user"}); err != nil || len(totals) != 1 {
		t.Errorf("the totals are %v, %v", totals, err)
	}
}
