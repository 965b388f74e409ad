package dispatch

import (
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// needs is what a task asks of its worker, apart from a free slot. The zero value asks nothing.
type needs struct {
	// Resumable asks for a resumable handler.
	Resumable bool `json:"resumable,omitempty"`
	// Journal asks for an SDK with the ordered journal. Another one would replay the call in the wrong order,
	// or could not read its state.
	Journal bool `json:"journal,omitempty"`
	// Version, with Journal, asks for a handler that takes it.
	Version int32 `json:"version,omitempty"`
	// Suspect asks for a worker that runs no other suspect; see suspect.go.
	Suspect bool `json:"suspect,omitempty"`
}

// anyJournal is what all calls with the ordered journal need.
var anyJournal = needs{Resumable: true, Journal: true, Version: store.AnyVersion}

func needsOf(t *store.Task) needs {
	n := needs{Resumable: t.Replay.Required, Journal: t.Replay.NeedsJournal(), Suspect: t.Suspect()}
	if n.Journal {
		n.Version = t.Replay.Version
	}
	return n
}

// fits reports whether the worker's handler can run a task.
func (w *Worker) fits(n needs) bool {
	return (!n.Resumable || w.resumable.Load()) && (!n.Journal || w.journal.Load() && w.Versions().Takes(n.Version))
}

// ReadsKeptState reports whether the worker's SDK knows ServeCalls.keep_state. w may be nil.
func (w *Worker) ReadsKeptState() bool { return w != nil && w.journal.Load() }

// accepts reports whether the worker can run a task beside those that it has. The caller holds workers.mu.
func (w *Worker) accepts(n needs, l lane) bool {
	return w.fits(n) && !(n.Suspect && w.declinesSuspect(l))
}

// omit narrows a selection, because no worker accepts calls with these needs at the moment.
func (n needs) omit(q *store.CallSelection) {
	switch {
	case n.Suspect:
		q.NoSuspects = true
	case n.Journal:
		q.SkipVersions = append(q.SkipVersions, n.Version)
	default:
		q.Plain = true
	}
}

// omittedBy reports whether a selection leaves out the calls with these needs.
func (n needs) omittedBy(q *store.CallSelection) bool {
	return n.Resumable && q.Plain || n.Journal && (q.NoJournals || slices.Contains(q.SkipVersions, n.Version)) || n.Suspect && q.NoSuspects
}
