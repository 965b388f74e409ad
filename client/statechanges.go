package client

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The gateway's limits of a call's state.
const maxStateValue, maxStateKeys, maxStateBytes = 16 << 20, 10_000, 64 << 20

// stateChanges are the changes that running steps have made. Each is stored with its step's result, or
// never. The zero value is ready, and it is safe for concurrent use.
type stateChanges struct {
	mu       sync.Mutex
	byKey    map[string][]stepChange // oldest first, and at most one of each step
	handler  stateAccesses           // outside the steps
	included storedInclusions
}

type stepChange struct {
	step *stepOutput
	*journal.StateChange
	includes inclusions
}

// stepState is the part of a step that the lock of stateChanges guards.
type stepState struct {
	bytes    int
	closed   bool
	accesses stateAccesses
	included []byte // what commit has returned
}

func (step *stepOutput) made(c stepChange) bool { return c.step == step }

func (cs *stateChanges) add(step *stepOutput, change *journal.StateChange) error {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if step.state.closed {
		return refused(CodeInvalidArgument, "the step %q has returned", step.name)
	}
	access := step.state.accesses.of(change.GetKey())
	seen, pending := cs.repeated(step, change.GetKey())
	access.noteChange(seen)
	switch {
	case seen == nil:
		return cs.put(stepChange{step, change, access.includes.with(step.name, access.seen)})
	case pending.step != nil: // the step adopts that value, because the other step may fail
		pending.step = step
		return cs.put(pending)
	}
	return nil
}

func (cs *stateChanges) put(change stepChange) error {
	step := change.step
	changes, size := cs.byKey[change.GetKey()], step.state.bytes+len(change.GetValue())
	if i := slices.IndexFunc(changes, step.made); i >= 0 {
		size -= len(changes[i].GetValue())
	}
	switch {
	case size > maxStateBytes || len(cs.byKey) > 2*maxStateKeys: // a step may delete all keys, and put as many others
		return refused(CodeCallLimit, "the state may have at most %d keys and %d bytes", maxStateKeys, maxStateBytes)
	case cs.byKey == nil:
		cs.byKey = map[string][]stepChange{}
	}
	step.state.bytes = size
	cs.byKey[change.GetKey()] = append(slices.DeleteFunc(changes, step.made), change)
	return nil
}

// latest returns the zero value if no running step has changed a key.
func (cs *stateChanges) latest(key string) stepChange {
	if changes := cs.byKey[key]; len(changes) > 0 {
		return changes[len(changes)-1]
	}
	return stepChange{}
}

// repeated finds the value that includes the next change of a try, because an earlier try has made it. It returns
// what that try had read, or nil if there is no such value. pending is that value, unless it is stored.
func (cs *stateChanges) repeated(step *stepOutput, key string) (seen *journal.StateChange, pending stepChange) {
	if step == nil {
		return nil, stepChange{}
	}
	number := 0
	if access := step.state.accesses[key]; access != nil {
		number = access.changes
	}
	if stored := cs.included.bySteps[step.name][key]; number < len(stored) {
		return stored[number], stepChange{}
	}
	if pending = cs.latest(key); number < len(pending.includes[step.name]) {
		return pending.includes[step.name][number], pending
	}
	return nil, stepChange{}
}

// collect adds what a GET or a LIST must show in place of the stored values. step is nil outside the steps.
func (cs *stateChanges) collect(step *stepOutput, read *aetherv1.CallStateOperation, visible map[string]stepChange) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	keys := []string{read.GetKey()}
	if read.GetOp() == aetherv1.CallStateOperation_OP_TYPE_LIST {
		keys = slices.Collect(maps.Keys(cs.byKey))
		if step != nil {
			keys = slices.AppendSeq(keys, maps.Keys(cs.included.bySteps[step.name]))
		}
	}
	for _, key := range keys {
		if !strings.HasPrefix(key, read.GetKey()) || key <= read.GetAfter() {
			continue
		}
		if seen, _ := cs.repeated(step, key); seen.GetKey() != "" {
			visible[key] = stepChange{StateChange: seen}
		} else if latest := cs.latest(key); latest.step != nil {
			visible[key] = latest
		}
	}
}

// noteRead takes the entries that a read returns, and what collect has added to them.
func (cs *stateChanges) noteRead(step *stepOutput, read *aetherv1.CallStateOperation, entries []*aetherv1.CallStateResponse_Entry, visible map[string]stepChange) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	note := func(seen *journal.StateChange) {
		switch key, includes := seen.GetKey(), visible[seen.GetKey()].includes; {
		case step != nil:
			step.state.accesses.of(key).noteRead(seen, includes)
		case includes != nil:
			cs.handler.of(key).includes = includes
		default:
			delete(cs.handler, key)
		}
	}
	if len(entries) == 0 && read.GetOp() == aetherv1.CallStateOperation_OP_TYPE_GET {
		note(&journal.StateChange{Key: read.GetKey(), Delete: true})
	}
	for _, entry := range entries {
		note(&journal.StateChange{Key: entry.GetKey(), Value: entry.GetValue()})
	}
}

// commit returns a step's changes, and adds those that they include to its result. Older changes of other steps must
// not overwrite them later. A late write repeats the call.
func (cs *stateChanges) commit(step *stepOutput, result *journal.Result) []*journal.StateChange {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	step.state.closed = true
	cs.included.noteSuccess(step.name)
	var deletions, puts []*journal.StateChange
	for _, key := range slices.Sorted(maps.Keys(cs.byKey)) {
		i := slices.IndexFunc(cs.byKey[key], step.made)
		if i < 0 {
			continue
		}
		cs.byKey[key] = cs.byKey[key][i:]
		change := cs.byKey[key][0]
		step.state.included = cs.included.appendNew(step.state.included, key, change.includes)
		if change.GetDelete() {
			deletions = append(deletions, change.StateChange)
		} else {
			puts = append(puts, change.StateChange)
		}
	}
	result.Included = step.state.included
	return append(deletions, puts...) // deletions make room
}

func (cs *stateChanges) drop(step *stepOutput) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	step.state.closed, step.state.accesses = true, nil
	for key, changes := range cs.byKey {
		cs.byKey[key] = slices.DeleteFunc(changes, step.made)
		if len(cs.byKey[key]) == 0 {
			delete(cs.byKey, key)
		}
	}
}

// overwrite precedes a change outside the steps. It returns the encoded changes that this includes.
func (cs *stateChanges) overwrite(key string) []byte {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	includes := cs.handler.of(key).includes
	delete(cs.handler, key)
	delete(cs.byKey, key)
	return cs.included.appendNew(nil, key, includes)
}

// withChanges returns the entries of a page as they are after some changes.
func withChanges(page *aetherv1.CallStateResponse, changes map[string]stepChange) (entries []*aetherv1.CallStateResponse_Entry) {
	last := ""
	for _, entry := range page.GetEntries() {
		last = entry.GetKey()
		if _, changed := changes[last]; !changed {
			entries = append(entries, entry)
		}
	}
	for key, change := range changes {
		if !change.GetDelete() && (!page.GetMore() || key <= last) {
			entries = append(entries, &aetherv1.CallStateResponse_Entry{Key: key, Value: slices.Clone(change.GetValue())})
		}
	}
	slices.SortFunc(entries, func(a, b *aetherv1.CallStateResponse_Entry) int { return strings.Compare(a.GetKey(), b.GetKey()) })
	return entries
}
