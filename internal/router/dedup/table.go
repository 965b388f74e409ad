package dedup

import (
	"time"

	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// Window is how long an id is remembered.
	Window = 10 * time.Minute
	// PerPair bounds the ids of one sender and address. The oldest is evicted.
	PerPair = 4096

	// DefaultLimit is the default bound on the ids of a gateway, at about 110 bytes each.
	DefaultLimit = 1 << 20

	// minIDs is the smallest limit of a partition.
	minIDs = 4 * PerPair
	// maxWaiters bounds the retries that wait for one unconfirmed send.
	maxWaiters = 64
	// expireBatch bounds the work of one call of Expire. Find ignores the expired ids that remain.
	expireBatch = 20_000

	noPosition int64 = -1
)

// Table remembers the message ids of one partition. W is a retry that waits for the outcome of
// an unconfirmed send. The cost of an id does not grow with the number of ids. A Table is not safe
// for concurrent use: the partition's lock guards it.
type Table[W any] struct {
	// Limit bounds the ids. A full table evicts the oldest id of the workspace that has the most.
	Limit int

	chains   []slot // the index; its length is a power of two
	count    int
	pairs    map[uint64]pairList
	slots    []Record // slots[0] is unused
	free     []slot
	shares   shares
	unreadMS int64 // see MarkUnread
	waiters  map[Key]*waiters[W]
	verdicts *Verdicts
}

// NewTable returns the table for one of a gateway's partitions, which divide its limit equally.
func NewTable[W any](limit, partitions int) Table[W] {
	return Table[W]{Limit: max(limit/partitions, minIDs), verdicts: &Verdicts{at: fifo.New[int64, Verdict](maxVerdicts)}}
}

type slot uint32 // 0: none

// Record is the state of one message id. It is valid until the next change of its table.
type Record struct {
	Digest uint64
	// Position is where the tail read the first message with the id; -1 before that.
	Position int64
	// Seq is the sequence number of this gateway's send with the id; 0 if there is none.
	Seq uint64
	// Outcome is 0 while the send is unconfirmed.
	Outcome streams.Outcome

	share                    uint16 // the index in shares.all; 16 bits fit into the padding after Outcome
	nextInChain              slot
	key                      Key
	sentMS                   int64
	older, newer             slot // in the share
	olderInPair, newerInPair slot
}

// pairList links the records of one sender and address.
type pairList struct {
	oldest, newest slot
	n              int32
}

type waiters[W any] struct {
	seq  uint64
	list []W
}

// Find returns the record of an id, or nil if the id is free. tailSeq is the last sequence number
// of this gateway that the tail has read.
func (t *Table[W]) Find(key Key, nowMS int64, tailSeq uint64) *Record {
	i := t.lookup(key)
	if i == 0 {
		return nil
	}
	r := &t.slots[i]
	// If the tail has passed a settled send without reading it, the log never stored it or has lost it.
	absent := r.Outcome != 0 && tailSeq > r.Seq && r.Position == noPosition
	if absent || nowMS-r.sentMS > Window.Milliseconds() {
		return nil
	}
	return r
}

// Add records an unconfirmed send. It replaces an older record of the id.
func (t *Table[W]) Add(key Key, workspace string, digest uint64, sentMS int64, seq uint64) {
	t.add(key, t.shares.of([]byte(workspace)), digest, sentMS, seq)
}

func (t *Table[W]) add(key Key, s *share, digest uint64, sentMS int64, seq uint64) *Record {
	if t.pairs == nil {
		t.pairs = map[uint64]pairList{}
		t.slots = make([]Record, 1, 64)
	}
	if i := t.lookup(key); i != 0 {
		t.remove(i)
	}
	pair := t.pairs[key.pair]
	var from *share // the share that loses a record to make room, if any
	switch {
	case pair.n >= PerPair:
		from = t.unlink(pair.oldest, &pair)
	case t.count >= t.Limit:
		from = t.shares.largest(s)
		evicted := &t.slots[from.oldest]
		from.evictedMS = evicted.sentMS
		if evicted.key.pair == key.pair {
			t.unlink(from.oldest, &pair)
		} else {
			t.drop(from.oldest)
		}
	}
	var i slot
	if n := len(t.free); n > 0 {
		i, t.free = t.free[n-1], t.free[:n-1]
	} else {
		t.slots = append(t.slots, Record{})
		i = slot(len(t.slots) - 1)
	}
	t.slots[i] = Record{key: key, Digest: digest, sentMS: sentMS, Seq: seq, Position: noPosition, share: s.index, older: s.newest, olderInPair: pair.newest}
	if s.newest == 0 {
		s.oldest = i
	} else {
		t.slots[s.newest].newer = i
	}
	if pair.newest == 0 {
		pair.oldest = i
	} else {
		t.slots[pair.newest].newerInPair = i
	}
	s.newest, pair.newest = i, i
	t.shares.move(from, s)
	pair.n++
	t.pairs[key.pair] = pair
	t.index(i)
	return &t.slots[i]
}

func (t *Table[W]) remove(i slot) { t.shares.shrink(t.drop(i)) }

// drop frees a record, and returns its share. The caller corrects the share's count.
func (t *Table[W]) drop(i slot) *share {
	key := t.slots[i].key
	pair := t.pairs[key.pair]
	s := t.unlink(i, &pair)
	if pair.n == 0 {
		delete(t.pairs, key.pair)
	} else {
		t.pairs[key.pair] = pair
	}
	return s
}

// unlink is drop for a caller that has a copy of the record's pair, and stores it afterwards.
func (t *Table[W]) unlink(i slot, pair *pairList) *share {
	r := &t.slots[i]
	s := t.shares.all[r.share]
	if r.older == 0 {
		s.oldest = r.newer
	} else {
		t.slots[r.older].newer = r.newer
	}
	if r.newer == 0 {
		s.newest = r.older
	} else {
		t.slots[r.newer].older = r.older
	}
	if r.olderInPair == 0 {
		pair.oldest = r.newerInPair
	} else {
		t.slots[r.olderInPair].newerInPair = r.newerInPair
	}
	if r.newerInPair == 0 {
		pair.newest = r.olderInPair
	} else {
		t.slots[r.newerInPair].olderInPair = r.olderInPair
	}
	pair.n--
	t.unindex(i)
	t.free = append(t.free, i)
	return s
}

// Rewind forgets what the tail has read after a position, because the log has lost it.
func (t *Table[W]) Rewind(to int64) {
	for _, s := range t.shares.all {
		for next := s.oldest; next != 0; {
			i := next
			next = t.slots[i].newer
			switch r := &t.slots[i]; {
			case r.Position <= to:
			case r.Outcome == 0: // the send is unconfirmed, so the writer sends it again
				r.Position = noPosition
			default:
				t.remove(i)
			}
		}
	}
	t.verdicts.mu.Lock()
	defer t.verdicts.mu.Unlock()
	t.verdicts.at.DeleteFunc(func(position int64) bool { return position > to })
}

// Expire removes a batch of the ids that are older than [Window].
func (t *Table[W]) Expire(nowMS int64) {
	left := expireBatch
	for _, s := range t.shares.all {
		for ; left > 0 && s.oldest != 0 && nowMS-t.slots[s.oldest].sentMS > Window.Milliseconds(); left-- {
			t.remove(s.oldest)
		}
	}
	t.shares.freeEmpty()
	if t.count == 0 && len(t.slots) > 1<<12 {
		t.chains, t.pairs, t.slots, t.free = nil, nil, nil, nil // releases the memory of a past burst
	}
}

// Settle records the outcome of this gateway's send, and returns the retries that wait for it.
// The id of a send that was not stored becomes free.
func (t *Table[W]) Settle(key Key, seq uint64, outcome streams.Outcome) []W {
	if i := t.lookup(key); i != 0 && t.slots[i].Seq == seq {
		switch r := &t.slots[i]; {
		case r.Position != noPosition: // the log has the message, whichever send stored it
			r.Outcome = streams.Stored
		case outcome == streams.NotStored:
			t.remove(i)
		default:
			r.Outcome = outcome
		}
	}
	w := t.waiters[key]
	if w == nil || w.seq != seq {
		return nil
	}
	delete(t.waiters, key)
	return w.list
}

// Wait adds a retry to an unconfirmed send. It reports false if too many retries wait.
func (t *Table[W]) Wait(r *Record, retry W) bool {
	w := t.waiters[r.key]
	if w == nil {
		w = &waiters[W]{seq: r.Seq}
		if t.waiters == nil {
			t.waiters = map[Key]*waiters[W]{}
		}
		t.waiters[r.key] = w
	}
	if w.seq != r.Seq || len(w.list) >= maxWaiters {
		return false
	}
	w.list = append(w.list, retry)
	return true
}
