package sqlitefile_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// A restored disk keeps each inode and ctime, so only the boot shows that restore.
func TestHistoryNamesTheBoot(t *testing.T) {
	t.Parallel()
	boot, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	if err != nil {
		t.Fatal(err)
	}
	f, err := sqlitefile.Open(filepath.Join(t.TempDir(), "state.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if !strings.Contains(f.History(), string(boot)) {
		t.Errorf("the history %q lacks the boot id %q", f.History(), boot)
	}
}
