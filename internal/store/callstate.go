package store

import (
	"context"
	"errors"
)

// Limits of the state that one call sees.
const (
	MaxStateKeys  = 10_000
	MaxStateBytes = 64 << 20
)

// StateEntry is a key of a thread's state with its value.
type StateEntry struct {
	Key   string
	Value []byte
}

// Size returns the bytes that an entry counts for in the storage quota.
func (e *StateEntry) Size() int64 { return int64(512 + len(e.Key) + len(e.Value)) }

// StateRange selects the keys that start with Prefix and follow After. With Exact it selects only
// Prefix itself.
type StateRange struct {
	Prefix, After string
	Exact         bool
	// Known is empty, or the SHA-256 of the keys that After skips, each followed by a NUL.
	Known []byte
}

// ErrOtherKeys reports that the state does not have exactly the keys of [StateRange.Known].
var ErrOtherKeys = errors.New("store: the reader knows other keys")

// StateWrite sets or deletes a key.
type StateWrite struct {
	StateEntry
	Delete bool
}

// Snapshot describes the view of the state that the retry of a call would keep. A greater value is older.
type Snapshot int

const (
	// NoSnapshot means that the retry cannot lose its writes to an earlier view.
	NoSnapshot Snapshot = iota
	// CurrentSnapshot has all writes of other calls.
	CurrentSnapshot
	// OutdatedSnapshot lacks a write for which the store may delete those of the retry.
	OutdatedSnapshot
)

// CallState stores the private state of threads. A call without a context id is a thread by itself.
//
// A call sees its own writes, and below them those of the calls that had completed when it first
// used the state. The writes of other calls stay private, and those of a replaced call are deleted. So are
// those of a call that was retried after its end, if they would undo the writes of others.
//
// The writes of a call with [Replay.KeepsState] count whenever it has no worker. If it first used the state
// with that flag, each of its turns also sees the writes that count by then. So does each turn in the first
// attempt of a call with [Replay.Journal].
type CallState interface {
	// ReadState returns up to limit entries as a call sees them, in the order of their keys. Those after
	// the first have at most maxBytes. It returns [ErrNotFound] if the call does not exist.
	ReadState(ctx context.Context, call *Task, r StateRange, limit, maxBytes int) (entries []StateEntry, more bool, err error)
	// HasDraftState reports whether a call has writes that its completion would commit.
	HasDraftState(ctx context.Context, id string) (bool, error)
	// SnapshotOfRetry describes the view of a call that has ended.
	SnapshotOfRetry(ctx context.Context, call *Task) (Snapshot, error)
	// HasKeptState reports whether a thread has writes of a call with [Replay.KeepsState].
	HasKeptState(ctx context.Context, th Thread) (bool, error)
	// WriteState stores a write of a call, unless allowed returns an error for the stored call. The call
	// cannot change in between. A write beyond [MaxStateKeys] or [MaxStateBytes] is [ErrFull].
	WriteState(ctx context.Context, call *Task, w StateWrite, allowed func(*Task) error) error
}
