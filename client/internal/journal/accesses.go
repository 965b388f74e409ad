package journal

import (
	"bytes"
	"hash/crc32"
	"slices"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Two steps may each append to one key of the state. If the second is stored first, its value has both items. So
// its result records how the first step has used the key, and the next run of that step follows this.

const (
	// maxAccesses and maxReadBytes bound what one try remembers of one key.
	maxAccesses, maxReadBytes = 1000, 256 << 10
	checkedBytes              = 4 << 10
	maxIncludedBytes          = 1 << 20
	// maxSeenBytes is what each read may store, also in a loop that polls.
	maxSeenBytes = 4 << 10
)

type access = aetherv1.IncludedChanges_Access

// Accesses is how one try uses one key. It first repeats the accesses that the journal has. Its times count the
// accesses of all steps. It is not safe for concurrent use.
type Accesses struct {
	step, key        string
	all              []*access
	times            []int
	stored, position int
	hasRead          bool
	readBytes        int
}

// NewAccesses returns those of a key that the journal does not have for the step.
func NewAccesses(step, key string) *Accesses { return &Accesses{step: step, key: key} }

// EarlierAccesses returns those that a step's try must repeat, by key.
func (r *Run) EarlierAccesses(step string) map[string]*Accesses {
	r.mu.Lock()
	defer r.mu.Unlock()
	byKey := map[string]*Accesses{}
	for key, earlier := range r.order.included[step] {
		a := &Accesses{step: step, key: key, all: slices.Clone(earlier), times: make([]int, len(earlier)), stored: len(earlier)}
		for _, made := range earlier {
			a.readBytes += len(made.GetRead().GetValue())
		}
		byKey[key] = a
	}
	return byKey
}

func includedID(key string) string { return "included:" + key + "#0" }

// NoteSeen records a read of what running steps have changed, as an encoded IncludedChanges. After a crash, the
// handler may still change the key by that read.
func (r *Run) NoteSeen(key string, seen []byte) {
	if len(seen) > maxSeenBytes {
		seen = nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if !bytes.Equal(seen, r.order.results[includedID(key)].GetData()) {
		r.seen[key] = true
		r.append(r.resultEntry(includedID(key), &Result{Data: seen}))
	}
}

// StoreIncluded precedes a change of a key outside the steps. included has the changes of the running steps.
func (r *Run) StoreIncluded(key string, included []byte) error {
	r.mu.Lock()
	seen := r.order.results[includedID(key)].GetData()
	if len(seen)+len(included) == 0 {
		r.mu.Unlock()
		return nil
	}
	if !r.seen[key] {
		included = slices.Concat(seen, included)
	}
	r.append(r.resultEntry(includedID(key), &Result{Included: included}))
	r.mu.Unlock()
	return r.flush()
}

// include folds JournalResult.included. It ignores a malformed one, whose steps then repeat their changes.
func (o *order) include(encoded []byte) {
	var included aetherv1.IncludedChanges
	if len(encoded) == 0 || proto.Unmarshal(encoded, &included) != nil {
		return
	}
	for _, use := range included.GetKeys() {
		step, key, offset := use.GetStep(), use.GetKey(), int(use.GetOffset())
		if o.included[step] == nil {
			o.included[step] = map[string][]*access{}
		}
		if known := o.included[step][key]; offset <= len(known) {
			o.included[step][key] = append(known[:offset], use.GetAccesses()...)
		}
	}
}

// EarlierRead returns what the next read must show, or nil unless it repeats one. a may be nil.
func (a *Accesses) EarlierRead() *StateChange {
	if a == nil || a.position == len(a.all) {
		return nil
	}
	return a.all[a.position].GetRead()
}

// NoteRead takes the value that a read returns.
func (a *Accesses) NoteRead(value []byte, found bool, time int) {
	a.hasRead = true
	if a.EarlierRead() != nil {
		a.position++
	} else if a.position == len(a.all) {
		if a.readBytes += len(value); a.readBytes <= maxReadBytes {
			a.append(&access{Read: &StateChange{Key: a.key, Value: bytes.Clone(value), Delete: !found}}, time)
		}
	}
}

// NoteChange reports whether a change is new. After a read, a repeated one may have another value.
func (a *Accesses) NoteChange(value []byte, time int) (isNew bool) {
	change := &access{Checksum: crc32.ChecksumIEEE(value[:min(len(value), checkedBytes)]), WholeChecksum: new(crc32.ChecksumIEEE(value))}
	isDerived := a.hasRead
	a.hasRead = false
	for a.EarlierRead() != nil {
		a.position++
	}
	if a.position < len(a.all) && (isDerived || sameChange(a.all[a.position], change)) {
		a.position++
		return false
	}
	a.all, a.times, a.stored = a.all[:a.position], a.times[:a.position], min(a.stored, a.position)
	a.append(change, time)
	return true
}

// sameChange compares whole values, unless the stored change has only the checksum of their beginning.
func sameChange(stored, change *access) bool {
	return stored.GetChecksum() == change.GetChecksum() && (stored.WholeChecksum == nil || stored.GetWholeChecksum() == change.GetWholeChecksum())
}

// Encode returns the unstored accesses before a time as an IncludedChanges, if one is a change. a may be nil.
func (a *Accesses) Encode(time int) []byte {
	if a == nil {
		return nil
	}
	end, _ := slices.BinarySearch(a.times, time)
	if end <= a.stored || !slices.ContainsFunc(a.all[:end], func(made *access) bool { return made.GetRead() == nil }) {
		return nil
	}
	use := &aetherv1.IncludedChanges_OfKey{Step: a.step, Key: a.key, Offset: uint32(a.stored), Accesses: a.all[a.stored:end]}
	encoded, _ := proto.Marshal(&aetherv1.IncludedChanges{Keys: []*aetherv1.IncludedChanges_OfKey{use}}) // its names are valid text
	return encoded
}

// Include extends an encoded IncludedChanges by the accesses before another branch's change. a may be nil.
func (a *Accesses) Include(encoded []byte, time int) []byte {
	added := a.Encode(time)
	if len(added) == 0 || len(encoded)+len(added) > maxIncludedBytes {
		return encoded
	}
	a.stored, _ = slices.BinarySearch(a.times, time)
	return append(encoded, added...)
}

func (a *Accesses) append(made *access, time int) {
	if len(a.all) < maxAccesses {
		a.all, a.times, a.position = append(a.all, made), append(a.times, time), a.position+1
	}
}
