package streams

import (
	"context"
	"slices"
	"time"
)

const (
	// overlap is the number of entries that a tail compares after it has reopened. One is too few:
	// a writer resends its unconfirmed entries, and one may get its old offset again.
	overlap = 32
	// firstTimeout bounds the search for the first entry of the log.
	firstTimeout = 5 * time.Second
)

// handled identifies an entry that a tail has handled.
type handled struct {
	offset   uint64
	checksum int64
}

// remember records an entry that is about to be handled. The caller holds t.handling, as for all
// unexported methods in this file.
func (t *Tail) remember(e Entry) {
	if len(t.recent) == overlap {
		t.recent = slices.Delete(t.recent, 0, 1)
	}
	t.recent = append(t.recent, handled{e.Offset, e.Checksum()})
}

// continues reports whether an entry is the successor of the last handled one (delivery rule C2).
//
// It first checks the connection: it drops a repeated offset, and reconnects after a jump that the
// driver does not explain. A new connection then rereads the entries in t.recent, and joins when it
// reaches the last one unchanged. An entry that differs means that the log was rewritten. If the
// connection passes the last entry without seeing it, the cause is Restart, retention or a
// rewritten log.
func (t *Tail) continues(o *tailConn, e Entry) bool {
	switch {
	case o.ended || o.began && e.Offset < o.next:
		return false
	case o.began && e.Offset-e.Unused > o.next:
		t.o.Logger.Warn("tail missed entries; reopening it", "expected", o.next, "offset", e.Offset)
		o.ended = true
		t.Reset()
		return false
	}
	o.began, o.next = true, e.Offset+1
	if o.joined || len(t.recent) == 0 {
		t.join(o)
		return true
	}
	last := t.recent[len(t.recent)-1].offset
	switch {
	case e.Offset > last:
		if o.skip != nil || t.overtaken(o, last) {
			t.join(o)
			t.recent = nil
		}
		return o.joined
	case e.Offset < t.recent[0].offset:
	case slices.Contains(t.recent, handled{e.Offset, e.Checksum()}):
		if e.Offset == last {
			t.join(o)
		}
	default:
		o.ended = true
		t.o.Rewritten(e.Offset)
	}
	return false
}

// Joined returns a channel that is closed once the tail is connected, and has found that the log
// continues the entries that it has handled. Until then, an offset may name another entry.
func (t *Tail) Joined() <-chan struct{} { return *t.joined.Load() }

func (t *Tail) join(o *tailConn) {
	if !o.joined {
		o.joined = true
		close(*t.joined.Load())
	}
}

// overtaken reports whether retention has removed the last handled entry, which the log lacks. If
// not, it ends the connection. It releases the lock while it asks the driver.
func (t *Tail) overtaken(o *tailConn, last uint64) bool {
	ctx, cancel := context.WithTimeout(context.Background(), firstTimeout)
	defer cancel()
	t.handling.Unlock()
	first, err := t.o.Driver.First(ctx, t.o.Partition)
	t.handling.Lock()
	switch {
	case o.isOver() || t.rewound:
	case err == nil && first.Offset > last:
		t.o.Overtaken()
		return true
	case err == nil && first.Data != nil:
		t.o.Rewritten(last)
	default:
		t.Reset()
	}
	o.ended = true
	return false
}
