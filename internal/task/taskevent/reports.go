package taskevent

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// A report of tokens counts when it is first stored, and a reset does not take that back. So a report that
// returns after a reset must not count again.

// report identifies the equal reports of one step, or of the handler itself.
type report struct{ step, data string }

func reportOf(e *store.TaskEvent) report { return report{e.Detail.Step, string(e.Data)} }

// reports has the number of times that each report has counted.
type reports map[report]int

func (r *reports) add(e *store.TaskEvent) {
	if *r == nil {
		*r = reports{}
	}
	(*r)[reportOf(e)]++
}

// claim matches an event with an equal report that has counted. It returns false if none is left.
func (r reports) claim(e *store.TaskEvent) bool {
	key := reportOf(e)
	if r[key] == 0 {
		return false
	}
	r[key]--
	return true
}

// markReplayed marks the reports that a new attempt makes again while it replays its steps. A report inside
// a step needs no mark, because a finished step does not run again.
func (s *Service) markReplayed(ctx context.Context, t *store.Task, rows []store.TaskEvent) error {
	outsideSteps := func(e store.TaskEvent) bool { return e.IsReport() && e.Detail.Step == "" }
	if t.Attempt == 1 || t.Replay.Steps == 0 || !slices.ContainsFunc(rows, outsideSteps) {
		return nil
	}
	j, err := s.Journal(ctx, t.ID)
	if err != nil {
		return err
	}
	for _, kept := range j.Output {
		if outsideSteps(kept) {
			j.counted.claim(&kept)
		}
	}
	for i := range rows {
		if outsideSteps(rows[i]) {
			rows[i].Detail.Replayed = j.counted.claim(&rows[i])
		}
	}
	return nil
}
