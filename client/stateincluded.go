package client

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// A branch may read a change of the state that a running step has made, and store a value that builds on it. That
// value then includes the change, and the step's next try skips it. The lock of stateChanges guards these types.

const (
	// maxSeen and maxSeenBytes bound what one try remembers of its changes of one key.
	maxSeen, maxSeenBytes = 1000, 256 << 10
	maxIncludedBytes      = 1 << 20
)

// inclusions are the IncludedChanges.OfKey.seen of one value, by the name of a step. They never change.
type inclusions map[string][]*journal.StateChange

func (in inclusions) with(step string, seen []*journal.StateChange) inclusions {
	extended := inclusions{}
	maps.Copy(extended, in)
	extended[step] = seen
	return extended
}

// stateAccess is how one try, or the handler outside its steps, has used one key.
type stateAccess struct {
	changes   int
	seen      []*journal.StateChange
	seenBytes int
	lastRead  *journal.StateChange // nil after a change
	includes  inclusions           // of the value that it has last read
}

func (a *stateAccess) noteRead(seen *journal.StateChange, includes inclusions) {
	a.includes, a.lastRead = includes, nil
	if a.seenBytes+len(seen.GetValue()) <= maxSeenBytes {
		seen.Value = bytes.Clone(seen.GetValue()) // the step may change it
		a.lastRead = seen
	}
}

// noteChange takes what an earlier try had read before the same change, or nil.
func (a *stateAccess) noteChange(repeated *journal.StateChange) {
	seen := cmp.Or(repeated, a.lastRead, &journal.StateChange{})
	a.changes, a.lastRead = a.changes+1, nil
	if a.changes <= maxSeen {
		a.seen, a.seenBytes = append(a.seen, seen), a.seenBytes+len(seen.GetValue())
	}
}

// stateAccesses are by key. The zero value is ready.
type stateAccesses map[string]*stateAccess

func (as *stateAccesses) of(key string) *stateAccess {
	if *as == nil {
		*as = stateAccesses{}
	}
	if (*as)[key] == nil {
		(*as)[key] = &stateAccess{}
	}
	return (*as)[key]
}

// storedInclusions are the changes that stored values include. The zero value is ready.
type storedInclusions struct {
	bySteps   map[string]map[string][]*journal.StateChange // by step and key
	succeeded map[string]bool                              // the steps that need none
}

func (s *storedInclusions) add(changes *aetherv1.IncludedChanges_OfKey) {
	step, key := changes.GetStep(), changes.GetKey()
	if s.bySteps == nil {
		s.bySteps = map[string]map[string][]*journal.StateChange{}
	}
	if s.bySteps[step] == nil {
		s.bySteps[step] = map[string][]*journal.StateChange{}
	}
	if len(changes.GetSeen()) > len(s.bySteps[step][key]) {
		s.bySteps[step][key] = changes.GetSeen()
	}
}

func (s *storedInclusions) noteSuccess(step string) {
	if s.succeeded == nil {
		s.succeeded = map[string]bool{}
	}
	s.succeeded[step] = true
}

// appendNew adds those of a value that is about to be stored, and appends the new ones to an encoded IncludedChanges.
func (s *storedInclusions) appendNew(encoded []byte, key string, includes inclusions) []byte {
	for _, step := range slices.Sorted(maps.Keys(includes)) {
		if s.succeeded[step] || len(includes[step]) <= len(s.bySteps[step][key]) {
			continue
		}
		changes := &aetherv1.IncludedChanges_OfKey{Step: step, Key: key, Seen: includes[step]}
		longer, err := proto.MarshalOptions{}.MarshalAppend(encoded, &aetherv1.IncludedChanges{Keys: []*aetherv1.IncludedChanges_OfKey{changes}})
		if err == nil && len(longer) <= maxIncludedBytes {
			encoded = longer
			s.add(changes)
		}
	}
	return encoded
}
