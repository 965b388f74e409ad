package store

import (
	"context"
	"strings"
	"time"
)

// HeldPrefix begins the [Task.Missed] of a held call. Package machine defines the rest.
const HeldPrefix = "held:"

// HeldKey is the key of a held call's hibernation, and HeldMark its form in [Task.Wait].
const (
	HeldKey  = "held"
	HeldMark = `"key":"` + HeldKey + `"`
)

// HoldAttempt is the [CallFailure.Attempt] of the report on a call's last hold. As a failure, the report is
// counted, expired and erased with the others.
const HoldAttempt = 0

// Held reports whether a call waits for a handler that fits its journal, or such a handler is trying it.
// A stored call that has got further may still have the prefix, so another wait also ends the hold.
func (t *Task) Held() bool {
	return strings.HasPrefix(t.Missed, HeldPrefix) && (t.Wait == "" || strings.Contains(t.Wait, HeldMark))
}

// ShowsHold reports whether the caller of a call sees a hold: its own, or that of a descendant. A question goes first.
func (t *Task) ShowsHold() bool {
	return t.Held() || t.HeldBelow && !t.State.Over() && t.State != TaskWaitingInput && t.State != TaskWaitingAuthority
}

// HeldCall has the fields of a hibernated, held [Task] that decide which handlers should try it.
type HeldCall struct {
	ID, Target, Missed string
	ChangedMS          int64
	Version            int32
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
