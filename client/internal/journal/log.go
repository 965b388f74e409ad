package journal

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// batchBytes is about the size of one write, and of one read of steps.
const batchBytes = 1 << 20

// maxNames is the gateway's limit of steps in one read.
const maxNames = 1000

// lastBytes bounds the entries that share a frame with the turn's last operation.
const lastBytes = 32 << 10

// unstored is an entry that waits for its write, with what must be stored together with it.
type unstored struct {
	entry   *entry
	step    *aetherv1.CallStep
	state   []*StateChange
	showing string
}

// log reads and writes the records of one turn. Entries wait until the engine needs them stored. It is
// safe for concurrent use.
type log struct {
	host             Host
	turn             uint64
	writing, reading chan struct{} // locks that are held across a request
	rejection        error         // writing guards it
	first            *entry        // the version, with which the first record of a strict call begins

	mu        sync.Mutex
	confirmed *confirmed
	queue     []unstored
	written   int                           // the entries that have left the queue
	unread    []*entry                      // the results of steps that an earlier turn has stored, in order
	fetched   map[string]*aetherv1.CallStep // read ahead of the handler
}

func newLog(host Host, call string, turn uint64) *log {
	return &log{
		host: host, turn: turn, writing: make(chan struct{}, 1), reading: make(chan struct{}, 1),
		confirmed: newConfirmed(call), fetched: map[string]*aetherv1.CallStep{},
	}
}

// open reads the records that the cache lacks. It returns all entries, and the last page. It precedes
// the handler, and needs no lock.
func (l *log) open(ctx context.Context, cache *Cache) (entries []*entry, page *aetherv1.JournalPage, err error) {
	c := cache.take(l.confirmed.call)
	for page == nil || page.GetMore() {
		page, err = l.host.Open(ctx, c.seq, c.digest)
		if err != nil || page.GetUnordered() {
			return nil, page, err
		}
		if page.GetAfterSeq() != c.seq {
			c = newConfirmed(c.call)
		}
		for _, record := range page.GetRecords() {
			c.records, err = proto.MarshalOptions{}.MarshalAppend(c.records, record)
			if err != nil {
				return nil, nil, err
			}
			c.seq++
		}
		c.digest = page.GetDigest()
	}
	l.confirmed = c
	var all aetherv1.JournalRecord
	err = proto.Unmarshal(c.records, &all)
	for _, e := range all.GetEntries() {
		isValue := typeOf(e.GetId()) == Step && e.GetResult() != nil && !e.GetResult().GetFailed()
		if isValue && c.steps[nameOf(e.GetId())] == nil {
			l.unread = append(l.unread, e)
		}
	}
	return joinParts(all.GetEntries()), page, err
}

func (l *log) remember(cache *Cache) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if c := *l.confirmed; c.seq > 0 {
		c.records, c.steps = slices.Clip(c.records), maps.Clone(c.steps)
		cache.put(&c)
	}
}

// step returns a stored step. It also reads those that the handler will probably reach next.
func (l *log) step(ctx context.Context, name string) (*aetherv1.CallStep, error) {
	l.reading <- struct{}{}
	defer func() { <-l.reading }()
	step := l.takeStep(name, nil)
	if step != nil {
		return step, nil
	}
	steps, err := l.host.ReadSteps(ctx, l.namesFrom(name))
	if err != nil {
		return nil, err
	}
	step = l.takeStep(name, steps)
	if step == nil {
		return nil, fmt.Errorf("the gateway has lost the result of the step %q", name)
	}
	return step, nil
}

// takeStep adds the steps that were just read, and returns one that needs no further request, or nil.
func (l *log) takeStep(name string, read []*aetherv1.CallStep) *aetherv1.CallStep {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(read) > 0 {
		clear(l.fetched)
	}
	for _, step := range read {
		l.fetched[step.GetName()] = step
		l.confirmed.keep(step)
	}
	step := cmp.Or(l.fetched[name], l.confirmed.steps[name])
	delete(l.fetched, name)
	return step
}

func (l *log) namesFrom(first string) []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	names, size := []string{first}, uint64(0)
	start := slices.IndexFunc(l.unread, func(e *entry) bool { return nameOf(e.GetId()) == first })
	for _, e := range l.unread[start+1:] {
		size += e.GetResult().GetSize()
		if size > batchBytes || len(names) == maxNames {
			break
		}
		if name := nameOf(e.GetId()); l.confirmed.steps[name] == nil {
			names = append(names, name)
		}
	}
	return names
}

// add queues an entry, in parts if its result exceeds a record. showingBefore applies to the parts.
func (l *log) add(item unstored, showingBefore string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	data, start := item.entry.GetResult().GetData(), 0
	for ; len(data)-start > batchBytes; start += batchBytes {
		part := &entry{Kind: kindPart, Position: uint32(start), Result: &Result{Data: data[start : start+batchBytes]}}
		l.queue = append(l.queue, unstored{entry: part, showing: showingBefore})
	}
	if start > 0 {
		item.entry = proto.CloneOf(item.entry)
		item.entry.Position, item.entry.Result.Data = uint32(start), data[start:]
	}
	l.queue = append(l.queue, item)
}

// joinParts undoes the split of add. It ignores the parts of an entry that was never completed.
func joinParts(entries []*entry) (joined []*entry) {
	var data []byte
	for _, e := range entries {
		if e.GetKind() == kindPart {
			data = append(data[:min(int(e.GetPosition()), len(data))], e.GetResult().GetData()...)
			continue
		}
		if e.GetResult() != nil && e.GetPosition() > 0 {
			e.Result.Data = slices.Concat(data, e.GetResult().GetData())
		}
		joined = append(joined, e)
	}
	return joined
}

// lacksOnly reports whether nothing is unstored but a begin, marks of output, and the END of one step.
func (l *log) lacksOnly(begin *entry) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	ends := 0
	for _, item := range l.queue {
		switch e := item.entry; {
		case e.GetKind() == kindEnd && typeOf(e.GetId()) == Step:
			ends++
		case e != begin && e.GetKind() != kindWrite:
			return false
		}
	}
	return ends <= 1
}

// owesEvents reports whether the handler has got events whose calls would run unless the entries are stored.
func (l *log) owesEvents() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(l.queue, func(item unstored) bool { return len(item.entry.GetResult().GetJoined()) > 0 })
}

// flush returns when the entries so far are stored. After a rejection, it stores no others.
func (l *log) flush() error {
	l.mu.Lock()
	wanted := l.written + len(l.queue)
	l.mu.Unlock()
	l.writing <- struct{}{}
	defer func() { <-l.writing }()
	for l.rejection == nil && l.written < wanted {
		l.rejection = l.write(l.nextChange(), nil)
	}
	return l.rejection
}

// endWith tries to store the last entries in one write with the turn's last operation, and reports whether it has.
func (l *log) endWith(end *aetherv1.TaskOperation) bool {
	l.writing <- struct{}{}
	defer func() { <-l.writing }()
	change := l.nextChange()
	count := len(change.GetRecord().GetEntries())
	if l.rejection != nil || count == 0 || count < len(l.queue) || proto.Size(change) > lastBytes {
		return false
	}
	return l.write(change, end) == nil
}

func (l *log) nextDigest(content []byte) []byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s%d %s", l.confirmed.digest, l.turn, content))
	return sum[:16]
}

func (l *log) nextChange() *aetherv1.JournalChange {
	l.mu.Lock()
	defer l.mu.Unlock()
	change, size := &aetherv1.JournalChange{Record: &aetherv1.JournalRecord{}}, 0
	for i, item := range l.queue {
		size += overhead + proto.Size(item.entry) + proto.Size(item.step)
		for _, state := range item.state {
			size += overhead + proto.Size(state)
		}
		if i > 0 && size > batchBytes {
			break
		}
		change.Record.Entries = append(change.Record.Entries, item.entry)
		change.State, change.Showing = append(change.State, item.state...), item.showing
		if item.step != nil {
			change.Steps = append(change.Steps, item.step)
		}
	}
	return change
}

// recordOf returns the next record, with the version if it is the first.
func (l *log) recordOf(entries ...*entry) *aetherv1.JournalRecord {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.first != nil && l.confirmed.seq == 0 {
		entries = slices.Insert(entries, 0, l.first)
	}
	return &aetherv1.JournalRecord{Entries: entries}
}

func (l *log) write(change *aetherv1.JournalChange, end *aetherv1.TaskOperation) error {
	count := len(change.GetRecord().GetEntries())
	change.Record = l.recordOf(change.GetRecord().GetEntries()...)
	record, err := proto.Marshal(change.GetRecord())
	if err != nil {
		return err
	}
	c := l.confirmed
	digest := l.nextDigest(record)
	err = l.host.Write(c.seq+1, digest, change, end)
	if err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	c.seq, c.digest, c.records = c.seq+1, digest, append(c.records, record...)
	for _, step := range change.GetSteps() {
		c.keep(step)
	}
	l.queue, l.written = slices.Delete(l.queue, 0, count), l.written+count
	return nil
}
