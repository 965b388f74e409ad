//go:build integration

package rabbitmq

import (
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/streams"
)

func TestPickerReadsOnToNearEntries(t *testing.T) {
	t.Parallel()
	proxy, d := throughProxy(t)
	producer, confirms := openProducer(t, d, "a")
	for i := range 40 { // each in a chunk of its own
		send(t, producer, uint64(i+1), fmt.Sprint(i, strings.Repeat(" ", 32<<10)))
		confirms.wait(t, i+1)
	}
	_, log := openConsumer(t, d, streams.First())
	all, before := log.wait(t, 40), proxy.Accepted()
	env, err := d.connect(d.endpoints[0])
	if err != nil {
		t.Fatal(err)
	}
	p := &picker{part: d.parts[0], env: env}
	defer p.release()
	subscriptions := map[*subscription]bool{}
	for _, i := range []int{0, 1, 1, 3, 4, 5, 7, 8, 9, 10, 12, 13 /* far: */, 38, 39 /* back: */, 2} {
		if err := p.read(all[i].Offset); err != nil || string(p.entry.Data) != string(all[i].Data) {
			t.Fatalf("entry %d: got offset %d, %v", i, p.entry.Offset, err)
		}
		subscriptions[p.last] = true
	}
	if logins := proxy.Accepted() - before; len(subscriptions) != 3 || logins > 3 {
		t.Errorf("%d subscriptions and %d logins, want 3 of each", len(subscriptions), logins)
	}
	proxy.Cut()
	if err := p.read(all[3].Offset); err == nil {
		t.Error("a read on a lost connection has no error")
	}
}
