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
	mu    sync.Mutex
	byKey map[string][]stepChange // oldest first, and at most one of each step
}

type stepChange struct {
	step *stepOutput
	*journal.StateChange
}

// stepState is the part of a step that the lock of stateChanges guards.
type stepState struct {
	bytes  int
	closed bool
}

func (step *stepOutput) made(c stepChange) bool { return c.step == step }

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
	case cs.byKey == nil:
		cs.byKey = map[string][]stepChange{}
	}
	step.state.bytes = size
	cs.byKey[change.GetKey()] = append(slices.DeleteFunc(changes, step.made), stepChange{step, change})
	return nil
}

// collect adds the changes that a GET or a LIST must show.
func (cs *stateChanges) collect(read *aetherv1.CallStateOperation, latest map[string]*journal.StateChange) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	keys := slices.Values([]string{read.GetKey()})
	if read.GetOp() == aetherv1.CallStateOperation_OP_TYPE_LIST {
		keys = maps.Keys(cs.byKey)
	}
	for key := range keys {
		if changes := cs.byKey[key]; len(changes) > 0 && strings.HasPrefix(key, read.GetKey()) && key > read.GetAfter() {
			latest[key] = changes[len(changes)-1].StateChange
		}
	}
}

// commit returns a step's changes. Older ones of other steps must not overwrite them later.
func (cs *stateChanges) commit(step *stepOutput) []*journal.StateChange {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	step.state.closed = true
	var deletions, puts []*journal.StateChange
	for _, key := range slices.Sorted(maps.Keys(cs.byKey)) {
		i := slices.IndexFunc(cs.byKey[key], step.made)
		if i < 0 {
			continue
		}
		cs.byKey[key] = cs.byKey[key][i:]
		if change := cs.byKey[key][0].StateChange; change.GetDelete() {
			deletions = append(deletions, change)
		} else {
			puts = append(puts, change)
		}
	}
	return append(deletions, puts...) // deletions make room
}

func (cs *stateChanges) drop(step *stepOutput) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	step.state.closed = true
	for key, changes := range cs.byKey {
		cs.byKey[key] = slices.DeleteFunc(changes, step.made)
		if len(cs.byKey[key]) == 0 {
			delete(cs.byKey, key)
		}
	}
}

// overwrite precedes a change outside the steps.
func (cs *stateChanges) overwrite(key string) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	delete(cs.byKey, key)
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
