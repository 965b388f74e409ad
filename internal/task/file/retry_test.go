package file_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/task/file"
)

// flakyStore loses the first try of each upload, and retries if it can rewind the content.
type flakyStore struct{ blob.Store }

func (s flakyStore) Put(ctx context.Context, id string, r io.Reader, size int64) error {
	must(io.Copy(io.Discard, r))
	memory, ok := r.(*bytes.Reader)
	if !ok {
		return errors.New("the request failed")
	}
	must(memory.Seek(0, io.SeekStart))
	return s.Store.Put(ctx, id, memory, size)
}

func TestStoreCanRetryAnUploadFromMemory(t *testing.T) {
	t.Parallel()
	f, content := setup(t), []byte("abcd")
	f.Service = file.New(file.Options{Store: f.db, Blobs: flakyStore{must(blob.OpenDirectory(t.TempDir()))}})
	transfer := must(f.Begin(t.Context(), f.announce(uint64(len(content))), file.Up, nil))
	defer transfer.Close()
	if _, err := transfer.Receive(bytes.NewReader(content), int64(len(content))); err != nil {
		t.Fatal(err)
	}
	if want := fmt.Sprintf("%x", sha256.Sum256(content)); transfer.File.SHA256 != want {
		t.Errorf("the checksum is %s, want %s", transfer.File.SHA256, want)
	}
}
