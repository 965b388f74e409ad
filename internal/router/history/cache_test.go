package history

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/streams"
)

func TestPaddingKeepsItsContentAndEvictsNoMessage(t *testing.T) {
	t.Parallel()
	c := Cache{Limit: 300}
	c.Add(streams.Entry{Offset: 0, Data: []byte("message")})
	first, second := strings.Repeat("a", 100), strings.Repeat("b", 100)
	want := []string{"message", first, first, first, second, second}
	for i, data := range want[1:] {
		c.AddPadding(streams.Entry{Offset: uint64(i + 1), Data: []byte(data)})
	}
	for offset, data := range want {
		if e, found := c.entry(uint64(offset)); !found || string(e.Data) != data {
			t.Errorf("the entry at %d is %q, want %q", offset, e.Data, data)
		}
	}
}
