package file

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"hash"
	"io"
	"net/http"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Send passes the bytes of a download from an offset on to write, which must not retain them. It returns
// an error of write unchanged.
//
// It also reads the bytes before the offset, to check the file's digest. Over HTTP, a failed check looks
// like a broken connection, so a client would otherwise complete a damaged file by resuming.
func (t *Transfer) Send(offset uint64, write func([]byte) error) error {
	if offset > uint64(t.File.Size) {
		return wireerr.New(wireerr.OutOfRange, "the offset is %d, but the file has %d bytes", offset, t.File.Size)
	}
	r, err := t.s.open(t.ctx, t.File)
	if err != nil {
		return err
	}
	defer r.Close()
	err = t.pass(r, int64(offset), func([]byte) error { return t.s.failure(context.Cause(t.ctx)) })
	if err != nil {
		return err
	}
	return t.pass(r, t.File.Size-int64(offset), write)
}

// pass passes the next left bytes of r to write.
func (t *Transfer) pass(r io.Reader, left int64, write func([]byte) error) error {
	for chunk := make([]byte, min(left, chunkSize)); left > 0; left -= int64(len(chunk)) {
		chunk = chunk[:min(left, chunkSize)]
		if _, err := io.ReadFull(r, chunk); err != nil {
			return t.s.failure(err)
		}
		if err := write(chunk); err != nil {
			return err
		}
		t.idle.Reset(IdleTimeout)
	}
	return nil
}

// Open reads a stored file. It checks no permission.
func (s *Service) Open(ctx context.Context, id string) (io.ReadCloser, error) {
	f, err := s.Find(ctx, store.FileQuery{ID: id})
	if f == nil {
		return nil, cmp.Or(err, error(NotFound(id)))
	}
	return s.open(ctx, f)
}

func (s *Service) open(ctx context.Context, f *store.File) (io.ReadCloser, error) {
	switch {
	case s.o.Blobs == nil:
		return nil, errNoStore()
	case f.Size == 0:
		return http.NoBody, nil
	}
	r, err := s.o.Blobs.Open(ctx, f.ID, 0)
	if errors.Is(err, blob.ErrNotFound) {
		s.o.Logger.Warn("a file is missing from the file store; all gateways must share files.url", "file", f.ID)
		return nil, wireerr.New(wireerr.NotFound, "the bytes of the file %s are missing from this gateway's file store (files.url)", f.ID)
	}
	if err != nil {
		return nil, s.failure(err)
	}
	return &outgoing{ReadCloser: r, s: s, file: f, sum: sha256.New()}, nil
}

// outgoing gives a final error for a blob that differs from its file, as after a fault of the disk or an
// interrupted copy of the store. A broken connection to the store is no [io.EOF], and so stays retryable.
type outgoing struct {
	io.ReadCloser
	s      *Service
	file   *store.File
	sum    hash.Hash
	offset int64
}

func (out *outgoing) Read(p []byte) (int, error) {
	n, err := out.ReadCloser.Read(p)
	out.sum.Write(p[:n])
	out.offset += int64(n)
	switch f := out.file; {
	case out.offset < f.Size && errors.Is(err, io.EOF):
		out.s.o.Logger.Warn("a file is truncated in the file store; restore it from a backup", "file", f.ID, "size", f.Size)
		return n, wireerr.New(wireerr.NotFound, "the file %s is truncated in this gateway's file store (files.url); it should have %d bytes", f.ID, f.Size)
	case out.offset >= f.Size && hex.EncodeToString(out.sum.Sum(nil)) != f.SHA256:
		out.s.o.Logger.Error("a file is damaged in the file store; restore it from a backup", "file", f.ID, "sha256", f.SHA256)
		// It withholds the last bytes, because a reader that has all bytes may ignore the error.
		return 0, wireerr.New(wireerr.NotFound, "the file %s is damaged in this gateway's file store (files.url); its SHA-256 differs from that of the upload", f.ID)
	}
	return n, err
}
