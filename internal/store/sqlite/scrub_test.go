package sqlite

import (
	"database/sql"
	"errors"
	"path/filepath"
	"testing"

	driver "modernc.org/sqlite"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

func TestScrubOfALargeStoreDoesNotReadItsIndex(t *testing.T) {
	t.Parallel()
	const maxBytes, maxBlocks = 1, 16
	ctx := t.Context()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	file, err := sqlitefile.Open(filepath.Join(t.TempDir(), "a.db"))
	must(err)
	defer func() { must(file.Close()) }()
	must(Migrate(ctx, file))
	s, err := Open(ctx, file, Options{})
	must(err)
	// pages counts the pages that the writer has fetched.
	pages := func() (n int) {
		must(file.Exclusive(ctx, func(db *sql.DB) error {
			c, err := db.Conn(ctx)
			if err != nil {
				return err
			}
			defer c.Close()
			return c.Raw(func(c any) error {
				hits, _, errHits := c.(driver.DBStatus).Status(driver.DBStatusCacheHit, false)
				misses, _, errMisses := c.(driver.DBStatus).Status(driver.DBStatusCacheMiss, false)
				n = hits + misses
				return errors.Join(errHits, errMisses)
			})
		}))
		return n
	}
	for _, calls := range []int{10, 5000} {
		for _, statement := range []string{
			`with recursive n (i) as (select 1 union all select i + 1 from n where i < $1)
				insert into call_words (task_id, ended_at, terms) select hex(randomblob(8)), 0, hex(randomblob(9)) || ' ' || hex(randomblob(9)) from n`,
			`delete from call_words where number = $1`,
		} {
			must(file.Write(ctx, func(tx *sqlitefile.Tx) error {
				_, err := tx.Exec(statement, calls)
				return err
			}))
		}
		before := pages()
		left, err := s.scrub(ctx, maxBytes, maxBlocks)
		must(err)
		fetched, large := pages()-before, calls > 10
		if left != (store.Residue{FreedPages: true, Terms: large}) || large && fetched > 10 {
			t.Errorf("with %d calls, the writer has fetched %d pages, and left %+v", calls, fetched, left)
		}
	}
}
