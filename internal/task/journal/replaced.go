package journal

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/journalid"
)

// A journal with more divergences, or more begins of steps and children, replaces no clean-up.
const maxCuts, maxBegins = 100, 20_000

// effect is a step or a child in a journal.
type effect struct {
	position  uint32
	keyed     bool
	cleanupID string // empty unless it is a clean-up
	// droppedBy is the divergence since which no run has begun it, or nil.
	droppedBy *divergence
}

// divergence has the effects of the order before a CUT.
type divergence struct{ order []*effect }

// history follows the effects of a call through its divergences.
type history struct {
	byID         map[string]*effect
	order        []*effect
	cuts, begins int
	// cleanups has the address of each clean-up of the call, by its id.
	cleanups map[string]string
}

// IsReplaced reports whether new code has ordered another clean-up in the place of one. cleanups has the
// address of each clean-up of the ended parent, by its id.
func IsReplaced(ctx context.Context, journals store.CallJournals, parentID, cleanupID string, cleanups map[string]string) (bool, error) {
	h := &history{byID: map[string]*effect{}, cleanups: cleanups}
	err := EachEntry(ctx, journals, parentID, h.add)
	if err != nil || h.isTooLong() {
		return false, err
	}
	for _, e := range h.byID {
		if e.cleanupID == cleanupID && e.droppedBy != nil {
			return slices.Contains(h.replaced(e.droppedBy, cleanups[cleanupID]), e), nil
		}
	}
	return false, nil
}

func (h *history) isTooLong() bool { return h.cuts > maxCuts || h.begins > maxBegins }

func (h *history) add(entry *aetherv1.JournalEntry) {
	id := entry.GetId()
	isChild := journalid.IsChild(id)
	switch {
	case h.isTooLong():
	case isCut(entry):
		h.cuts++
		cut := &divergence{order: slices.Clone(h.order)}
		for _, e := range h.truncate(entry.GetPosition()) {
			e.droppedBy = cut
		}
	case entry.GetKind() == aetherv1.JournalEntry_KIND_BEGIN && (isChild || journalid.IsStep(id)):
		h.begins++
		h.truncate(entry.GetPosition()) // a RETRY may have shortened the order
		if h.byID[id] == nil {
			h.byID[id] = &effect{keyed: journalid.IsKeyedChild(id)}
		}
		e := h.byID[id]
		e.position, e.droppedBy = entry.GetPosition(), nil
		h.order = append(h.order, e)
	case isChild && h.byID[id] != nil && h.cleanups[string(entry.GetResult().GetData())] != "":
		h.byID[id].cleanupID = string(entry.GetResult().GetData())
	}
}

// truncate removes the effects from a position on, and returns them.
func (h *history) truncate(position uint32) (removed []*effect) {
	kept := len(h.order)
	for kept > 0 && h.order[kept-1].position >= position {
		kept--
	}
	h.order, removed = h.order[:kept], h.order[kept:]
	return removed
}

// replaced returns clean-ups for an address that a divergence has dropped: one for each that is new since then.
func (h *history) replaced(cut *divergence, address string) (replaced []*effect) {
	added := 0
	for _, e := range h.order {
		if h.cleanups[e.cleanupID] == address && !slices.Contains(cut.order, e) {
			added++
		}
	}
	for i, e := range cut.order {
		isCandidate := h.cleanups[e.cleanupID] == address && e.droppedBy == cut && !e.keyed
		if isCandidate && len(replaced) < added && cut.keepsWorkAround(i) {
			replaced = append(replaced, e)
		}
	}
	return replaced
}

// keepsWorkAround reports whether the new code has begun the step or child on each side of a clean-up.
// Otherwise it does other work, and only the old clean-up undoes the old work.
func (d *divergence) keepsWorkAround(cleanup int) bool {
	for _, direction := range []int{-1, 1} {
		for i := cleanup; 0 <= i && i < len(d.order); i += direction {
			e := d.order[i]
			if e.cleanupID != "" {
				continue
			}
			if e.droppedBy != nil {
				return false
			}
			break
		}
	}
	return true
}
