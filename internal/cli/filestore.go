package cli

import (
	"fmt"
	"net/url"
	"os"

	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/store/blob/s3"
)

// devFilesDir has the files of calls, in the data directory of dev.
const devFilesDir = "files"

// openFiles opens the store that files.url names, if it is set.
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
