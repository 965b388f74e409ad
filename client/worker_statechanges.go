package client

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The gateway's limits of a call's state.
const maxStateValue, maxStateKeys, maxStateBytes = 16 << 20, 10_000, 64 << 20

// stateChanges are the changes that running steps have made. Each is stored with its step's result, or
// never. The zero value is ready, and it is safe for concurrent use.
type stateChanges struct {
	// exclusive is set before a strict run. A key then belongs to the step that has changed it, so no accesses are noted.
	exclusive bool

	mu    sync.Mutex
	byKey map[string][]stepChange // oldest first, and at most one of each step
	// accesses has those of each running try, by key. time counts them.
	accesses map[*stepOutput]map[string]*journal.Accesses
	time     int
}

type stepChange struct {
	step *stepOutput
	*journal.StateChange
	time int
}

// stepState is the part of a step that the lock of stateChanges guards.
type stepState struct {
	bytes    int
	closed   bool
	included []byte // what commit has found
	// usedForeignKey makes the try the last, because another would repeat its effects and hide the mistake.
	usedForeignKey atomic.Bool
}

func (step *stepOutput) made(c stepChange) bool { return c.step == step }

// prepare must precede each access of a try to the state. For the keys that the try has not used yet, it notes
// which accesses of earlier tries it has to repeat.
func (cs *stateChanges) prepare(step *stepOutput, earlier map[string]*journal.Accesses) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	switch {
	case step.state.closed:
		return
	case cs.accesses == nil:
		cs.accesses, cs.byKey = map[*stepOutput]map[string]*journal.Accesses{}, map[string][]stepChange{}
	}
	if cs.accesses[step] == nil {
		cs.accesses[step] = map[string]*journal.Accesses{}
	}
	for key, accesses := range earlier {
		cs.accesses[step][key] = cmp.Or(cs.accesses[step][key], accesses)
	}
}

// access returns the accesses of a running try to a key, and advances the time for a new one.
func (cs *stateChanges) access(step *stepOutput, key string) *journal.Accesses {
	if cs.accesses[step][key] == nil {
		cs.accesses[step][key] = journal.NewAccesses(step.name, key)
	}
	cs.time++
	return cs.accesses[step][key]
}

// checkOwner rejects the use of a key that belongs to another step. user is nil outside the steps. The lock is held.
func (cs *stateChanges) checkOwner(user *stepOutput, key string) error {
	changes := cs.byKey[key]
	if !cs.exclusive || len(changes) == 0 || changes[0].step == user {
		return nil
	}
	if user != nil {
		user.state.usedForeignKey.Store(true)
	}
	const advice = "return the value from the step, and change the key in the handler"
	return refused(CodeInvalidArgument, "the key %q of the state belongs to the running step %q, which has changed it; %s", key, changes[0].step.name, advice)
}

func (cs *stateChanges) add(step *stepOutput, change *journal.StateChange) error {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	changes, size := cs.byKey[change.GetKey()], step.state.bytes+len(change.GetValue())
	if i := slices.IndexFunc(changes, step.made); i >= 0 {
		size -= len(changes[i].GetValue())
	}
	switch {
	case step.state.closed:
		return refused(CodeInvalidArgument, "the step %q has returned", step.name)
	case size > maxStateBytes || len(cs.byKey) > 2*maxStateKeys: // a step may delete all keys, and put as many others
		return refused(CodeCallLimit, "the state may have at most %d keys and %d bytes", maxStateKeys, maxStateBytes)
	}
	if err := cs.checkOwner(step, change.GetKey()); err != nil {
		return err
	}
	isNew := true
	if !cs.exclusive {
		accesses := cs.access(step, change.GetKey())
		isNew = accesses.NoteChange(change.GetValue(), cs.time)
	}
	if isNew {
		step.state.bytes = size
		cs.byKey[change.GetKey()] = append(slices.DeleteFunc(changes, step.made), stepChange{step, change, cs.time})
	}
	return nil
}

// collect adds what a GET or a LIST must show in place of the stored values. step is nil outside the steps.
func (cs *stateChanges) collect(step *stepOutput, read *aetherv1.CallStateOperation, visible map[string]*journal.StateChange) error {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	keys := []string{read.GetKey()}
	if read.GetOp() == aetherv1.CallStateOperation_OP_TYPE_LIST {
		keys = slices.AppendSeq(slices.Collect(maps.Keys(cs.byKey)), maps.Keys(cs.accesses[step]))
	} else if err := cs.checkOwner(step, read.GetKey()); err != nil {
		return err
	}
	for _, key := range keys {
		switch earlier, changes := cs.accesses[step][key].EarlierRead(), cs.byKey[key]; {
		case !strings.HasPrefix(key, read.GetKey()) || key <= read.GetAfter():
		case earlier != nil:
			visible[key] = earlier
		case len(changes) > 0 && (!cs.exclusive || step.made(changes[0])):
			visible[key] = changes[len(changes)-1].StateChange
		}
	}
	return nil
}

// noteRead takes the entries that a read in a step returns, and what collect has added for it.
func (cs *stateChanges) noteRead(step *stepOutput, read *aetherv1.CallStateOperation, entries []*aetherv1.CallStateResponse_Entry, visible map[string]*journal.StateChange) {
	shown := map[string]*aetherv1.CallStateResponse_Entry{}
	for key := range visible {
		shown[key] = nil
	}
	if read.GetOp() == aetherv1.CallStateOperation_OP_TYPE_GET {
		shown[read.GetKey()] = nil
	}
	for _, entry := range entries {
		shown[entry.GetKey()] = entry
	}
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if step.state.closed || cs.exclusive {
		return
	}
	for key, entry := range shown {
		accesses := cs.access(step, key)
		accesses.NoteRead(entry.GetValue(), entry != nil, cs.time)
	}
}

// seen returns what other steps than the reader have done to a key, as an encoded IncludedChanges.
func (cs *stateChanges) seen(reader *stepOutput, key string) []byte {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	var parts [][]byte
	for step, byKey := range cs.accesses {
		if step != reader {
			parts = append(parts, byKey[key].Encode(cs.time+1))
		}
	}
	slices.SortFunc(parts, bytes.Compare)
	return slices.Concat(parts...)
}

// include extends an encoded IncludedChanges by what the running tries have done to a key before a time.
func (cs *stateChanges) include(encoded []byte, key string, time int) []byte {
	for _, byKey := range cs.accesses {
		encoded = byKey[key].Include(encoded, time)
	}
	return encoded
}

// commit returns a step's changes, and adds those that they include to its result. Older changes of other steps
// must not overwrite them later. A late write repeats the call.
func (cs *stateChanges) commit(step *stepOutput, result *journal.Result) []*journal.StateChange {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	step.state.closed = true
	delete(cs.accesses, step)
	var deletions, puts []*journal.StateChange
	for _, key := range slices.Sorted(maps.Keys(cs.byKey)) {
		i := slices.IndexFunc(cs.byKey[key], step.made)
		if i < 0 {
			continue
		}
		cs.byKey[key] = cs.byKey[key][i:]
		step.state.included = cs.include(step.state.included, key, cs.byKey[key][0].time)
		if change := cs.byKey[key][0].StateChange; change.GetDelete() {
			deletions = append(deletions, change)
		} else {
			puts = append(puts, change)
		}
	}
	result.Included = step.state.included
	return append(deletions, puts...) // deletions make room
}

func (cs *stateChanges) drop(step *stepOutput) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	step.state.closed = true
	delete(cs.accesses, step)
	for key, changes := range cs.byKey {
		cs.byKey[key] = slices.DeleteFunc(changes, step.made)
		if len(cs.byKey[key]) == 0 {
			delete(cs.byKey, key)
		}
	}
}

// overwrite precedes a change outside the steps. It returns the encoded changes that this includes.
func (cs *stateChanges) overwrite(key string) ([]byte, error) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if err := cs.checkOwner(nil, key); err != nil {
		return nil, err
	}
	delete(cs.byKey, key)
	return cs.include(nil, key, cs.time+1), nil
}

// withChanges returns the entries of a page as they are after some changes.
func withChanges(page *aetherv1.CallStateResponse, changes map[string]*journal.StateChange) (entries []*aetherv1.CallStateResponse_Entry) {
	last := ""
	for _, entry := range page.GetEntries() {
		last = entry.GetKey()
		if changes[last] == nil {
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
