package dispatch

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestUnstoredCallsCountAsLoad(t *testing.T) {
	var all routes
	all.init()
	r, load := all.of(store.Pool{}), map[string]int{}
	for range 6 {
		gateway, _ := r.place(func() []candidate { return []candidate{{gateway: "a"}, {gateway: "b"}} })
		load[gateway]++
	}
	if load["a"] != 3 || load["b"] != 3 {
		t.Error("the load is", load)
	}
}
