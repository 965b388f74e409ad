package retry

import "github.com/aether-gateway/gateway/internal/store"

// MaxDone bounds the results of [Done] that one session stores. Further messages are delivered again.
const MaxDone = 4096

// Done returns a row that marks the message at a position as done, although the committed position
// is below it.
func Done(position uint64, committed int64) store.Retry {
	return store.Retry{Position: position, DoneAhead: position - uint64(committed)}
}

// AsDone reports whether a row is a result of [Done], and returns its committed position. The mark
// is void if the position has fallen since, as after an operator's replay.
//
// A stored row may have both DoneAhead and a failure. That row is a retry.
func AsDone(r *store.Retry) (committed int64, ok bool) {
	committed = int64(r.Position - r.DoneAhead)
	return committed, r.DoneAhead > 0 && *r == Done(r.Position, committed)
}

// MarksDone reports whether a row is a result of [Done] that is valid at a committed position.
func MarksDone(r *store.Retry, committed int64) bool {
	since, ok := AsDone(r)
	return ok && committed >= since
}
