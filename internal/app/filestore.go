package app

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/store/blob/s3"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
)

// DevFilesDir has the files of calls, in a data directory.
const DevFilesDir = "files"

// FilesURL returns the location of the files of calls, or "" if the gateway keeps none.
func FilesURL(cfg *config.Config) string {
	if cfg.Mode == config.Serve && (cfg.Files.URL != "" || !cfg.EmbeddedLog()) {
		return cfg.Files.URL
	}
	path, _ := filepath.Abs(filepath.Join(cfg.DataDir, DevFilesDir)) // after a failure, the empty path does not open
	return (&url.URL{Scheme: "file", Path: path}).String()
}

// OpenFiles opens the store at a [FilesURL], if there is one.
func (b *Backend) OpenFiles(location string) (err error) {
	switch u, _ := url.Parse(location); { // package config has parsed it
	case location == "":
	case u.Scheme == "file":
		b.Files, err = blob.OpenDirectory(u.Path)
	default:
		var bucket *s3.Bucket
		if bucket, err = s3.New(location, os.Getenv); err == nil {
			b.Files, b.Closers = bucket, append(b.Closers, bucket.Close)
		}
	}
	if err != nil {
		return fmt.Errorf("files.url: %w", err)
	}
	return nil
}

// filesJob checks the file store with a test file. It is rare, because a bucket charges for each request. The
// result does not affect readiness: messages and most calls need no file, and all gateways would fail at once.
func (g *running) filesJob() maintenance.Job {
	g.files.Store(&ops.Result{Name: filesCheck})
	var written time.Time
	return maintenance.Job{Name: "check the file store", Every: 30 * time.Second, Timeout: FilesTimeout, Run: func(ctx context.Context) error {
		if bucket, ok := g.backend.Files.(blob.Versioned); ok && time.Since(written) < time.Hour && g.files.Load().Err == nil {
			if keeps, err := bucket.KeepsVersions(ctx); keeps && err == nil {
				return nil // the bucket responds, and would keep each test file
			}
		}
		written = time.Now()
		err := g.health.Redact(ProbeFiles(ctx, g.backend.Files))
		g.files.Store(&ops.Result{Name: filesCheck, Err: err})
		return err
	}}
}

// FilesTimeout leaves time for the check of the deployment if the file store is silent.
const FilesTimeout = 20 * time.Second

// ProbeFiles uses each operation that a gateway needs.
func ProbeFiles(ctx context.Context, files blob.Store) (err error) {
	id := "doctor" + rand.Text()
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), FilesTimeout/2)
		defer cancel()
		if failed := files.Delete(ctx, id); failed != nil && err == nil {
			err = fmt.Errorf("cannot delete the test file %s: %w", id, failed)
		}
	}()
	if err := files.Put(ctx, id, strings.NewReader(id), int64(len(id))); err != nil {
		return fmt.Errorf("cannot write a file: %w", err)
	}
	content, err := files.Open(ctx, id, 1)
	if err != nil {
		return fmt.Errorf("cannot read a file: %w", err)
	}
	defer content.Close()
	if got, err := io.ReadAll(io.LimitReader(content, int64(len(id)))); err != nil || string(got) != id[1:] {
		return errors.Join(errors.New("the store did not return the bytes that were written"), err)
	}
	return nil
}
