package store

import (
	"context"
	"slices"
	"time"
)

// HeldKey is the [Wait.Key] of a held call's hibernation.
const HeldKey = "held"

// Holds is what a held call remembers of its holds. Copies of a task share it, so replace it instead of changing it.
type Holds struct {
	Count int
	// Marks stand for the handlers that have held the call and the workers that have rejected it, oldest first.
	// Package machine defines them. They contain no spaces.
	Marks []string
}

// Equal reports whether h and other are the same.
func (h Holds) Equal(other Holds) bool {
	return h.Count == other.Count && slices.Equal(h.Marks, other.Marks)
}

// HoldAttempt is the [CallFailure.Attempt] of the report on a call's last hold. As a failure, the report is
// counted, expired and erased with the others.
const HoldAttempt = 0

// Held reports whether a call waits for a handler that fits its journal, or such a handler is trying it.
// A stored call that has got further may still have [Task.Holds], so another wait also ends the hold.
func (t *Task) Held() bool {
	return t.Holds != nil && (t.Wait == nil || t.Wait.Key == HeldKey)
}

// ShowsHold reports whether the caller of a call sees a hold: its own, or that of a descendant. A question goes first.
func (t *Task) ShowsHold() bool {
	return t.Held() || t.HeldBelow && !t.State.Over() && t.State != TaskWaitingInput && t.State != TaskWaitingAuthority
}

// HeldCall has the fields of a hibernated, held [Task] that decide which handlers should try it.
type HeldCall struct {
	ID, Target string
	Holds      Holds
	ChangedMS  int64
	Version    int32
}

// HeldCalls reads the calls that are [Task.Held]. A pool includes the calls to its single agents.
type HeldCalls interface {
	// HeldPools returns, in order, up to limit pools that follow after and have held calls.
	HeldPools(ctx context.Context, after Pool, limit int) ([]Pool, error)
	// HeldCalls returns up to limit hibernated calls that follow after, by their last change.
	HeldCalls(ctx context.Context, pool Pool, after HeldCall, limit int) ([]HeldCall, error)
	// CountHeldCalls counts the hibernated calls, up to most.
	CountHeldCalls(ctx context.Context, pool Pool, most int) (int, error)
	// CountOfferedCalls counts the calls that are queued or have a worker, and have changed since a time.
	CountOfferedCalls(ctx context.Context, pool Pool, since time.Time) (int, error)
	// LastHold returns the report on a call's last hold, or else the zero value.
	LastHold(ctx context.Context, id string) (CallFailure, error)
}
