//go:build integration

package app

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/blob"
)

type fileTable = store.Files

// oneFile is a database that has a file.
type oneFile struct{ fileTable }

func (oneFile) Files(context.Context, store.FileQuery) ([]store.File, error) {
	return make([]store.File, 1), nil
}

func TestADirectoryWithoutTheFilesIsAdoptedAfterTenMinutes(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		ctx, path := t.Context(), t.TempDir()
		directory, err := blob.OpenDirectory(path)
		if err := errors.Join(err, os.Mkdir(filepath.Join(path, "lost+found"), 0o700)); err != nil {
			t.Fatal(err)
		}
		var log strings.Builder
		files := awaitVolume(ctx, directory, oneFile{}, slog.New(slog.NewTextHandler(&log, nil)))

		time.Sleep(10*time.Minute - time.Second)
		_, err = files.Open(ctx, "a", 0)
		for i, err := range []error{err, files.Put(ctx, "a", strings.NewReader("a"), 1), files.Delete(ctx, "a")} {
			if err == nil || errors.Is(err, blob.ErrNotFound) {
				t.Errorf("operation %d: %v, want an outage", i, err)
			}
		}
		time.Sleep(time.Second)
		if err := ProbeFiles(ctx, files); err != nil || strings.Count(log.String(), "level=ERROR") != 1 {
			t.Errorf("after ten minutes: %v, with the log:\n%s", err, log.String())
		}
	})
}
