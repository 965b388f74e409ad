package embedded_test

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/streams/embedded"
)

func TestRetentionShrinksTheFile(t *testing.T) {
	t.Parallel()
	clock := newManualClock()
	b := setup(t, embedded.Options{Partitions: 1, MaxAge: time.Hour, Clock: clock})
	p := b.producer(0, "p")
	for id := range uint64(12) {
		p.append(id+1, strings.Repeat("x", 500_000))
	}
	bytes := func() (n int) {
		if err := b.file.Read().QueryRow("select page_count * page_size from pragma_page_count, pragma_page_size").Scan(&n); err != nil {
			t.Fatal(err)
		}
		return n
	}
	before := bytes()
	clock.advance(2 * time.Hour)
	trim(t, b)
	if after := bytes(); before < 6_000_000 || after > 500_000 {
		t.Errorf("the file went from %d to %d bytes", before, after)
	}
}
