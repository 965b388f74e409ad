package store

import (
	"context"
)

// LossKind says what retention has removed. The values are stored.
type LossKind string

// The kinds of losses.
const (
	// LostUnread counts the messages that an address, a pool, a route or a trigger had not finished.
	LostUnread LossKind = "unread"
	// LostClosedWindow counts the messages of users' windows that are offline. Most of those never return.
	LostClosedWindow LossKind = "closed_window"
	// LostUnlisted counts parts of the log that were removed before the indexer, a route or a trigger had read
	// them. The number of their messages is unknown.
	LostUnlisted LossKind = "unlisted"
	// LostDeadLetter counts the dead letters that a size limit has removed.
	LostDeadLetter LossKind = "dead_letter"
)

// Loss counts the messages of one kind and workspace that retention has removed.
type Loss struct {
	Kind LossKind
	// Workspace is empty if the messages have none, or if it is unknown.
	Workspace string
	Messages  int64
	// FoundMS is when Messages last rose. The store sets it.
	FoundMS int64
}

// Losses keeps the totals of lost messages.
type Losses interface {
	// AddLosses adds to the totals.
	AddLosses(ctx context.Context, list []Loss) error
	// Losses returns the totals, the latest loss first.
	Losses(ctx context.Context) ([]Loss, error)
}
