package taskevent

import (
	"context"
	"maps"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// pollPage is the number of tasks that one statement of the poll reads.
const pollPage = 200

// poll reads all subscribed and followed tasks, and so replaces lost notices. It authorises the
// subscriptions again, and makes those that were idle since the last poll read their events.
func (s *Service) poll() {
	s.tails.evict()
	s.hub.mu.Lock()
	clear(s.hub.expected)
	s.hub.mu.Unlock()
	all := s.hub.subscribers()
	tasks := slices.AppendSeq(s.followers.followed(), maps.Keys(all))
	slices.Sort(tasks)
	for ids := range slices.Chunk(slices.Compact(tasks), pollPage) {
		if err := s.pollTasks(ids, all); err != nil {
			s.warn("reading subscribed tasks failed; retrying", err)
			return
		}
	}
}

// pollTasks is poll for some tasks.
func (s *Service) pollTasks(ids []string, all map[string][]*subscription) error {
	ctx, cancel := context.WithTimeout(s.ctx, storeTimeout)
	defer cancel()
	tasks, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: ids}, store.TaskPage{}, len(ids))
	if err != nil {
		return err
	}
	slices.SortFunc(tasks, func(a, b store.Task) int { return a.ChangedAt.Compare(b.ChangedAt) })
	visible := map[*subscription]int64{} // the ChangedAt of its task
	for i := range tasks {
		s.followers.catchUp(&tasks[i])
		for _, x := range all[tasks[i].ID] {
			if x.allowed(&tasks[i]) {
				visible[x] = tasks[i].ChangedAt.UnixMilli()
			}
		}
	}
	var idle []*subscription
	s.hub.mu.Lock()
	for _, id := range ids {
		for _, x := range all[id] {
			if _, ok := visible[x]; !ok {
				s.hub.fail(x, wireerr.New(wireerr.NotFound, "there is no such task"))
			} else if x.idle {
				s.hub.wake(x)
				idle = append(idle, x)
			}
			x.idle = true
		}
	}
	s.hub.mu.Unlock()
	for _, x := range idle {
		if ctx.Err() == nil && x.checked.Load() != visible[x] && s.checkCursor(ctx, x) {
			x.checked.Store(visible[x])
		}
	}
	return nil
}

// cursor identifies the last event that a subscription has passed.
type cursor struct {
	seq    int64
	status string // empty for other kinds of event
}

func cursorAt(e *store.TaskEvent) *cursor {
	if e.Kind != store.EventStatus {
		return &cursor{seq: e.Seq}
	}
	return &cursor{e.Seq, e.Name}
}

// checkCursor ends a subscription that has read events which a restore of the database has removed.
// It would otherwise miss the task's end. It reports false if the store failed.
func (s *Service) checkCursor(ctx context.Context, x *subscription) bool {
	at := x.cursor.Load()
	last, err := s.Last(ctx, x.request.GetTaskId())
	if err == nil && at.seq >= last.Seq && *at != *cursorAt(&last) {
		s.hub.mu.Lock()
		defer s.hub.mu.Unlock()
		s.hub.fail(x, wireerr.New(wireerr.OutOfRange, "the database has lost event %d; read the task's events from the start", at.seq))
	}
	return err == nil
}

// fail ends a subscription with an error. The caller holds h.mu.
func (h *hub) fail(x *subscription, err *wireerr.Error) {
	x.failure = err
	h.wake(x)
}
