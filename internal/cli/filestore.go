package cli

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/store/blob/s3"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
)

// devFilesDir has the files of calls, in a data directory.
const devFilesDir = "files"

// filesURL returns the location of the files of calls, or "" if the gateway keeps none.
func filesURL(cfg *config.Config) string {
	if cfg.Mode == config.Serve && (cfg.Files.URL != "" || !cfg.EmbeddedLog()) {
		return cfg.Files.URL
	}
	path, _ := filepath.Abs(filepath.Join(cfg.DataDir, devFilesDir)) // after a failure, the empty path does not open
	return (&url.URL{Scheme: "file", Path: path}).String()
}

// openFiles opens the store at a [filesURL], if there is one.
func (b *backend) openFiles(location string) (err error) {
	switch u, _ := url.Parse(location); { // package config has parsed it
	case location == "":
	case u.Scheme == "file":
		b.files, err = blob.OpenDirectory(u.Path)
	default:
		var bucket *s3.Bucket
		if bucket, err = s3.New(location, os.Getenv); err == nil {
			b.files, b.closers = bucket, append(b.closers, bucket.Close)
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
	return maintenance.Job{Name: "check the file store", Every: 30 * time.Second, Timeout: filesTimeout, Run: func(ctx context.Context) error {
		if bucket, ok := g.backend.files.(blob.Versioned); ok && time.Since(written) < time.Hour && g.files.Load().Err == nil {
			if keeps, err := bucket.KeepsVersions(ctx); keeps && err == nil {
				return nil // the bucket responds, and would keep each test file
			}
		}
		written = time.Now()
		err := g.health.Redact(probeFiles(ctx, g.backend.files))
		g.files.Store(&ops.Result{Name: filesCheck, Err: err})
		return err
	}}
}
