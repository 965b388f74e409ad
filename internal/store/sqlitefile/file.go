package sqlitefile

import (
	"context"
	"database/sql"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
)

// readers is the size of the read pool. Further reads wait. More connections would not be
// faster on the few cores of an embedded gateway.
const readers = 4

// File is an open SQLite file. It is safe for concurrent use.
type File struct {
	path  string
	lock  *os.File
	write *sql.DB // one connection, which only the writer goroutine uses
	read  *sql.DB
	// history is [File.History].
	history string
	// marked reports that the file may carry the mark of an open file.
	marked bool
	// rewritten reports that [File.Shrink] has tried to rewrite the file.
	rewritten atomic.Bool
	// full reports that a write has found no room, and that checkSpace has not succeeded since.
	full       atomic.Bool
	checkSpace func(dir string) error

	// queue holds up to queueLen jobs. Submit blocks while it is full.
	queue   chan *job
	closing chan struct{} // closed first: no new jobs
	stopped chan struct{} // closed by the writer when the last job is done

	mu     sync.RWMutex // held for reading while a job is enqueued
	closed bool

	// checkpointAt is the size of the write-ahead log, in bytes, at which the writer forces a
	// checkpoint. After a failed one it rises by checkpointStep. Only the writer goroutine changes
	// it.
	checkpointAt, checkpointStep int64

	errMu  sync.Mutex // guards broken, and serialises shut and release
	broken error

	sharedMu sync.Mutex
	shared   map[string]any // a few constant keys
}

// Open opens the SQLite file at path. It creates a missing file and directory, readable only by
// the owner. It returns [ErrInUse] if the file is already open, a [PragmaError] if it cannot be
// made durable, and an [IncompleteError] if it was copied without its write-ahead log.
func Open(path string) (*File, error) {
	abs, err := filepath.Abs(path)
	if err != nil {
		return nil, fmt.Errorf("sqlitefile: %w", err)
	}
	f := &File{
		path:           abs,
		queue:          make(chan *job, queueLen),
		closing:        make(chan struct{}),
		stopped:        make(chan struct{}),
		checkpointAt:   checkpointStep,
		checkpointStep: checkpointStep,
		checkSpace:     CheckSpace,
		shared:         map[string]any{},
	}
	tx, err := f.open()
	if err != nil {
		_ = f.release()
		return nil, fmt.Errorf("sqlitefile: open %s: %w", filepath.Base(abs), err)
	}
	go f.run(tx)
	return f, nil
}

// OpenReadOnly opens an existing file without locking it, so another process may be writing to it.
// Writes return [ErrClosed].
func OpenReadOnly(path string) (*File, error) {
	if err := checkComplete(path); err != nil {
		return nil, err
	}
	abs, err := filepath.Abs(path)
	if err != nil {
		return nil, err
	}
	read, err := plainPool(abs, "ro")
	if err != nil {
		return nil, err
	}
	ended := make(chan struct{})
	close(ended)
	return &File{path: abs, read: read, closed: true, closing: ended, stopped: ended, checkpointStep: checkpointStep, shared: map[string]any{}}, nil
}

func (f *File) open() (*Tx, error) {
	dir := filepath.Dir(f.path)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	var err error
	f.lock, err = lockFile(f.path + ".lock")
	if err != nil {
		return nil, err
	}
	// SQLite gives its other files the permissions of this one.
	created, err := os.OpenFile(f.path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	if err := created.Close(); err != nil {
		return nil, err
	}
	if err := checkComplete(f.path); err != nil {
		return nil, err
	}
	f.history = readHistory(f.path)
	f.write, err = newPool(f.path, false, 1)
	if err != nil {
		return nil, err
	}
	tx, err := newTx(context.Background(), f.write)
	if err != nil {
		return nil, err
	}
	f.markOpened(tx)
	f.read, err = newPool(f.path, true, readers)
	if err == nil {
		err = f.read.Ping()
	}
	if err == nil {
		err = SyncDir(dir) // makes the file names durable
	}
	if err != nil {
		tx.close()
		return nil, err
	}
	return tx, nil
}

// Path returns the absolute path of the file.
func (f *File) Path() string { return f.path }

// Read returns the pool of read-only connections. A read sees the commits that precede its
// start. Callers close their rows, but not the pool.
func (f *File) Read() *sql.DB { return f.read }

// Shared returns the value that the file's users share under a key. If there is none, it calls
// create and keeps a successful result for the life of the File.
func (f *File) Shared(key string, create func() (any, error)) (any, error) {
	f.sharedMu.Lock()
	defer f.sharedMu.Unlock()
	if v, ok := f.shared[key]; ok {
		return v, nil
	}
	v, err := create()
	if err == nil {
		f.shared[key] = v
	}
	return v, err
}

// Err returns nil while the file accepts writes. Otherwise the error wraps [ErrBroken] or
// [ErrClosed].
func (f *File) Err() error {
	select {
	case <-f.closing:
		return ErrClosed
	default:
	}
	return f.brokenErr()
}

// Close finishes the jobs that were submitted and closes the file. It must
// not be called from a job.
func (f *File) Close() error {
	f.mu.RLock()
	first := !f.closed
	f.mu.RUnlock()
	if first {
		f.shut()
	}
	<-f.stopped
	return f.release()
}

// shut closes the queue. It is idempotent.
func (f *File) shut() {
	f.errMu.Lock()
	select {
	case <-f.closing:
	default:
		close(f.closing) // wakes the callers that hold mu while they wait for room
	}
	f.errMu.Unlock()

	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.closed {
		f.closed = true
		close(f.queue)
	}
}

// release closes the connections and the lock. It closes the readers first, so that the
// writer's connection is the last one and checkpoints the write-ahead log.
func (f *File) release() error {
	f.errMu.Lock()
	defer f.errMu.Unlock()
	var first error
	keep := func(err error) {
		if err != nil && first == nil {
			first = fmt.Errorf("sqlitefile: close: %w", err)
		}
	}
	if f.read != nil {
		keep(f.read.Close())
	}
	if f.write != nil {
		keep(f.closeWriter())
	}
	if f.lock != nil {
		keep(unlockFile(f.lock))
		f.lock = nil
	}
	return first
}

func (f *File) brokenErr() error {
	f.errMu.Lock()
	defer f.errMu.Unlock()
	return f.broken
}

func (f *File) markBroken(err error) {
	f.errMu.Lock()
	defer f.errMu.Unlock()
	if f.broken == nil {
		f.broken = fmt.Errorf("%w: %w", ErrBroken, err)
	}
}

// SyncDir makes the names of the files in a directory durable.
func SyncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	err = d.Sync()
	if e := d.Close(); err == nil {
		err = e
	}
	return err
}
