package taskevent

import (
	"maps"
	"slices"
	"strconv"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// maxSubscriptions bounds the subscriptions of a session; further ones take turns (displace.go). The first one
	// to each linked call does not count, or parents could take all that their children need. The limit of
	// open tasks bounds those.
	maxSubscriptions = 1024
	maxID            = 128
	// maxFresh is how many events of different writes a subscription keeps in memory.
	maxFresh = 8
)

// Sink takes the batches of a session. Its methods must not block.
type Sink interface {
	// Ready reports whether the sink has room for a batch. While it has none, the
	// events stay in the store.
	Ready() bool
	Send(*aetherv1.TaskEventBatch)
}

// subscription is a cursor into the events of a task.
type subscription struct {
	session string
	request *aetherv1.SubscribeTaskEvents
	sink    Sink
	allowed func(*store.Task) bool
	live    *liveReader // nil unless it is live; only the serving goroutine uses its fields

	// Only the serving goroutine uses these.
	last store.TaskEvent // the event at the cursor; only its Seq and perhaps At if it was not read
	sent uint64          // bytes
	// crowded reports that the next event does not fit into a page with the one at the cursor.
	crowded bool

	// hub.mu guards these.
	queued  bool              // it is in hub.queue
	stale   bool              // the store may have events beyond fresh
	fresh   []store.TaskEvent // consecutive events that have just been stored
	pieces  pieceQueue
	failure *wireerr.Error // ends the subscription
	idle    bool           // it was not served since the last poll
	removed bool
	// doubtful means that the next read verifies the cursor, and repairing that this has failed; see lost.go.
	doubtful, repairing bool
	polledRev           int64 // the task's revision at the last poll
	// reason is why the call is queued. newReason reports that the subscriber does not have it yet.
	reason    QueueReason
	newReason bool
	parent    string // see [Service.Await]
	exempt    bool   // it counts in hub.exempt
	began     time.Time
	displaced bool // it is about to end with END_LIMIT
}

// hub holds the subscriptions of a gateway. Its lock is a leaf.
type hub struct {
	mu       sync.Mutex
	sessions index[string, *subscription]   // by session and subscription id
	tasks    index[*subscription, struct{}] // by task id
	exempt   map[string]int                 // by session: the subscriptions that maxSubscriptions does not count
	expected map[string]*expected           // by task id
	queue    []*subscription                // to be served; each at most once
	work     chan struct{}                  // signals that queue is not empty
}

func (h *hub) init() {
	h.expected, h.work = map[string]*expected{}, make(chan struct{}, 1)
	h.exempt = map[string]int{}
}

// Subscribe streams a task's events to a sink. last is an event from [Service.Last].
// allowed reports whether the session may still read the task; the poll calls it. parent is as
// for [Service.Await], or empty.
func (s *Service) Subscribe(session, parent string, r *aetherv1.SubscribeTaskEvents, last store.TaskEvent, sink Sink, allowed func(*store.Task) bool) *wireerr.Error {
	after, atMS := startOf(r), startTimeOf(r)
	if after > uint64(last.Seq) && (atMS == 0 || after > uint64(last.Seq)+maxFilled) {
		return wireerr.New(wireerr.OutOfRange, "after_seq is %d, but the task's last event is %d", after, last.Seq).
			With("last_seq", strconv.FormatInt(last.Seq, 10))
	}
	start := store.TaskEvent{Seq: int64(after)}
	if atMS != 0 {
		start.At = time.UnixMilli(atMS)
	}
	x, h := &subscription{session: session, parent: parent, request: r, sink: sink, allowed: allowed, last: start}, &s.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	err := h.add(x, hasNews(r, &last))
	if err == nil {
		h.wake(x)
	}
	return err
}

// add validates and registers a subscription. With news, it may displace another. The caller holds h.mu.
func (h *hub) add(x *subscription, news bool) *wireerr.Error {
	session, r := x.session, x.request
	id := r.GetSubscriptionId()
	_, known := aetherv1.SubscribeTaskEvents_Until_name[int32(r.GetUntil())]
	switch own := h.sessions[session]; {
	case id == "" || len(id) > maxID:
		return wireerr.New(wireerr.InvalidArgument, "subscription_id must have 1 to %d bytes", maxID)
	case !known:
		return wireerr.New(wireerr.InvalidArgument, "until %d is unknown", r.GetUntil())
	case own[id] != nil:
		return wireerr.New(wireerr.InvalidArgument, "a subscription with that id already exists")
	case len(own)-h.exempt[session] >= maxSubscriptions && !h.mayExempt(x):
		madeRoom := news && h.displaceOldest(session)
		if !madeRoom {
			return wireerr.New(wireerr.RateLimited, "a session may have %d subscriptions to task events", maxSubscriptions).After(pollEvery)
		}
	}
	x.live, x.began = newLiveReader(r), time.Now()
	h.tryExempt(x)
	h.sessions.put(session, id, x)
	h.tasks.put(r.GetTaskId(), x, struct{}{})
	return nil
}

// Unsubscribe ends a subscription, if it exists.
func (s *Service) Unsubscribe(session, id string) {
	h := &s.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	if x := h.sessions[session][id]; x != nil {
		h.remove(x)
	}
}

// Forget ends the subscriptions and followers of a session.
func (s *Service) Forget(session string) {
	s.followers.remove(session, func(*follower) bool { return true })
	h := &s.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, x := range h.sessions[session] {
		h.remove(x)
	}
}

// wake makes this gateway's subscribers of a task read the store. It does not block.
func (s *Service) wake(id string) {
	h := &s.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.expected, id)
	for x := range h.tasks[id] {
		h.wake(x)
	}
}

// offer passes a stored batch to the task's subscribers, which saves them a read. t is the task after
// it, or nil.
func (h *hub) offer(t *store.Task, events []store.TaskEvent) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.collect(t, events)
	for x := range h.tasks[events[0].TaskID] {
		switch n := len(x.fresh); {
		case x.stale, n > 0 && (n+len(events) > maxFresh || x.fresh[n-1].Seq+1 != events[0].Seq):
			h.wake(x)
		case n > 0:
			x.fresh = slices.Concat(x.fresh, events)
		default:
			x.fresh = events
			h.enqueue(x)
		}
	}
}

// wake makes a subscription verify its cursor and read the store. The caller holds h.mu, as it does for
// readOn, enqueue and remove.
func (h *hub) wake(x *subscription) {
	x.doubtful = true
	h.readOn(x)
}

// readOn makes a subscription read the store.
func (h *hub) readOn(x *subscription) {
	x.stale, x.fresh = true, nil
	h.enqueue(x)
}

func (h *hub) enqueue(x *subscription) {
	if x.queued || x.removed {
		return
	}
	x.queued = true
	h.queue = append(h.queue, x)
	select {
	case h.work <- struct{}{}:
	default:
	}
}

func (h *hub) remove(x *subscription) {
	if x.removed {
		return
	}
	x.removed = true
	if x.exempt {
		h.exempt[x.session]--
		if h.exempt[x.session] == 0 {
			delete(h.exempt, x.session)
		}
	}
	h.tasks.remove(x.request.GetTaskId(), x)
	h.sessions.remove(x.session, x.request.GetSubscriptionId())
}

// subscribers returns a snapshot of the subscriptions, by task.
func (h *hub) subscribers() map[string][]*subscription {
	h.mu.Lock()
	defer h.mu.Unlock()
	all := make(map[string][]*subscription, len(h.tasks))
	for id, subs := range h.tasks {
		all[id] = slices.Collect(maps.Keys(subs))
	}
	return all
}
