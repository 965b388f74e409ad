//go:build integration

package app

import (
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
)

type versionedBucket struct {
	blob.Store
	versions int
	outage   error
}

func (b *versionedBucket) KeepsVersions(context.Context) (bool, error) { return true, b.outage }

func (b *versionedBucket) Put(ctx context.Context, id string, r io.Reader, size int64) error {
	if b.outage != nil {
		return b.outage
	}
	b.versions++
	return b.Store.Put(ctx, id, r, size)
}

func TestAVersionedBucketGetsOneTestFileAnHour(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		directory, err := blob.OpenDirectory(t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		bucket := &versionedBucket{Store: directory}
		g := &running{backend: &Backend{Files: bucket}, health: &ops.Health{}}
		job := g.filesJob()
		check := func() error {
			time.Sleep(job.Every)
			_ = job.Run(t.Context())
			return g.files.Load().Err
		}
		for range 90 * time.Minute / job.Every {
			err = check()
		}
		if bucket.versions != 2 || err != nil {
			t.Errorf("90 minutes have left %d versions: %v", bucket.versions, err)
		}
		for _, bucket.outage = range []error{io.ErrClosedPipe, nil} {
			if err := check(); (err == nil) != (bucket.outage == nil) {
				t.Errorf("the check reports %v, want %v", err, bucket.outage)
			}
		}
	})
}
