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
	var queued []*store.Task
	for ids := range slices.Chunk(slices.Compact(tasks), pollPage) {
		calls, err := s.pollTasks(ids, all)
		if err != nil {
			s.warn("reading subscribed tasks failed; retrying", err)
			return
		}
		queued = append(queued, calls...)
	}
	s.explainQueues(queued, all)
}

// pollTasks is poll for some tasks. It returns the calls whose readers need a [QueueReason].
func (s *Service) pollTasks(ids []string, all map[string][]*subscription) (queued []*store.Task, err error) {
	ctx, cancel := context.WithTimeout(s.ctx, storeTimeout)
	defer cancel()
	tasks, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: ids}, store.TaskPage{}, len(ids))
	if err != nil {
		return nil, err
	}
	slices.SortFunc(tasks, func(a, b store.Task) int { return a.ChangedAt.Compare(b.ChangedAt) })
	visible := map[*subscription]int64{} // the revision of its task
	found := make(map[string]bool, len(tasks))
	for i := range tasks {
		found[tasks[i].ID] = true
		if s.needsReason(&tasks[i], all[tasks[i].ID]) {
			queued = append(queued, &tasks[i])
		}
		s.followers.catchUpProgress(&tasks[i], s.o.Now())
		s.followers.catchUp(&tasks[i])
		for _, x := range all[tasks[i].ID] {
			if x.allowed(&tasks[i]) {
				visible[x] = tasks[i].Rev
			}
		}
	}
	for _, id := range ids {
		if found[id] {
			continue
		}
		if err := s.o.OnMissing(ctx, id); err != nil {
			return nil, err
		}
	}
	s.hub.mu.Lock()
	defer s.hub.mu.Unlock()
	for _, id := range ids {
		for _, x := range all[id] {
			switch rev, ok := visible[x]; {
			case !ok:
				s.hub.fail(x, wireerr.New(wireerr.NotFound, "there is no such task"))
			case x.idle && x.polledRev == rev:
				s.hub.readOn(x)
			case x.idle:
				x.polledRev = rev
				s.hub.wake(x)
			}
			x.idle = true
			if x.reason.Turn != 0 && !slices.ContainsFunc(queued, func(t *store.Task) bool { return t.ID == id }) {
				x.reason, x.newReason = QueueReason{}, false // so that the reader learns of the next wait for room
			}
		}
	}
	return queued, nil
}

// fail ends a subscription with an error. The caller holds h.mu.
func (h *hub) fail(x *subscription, err *wireerr.Error) {
	x.failure = err
	h.wake(x)
}
