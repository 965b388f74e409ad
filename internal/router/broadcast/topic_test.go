package broadcast

import (
	"fmt"
	"slices"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/filter"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func newTopic(name string) *Topic {
	return New(Options{Workspaces: workspace.New(workspace.Options{})}).NewTopic(name)
}

func set(t *testing.T, fair bool, subjects ...string) *filter.Set {
	t.Helper()
	f, err := filter.Parse([]*aetherv1.TopicFilter{{TopicPrefix: "ga", Subjects: subjects, Fair: fair}})
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func join(topic *Topic, identity string, f *filter.Set) *Listener {
	l := NewListener(topic.name, delivery.NewMailbox(delivery.Options{}), identity, false, f)
	topic.Join(l)
	return l
}

func wantEmpty(t *testing.T, a *audience) {
	t.Helper()
	for _, subject := range []string{"a.x", "b", "s.1", "all.x"} {
		if a.classes.Match([]byte(subject)).Mask() != 0 {
			t.Errorf("a pattern still matches %s", subject)
		}
	}
	if a.unfiltered != 0 || a.unclassed != 0 || len(a.fair) != 0 || slices.ContainsFunc(a.sets, func(s filterSet) bool { return s.readers > 0 }) {
		t.Errorf("left: %+v", a)
	}
}

func TestListenersBeyondTheClassesLeaveNothingBehind(t *testing.T) {
	t.Parallel()
	topic := newTopic("ga::w")
	var list []*Listener
	for i := range maxFilterSets + 10 {
		list = append(list, join(topic, fmt.Sprint(i), set(t, false, fmt.Sprint("s.", i), "all.#")))
	}
	if a := &topic.audience; len(a.sets) != maxFilterSets || a.unclassed != 10 {
		t.Errorf("%d classes, %d listeners without one", len(a.sets), a.unclassed)
	}
	for i, l := range list {
		if empty := topic.Leave(l); empty != (i == len(list)-1) {
			t.Errorf("empty is %v after %d listeners have left", empty, i+1)
		}
	}
	wantEmpty(t, &topic.audience)
}

func TestFilterChangesLeaveNothingBehind(t *testing.T) {
	t.Parallel()
	topic := newTopic("ga::w")
	l := join(topic, "l", nil)
	for _, f := range []*filter.Set{set(t, true), set(t, false, "a.#"), set(t, true), set(t, false, "a.#", "b"), nil} {
		topic.SetFilter(l, f)
	}
	topic.Leave(l)
	wantEmpty(t, &topic.audience)
}

func TestMetricsAreAlwaysQueuedFairly(t *testing.T) {
	t.Parallel()
	topic := newTopic(address.MetricReceiver().String())
	topic.SetFilter(join(topic, "mb::1", nil), nil)
	if a := &topic.audience; len(a.fair) != 1 || a.unfiltered != 0 {
		t.Errorf("got %+v", a)
	}
}
