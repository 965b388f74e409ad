package journal

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

var endingOperations = []aetherv1.TaskOperation_OpType{
	aetherv1.TaskOperation_OP_TYPE_COMPLETE, aetherv1.TaskOperation_OP_TYPE_FAIL,
	aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, aetherv1.TaskOperation_OP_TYPE_REJECT,
}

func checkEnd(r *aetherv1.WriteJournal) error {
	switch op := r.GetEnd(); {
	case !slices.Contains(endingOperations, op.GetOp()):
		return invalid("end must be a COMPLETE, FAIL, WAIT_FOR or REJECT")
	case r.GetTurn() == 0 || op.GetTurn() != r.GetTurn() || op.GetTaskId() != r.GetTaskId():
		return invalid("end must name the task and the turn of the write")
	case op.GetOperationId() == "":
		return invalid("end needs an operation_id")
	case r.GetMore() || r.GetPart() > 0:
		return invalid("a write with end has one part")
	}
	return nil
}

// end stores a record in the transaction of the operation that ends its turn.
func (s *Service) end(ctx context.Context, turn Turn, r *aetherv1.WriteJournal, change *aetherv1.JournalChange) error {
	if len(change.GetSteps())+len(change.GetState())+len(change.GetEvents()) > 0 {
		return invalid("a change with end has only a record and showing")
	}
	call, err := turn.Call(ctx, false)
	if call != nil && turn.EndedBy(call, r.GetEnd()) {
		return nil
	}
	if err != nil {
		return err
	}
	last, err := s.predecessor(ctx, turn, r)
	if err != nil {
		return err
	}
	if last == nil {
		return turn.End(ctx, r.GetEnd(), nil)
	}
	w, err := s.build(ctx, turn, call, r, change)
	if err != nil {
		return err
	}
	if err := checkLimits(last, w); err != nil {
		return err
	}
	if err := turn.End(ctx, r.GetEnd(), &w.Record); err != nil {
		return err
	}
	s.stored(w)
	return nil
}
