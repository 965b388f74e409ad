package store

import (
	"context"
	"errors"
	"time"
)

// KVSpace is a namespace of keys: one scope of one owner. Package kv defines the scopes and the
// fields that each one uses.
type KVSpace struct {
	// Workspace is empty for keys outside any workspace. Deleting a workspace deletes its keys.
	Workspace string
	Scope     uint8
	// Implementation and Owner are empty where the scope has none.
	Implementation, Owner string
}

// KVCheckpointScope is the scope of checkpoints, which get more room in the storage quota than other keys.
const KVCheckpointScope uint8 = 100

// KVEndsPrefix begins the keys in which an agent's state keeps the ends of a group's tasks. The group's id, a slash and
// the task's position follow.
const KVEndsPrefix = "aether.ends/"

// KVRow is a key with its value.
type KVRow struct {
	Key   string
	Value []byte
	// Form is the type of the value, which package kv defines.
	Form uint8
	// ChangedAt is the time of the last write. ExpiresAt is zero for a key that does not
	// expire.
	ChangedAt, ExpiresAt time.Time
}

// KVChange is the result of a [KV.ChangeKV] callback.
type KVChange struct {
	Verb KVVerb
	// Value, Form and ExpiresAt apply to [KVPut].
	Value     []byte
	Form      uint8
	ExpiresAt time.Time
}

// KVSwap is the argument of [KV.SwapKV].
type KVSwap struct {
	Space   KVSpace
	Key     string
	Account KVAccount
	// Expected and Value are plain values, whose [KVRow.Form] is 0.
	Expected, Value []byte
	// TTL is 0 for a key that does not expire.
	TTL time.Duration
}

// KVVerb is an operation on a key. The zero value leaves the key unchanged.
type KVVerb uint8

// The verbs.
const (
	KVKeep KVVerb = iota
	KVPut
	KVDelete
)

// KVAccount is the account that keys count against, with its limits.
type KVAccount struct {
	// Name is empty for a key that counts only against the storage quota of Writer.
	Name string
	// Keys and Bytes limit the account's totals; 0 means no limit. A change that raises neither
	// total always succeeds. Bytes are counted in steps of [KVStep].
	Keys, Bytes int64
	// Writer is the workspace whose storage quota counts a key of an account that is not a
	// workspace's. A put moves the key to it. Empty means none.
	Writer string
}

// KVWorkspaceAccount begins the name of a workspace's account. The workspace follows.
const KVWorkspaceAccount = "workspace "

// KVStep is the unit in which a key and its value are counted. Most updates therefore leave the
// account unchanged.
const KVStep = 1024

// ErrUncertain reports that the response to a commit was lost. The change may have taken
// effect, or may still do so.
var ErrUncertain = errors.New("store: the outcome of the change is not known")

// KV stores keys and values. Keys are ordered by their bytes. A key that has expired by the
// store's clock counts as absent.
type KV interface {
	// RequireFinal is that of [Store].
	RequireFinal(ctx context.Context, version int64, feature string) error
	// GetKV returns a key; ok is false if there is none.
	GetKV(ctx context.Context, space KVSpace, key string) (row KVRow, ok bool, err error)
	// ChangeKV is an atomic read-modify-write of a key. change gets the store's time and the
	// current row, or nil. It may be called several times and must not block. Its error rolls
	// the change back and is returned. Concurrent calls share a transaction.
	//
	// ChangeKV returns [ErrFull] if the account's limits would be exceeded. A key stays with
	// the account that created it. After [ErrUncertain], which is joined with its cause, the
	// outcome is unknown. After any other error nothing has changed.
	ChangeKV(ctx context.Context, space KVSpace, key string, account KVAccount,
		change func(now time.Time, current *KVRow) (KVChange, error)) error
	// SwapKV is a shortcut for a ChangeKV that replaces an expected value: it saves a round trip, and its
	// transactions overlap. It only makes a change that leaves all accounts as they are. If swapped is false without
	// an error, nothing has changed, for any reason, and the caller must use ChangeKV. Its errors are as there.
	SwapKV(ctx context.Context, s KVSwap) (swapped bool, err error)
	// ListKV returns, in order, up to limit keys that have the literal prefix and follow after.
	// The keys and values total at most bytes, but there is at least one row. more reports that
	// further keys follow.
	ListKV(ctx context.Context, space KVSpace, prefix, after string, limit int, bytes int64) (rows []KVRow, more bool, err error)
	// ListKVKeys is ListKV without the values.
	ListKVKeys(ctx context.Context, space KVSpace, prefix, after string, limit int) (keys []string, more bool, err error)
	// SnapshotKV reads two spaces in one consistent snapshot. It returns, in order, up to limit
	// keys of the given form from each, totalling at most bytes. The first space has priority.
	// cut reports that keys were omitted.
	SnapshotKV(ctx context.Context, first, second KVSpace, form uint8, limit int, bytes int64) (rows [2][]KVRow, cut bool, err error)
	// PurgeKV deletes an owner's keys in all scopes, and returns how many of them had not
	// expired. It is safe to retry.
	PurgeKV(ctx context.Context, owner string) (int64, error)
	// PurgeKVIn is PurgeKV for the keys of one workspace, or with "" for those outside any.
	PurgeKVIn(ctx context.Context, owner, workspace string) (int64, error)
	// DeleteKVPrefix deletes the keys that have a literal prefix, which must not be empty. It is safe to retry.
	DeleteKVPrefix(ctx context.Context, space KVSpace, prefix string) error
	// ExpireKV deletes up to some thousands of expired keys, and returns their number.
	ExpireKV(ctx context.Context) (int64, error)
	// FindKV returns the most recently changed key of a name among all owners in a workspace's scope and
	// implementation. It ignores the owner of space, and reads all keys of the others.
	FindKV(ctx context.Context, space KVSpace, key string) (owner string, row KVRow, ok bool, err error)
	// CountKV returns the totals of an account.
	CountKV(ctx context.Context, account string) (keys, bytes int64, err error)
}
