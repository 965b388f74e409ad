package store

import (
	"context"
	"time"
)

// PoolState is the stored state of a worker pool. Package pool defines its rules.
type PoolState struct {
	Address, Workspace string
	Durable            bool
	// Floor is the position up to which every job is claimed, a retry, or done.
	Floor int64
	// SkipFrom and SkipTo bound positions that hold no job for the pool: those above
	// SkipFrom, up to and including SkipTo. Equal values mean none. Only a pool that was
	// imported from Redis has such a range; later jobs record that they had no consumers.
	SkipFrom, SkipTo int64
	// GraceUntilMS is the time until which a disconnected worker counts as a
	// consumer. RewoundMS is the time at which the floor last fell, until a worker has
	// received the gap notice. Both are Unix milliseconds, and 0 means none.
	GraceUntilMS, RewoundMS int64
	// Members are the gateways that have workers or claims.
	Members []PoolMember
	// Version rises with each transaction that changes the pool's retries. WrittenMS
	// is the time of the last change. The store sets both.
	Version, WrittenMS int64
}

// PoolMember is one gateway's part of a pool.
type PoolMember struct {
	// Gateway is the boot id; it contains no space.
	Gateway string `json:"gateway"`
	// Workers counts its workers, Healthy those whose last job did not fail.
	Workers int `json:"workers"`
	Healthy int `json:"healthy"`
	// InFlight counts the jobs in Claims, which package pool encodes.
	InFlight int    `json:"in_flight"`
	Claims   []byte `json:"claims"`
}

// RetrySummary describes the retries of a pool at one time.
type RetrySummary struct {
	// Count includes Due, the retries that may be delivered now.
	Count, Due int
	// NextMS is the earliest due time in the future; 0 if there is none.
	NextMS int64
}

// PoolRetries are the retries of a pool within its transaction.
type PoolRetries interface {
	// Due returns at most limit retries that are due at a time, ordered by position.
	Due(nowMS int64, limit int) ([]Retry, error)
	// Held returns the retries that have a holder, ordered by position.
	Held() ([]Retry, error)
	Summary(nowMS int64) (RetrySummary, error)
	// Change stores put, then deletes remove, and raises the pool's Version.
	Change(put []Retry, remove []uint64) error
	// Vouch names the log to which the transaction's floor, claims and retries belong. It may return
	// [ErrOtherLog].
	Vouch(log LogRef) error
}

// Pools stores worker pools.
type Pools interface {
	// Pool returns a pool; found is false if there is none.
	Pool(ctx context.Context, address string) (p PoolState, found bool, err error)
	// ListPools returns at most limit pools whose address follows after, in order.
	ListPools(ctx context.Context, after string, limit int) ([]PoolState, error)
	// PoolGateways returns the gateways that are a member of any pool.
	PoolGateways(ctx context.Context) ([]string, error)
	// CountDurablePools returns the number of durable pools by workspace.
	CountDurablePools(ctx context.Context) (map[string]int64, error)
	// ChangePool runs change in a transaction that excludes all others on the pool, and
	// stores the changed pool. An absent pool starts as initial; with a nil initial the
	// result is [ErrNotFound]. change may run again after a lost connection. After an
	// error the transaction may or may not have been committed. After a success, the state that
	// change last received is the stored one.
	ChangePool(ctx context.Context, address string, initial *PoolState, change func(*PoolState, PoolRetries) error) error
	// SwapPool replaces a pool if its stored state equals from and log is still its log, and then sets
	// to.WrittenMS. It stores the witness as [PoolRetries.Vouch] does. It costs less than ChangePool, and only a read
	// if there is nothing to store. After an error, the swap may have happened, or may still happen while the
	// state equals from. If a connection was lost, false can also mean that the first attempt has swapped.
	SwapPool(ctx context.Context, from, to *PoolState, log LogRef) (swapped bool, err error)
	// ExpirePools deletes the pools that are not durable, have no member and were
	// written before a time. It returns their number.
	ExpirePools(ctx context.Context, before time.Time) (int64, error)
}
