// Package store defines the gateway's durable state as small interfaces. Package tables
// implements them in SQL, on the engines postgres and sqlite, and package storetest checks
// them. The store enforces guards such as epochs, revisions and limits. Its users decide what a
// row means.
//
// These rules apply to all interfaces:
//   - Implementations are safe for concurrent use, also by several gateways.
//   - A method that returns nil has made its change durable.
//   - A string that cannot be stored is rejected with [ErrText].
//   - Times are stored to the millisecond, and the zero time means "not set".
package store

import (
	"context"
	"time"
)

// Commit moves the committed position of an identity in an address's log.
type Commit struct {
	// Identity is the consumer, and Address is the address that it reads.
	Identity, Address string
	// Position is the last position that is done (delivery rule C1). 0 is a valid position.
	Position uint64
	// Epoch is the fencing token of the consumer's lease.
	Epoch uint64
	// Log is the log that Position belongs to. [Positions.Commit] ignores a position of an earlier
	// generation.
	Log LogRef
}

// Position is a stored committed position.
type Position struct {
	Identity, Address string
	Position          uint64
	Epoch             uint64
}

// Positions stores committed positions.
type Positions interface {
	// Position returns the committed position; ok is false if there is none.
	Position(ctx context.Context, identity, address string) (position uint64, ok bool, err error)
	// PositionsOf returns every position of an identity, ordered by address.
	PositionsOf(ctx context.Context, identity string) ([]Position, error)
	// PositionsUnder returns every position whose address has the literal prefix, ordered by
	// address and identity.
	PositionsUnder(ctx context.Context, prefix string) ([]Position, error)
	// Commit stores positions, in one statement if the engine can. A position never falls, and
	// a commit with an older epoch is ignored without an error (delivery rule C1). A newer
	// epoch is stored even if its position is lower. If a call has several commits for one key,
	// the highest position of each epoch applies, oldest epoch first.
	//
	// [ErrRange] and [ErrText] reject the whole call. After another error any part may have
	// been stored, and the call is safe to retry.
	Commit(ctx context.Context, commits []Commit) error
	// RewindPositions lowers positions after their log was replaced by a shorter one (delivery
	// rule C2). It ignores a stored position that is missing, is not above Position, or has a
	// newer epoch. Only the session that holds the address calls it. It is safe to retry.
	RewindPositions(ctx context.Context, to []Commit) error
	// ExpirePositions deletes the positions that were last written before a time, and returns
	// their number.
	ExpirePositions(ctx context.Context, before time.Time) (int64, error)
}

// Store is the complete interface of an engine.
type Store interface {
	Positions
	Backlogs
	Unfinished
	Listings
	Copies
	Losses
	DeadLetters
	Sessions
	Pools
	Retries
	Members
	APIKeys
	Revocations
	Grants
	Rules
	Implementations
	Cards
	Placement
	Retentions
	Workspaces
	Feed
	Audit
	Mailboxes
	Census
	Reports
	Stored
	Usage
	Tasks
	KV
	Files
	Webhooks
	TriggerRecords
	// RequireFinal returns a [NotFinalError] while a gateway that lacks a migration can still use the database.
	// A feature calls it if the previous release would undo the feature, or fail to enforce it. The next release
	// deletes that call; docs/internals/migrations.md has the rule.
	RequireFinal(ctx context.Context, version int64, feature string) error
	// History names the history of the stored data; see [NameHistory]. It does not block. The name is at least as new
	// as the connection on which the caller's last read has run.
	History() string
	// Shares returns how much work of each kind the engine takes at once.
	Shares() Shares
	// Ping checks that the engine responds.
	Ping(ctx context.Context) error
	// Close releases the engine's connections.
	Close() error
}
