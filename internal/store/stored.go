package store

import (
	"context"
	"time"
)

// StoredBytes counts the bytes that a workspace sent to one partition of the log in one time
// slot.
type StoredBytes struct {
	// Slot is the time divided by the slot width.
	Slot      int64
	Workspace string
	Bytes     int64
	// First and Last are the slot's first and last offsets in the log, over all workspaces.
	First, Last uint64
}

// StoredUsage is a partition's byte counts up to a position.
type StoredUsage struct {
	// Width is the duration of a slot. Slot numbers are valid only for this width.
	Width time.Duration
	// Position is the last position that was counted.
	Position uint64
	Rows     []StoredBytes
}

// Stored saves the bytes that workspaces have in the log. All gateways compute the same counts,
// so any of them may save.
type Stored interface {
	// LoadStored returns a partition's last saved counts. ok is false if there are none.
	LoadStored(ctx context.Context, partition int) (u StoredUsage, ok bool, err error)
	// SaveStored atomically replaces the rows in u and deletes the slots below oldest. If the
	// width has changed, it replaces all rows. It does nothing and returns false if the saved
	// counts reach at least as far, or were saved after notSince, because another gateway has
	// then just saved them.
	SaveStored(ctx context.Context, partition int, u StoredUsage, oldest int64, notSince time.Time) (saved bool, err error)
	// ResetStored deletes the counts of a partition whose log was recreated.
	ResetStored(ctx context.Context, partition int) error
}
