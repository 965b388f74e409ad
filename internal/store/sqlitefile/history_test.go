//go:build unix

package sqlitefile_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

func TestHistoryChangesOnlyWithARestore(t *testing.T) {
	t.Parallel()
	for script, changes := range map[string]bool{
		"true":                     false,
		"cp -a data copy":          false,
		"mv data old; mv old data": false,
		"cp -a data copy; rm -r data; mv copy data":              true,
		"tar -cf copy.tar data; rm -r data; tar -xf copy.tar":    true,
		"cp -a data copy; cp -a copy/. data":                     true,
		"cp data/state.db copy; mv copy data/state.db":           true,
		"mv data old; mkdir data; ln old/state.db data/state.db": true, // as from a backup, which has no marker
	} {
		dir := t.TempDir()
		history := func() string {
			f, err := sqlitefile.Open(filepath.Join(dir, "data", "state.db"))
			if err != nil {
				t.Fatal(err)
			}
			defer f.Close()
			return f.History()
		}
		before := history()
		awaitLaterFileTime(t, dir)
		cmd := exec.Command("sh", "-ec", script)
		cmd.Dir = dir
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", script, err, out)
		}
		if after := history(); (after != before) != changes {
			t.Errorf("%s: the history was %q, and is %q", script, before, after)
		}
	}
}

// awaitLaterFileTime waits for a tick of the file system's clock, which is coarse.
func awaitLaterFileTime(t *testing.T, dir string) {
	now := func() int64 {
		path := filepath.Join(dir, "clock")
		if err := os.WriteFile(path, []byte("tick"), 0o600); err != nil {
			t.Fatal(err)
		}
		info, err := os.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		return info.ModTime().UnixNano()
	}
	for began := now(); now() == began; {
		continue
	}
}
