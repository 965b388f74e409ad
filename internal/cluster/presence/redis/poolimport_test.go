//go:build integration

package redis

import (
	"reflect"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

func TestOldPoolIsParsed(t *testing.T) {
	t.Parallel()
	state := map[string]string{"floor": "2048", "left": "3072", "back": "9007199254740991", "resets": "0"}
	got, err := parseOldPool("tb::w::i", state, map[string]string{"1024": "2:boot", "1025": "0:"})
	want := presence.OldPool{Address: "tb::w::i", Floor: 2048, SkipFrom: 3072, SkipTo: -1, Open: map[uint64]int{1024: 2, 1025: 0}}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, %v", got, err)
	}
	if _, err := parseOldPool("tb::w::i", map[string]string{"floor": "x"}, nil); err == nil {
		t.Error("a malformed floor is accepted")
	}
}
