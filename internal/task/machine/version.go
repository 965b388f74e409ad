package machine

import (
	"fmt"

	"github.com/aether-gateway/gateway/internal/store"
)

// Versions is what a handler has announced in ServeCalls.versions. The zero value is that of a handler that
// announces none, which gets all calls and holds those that are too new.
type Versions struct {
	Announced       bool
	Current, Oldest int32
}

// Newest returns the highest version that the handler takes. One that is not strict runs strict calls as version 1.
func (v Versions) Newest() int32 { return max(v.Current, 1) }

// Takes reports whether the handler may get a call with a [store.Replay.Version].
func (v Versions) Takes(version int32) bool {
	return !v.Announced || version == store.AnyVersion || v.Oldest <= version && version <= v.Newest()
}

// VersionUnserved holds a queued call, because handlers are connected and none takes its version.
type VersionUnserved struct {
	Rev int64
	// Version is that of the call's journal. If the row has another one, the input only corrects the row.
	Version int32
	// Newest is the highest version of those handlers, and OthersHeld counts the held calls of the pool.
	Newest     int32
	OthersHeld int
}

func (in VersionUnserved) apply(c *Change) error {
	t := &c.Task
	if t.Rev != in.Rev || !ready(t) || !t.Replay.NeedsJournal() {
		return ErrUnchanged
	}
	if t.Replay.Version != in.Version {
		t.Replay.Version = in.Version
		c.extra |= Dispatch
		return nil
	}
	description := fmt.Sprintf("the call has version %d, which no connected handler takes", in.Version)
	c.storeReport(HoldReport{Description: description, Version: uint32(in.Newest)})
	return c.holdQueued(in.OthersHeld)
}
