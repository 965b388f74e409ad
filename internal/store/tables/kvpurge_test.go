//go:build integration

package tables_test

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/tables"
)

// The keys are newer than the statistics, as the ends of a group are, so PostgreSQL takes their range for a single row.
func TestCostOfDeletingKeysGrowsWithTheirNumber(t *testing.T) {
	const keys, blocksPerKey = 2000, 40
	eachEngine(t, func(t *testing.T, e *engine) {
		value := "x''"
		if e.postgres {
			value = "''"
			e.exec("alter table kv set (autovacuum_enabled = off)")
		}
		e.exec(fmt.Sprintf(`with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < %d)
			insert into kv (workspace, scope, implementation, owner, key, account, size, form, changed_at, expires_at, value)
			select 'w', 1, 'i', 'o', 'ends/' || n, 'a', 10, 0, 1, 2, %s from numbers`, keys, value))
		e.exec(fmt.Sprintf("insert into kv_accounts (account, keys, bytes) values ('a', %d, %d)", keys, keys*store.KVCharge(10)))
		space := store.KVSpace{Workspace: "w", Scope: 1, Implementation: "i", Owner: "o"}
		for name, remove := range map[string]func(*tables.Tables) (int64, error){
			"a prefix":                func(s *tables.Tables) (int64, error) { return 0, s.DeleteKVPrefix(t.Context(), space, "ends/") },
			"an owner":                func(s *tables.Tables) (int64, error) { return s.PurgeKV(t.Context(), "o") },
			"an owner in a workspace": func(s *tables.Tables) (int64, error) { return s.PurgeKVIn(t.Context(), "o", "w") },
			"the expiry":              func(s *tables.Tables) (int64, error) { return s.ExpireKV(t.Context()) },
		} {
			blocks := e.blocksOf(func(s *tables.Tables) {
				_, err := remove(s)
				e.must(err)
				left, _, err := s.CountKV(t.Context(), "a")
				if err != nil || left != 0 {
					t.Errorf("%s leaves %d keys, %v", name, left, err)
				}
			})
			if t.Log(name, blocks); blocks > keys*blocksPerKey {
				t.Errorf("%s takes %d blocks for %d keys", name, blocks, keys)
			}
		}
	})
}
