package sqlitefile_test

import (
	"database/sql"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

func run(t *testing.T, f *sqlitefile.File, statements string) {
	t.Helper()
	if err := f.Exclusive(t.Context(), func(db *sql.DB) error { _, err := db.Exec(statements); return err }); err != nil {
		t.Fatal(err)
	}
}

func number(t *testing.T, f *sqlitefile.File, query string) (n int) {
	t.Helper()
	if err := f.Read().QueryRow(query).Scan(&n); err != nil {
		t.Fatal(err)
	}
	return n
}

// copyFiles copies a file and those with some suffixes to a new directory.
func copyFiles(t *testing.T, path string, suffixes ...string) string {
	t.Helper()
	to := filepath.Join(t.TempDir(), "copy.db")
	for _, suffix := range append(suffixes, "") {
		data, err := os.ReadFile(path + suffix)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(to+suffix, data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return to
}

// Without the check, such a copy would open as a database that lacks its newest commits.
func TestCopyWithoutItsLogIsRejected(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "a.db")
	f := open(t, path)
	run(t, f, "create table kept (v); insert into kept values (1)")

	bare := copyFiles(t, path)
	for range 2 { // the first attempt must not make the second succeed
		_, err := sqlitefile.Open(bare)
		if _, ok := errors.AsType[*sqlitefile.IncompleteError](err); !ok {
			t.Fatalf("a copy without its log: %v", err)
		}
	}
	if _, ok := errors.AsType[*sqlitefile.IncompleteError](sqlitefile.Snapshot(t.Context(), bare, bare+".new")); !ok {
		t.Error("a snapshot of that copy was made")
	}
	if err := os.WriteFile(bare+"-wal", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	open(t, bare) // as the error advises

	if n := number(t, open(t, copyFiles(t, path, "-wal")), "select count(*) from kept"); n != 1 {
		t.Errorf("a copy with its log has %d rows", n)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	if n := number(t, open(t, copyFiles(t, path)), "select count(*) from kept"); n != 1 {
		t.Errorf("a copy of the closed file has %d rows", n)
	}
}

const fillAndFree = `create table kept (v); insert into kept values (1); create table gone (v);
	with recursive n (i) as (select 1 union all select i + 1 from n where i < 100) insert into gone select zeroblob(100000) from n;
	pragma wal_checkpoint(truncate); delete from gone`

func TestShrink(t *testing.T) {
	t.Parallel()
	for name, prepare := range map[string]string{"new file": "select 1", "file without auto_vacuum": "pragma auto_vacuum = none; vacuum"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			path := filepath.Join(t.TempDir(), "a.db")
			f := open(t, path)
			if size, mode := number(t, f, "pragma page_size"), number(t, f, "pragma auto_vacuum"); size != 16384 || mode != 2 {
				t.Fatalf("a new file has pages of %d bytes and the vacuum mode %d", size, mode)
			}
			run(t, f, prepare)
			run(t, f, fillAndFree)
			size := func() (total int64) {
				run(t, f, "select 1") // waits for the writer
				for _, suffix := range []string{"", "-wal"} {
					info, err := os.Stat(path + suffix)
					if err != nil {
						t.Fatal(err)
					}
					total += info.Size()
				}
				return total
			}
			before := size()
			if err := f.Shrink(t.Context()); err != nil {
				t.Fatal(err)
			}
			if after := size(); before < 10_000_000 || after > 500_000 || number(t, f, "select count(*) from kept") != 1 {
				t.Errorf("the files went from %d to %d bytes", before, after)
			}

			if err := sqlitefile.Snapshot(t.Context(), path, path+".copy"); err != nil {
				t.Fatal(err)
			}
			if c := open(t, path+".copy"); number(t, c, "pragma auto_vacuum") != 2 || number(t, c, "select count(*) from kept") != 1 {
				t.Error("a snapshot cannot shrink, or lacks the row")
			}
		})
	}
}
