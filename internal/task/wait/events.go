package wait

import (
	"cmp"
	"context"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

// EventsOf returns the rows that an operation adds to a task, which it takes as it
// was before the transition.
func (s *Service) EventsOf(ctx context.Context, in *machine.Operation, t *store.Task) ([]store.TaskEvent, error) {
	op := in.Request
	w := taskevent.Write{Events: op.GetEvents(), Selection: in.Selection, Standing: in.Questions.Standing != nil}
	switch kind := op.GetOp(); {
	case len(w.Events) == 0:
		// A client can repeat only these without limit, and each adds a status event.
		releases := kind == aetherv1.TaskOperation_OP_TYPE_REJECT && t.Replay.Required && t.State == store.TaskRunning
		if kind != aetherv1.TaskOperation_OP_TYPE_RETRY && kind != aetherv1.TaskOperation_OP_TYPE_PAUSE && kind != aetherv1.TaskOperation_OP_TYPE_WAIT_FOR && !releases {
			return nil, nil
		}
		if kind == aetherv1.TaskOperation_OP_TYPE_WAIT_FOR { // the quota cuts any reason but a question
			w.Transition = proto.Size(op.GetWaitSpec()) + min(len(op.GetReason()), diagnostic.MaxReason)
			if in.Wait.Child != nil {
				w.Transition += len(in.Text) + proto.Size(machine.WireQuestion(in.Wait.Question))
			}
		}
	case kind != aetherv1.TaskOperation_OP_TYPE_RESUME:
		w.Turn, w.Offset = op.GetTurn(), op.GetOffset()
		if w.Offset == 0 {
			s.o.Stats.NoteFirstOutput(t, s.o.Now())
		}
	default:
		w.By, w.Operation, w.Interjected = cmp.Or(in.Approver, in.By.Author()), in.Digest(), in.Interjected
	}
	if w.Interjected { // a follow-up, unlike a reply
		if err := s.o.Cascades.CheckDailyBudget(ctx, t); err != nil {
			return nil, err
		}
	}
	if err := s.o.Access.AttachFiles(ctx, in.By, t, store.FileOfCall, w.Events...); err != nil {
		return nil, err
	}
	return s.o.Events.Prepare(ctx, t, w)
}
