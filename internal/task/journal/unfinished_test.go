package journal

import (
	"slices"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestUnfinishedStepsFollowTheJournal(t *testing.T) {
	t.Parallel()
	type entries = []*aetherv1.JournalEntry
	const id = "step:order #7#0"
	var (
		begin     = &aetherv1.JournalEntry{Kind: aetherv1.JournalEntry_KIND_BEGIN, Id: id, Position: 3}
		tried     = &aetherv1.JournalEntry{Kind: aetherv1.JournalEntry_KIND_TRY, Id: id, Position: 2, AtMs: 9}
		succeeded = &aetherv1.JournalEntry{Kind: aetherv1.JournalEntry_KIND_RESULT, Id: id, Result: &aetherv1.JournalResult{}}
		failed    = &aetherv1.JournalEntry{Kind: aetherv1.JournalEntry_KIND_RESULT, Id: id, Result: &aetherv1.JournalResult{Failed: true}}
		end       = &aetherv1.JournalEntry{Kind: aetherv1.JournalEntry_KIND_END, Id: id}
		abandon   = &aetherv1.JournalEntry{Kind: aetherv1.JournalEntry_KIND_ABANDON, Id: id}
		ask       = &aetherv1.JournalEntry{Kind: aetherv1.JournalEntry_KIND_BEGIN, Id: "ask:x#0"}
		retry     = &aetherv1.JournalEntry{Kind: aetherv1.JournalEntry_KIND_RETRY}
		firstTry  = []UnfinishedStep{{Name: "order #7"}}
	)
	for name, c := range map[string]struct {
		journal entries
		want    []UnfinishedStep
	}{
		"begun":              {entries{begin, ask}, firstTry},
		"tried twice":        {entries{begin, tried}, []UnfinishedStep{{"order #7", 2, 9}}},
		"failed":             {entries{begin, failed, end}, nil},
		"in a new attempt":   {entries{begin, tried, failed, end, retry}, firstTry},
		"failed for good":    {entries{begin, failed, end, ask, retry}, nil},
		"succeeded too late": {entries{begin, abandon, succeeded, retry}, nil},
		"cut":                {entries{begin, {Kind: aetherv1.JournalEntry_KIND_CUT, Position: 3}}, nil},
		"before a cut":       {entries{begin, {Kind: aetherv1.JournalEntry_KIND_CUT, Position: 4}}, firstTry},
	} {
		steps := newOpenSteps()
		for _, e := range c.journal {
			steps.add(e)
		}
		if got := steps.list(); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
