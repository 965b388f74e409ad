package client

import (
	"cmp"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// maxUnknown bounds the unknown targets that a client remembers having logged.
const maxUnknown = 256

// QueueReason returns why the call has not started, for example because its target is offline or busy. The
// gateway reports that to a reader that has waited for a few seconds. It also says that a call is held; see
// [AnswerEvent.Held]. Otherwise it is "".
//
// Some reasons for a queued call need an action from you. At "unknown", check the address: the gateway has no
// record of the agent, but keeps the call, because a worker may start later. At "serves no calls", register a
// handler, unless the worker is shutting down. At "waits for its turn", raise the launcher's `--replicas`, or start
// another launcher. At "does not respond", look for a handler that blocks its process; other replicas get the new
// calls meanwhile. At "cycle", the calls of the listed addresses wait for each other's slots, so cancel one, or
// make the handlers resumable.
//
// A call also counts as held while one of its descendants is, but `gateway calls list --held` lists only that
// descendant.
func (a *Answer) QueueReason() string { return *cmp.Or(a.queued.Load(), new("")) }

// noteQueueReason takes the reason that a batch may have. An unknown target is usually a typing error,
// so the client logs it, once for each address.
func (a *Answer) noteQueueReason(b *aetherv1.TaskEventBatch) {
	if b.GetQueueReason() == "" {
		return
	}
	a.queued.Store(new(b.GetQueueReason()))
	if !b.GetTargetUnknown() {
		return
	}
	isNew := a.c.feeds.addUnknown(b.GetQueueReason())
	if isNew {
		a.c.opts.failureLog().Warn("a call waits for its target; check the address", "task", a.ID, "reason", b.GetQueueReason())
	}
}

func (fs *feeds) addUnknown(reason string) (isNew bool) {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	if fs.unknown[reason] {
		return false
	}
	if fs.unknown == nil || len(fs.unknown) == maxUnknown {
		fs.unknown = map[string]bool{}
	}
	fs.unknown[reason] = true
	return true
}
