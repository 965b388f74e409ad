package sqlitefile_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
)

func TestScrubRemovesDeletedText(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "a.db")
	f := open(t, path)
	run(t, f, `create table notes (text); insert into notes values ('kept'), ('a secret'), (hex(zeroblob(50000)) || 'secret');
		pragma wal_checkpoint(passive); update notes set text = text || '!'; delete from notes where text like '%secret%'`)
	for _, limit := range []int64{1, 1 << 20} {
		done, err := f.Scrub(t.Context(), limit)
		if err != nil || done != (limit > 1) {
			t.Fatalf("with the limit %d: %v, %v", limit, done, err)
		}
		for _, name := range []string{path, path + "-wal"} {
			if content, err := os.ReadFile(name); err != nil || bytes.Contains(content, []byte("secret")) == done {
				t.Errorf("with the limit %d, the text is in %s: %v; %v", limit, name, done, err)
			}
		}
	}
	if run(t, f, "insert into notes values ('new')"); number(t, f, "select count(*) from notes") != 2 {
		t.Error("a row was lost")
	}
}
