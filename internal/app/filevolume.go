package app

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/task/file"
)

// volumeWait is how long a gateway waits for the volume that has its files.
const volumeWait = 10 * time.Minute

// awaitVolume returns the file store to serve with. A directory without files is probably a bare mount
// point if the database has files. It is then unavailable until a file appears, or volumeWait has passed.
func awaitVolume(ctx context.Context, files blob.Store, rows store.Files, log *slog.Logger) blob.Store {
	directory, ok := files.(*blob.Directory)
	if !ok || hasFiles(directory.Path()) {
		return files
	}
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	stored, err := rows.Files(ctx, store.FileQuery{State: store.FileStored, Limit: 1})
	if err == nil && len(stored) == 0 { // after an error, waiting is the choice that loses nothing
		return files
	}
	log.Warn("the file store has none of the database's files; waiting for its volume", "path", directory.Path(), "limit", volumeWait)
	return &awaitedVolume{directory: directory, until: time.Now().Add(volumeWait), log: log}
}

// hasFiles reports whether a directory has a stored file. Other entries, such as lost+found, do not count.
func hasFiles(path string) bool {
	const pageSize = 64
	dir, err := os.Open(path)
	if err != nil {
		return false
	}
	defer dir.Close()
	for {
		names, err := dir.Readdirnames(pageSize)
		if found := slices.ContainsFunc(names, file.ValidID); found || err != nil {
			return found
		}
	}
}

// awaitedVolume is a [blob.Store] whose operations fail while the gateway waits for its files.
type awaitedVolume struct {
	directory *blob.Directory
	until     time.Time
	log       *slog.Logger
	adopted   atomic.Bool
}

func (v *awaitedVolume) check() error {
	if v.adopted.Load() {
		return nil
	}
	path := v.directory.Path()
	mounted := hasFiles(path)
	if !mounted && time.Now().Before(v.until) {
		return fmt.Errorf("%s has none of the database's files; mount its volume, or the gateway uses the directory without them from %s",
			path, v.until.UTC().Format(time.RFC3339))
	}
	err := v.directory.Adopt()
	if err != nil {
		return err
	}
	first := v.adopted.CompareAndSwap(false, true)
	if first && !mounted {
		v.log.Error("the database's files have not appeared; using the directory without them, so calls that need them fail", "path", path)
	}
	return nil
}

func (v *awaitedVolume) Put(ctx context.Context, id string, r io.Reader, size int64) error {
	err := v.check()
	if err != nil {
		return err
	}
	return v.directory.Put(ctx, id, r, size)
}

func (v *awaitedVolume) Open(ctx context.Context, id string, offset int64) (io.ReadCloser, error) {
	err := v.check()
	if err != nil {
		return nil, err
	}
	return v.directory.Open(ctx, id, offset)
}

func (v *awaitedVolume) Delete(ctx context.Context, id string) error {
	err := v.check()
	if err != nil {
		return err
	}
	return v.directory.Delete(ctx, id)
}
