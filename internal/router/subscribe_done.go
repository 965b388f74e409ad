package router

import (
	"slices"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// One position cannot describe a session that has finished a message but not an older one. So an
// ending session stores such messages beside its retries, and the next session skips them (delivery
// rule S7).

// putDone adds the messages that are done beyond the watermark to the retries that the session stores.
func (in *inbox) putDone() {
	committed, _ := in.progress()
	if committed == none {
		return
	}
	done := in.DoneAhead(committed)
	rows := done[:min(len(done), retry.MaxDone)]
	// Without a mark, the last message that was sent would become a retry, although the index may no longer list it.
	if f, last := in.finished(), in.Handed(committed); last != none && (f.Has(last) || slices.Contains(done, uint64(last))) {
		rows = append(rows, uint64(last))
	}
	for _, position := range rows {
		if _, retrying := in.retries.Get(position); !retrying {
			in.retries.Put(retry.Done(position, committed), nil)
		}
	}
}

// resumeDone moves the rows of putDone from the store into the inbox, and returns the other rows.
func (in *inbox) resumeDone(rows []store.Retry) []store.Retry {
	var done []uint64
	rows = slices.DeleteFunc(rows, func(row store.Retry) bool {
		committed, isDone := retry.AsDone(&row)
		if !isDone {
			return false
		}
		in.retries.Load(row)
		in.retryDone(row.Position)
		if in.start.known && int64(in.start.position) >= committed {
			done = append(done, row.Position)
		}
		return true
	})
	if len(done) == 0 {
		return rows
	}
	in.p.locked(func() { // no rewind intervenes
		done = slices.DeleteFunc(done, func(position uint64) bool { return int64(position) > in.intact.Load() })
		in.SetDoneAhead(done)
		for _, position := range done {
			in.Repeats = max(in.Repeats, int64(position))
		}
	})
	return rows
}
