package blob

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAnUnmountedDirectoryIsAnOutage(t *testing.T) {
	t.Parallel()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ctx, path, volume := t.Context(), filepath.Join(t.TempDir(), "files"), filepath.Join(t.TempDir(), "volume")
	d, err := OpenDirectory(path)
	check(err)
	check(d.Put(ctx, "a", strings.NewReader("a"), 1))

	check(os.Rename(path, volume))
	check(os.Mkdir(path, 0o700))
	if _, err := d.Open(ctx, "a", 0); err == nil || errors.Is(err, ErrNotFound) {
		t.Errorf("Open: %v, want an outage", err)
	}
	if d.Delete(ctx, "a") == nil {
		t.Error("Delete succeeded, although the volume still has the blob")
	}
	if d.Put(ctx, "b", strings.NewReader("b"), 1) == nil {
		t.Error("Put wrote to the mount point")
	}

	// A copy of the store is the store, also after its last blob is deleted.
	check(os.CopyFS(path, os.DirFS(volume)))
	check(d.Delete(ctx, "a"))
	if _, err := d.Open(ctx, "a", 0); !errors.Is(err, ErrNotFound) {
		t.Errorf("Open of a deleted blob: %v", err)
	}
	check(d.Put(ctx, "b", strings.NewReader("b"), 1))
}
