package embedded

import (
	"fmt"
	"sync"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// maxPending and maxPendingBytes bound a partition's queued entries. At either bound, Send
	// blocks until the next write job starts.
	maxPending      = 256
	maxPendingBytes = 16 << 20
)

// item is an entry that is queued for the file.
type item struct {
	from *producer
	id   uint64
	at   int64  // when it was sent, in Unix milliseconds
	data []byte // a copy, because the sender may reuse its buffer after Close
}

// partition is the state of one partition in memory, shared by all drivers on
// the file.
type partition struct {
	file *sqlitefile.File
	n    int
	sql  partitionSQL
	room sync.Cond // signalled when pending has room, or a producer ends

	mu        sync.Mutex
	pending   []item // bounded by maxPending, maxPendingBytes
	bytes     int    // the size of pending
	queued    bool   // a job that will take pending is queued at the file
	next      uint64 // the offset after the last committed entry
	recent    recent // the last committed entries
	producers map[*producer]struct{}
	consumers map[*consumer]struct{}

	// Only the file's writer goroutine uses the remaining fields. It finishes one job of this
	// partition before it starts the next.
	taken  []item
	stored []streams.Entry // the entries of taken that are not duplicates
	after  uint64          // the value of next after the commit
	cursor cursor
}

func newPartition(file *sqlitefile.File, n int) *partition {
	p := &partition{
		file: file, n: n, sql: sqlFor(n),
		producers: map[*producer]struct{}{},
		consumers: map[*consumer]struct{}{},
	}
	p.room.L = &p.mu
	return p
}

// append queues an entry, and submits a write job unless one is queued. It blocks while the queue
// is full.
func (p *partition) append(it item) error {
	p.mu.Lock()
	for !it.from.gone && p.full(len(it.data)) {
		p.room.Wait()
	}
	if it.from.gone {
		p.mu.Unlock()
		return streams.ErrClosed
	}
	p.pending = append(p.pending, it)
	p.bytes += len(it.data)
	submit := !p.queued
	p.queued = true
	p.mu.Unlock()
	if !submit {
		return nil
	}
	if err := p.file.Submit(p.write, p.written); err != nil {
		p.fail() // no job will write the pending entries
		return streams.ErrClosed
	}
	return nil
}

// full reports whether an entry of this size must wait. An empty queue accepts any entry.
func (p *partition) full(bytes int) bool {
	return len(p.pending) >= maxPending || len(p.pending) > 0 && p.bytes+bytes > maxPendingBytes
}

// write stores all pending entries. It runs on the file's writer goroutine.
func (p *partition) write(tx *sqlitefile.Tx) error {
	p.mu.Lock()
	p.taken, p.pending = p.pending, p.taken[:0]
	p.bytes, p.queued = 0, false
	p.room.Broadcast()
	p.mu.Unlock()

	p.stored = p.stored[:0]
	if len(p.taken) == 0 {
		return nil // their producers have failed
	}
	err := p.insert(tx)
	if err != nil {
		p.cursor = cursor{}
	}
	return err
}

// insert stores the taken entries. It skips duplicates, whose id is not above their producer's last
// id (delivery rule P2).
func (p *partition) insert(tx *sqlitefile.Tx) error {
	c := &p.cursor
	if !c.known() || c.lags() {
		if err := p.refresh(tx); err != nil {
			return err
		}
	}
	for _, it := range p.taken {
		last, err := p.lastID(tx, it.from.name)
		if err != nil {
			return err
		}
		if it.id <= last {
			continue
		}
		if _, err := tx.Exec(p.sql.insert, c.next, it.at, it.data, it.from.name, toRow(it.id)); err != nil {
			return fmt.Errorf("store entry %d of partition %d: %w", c.next, p.n, err)
		}
		p.stored = append(p.stored, streams.Entry{Offset: uint64(c.next), Data: it.data})
		c.lastIDs[it.from.name] = it.id
		c.next++
		c.entries++
		c.bytes += len(it.data)
	}
	p.after = uint64(c.next)
	return nil
}

// written receives the result of write's transaction, before the next write.
func (p *partition) written(err error) {
	if err != nil {
		p.cursor = cursor{}
		p.failProducers(p.taken)
	} else {
		p.publish()
		for _, it := range p.taken {
			it.from.confirm(it.id)
		}
	}
	clear(p.taken)
	clear(p.stored)
}

// publish makes the committed entries visible to consumers.
func (p *partition) publish() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.stored) == 0 {
		return
	}
	for _, e := range p.stored {
		p.recent.add(e)
	}
	p.next = p.after
	for c := range p.consumers {
		c.signal()
	}
}

// failProducers ends the producers of entries that were not stored, and drops their pending
// entries. Storing those would raise the last id, and the log would discard the resend of the
// failed entries as duplicates.
func (p *partition) failProducers(items []item) {
	p.mu.Lock()
	failed := map[*producer]struct{}{}
	for _, it := range items {
		failed[it.from] = struct{}{}
	}
	kept := p.pending[:0]
	for _, it := range p.pending {
		if _, ok := failed[it.from]; ok {
			p.bytes -= len(it.data)
			continue
		}
		kept = append(kept, it)
	}
	clear(p.pending[len(kept):])
	p.pending = kept
	for f := range failed {
		p.forget(f)
	}
	p.mu.Unlock()
	for f := range failed {
		f.finish()
	}
}

// fail ends the producers with pending entries, because the file accepts no more jobs.
func (p *partition) fail() {
	p.mu.Lock()
	items := p.pending
	p.pending, p.bytes, p.queued = nil, 0, false
	p.mu.Unlock()
	p.failProducers(items)
}

// forget unregisters a producer, so that its Send fails. The caller holds p.mu.
func (p *partition) forget(f *producer) {
	f.gone = true
	delete(p.producers, f)
	p.room.Broadcast()
}

// detach ends the producers and consumers of a closed driver.
func (p *partition) detach(d *Driver) {
	p.mu.Lock()
	var producers []*producer
	for f := range p.producers {
		if f.d == d {
			producers = append(producers, f)
			p.forget(f)
		}
	}
	var consumers []*consumer
	for c := range p.consumers {
		if c.d == d {
			consumers = append(consumers, c)
			c.stop()
		}
	}
	p.mu.Unlock()
	for _, f := range producers {
		f.finish()
	}
	for _, c := range consumers {
		<-c.done
	}
}
