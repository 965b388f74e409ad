// Package blob keeps the bytes of files: in a directory, or with package s3 in a bucket. It knows no
// names, owners or lifetimes; the database has those.
package blob

import (
	"context"
	"errors"
	"io"
)

// The errors that callers distinguish.
var (
	ErrNotFound = errors.New("blob: not found")
	ErrFull     = errors.New("blob: the store is full")
)

// Store holds immutable byte strings under ids of letters and digits. It is safe for concurrent use,
// also by several gateways, and no method holds a whole blob in memory.
type Store interface {
	// Put makes the first size bytes of r durable under a new id. After an error a part may remain, which
	// the caller deletes. If r is a [*bytes.Reader], a remote store retries a failed request.
	Put(ctx context.Context, id string, r io.Reader, size int64) error
	// Open reads a blob from an offset below its size.
	Open(ctx context.Context, id string, offset int64) (io.ReadCloser, error)
	// Delete removes a blob. A missing one is no error.
	Delete(ctx context.Context, id string) error
}

// Versioned is a [Store] that its operator can configure to keep deleted blobs.
type Versioned interface {
	// KeepsVersions reports whether the bytes of a deleted blob can remain. After an error it is unknown.
	KeepsVersions(ctx context.Context) (bool, error)
}
