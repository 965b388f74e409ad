package loglimit

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestBurstIsFollowedByOneWarningInEachPeriod(t *testing.T) {
	t.Parallel()
	for burst, want := range map[int]string{0: "0s+0 10s+9 20s+9 ", 3: "0s+0 1s+0 2s+0 10s+7 20s+9 "} {
		var l Limiter
		var got strings.Builder
		for second := range int64(25) {
			leftOut, ok := l.Allow(Rate{Every: 10 * time.Second, Burst: burst}, time.Unix(second, 0))
			if ok {
				fmt.Fprintf(&got, "%ds+%d ", second, leftOut)
			}
		}
		if got.String() != want {
			t.Errorf("burst %d: logged %q, want %q", burst, &got, want)
		}
	}
}

func TestFloodOfKeysHidesNoWarningAndIsBounded(t *testing.T) {
	t.Parallel()
	var l Limiter
	expectOneWarning := func(key ...string) {
		t.Helper()
		_, first := l.Allow(Rate{Every: time.Hour}, time.Unix(0, 0), key...)
		_, second := l.Allow(Rate{Every: time.Hour}, time.Unix(0, 0), key...)
		if !first || second || len(l.byKey) > maxKeys {
			t.Fatalf("%q: allowed %v and then %v, with %d keys", key, first, second, len(l.byKey))
		}
	}
	for i := range 3 * maxKeys {
		expectOneWarning("noisy", fmt.Sprint(i))
	}
	expectOneWarning("ab", "c")
	expectOneWarning("a", "bc")
	l.Forget("a", "bc")
	expectOneWarning("a", "bc")
}
