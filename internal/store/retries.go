package store

import (
	"context"
	"time"
)

// Retry is a message that is to be delivered again, with its history. Package
// retry defines how the history changes.
type Retry struct {
	// Position is the message's place in the log of its address.
	Position uint64
	// Nacks and Crashes count the attempts that failed.
	Nacks, Crashes int
	// Unhandled counts the deliveries of a job to workers that had no handler for it, and that used no attempt.
	// It implies Delivered.
	Unhandled int
	// Suspicion is the confirmed suspicion that the message crashes its consumer.
	// Loss is the verdict that applies unless the client of the last lost session
	// reconnects.
	Suspicion, Loss uint8
	// Delivered reports that a handler may have seen the message.
	Delivered bool
	// Sender is a hash of the sender's address; 0 if it is unknown.
	Sender uint32
	// DueMS is the earliest time of the next delivery, in Unix milliseconds.
	DueMS int64
	// Holder is the client instance whose session ended with the message. That client
	// receives it again without waiting for DueMS.
	Holder string
	// Consumer is the identity that failed the message last.
	Consumer string
	// LastError is the reason of the last nack. A stored retry changes it only together with Nacks, so a
	// session that writes its copy again does not undo an erasure.
	LastError string
	// DoneAhead is 0 in a retry. Otherwise the row marks a message as done, and this is the distance
	// from the committed position to Position.
	DoneAhead uint64
}

// Consumption is the stored progress of an exclusive address's own consumer.
type Consumption struct {
	// Position is the committed position. Known is false if there is none.
	Position uint64
	Known    bool
	// HasRetries reports that [Retries.Retries] has rows for the address.
	HasRetries bool
}

// Retries stores the retries of exclusive addresses and reads those of pools.
type Retries interface {
	// Retries returns the retries of an address, ordered by position.
	Retries(ctx context.Context, address string) ([]Retry, error)
	// Consumptions returns the consumption of each address, in one statement if the engine can. The fields of one
	// consumption are from the same moment.
	Consumptions(ctx context.Context, addresses []string) (map[string]Consumption, error)
	// ChangeRetries stores put and deletes remove in one transaction. A stored retry
	// replaces the one at its position. The call may be repeated. It may return [ErrOtherLog].
	ChangeRetries(ctx context.Context, log LogRef, address string, put []Retry, remove []uint64) error
	// CommitPast is [Positions.Commit] for a position that passes retries. In the same
	// transaction it stores the retries that above returns for the stored position, or for -1
	// without one. So a database that has lost those retries never gets the position without
	// them. It also deletes the retries at remove. An older epoch or generation changes nothing.
	// above may be called more than once.
	CommitPast(ctx context.Context, c Commit, above func(stored int64) []Retry, remove ...uint64) error
	// ExpireRetries deletes the retries that were written before a time and returns
	// their number.
	ExpireRetries(ctx context.Context, before time.Time) (int64, error)
}
