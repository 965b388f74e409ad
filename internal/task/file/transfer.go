package file

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"hash"
	"io"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// IdleTimeout ends a transfer that makes no progress.
	IdleTimeout = time.Minute
	// uploadLease is how long an upload outlives its gateway. The upload renews it as bytes arrive.
	uploadLease = 2 * IdleTimeout
	// A transfer is charged for the bytes in its transport's window, and for its buffers.
	maxWindow, bufferCost = 1 << 20, 192 << 10
	chunkSize             = 64 << 10
)

// Transfer is an admitted upload or download. One goroutine uses it, and must close it.
type Transfer struct {
	File *store.File
	// Claim holds the transfer's memory.
	Claim *budget.Claim

	s      *Service
	ctx    context.Context
	cancel context.CancelCauseFunc
	idle   *time.Timer

	mu    sync.Mutex
	abort func(error) // nil after Close
}

// Begin admits a transfer. If that stalls, abort gets the reason, and must end the blocked read or write of
// the client's connection. abort may be nil.
func (s *Service) Begin(ctx context.Context, ticket string, d Direction, abort func(error)) (*Transfer, error) {
	f, holder, err := s.redeem(ctx, ticket, d)
	if err != nil {
		return nil, err
	}
	if s.o.Blobs == nil {
		return nil, errNoStore()
	}
	t := &Transfer{File: f, Claim: s.o.Memory.Claim("files " + holder), s: s, abort: abort}
	if err := t.Claim.Grow(bufferCost + min(f.Size, maxWindow)); err != nil {
		return nil, err
	}
	t.ctx, t.cancel = context.WithCancelCause(ctx)
	t.idle = time.AfterFunc(IdleTimeout, t.stall)
	return t, nil
}

func (t *Transfer) stall() {
	err := wireerr.New(wireerr.Unavailable, "the transfer made no progress for %s", IdleTimeout)
	t.cancel(err)
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.abort != nil {
		t.abort(err)
	}
}

// Close releases the transfer.
func (t *Transfer) Close() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.abort = nil
	t.idle.Stop()
	t.cancel(nil)
	t.Claim.Release()
}

// Receive stores the bytes of an upload. length is the size that the transport has declared, or -1. After
// an error the file is deleted.
func (t *Transfer) Receive(r io.Reader, length int64) (*aetherv1.FileRef, error) {
	if err := t.advance(store.FileAnnounced, store.FileReceiving, uploadLease); err != nil {
		return nil, err
	}
	if err := t.receive(r, length); err != nil {
		_, failed := t.s.expire(context.WithoutCancel(t.ctx), t.File, true)
		_ = t.s.failure(failed) // a sweep repeats it
		if rejected, ok := errors.AsType[*wireerr.Error](err); failed != nil && ok && rejected.Code == wireerr.Unavailable {
			_ = t.s.failure(t.refund()) // otherwise that sweep frees the quota
		}
		return nil, err
	}
	return Ref(t.File, ""), nil
}

// refund frees the quota of an upload that the file store could neither take nor delete. A handler
// retries throughout such an outage, and would fill its workspace. An empty row remains for the sweep.
func (t *Transfer) refund() error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(t.ctx), storeTimeout)
	defer cancel()
	expired, err := t.s.find(ctx, store.FileQuery{ID: t.File.ID, State: store.FileExpired})
	if expired == nil {
		return err
	}
	err = t.s.o.Store.RemoveFile(ctx, expired.ID)
	if err != nil {
		return err
	}
	expired.Size = 0
	return t.s.o.Store.AddFile(ctx, *expired, "")
}

func (t *Transfer) receive(r io.Reader, length int64) error {
	if length > t.File.Size {
		return t.tooLong()
	}
	in := &incoming{t: t, r: r, sum: sha256.New(), renewed: t.s.o.Now()}
	var body io.Reader = in
	if memory, ok := r.(*bytes.Reader); ok && int64(memory.Len()) == t.File.Size {
		// The store gets a reader of its own, which it can rewind for a retry. The copy below hashes the bytes.
		rewindable := *memory
		body = &rewindable
	}
	err := t.s.o.Blobs.Put(t.ctx, t.File.ID, body, t.File.Size)
	if err == nil {
		_, err = io.Copy(io.Discard, in) // the body must end here
	}
	if err = cmp.Or(in.close(), err); err != nil {
		return t.s.failure(err)
	}
	t.File.SHA256 = hex.EncodeToString(in.sum.Sum(nil))
	return t.advance(store.FileReceiving, store.FileStored, Unattached)
}

func (t *Transfer) tooLong() error {
	return wireerr.New(wireerr.PayloadTooLarge, "the upload has more than the announced %d bytes", t.File.Size)
}

func (t *Transfer) advance(from, to store.FileState, lifetime time.Duration) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(t.ctx), storeTimeout)
	defer cancel()
	f, now := *t.File, t.s.o.Now()
	f.State, f.DueAt = to, now.Add(lifetime)
	err := t.s.o.Store.AdvanceFile(ctx, f, from, now)
	if errors.Is(err, store.ErrNotFound) {
		return wireerr.New(wireerr.Unauthenticated, "the ticket was used before, or the upload was deleted")
	}
	return t.s.failure(err)
}

// incoming checks the body of an upload as a store reads it.
type incoming struct {
	t *Transfer
	r io.Reader

	// mu is held during a read, because an HTTP client may still read after its request has failed.
	mu      sync.Mutex
	sum     hash.Hash
	n       int64
	renewed time.Time
	err     error
}

func (in *incoming) Read(p []byte) (int, error) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.err != nil {
		return 0, in.err
	}
	n, err := in.r.Read(p)
	in.sum.Write(p[:n])
	in.n += int64(n)
	t := in.t
	switch now := t.s.o.Now(); {
	case in.n > t.File.Size:
		err = t.tooLong()
	case errors.Is(err, io.EOF) && in.n == t.File.Size:
	case err != nil:
		err = wireerr.New(wireerr.InvalidArgument, "the upload broke off after %d of %d bytes; nothing was stored", in.n, t.File.Size)
	case now.Sub(in.renewed) > IdleTimeout/2:
		in.renewed, err = now, t.advance(store.FileReceiving, store.FileReceiving, uploadLease)
	}
	if n > 0 {
		t.idle.Reset(IdleTimeout)
	}
	in.err = err
	return n, err
}

// close ends the reads, and returns their failure.
func (in *incoming) close() error {
	in.mu.Lock()
	defer in.mu.Unlock()
	err := in.err
	if in.err = io.ErrClosedPipe; errors.Is(err, io.EOF) {
		return nil
	}
	return err
}
