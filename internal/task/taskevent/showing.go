package taskevent

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// Showing is the latest wait at a question of an ordered journal.
type Showing struct {
	// Event is its status.
	Event store.TaskEvent
	Wait  *store.Wait
	// Closed reports that the question has a reply, or has expired.
	Closed bool
}

// TakesReply reports whether the question is still open in an attempt.
func (q *Showing) TakesReply(attempt int32, now time.Time) bool {
	return !q.Closed && q.Event.Attempt == attempt && (q.Wait.TimeoutMS == 0 || now.UnixMilli() < q.Wait.TimeoutMS)
}

// LastShowing returns a call's last question. It returns nil unless that has a [store.Wait.Showing].
func (s *Service) LastShowing(ctx context.Context, id string) (*Showing, error) {
	transitions, err := s.o.Store.LastTransitions(ctx, id)
	i := slices.IndexFunc(transitions, func(e store.TaskEvent) bool { return e.Name == string(store.TaskWaitingInput) })
	if err != nil || i < 0 {
		return nil, err
	}
	q, j := &Showing{}, &Journal{}
	err = s.each(ctx, id, transitions[i].Seq-1, func(e *store.TaskEvent) bool {
		if e.Seq == transitions[i].Seq {
			q.Event, q.Wait = *e, e.Wait()
		}
		if !isOutput(e) {
			j.take(e)
		}
		q.Closed = q.Wait == nil || j.Closing(q.Wait.Showing) != nil
		return !q.Closed
	})
	if err != nil || q.Wait == nil || q.Wait.Showing == "" {
		return nil, err
	}
	return q, nil
}

// Closing returns the reply to the question with a [store.Wait.Showing], or the status at which it
// expired. It returns nil for an open question.
func (j *Journal) Closing(showing string) *store.TaskEvent {
	for _, w := range slices.Backward(j.Waits) {
		if showing != "" && w.showing == showing {
			return w.closing
		}
	}
	return nil
}

// MissedReply returns the reply to the last question other than the current one, with that question's
// [store.Wait.Showing], if the reply came while the call was awake. A turn reads replies only at its start,
// and shows at most one new question, so the next turn cannot lack an older reply.
func (j *Journal) MissedReply(current string) (reply *store.TaskEvent, showing string) {
	for _, w := range slices.Backward(j.Waits) {
		if w.showing == "" || w.showing == current {
			continue
		}
		if w.Reply != nil && w.Reply.Detail.Standing {
			return w.Reply, w.showing
		}
		break
	}
	return nil, ""
}
