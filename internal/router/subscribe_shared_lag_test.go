package router

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/filter"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// A declared topic may disconnect a slow listener. The others are not affected.
func TestDeclaredTopicEndsSlowReaders(t *testing.T) {
	t.Parallel()
	t.Run("in order", func(t *testing.T) { endsSlowReaders(t, nil, "capacity") })
	t.Run("in turns", func(t *testing.T) { endsSlowReaders(t, takes(t, fair("ga")), "capacity") })
	t.Run("in turns, by bytes", func(t *testing.T) { endsSlowReaders(t, takes(t, fair("ga")), "max_bytes") })
}

func TestADeclaredTopicKeepsTheDefaultRing(t *testing.T) {
	t.Parallel()
	to, err := address.AllAgents("w")
	if err != nil {
		t.Fatal(err)
	}
	w := setup(t, func(o *Options) {
		o.Topics = topology.NewTable([]topology.Topic{{Address: to, Settings: topology.Defaults()}})
	})
	const name = "ag::w::i::slow"
	slow := w.join(&acl.Principal{Kind: acl.Agent, Identity: name, Workspace: "w"}, name, delivery.Options{}, Reads{Shared: []string{"ga::w"}})
	from := w.agent("from", client(0))
	texts := make([]string, 300)
	for i := range texts {
		texts[i] = fmt.Sprint(i)
		from.send("ga::w", texts[i], "")
	}
	w.settled()
	slow.wants(texts...)
}

// endsSlowReaders declares one bound, which has room for four messages of ten.
func endsSlowReaders(t *testing.T, filters *filter.Set, bound string) {
	t.Helper()
	const size = 30 << 10
	s := topology.Defaults()
	s.OnLag = topology.Disconnect
	if bound == "capacity" {
		s.Ring = 4
	} else {
		s.Bytes = 4*size + size/2
	}
	to, err := address.AllAgents("w")
	if err != nil {
		t.Fatal(err)
	}
	w := setup(t, func(o *Options) {
		o.MaxPayload = size // the largest message always has room
		o.Topics = topology.NewTable([]topology.Topic{{Address: to, Settings: s, Given: map[string]bool{bound: true}}})
	})
	var mu sync.Mutex
	var ended []string
	join := func(spec string) *session {
		name := "ag::w::i::" + spec
		p := &acl.Principal{Kind: acl.Agent, Identity: name, Workspace: "w"}
		return w.join(p, name, delivery.Options{Lagged: func(topic string) {
			mu.Lock()
			defer mu.Unlock()
			ended = append(ended, spec+" "+topic)
		}}, Reads{Shared: []string{"ga::w"}, Filters: filters})
	}
	from := w.agent("from", client(0))
	_, quick := join("slow"), join("quick")
	for i := range 10 {
		text := strings.Repeat(fmt.Sprint(i), size)
		from.send("ga::w", text, "")
		quick.wants(text)
	}
	w.settled()
	mu.Lock()
	defer mu.Unlock()
	if fmt.Sprint(ended) != "[slow ga::w]" {
		t.Errorf("ended: %q", ended)
	}
}
