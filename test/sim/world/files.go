package world

import (
	"bytes"
	"context"
	"io"
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/store/blob"
)

// FileStore has the bytes of the deployment's files. It is safe for concurrent use.
type FileStore struct {
	refusing atomic.Bool
	blobs    sync.Map // the bytes, by id
}

var _ blob.Store = (*FileStore)(nil)

// Refuse sets whether all operations fail.
func (s *FileStore) Refuse(on bool) { s.refusing.Store(on) }

// Put implements [blob.Store].
func (s *FileStore) Put(_ context.Context, id string, r io.Reader, size int64) error {
	if s.refusing.Load() {
		return errRefused
	}
	data := make([]byte, size)
	_, err := io.ReadFull(r, data)
	if err == nil {
		s.blobs.Store(id, data)
	}
	return err
}

// Open implements [blob.Store].
func (s *FileStore) Open(_ context.Context, id string, offset int64) (io.ReadCloser, error) {
	if s.refusing.Load() {
		return nil, errRefused
	}
	data, found := s.blobs.Load(id)
	if !found {
		return nil, blob.ErrNotFound
	}
	return io.NopCloser(bytes.NewReader(data.([]byte)[offset:])), nil
}

// Delete implements [blob.Store].
func (s *FileStore) Delete(_ context.Context, id string) error {
	if s.refusing.Load() {
		return errRefused
	}
	s.blobs.Delete(id)
	return nil
}
