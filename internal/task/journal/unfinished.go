package journal

import (
	"context"
	"maps"
	"slices"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/journalid"
)

// maxUnfinished bounds the result of [UnfinishedSteps].
const maxUnfinished = 500

// UnfinishedStep is a step that the handler has begun, and that has no result yet.
type UnfinishedStep struct {
	Name        string
	FailedTries uint32
	// DueAtMS is when its latest try is or was due. It is 0 during the first try.
	DueAtMS int64
}

// UnfinishedSteps returns the steps for which a call waits, by name. It checks no permission.
func UnfinishedSteps(ctx context.Context, journals store.CallJournals, id string) ([]UnfinishedStep, error) {
	steps := newOpenSteps()
	err := EachEntry(ctx, journals, id, steps.add)
	return steps.list(), err
}

// openSteps follows the steps of a journal, by id.
type openSteps struct {
	open map[string]*openStep
	// failed are the steps that a new attempt runs again, which it does without another BEGIN.
	failed map[string]*openStep
}

type openStep struct {
	UnfinishedStep
	position uint32
}

func newOpenSteps() openSteps {
	return openSteps{open: map[string]*openStep{}, failed: map[string]*openStep{}}
}

func (o openSteps) add(e *aetherv1.JournalEntry) {
	id := e.GetId()
	step := o.open[id]
	switch e.GetKind() {
	case aetherv1.JournalEntry_KIND_BEGIN:
		if journalid.MakesFailuresFinal(id) {
			clear(o.failed)
		}
		if journalid.IsStep(id) {
			o.open[id] = &openStep{UnfinishedStep{Name: journalid.StepName(id)}, e.GetPosition()}
		}
	case aetherv1.JournalEntry_KIND_TRY:
		if step != nil {
			step.FailedTries, step.DueAtMS = e.GetPosition(), e.GetAtMs()
		}
	case aetherv1.JournalEntry_KIND_END, aetherv1.JournalEntry_KIND_RESULT, aetherv1.JournalEntry_KIND_ABANDON:
		delete(o.open, id)
		if e.GetResult() != nil && !e.GetResult().GetFailed() {
			delete(o.failed, id) // an abandoned step has succeeded after all
		}
		if step != nil && (e.GetResult().GetFailed() || e.GetKind() == aetherv1.JournalEntry_KIND_ABANDON) {
			step.FailedTries, step.DueAtMS = 0, 0
			o.failed[id] = step
		}
	case aetherv1.JournalEntry_KIND_RETRY:
		maps.Copy(o.open, o.failed)
		clear(o.failed)
	case aetherv1.JournalEntry_KIND_CUT:
		maps.DeleteFunc(o.open, func(_ string, step *openStep) bool { return step.position >= e.GetPosition() })
	}
}

func (o openSteps) list() (steps []UnfinishedStep) {
	for _, step := range o.open {
		steps = append(steps, step.UnfinishedStep)
	}
	slices.SortFunc(steps, func(a, b UnfinishedStep) int { return strings.Compare(a.Name, b.Name) })
	return steps[:min(len(steps), maxUnfinished)]
}
