package router

import (
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/delivery"
)

// One of a thousand listeners stops. The others lose nothing, and it learns exactly what it has
// missed.
func TestStoppedReader(t *testing.T) {
	t.Parallel()
	const readers, messages, together = 1000, 200, 10
	w := setup(t, func(o *Options) { o.Shared.RingBytes = 8 << 10 })
	from := w.agent("from", client(0))
	all := make([]*session, readers)
	for i := range all {
		name := fmt.Sprint("ag::w::i::", i)
		all[i] = w.join(&acl.Principal{Kind: acl.Agent, Identity: name, Workspace: "w"}, name, delivery.Options{}, Reads{Shared: []string{"ga::w"}})
	}
	got, lost := make([]int, readers), make([]uint64, readers)
	take := func(i int) {
		for s := all[i]; s.box.Take(&s.batch); s.box.Written(&s.batch, 0) {
			for _, g := range s.batch.Gaps {
				lost[i] += g.Dropped
			}
			got[i] += len(s.batch.Frames)
		}
	}
	text := strings.Repeat("x", 100)
	for range messages / together {
		for range together {
			from.send("ga::w", text, "")
		}
		w.settled()
		for i := range all[1:] {
			take(i + 1)
		}
	}
	take(0)
	if lost[0] == 0 || lost[0]+uint64(got[0]) != messages {
		t.Errorf("the stopped reader got %d and gaps of %d, of %d messages", got[0], lost[0], messages)
	}
	for i := range all[1:] {
		if got[i+1] != messages || lost[i+1] != 0 {
			t.Fatalf("reader %d got %d and lost %d, of %d", i+1, got[i+1], lost[i+1], messages)
		}
	}
}
