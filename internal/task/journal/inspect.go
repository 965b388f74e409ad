package journal

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// maxDivergences bounds the result of [Divergences].
const maxDivergences = 20

func isCut(e *aetherv1.JournalEntry) bool { return e.GetKind() == aetherv1.JournalEntry_KIND_CUT }

// Divergences returns the last CUT entries of a call, oldest first. It checks no permission.
func Divergences(ctx context.Context, journals store.CallJournals, id string) (cuts []*aetherv1.JournalEntry, err error) {
	seqs, err := journals.DivergedRecords(ctx, id, maxDivergences)
	if err != nil {
		return nil, err
	}
	for _, seq := range slices.Backward(seqs) {
		records, err := journals.JournalRecords(ctx, id, store.JournalRecord{Seq: seq - 1}, 0)
		if err != nil {
			return nil, err
		}
		err = visitEntries(id, records, func(e *aetherv1.JournalEntry) {
			if isCut(e) {
				cuts = append(cuts, e)
			}
		})
		if err != nil {
			return nil, err
		}
	}
	return cuts[max(len(cuts)-maxDivergences, 0):], nil
}

// EachEntry visits all entries of a call, in order. It checks no permission.
func EachEntry(ctx context.Context, journals store.CallJournals, id string, visit func(*aetherv1.JournalEntry)) error {
	var after store.JournalRecord
	for {
		records, err := journals.JournalRecords(ctx, id, after, pageBytes)
		if err != nil || len(records) == 0 {
			return err
		}
		if err := visitEntries(id, records, visit); err != nil {
			return err
		}
		after = records[len(records)-1]
	}
}

func visitEntries(id string, records []store.JournalRecord, visit func(*aetherv1.JournalEntry)) error {
	for i := range records {
		record, err := parse(id, &records[i])
		if err != nil {
			return err
		}
		for _, e := range record.GetEntries() {
			visit(e)
		}
	}
	return nil
}
