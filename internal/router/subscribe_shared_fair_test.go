package router

import (
	"fmt"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// fair returns a filter that asks for fair queuing.
func fair(kind string) *aetherv1.TopicFilter {
	return &aetherv1.TopicFilter{TopicPrefix: kind, Fair: true}
}

// One sender floods, and ten send little. A slow listener with fair queuing gets all messages of
// the ten, and an exact count of its loss. A listener without it gets them in order.
func TestFairSubscription(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.Shared.RouteBytes, o.MaxPayload = 64<<10, 2000 })
	slow, plain := w.listener("slow", fair("ga")), w.listener("plain")
	noisy := w.agent("noisy", client(0))
	var quiet []*session
	for i := range 10 {
		quiet = append(quiet, w.agent(fmt.Sprint("quiet", i), client(0)))
	}
	text := strings.Repeat("x", 1000)
	got, lost := map[string]int{}, uint64(0)
	for range 30 {
		for range 90 {
			noisy.sendSubject("ga::w", "", text)
		}
		for _, q := range quiet {
			q.sendSubject("ga::w", "", text[:100])
		}
		w.settled()
		if slow.pump() { // slower than they arrive
			for _, g := range slow.batch.Gaps {
				lost += g.Dropped
			}
			for _, m := range slow.queue {
				got[m.GetMsg().GetSourceTopic()]++
			}
			slow.queue = nil
		}
	}
	for slow.pump() {
		for _, g := range slow.batch.Gaps {
			lost += g.Dropped
		}
		for _, m := range slow.queue {
			got[m.GetMsg().GetSourceTopic()]++
		}
		slow.queue = nil
	}
	for _, q := range quiet {
		if got[q.name] != 30 {
			t.Errorf("%d messages of %s arrived", got[q.name], q.name)
		}
	}
	if n := got[noisy.name]; n == 0 || lost == 0 || n+int(lost) != 2700 {
		t.Errorf("%d of 2700 messages of the flooding sender arrived, %d were lost", n, lost)
	}
	if w.r.hub.FairQueues().Bytes.Load() != 0 || w.r.hub.FairQueues().Principals.Load() != 0 || w.r.hub.FairQueues().Evicted[2].Load() != lost {
		t.Errorf("the counters say %d bytes, %d principals, %d evicted", w.r.hub.FairQueues().Bytes.Load(), w.r.hub.FairQueues().Principals.Load(), w.r.hub.FairQueues().Evicted[2].Load())
	}
	n := 0
	for plain.pump() {
	}
	for _, m := range plain.queue {
		if m.GetMsg() != nil {
			n++
		}
	}
	if n == 0 {
		t.Error("a subscriber without filters got no message")
	}
}

// Queued messages arrive once, and before new ones.
func TestFilterChangeKeepsQueuedMessages(t *testing.T) {
	t.Parallel()
	w := setup(t)
	from := w.agent("from", client(0))
	l := w.listener("l")
	for i, f := range []*aetherv1.TopicFilter{nil, fair("ga"), only("ga", "a.#"), fair("ga"), only("ga", "a.#", "b"), nil} {
		if f != nil {
			l.sub.Filter(takes(t, f))
		} else {
			l.sub.Filter(nil)
		}
		from.sendSubject("ga::w", "a.b", fmt.Sprint(i))
		w.settled()
	}
	l.wants("0", "1", "2", "3", "4", "5")
	l.wantsNothing()
}

// Filters beyond the classes of a ring are matched one by one, with the same
// result.
func TestMoreFiltersThanClasses(t *testing.T) {
	t.Parallel()
	const classes = 64 // of a ring
	w := setup(t)
	from := w.agent("from", client(0))
	var list []*session
	for i := range classes + 10 {
		list = append(list, w.listener(fmt.Sprint(i), only("ga", fmt.Sprint("s.", i), "all.#")))
	}
	from.sendSubject("ga::w", "s.3", "three")
	from.sendSubject("ga::w", fmt.Sprint("s.", classes+5), "beyond")
	from.sendSubject("ga::w", "all.x", "all")
	w.settled()
	for i, l := range list {
		switch i {
		case 3:
			l.wants("three", "all")
		case classes + 5:
			l.wants("beyond", "all")
		default:
			l.wants("all")
		}
		l.wantsNothing()
	}
}
