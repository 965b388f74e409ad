package journal

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"math"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// The ids of the entries that belong to no operation.
const (
	versionID  = "version:%d#0"
	forgivenID = "forgiven:#0"
)

// Versions returns the version of each call that has a journal, by id. That of a call that is not strict is 0.
func Versions(ctx context.Context, journals store.CallJournals, ids []string) (map[string]uint32, error) {
	heads, err := journals.JournalHeads(ctx, ids)
	versions := make(map[string]uint32, len(heads))
	for id, records := range heads {
		versions[id] = 0
		for _, head := range records {
			if version := versionOf(head); version > 0 {
				versions[id] = version
			}
		}
	}
	return versions, err
}

// Version returns the [store.Replay.Version] that a call should have. The journal of an adapter has no version,
// and its call may have stored only state.
func (s *Service) Version(ctx context.Context, call *store.Task) (int32, error) {
	versions, err := Versions(ctx, s.o.Store, []string{call.ID})
	version, hasRecords := versions[call.ID]
	if !hasRecords && call.Replay.Steps <= 1 && !call.Replay.KeepsState {
		return store.AnyVersion, err
	}
	return cmp.Or(int32(version), call.Replay.Version), err
}

// FirstVersion returns the version that a journal's first record gives its call. It is 0 for any other record and for nil.
func FirstVersion(record *store.JournalRecord) int32 {
	if record == nil || record.Seq != 1 {
		return 0
	}
	return int32(versionOf(record.Data))
}

// versionOf returns the version with which the start of an encoded record begins, or 0.
func versionOf(head []byte) (version uint32) {
	_, _, tagSize := protowire.ConsumeTag(head)
	encoded, _ := protowire.ConsumeBytes(head[max(tagSize, 0):])
	first := &aetherv1.JournalEntry{}
	if proto.Unmarshal(encoded, first) != nil {
		return 0
	}
	if _, err := fmt.Sscanf(first.GetId(), versionID, &version); err != nil || version > math.MaxInt32 {
		return 0
	}
	return version
}

// Forgiving returns the next record of a strict call, after which a handler of some version need not repeat some
// operations. No worker may have the call.
func (s *Service) Forgiving(ctx context.Context, call *store.Task, operations []string, handlerVersion uint32) (store.JournalRecord, error) {
	versions, err := Versions(ctx, s.o.Store, []string{call.ID})
	if err != nil {
		return store.JournalRecord{}, err
	}
	version := cmp.Or(versions[call.ID], uint32(max(call.Replay.Version, 0)))
	if version == 0 || len(operations) == 0 && version <= handlerVersion {
		return store.JournalRecord{}, invalid("the handler has left out no operation, so only other code can continue the call")
	}
	fact := func(id, label string) *aetherv1.JournalEntry {
		return &aetherv1.JournalEntry{Kind: aetherv1.JournalEntry_KIND_RESULT, Id: id, Label: label, Result: &aetherv1.JournalResult{}}
	}
	entries := []*aetherv1.JournalEntry{fact(fmt.Sprintf(versionID, min(version, handlerVersion)), "")}
	for _, id := range operations {
		entries = append(entries, fact(forgivenID, id))
	}
	data, err := proto.Marshal(&aetherv1.JournalRecord{Entries: entries})
	if err != nil {
		return store.JournalRecord{}, err
	}
	last, err := s.o.Store.LastJournalRecord(ctx, call.ID, math.MaxInt64)
	if err != nil {
		return store.JournalRecord{}, err
	}
	record := store.JournalRecord{Seq: last.Seq + 1, Digest: []byte(rand.Text()[:digestSize]), Data: data, Showing: last.Showing, Diverged: true}
	return record, checkLimits(&last, &store.JournalWrite{Record: record})
}
