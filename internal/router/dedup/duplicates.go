package dedup

import (
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// The log can hold a message twice: two gateways raced, or one stored an entry after its session
// had ended. A message is a duplicate if an earlier one has the same key and digest and is at most
// [Window] older. Gateways that remember different amounts therefore never mistake a first message
// for a duplicate.

// maxVerdicts bounds the verdicts of a partition. A reader that is further behind receives the
// message twice.
const maxVerdicts = 4096

// Verdict classifies a message in the log. The zero value is an ordinary message.
type Verdict struct {
	// Duplicate reports that the log has the message at an earlier position.
	Duplicate bool
	// Twin is the sequence number of this gateway's send of the same message. That send may have
	// been delivered live, but follows this one in the log. 0 means none.
	Twin uint64
}

// Verdicts keeps the tail's verdicts for later readers. It is safe for concurrent use.
type Verdicts struct {
	any atomic.Bool
	mu  sync.Mutex
	at  fifo.Map[int64, Verdict]
}

// Verdicts returns the verdicts that [Table.Classify] has made.
func (t *Table[W]) Verdicts() *Verdicts { return t.verdicts }

// At returns the verdict on the message at a position.
func (vs *Verdicts) At(position int64) Verdict {
	if !vs.any.Load() {
		return Verdict{}
	}
	vs.mu.Lock()
	defer vs.mu.Unlock()
	v, _ := vs.at.Get(position)
	return v
}

func (vs *Verdicts) put(position int64, v Verdict) Verdict {
	vs.mu.Lock()
	defer vs.mu.Unlock()
	vs.at.Put(position, v)
	vs.any.Store(true)
	return v
}

// Classify records a message that the tail reads, and returns its verdict. own reports that this
// gateway sent it.
func (t *Table[W]) Classify(v *envelope.View, position int64, own bool) Verdict {
	key := keyOfView(v)
	i := t.lookup(key)
	if i == 0 {
		t.addStored(key, digestOfView(v), v, position, own)
		return Verdict{}
	}
	r := &t.slots[i]
	sum := r.Digest
	isRecordedSend := own && v.Seq == r.Seq
	if !isRecordedSend { // the digest of the recorded send is known
		sum = digestOfView(v)
	}
	inLog := r.Position != noPosition
	if r.Digest != sum || v.TimestampMS-r.sentMS > Window.Milliseconds() {
		// A different message reuses the id. A send that is still in flight keeps its record,
		// because it comes later in the log.
		if inLog {
			t.addStored(key, sum, v, position, own)
		}
		return Verdict{}
	}
	if inLog {
		if r.Position < position {
			return t.verdicts.put(position, Verdict{Duplicate: true})
		}
		return Verdict{}
	}
	r.Position = position
	if r.Outcome == streams.Unknown {
		r.Outcome = streams.Stored
	}
	if isRecordedSend {
		return Verdict{}
	}
	return t.verdicts.put(position, Verdict{Twin: r.Seq})
}

func (t *Table[W]) addStored(key Key, sum uint64, v *envelope.View, position int64, own bool) {
	r := t.add(key, t.shares.of(v.Workspace), sum, v.TimestampMS, 0)
	r.Position, r.Outcome = position, streams.Stored
	if own {
		r.Seq = v.Seq
	}
}

// scanIDs bounds each of the two maps of a [Scanner]. When the young map is full, it replaces the old one.
const scanIDs = 4 * PerPair

// Scanner recognises duplicates in a part of the log that this gateway's tail never read. It
// remembers at least the last scanIDs ids. The zero value is ready.
type Scanner struct {
	young, old map[Key]scanned
}

type scanned struct {
	digest   uint64
	sentMS   int64
	position int64
}

// Duplicate records a message, and reports whether the scanner saw it at an earlier position.
func (s *Scanner) Duplicate(v *envelope.View, position int64) bool {
	key, sum := keyOfView(v), digestOfView(v)
	first, known := s.young[key]
	if !known {
		first, known = s.old[key]
	}
	if known && first.position < position && first.digest == sum && v.TimestampMS-first.sentMS <= Window.Milliseconds() {
		return true
	}
	if s.young == nil || len(s.young) >= scanIDs {
		s.young, s.old = map[Key]scanned{}, s.young
	}
	s.young[key] = scanned{sum, v.TimestampMS, position}
	return false
}
