// Package file keeps the files of calls: their uploads, tickets, downloads and expiry. The database
// describes a file, and a [blob.Store] has its bytes. The row is written first and deleted last, so
// every blob has one.
//
// It does not decide who may read or attach a file; package access does.
package file

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// DefaultMaxSize is the default of [Options.MaxSize].
	DefaultMaxSize = 100 << 20
	// Unattached is how long an upload is kept without a call.
	Unattached = time.Hour
	// SweepInterval is how often the files that are due are deleted.
	SweepInterval = 5 * time.Second
	// storeTimeout bounds one operation on a row, and the deletion of one file.
	storeTimeout = 10 * time.Second
	// maxLookups bounds the concurrent checks of tickets, which any client can cause. Further ones wait.
	maxLookups = 4
	// tombstoneLifetime is how long sweeps look for the missing bytes of a deleted file.
	tombstoneLifetime = 30 * 24 * time.Hour
	// minRecheck and maxRecheck bound the time between two such lookups.
	minRecheck, maxRecheck = time.Minute, 24 * time.Hour
)

// Options configure a [Service]. Store is required.
type Options struct {
	Store store.Files
	// Blobs has the bytes; with nil, every upload is rejected.
	Blobs blob.Store
	// MaxSize limits a file, and MaxPayload the content that needs none, in bytes.
	MaxSize    int64
	MaxPayload int
	// BaseURL is the public URL of the HTTP port, without a final slash.
	BaseURL string
	// Memory is charged for each transfer; nil sets no limit.
	Memory *budget.Budget
	Logger *slog.Logger
	Now    func() time.Time
}

// Service manages files on one gateway. It is safe for concurrent use. Its errors are [wireerr.Error]s.
type Service struct {
	o       Options
	lookups chan struct{}
}

// New returns a service. It starts nothing.
func New(o Options) *Service {
	o.MaxSize, o.Logger = cmp.Or(o.MaxSize, DefaultMaxSize), cmp.Or(o.Logger, slog.New(slog.DiscardHandler))
	if o.Now == nil {
		o.Now = time.Now
	}
	return &Service{o: o, lookups: make(chan struct{}, maxLookups)}
}

// MaxSize returns the size of the largest file in bytes, or 0 without a file store.
func (s *Service) MaxSize() int64 {
	if s.o.Blobs == nil {
		return 0
	}
	return s.o.MaxSize
}

// Jobs returns the periodic work.
func (s *Service) Jobs() []maintenance.Job {
	if s.o.Blobs == nil {
		return nil
	}
	return []maintenance.Job{{Name: "expire files", Every: SweepInterval, Elected: true, Run: func(ctx context.Context) error {
		_, err := s.expireAll(ctx, store.FileQuery{DueBy: s.o.Now()}, false)
		return err
	}}}
}

// List returns a page of the stored files.
func (s *Service) List(ctx context.Context, q store.FileQuery) ([]store.File, error) {
	q.State = store.FileStored
	files, err := s.o.Store.Files(ctx, q)
	return files, s.failure(err)
}

// Find returns the stored file q.ID if it matches the rest of q, and otherwise nil.
func (s *Service) Find(ctx context.Context, q store.FileQuery) (*store.File, error) {
	q.State = store.FileStored
	return s.find(ctx, q)
}

func (s *Service) find(ctx context.Context, q store.FileQuery) (*store.File, error) {
	if !ValidID(q.ID) {
		return nil, nil
	}
	files, err := s.o.Store.Files(ctx, q)
	if err != nil || len(files) == 0 {
		return nil, s.failure(err)
	}
	return &files[0], nil
}

// NotFound is the error for a file that does not exist or may not be read. A client must not be able to
// distinguish the two.
func NotFound(id string) *wireerr.Error {
	return wireerr.New(wireerr.NotFound, "the file %.64q does not exist, has expired, or is in no call that the sender may read", id)
}

// NotAttachable is [NotFound] for an attachment. A worker would take ERR_NOT_FOUND for the end of its call.
func NotAttachable(id string) *wireerr.Error {
	return wireerr.New(wireerr.PermissionDenied, "%s", NotFound(id).Message)
}

// Attach makes a call keep the files of an [Encode]d list. It precedes the write that names them.
func (s *Service) Attach(ctx context.Context, taskID string, role store.FileRole, list string) error {
	for _, ref := range Decode(list, taskID) {
		if err := s.o.Store.LinkFile(ctx, ref.GetId(), taskID, role, s.o.Now()); errors.Is(err, store.ErrNotFound) {
			return NotAttachable(ref.GetId())
		} else if err != nil {
			return s.failure(err)
		}
	}
	return nil
}

// Detach undoes [Service.Attach] for a call that was not created.
func (s *Service) Detach(ctx context.Context, taskID string) {
	_ = s.failure(s.o.Store.RemoveFileLinks(ctx, taskID)) // the links lapse by themselves
}

// Discard deletes an uploader's file, unless a call contains it.
func (s *Service) Discard(ctx context.Context, id, uploader string) error {
	f, err := s.find(ctx, store.FileQuery{ID: id, Uploader: uploader})
	if f != nil {
		_, err = s.expire(ctx, f, false)
	}
	return s.failure(err)
}

// Erase deletes all files of an uploader, and all that have lost their last call. It returns their
// number, and can be repeated after a failure.
func (s *Service) Erase(ctx context.Context, uploader string) (int, error) {
	if uploader == "" {
		return 0, wireerr.New(wireerr.InvalidArgument, "the uploader is empty")
	}
	own, err := s.expireAll(ctx, store.FileQuery{Uploader: uploader}, true)
	if err != nil {
		return own, s.failure(err)
	}
	released, err := s.expireAll(ctx, store.FileQuery{DueBy: s.o.Now()}, false)
	return own + released, s.failure(err)
}

// MayKeepVersions reports whether the bytes of erased files may remain in the store. It is true for a
// bucket that does not say.
func (s *Service) MayKeepVersions(ctx context.Context) bool {
	versioned, ok := s.o.Blobs.(blob.Versioned)
	if !ok {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	keeps, err := versioned.KeepsVersions(ctx)
	return keeps || err != nil
}

// maxFailures is how many files a sweep may fail to delete before it gives up. One such file thus
// blocks no others.
const maxFailures = 8

func (s *Service) expireAll(ctx context.Context, q store.FileQuery, force bool) (deleted int, err error) {
	var failures []error
	for {
		files, err := s.o.Store.Files(ctx, q)
		if err != nil || len(files) == 0 {
			return deleted, cmp.Or(append(failures, err)...)
		}
		for i := range files {
			q.After = files[i].ID
			if gone, err := s.expire(ctx, &files[i], force); err != nil {
				failures = append(failures, err)
			} else if gone {
				deleted++
			}
			if len(failures) == maxFailures {
				return deleted, failures[0]
			}
		}
	}
}

// expire deletes a file. Without force it keeps one that a call contains.
func (s *Service) expire(ctx context.Context, f *store.File, force bool) (deleted bool, err error) {
	if s.o.Blobs == nil {
		return false, errNoStore()
	}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	// A forced deletion does not need the row: an upload may have written its blob after a sweep.
	if expired, err := s.o.Store.ExpireFile(ctx, f.ID, force, s.o.Now()); err != nil || !expired && !force {
		return false, err
	}
	unseen := s.probe(ctx, f)
	if !errors.Is(unseen, blob.ErrNotFound) {
		if err := s.o.Blobs.Delete(ctx, f.ID); err != nil {
			return false, err
		}
	}
	if unseen != nil {
		return !f.Tombstone, s.keepTombstone(ctx, f)
	}
	return !f.Tombstone, s.o.Store.RemoveFile(ctx, f.ID)
}

// probe fails if a file was uploaded completely, and this gateway cannot open its bytes.
func (s *Service) probe(ctx context.Context, f *store.File) error {
	if f.SHA256 == "" && !f.Tombstone {
		return nil
	}
	content, err := s.o.Blobs.Open(ctx, f.ID, max(f.Size-1, 0))
	if err == nil {
		_ = content.Close()
	}
	return err
}

// keepTombstone makes later sweeps look for a file's bytes, with exponential backoff. They may be in
// another store, as after a change of files.url.
func (s *Service) keepTombstone(ctx context.Context, f *store.File) error {
	now := s.o.Now()
	if !f.Tombstone {
		s.o.Logger.Warn("a file to delete is missing from the file store; if another files.url has it, return to that within 30 days or delete it there", "file", f.ID)
		return s.o.Store.TombstoneFile(ctx, f.ID, now, now.Add(minRecheck))
	}
	age := now.Sub(f.CreatedAt)
	if age >= tombstoneLifetime {
		return s.o.Store.RemoveFile(ctx, f.ID)
	}
	return s.o.Store.TombstoneFile(ctx, f.ID, f.CreatedAt, now.Add(min(max(age, minRecheck), maxRecheck)))
}

const needsStore = "this gateway has no file store; an operator enables files with the key files.url"

func errNoStore() error { return wireerr.New(wireerr.NotImplemented, needsStore) }

// failure converts an error of either store into one for the client, and logs it. It keeps nil.
func (s *Service) failure(err error) error {
	switch rejected, ok := errors.AsType[*wireerr.Error](err); {
	case err == nil:
		return nil
	case ok:
		return rejected
	case errors.Is(err, store.ErrText):
		return wireerr.New(wireerr.InvalidArgument, "a string is not valid UTF-8 or contains a zero byte")
	case errors.Is(err, blob.ErrFull):
		s.o.Logger.Error("the file store is full", "error", err)
		return wireerr.New(wireerr.QuotaExceeded, "the gateway's file store is full")
	case !errors.Is(err, context.Canceled):
		s.o.Logger.Warn("files are temporarily unavailable", "error", err)
	}
	return wireerr.New(wireerr.Unavailable, "the file store is unavailable; the gateway's log has the cause").After(time.Second).Because(err)
}
