package cli

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/store/blob/s3"
)

// examineFiles checks the file store, and leaves it open in b.
func examineFiles(ctx context.Context, r *report, b *app.Backend, cfg *config.Config) {
	location := app.FilesURL(cfg)
	if location == "" {
		return // examineFeatures reports it
	}
	// A directory that doctor created could belong to another user than the gateway's.
	if u, _ := url.Parse(location); u.Scheme == "file" { // package config has parsed it
		if _, err := os.Stat(u.Path); errors.Is(err, fs.ErrNotExist) {
			if cfg.Files.URL == "" {
				r.ok("the gateway will keep them in %s", u.Path)
				return
			}
			r.add(levelWarning, u.Path+" does not exist; a gateway would create it", "mount the directory that all gateways share")
			return
		}
	}
	if r.failed(b.OpenFiles(location)) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, app.FilesTimeout)
	defer cancel()
	bucket, isBucket := b.Files.(*s3.Bucket)
	err := app.ProbeFiles(ctx, b.Files)
	if err != nil && isBucket {
		r.add(levelProblem, err.Error(), "check the bucket, endpoint, region and credentials of files.url; the gateway needs s3:PutObject, s3:GetObject and s3:DeleteObject")
		return
	}
	if r.failed(err) {
		return
	}
	r.ok("wrote, read and deleted a test file")
	if isBucket {
		examineBucket(ctx, r, bucket)
	}
}

// examineBucket checks how a working bucket treats the files that the gateway has deleted.
func examineBucket(ctx context.Context, r *report, bucket *s3.Bucket) {
	keeps, err := bucket.KeepsVersions(ctx)
	if err != nil {
		r.add(levelWarning, "cannot tell whether the bucket keeps versions of erased files: "+err.Error(), "allow s3:GetBucketVersioning")
	} else if keeps {
		r.add(levelWarning, "the bucket keeps versions, so expired and erased files remain in it", "expire noncurrent versions with a lifecycle rule")
	}
	content, err := bucket.Open(ctx, "doctor"+rand.Text(), 0)
	if err == nil {
		_ = content.Close()
	} else if !errors.Is(err, blob.ErrNotFound) {
		r.add(levelWarning, "the gateway cannot tell a missing file from an outage: "+err.Error(), "allow s3:ListBucket")
	}
}

// examineStoredFiles looks for a sample of the database's files in the file store, which may be nil.
func examineStoredFiles(ctx context.Context, r *report, rows store.Files, files blob.Store) {
	const fix = "mount or restore the volume that has the files; give all gateways the same files.url, and share its directory"
	sample, err := rows.Files(ctx, store.FileQuery{State: store.FileStored, Limit: 16})
	if r.failed(err) || len(sample) == 0 {
		return
	}
	if files == nil {
		r.add(levelProblem, "the database has files, but files.url names no existing store", fix)
		return
	}
	for i := range sample {
		content, failed := files.Open(ctx, sample[i].ID, 0)
		if failed == nil {
			_ = content.Close()
		} else if still, err := rows.Files(ctx, store.FileQuery{ID: sample[i].ID, State: store.FileStored}); err != nil || len(still) > 0 {
			r.add(levelProblem, fmt.Sprintf("the database has the file %s, but the file store does not return it: %v", sample[i].ID, failed), fix)
			return
		}
	}
	r.ok("the file store has a sample of the database's files")
}
