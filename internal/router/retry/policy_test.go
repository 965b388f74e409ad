package retry

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestDefaultPolicyRetriesForAboutSixMinutes(t *testing.T) {
	t.Parallel()
	start := time.UnixMilli(0)
	now, r := start, store.Retry{}
	for {
		if Default.Fail(&r, Nack{}, now); Default.Exhausted(&r) {
			break
		}
		delay := time.UnixMilli(r.DueMS).Sub(now)
		if limit := min(200*time.Millisecond<<(r.Nacks-1), 30*time.Second); delay < limit*4/5 || delay > limit+time.Millisecond {
			t.Errorf("nack %d: delay %v", r.Nacks, delay)
		}
		now = now.Add(delay)
	}
	if total := now.Sub(start); r.Nacks != 20 || total < 5*time.Minute || total > 390*time.Second {
		t.Errorf("%d attempts in %v", r.Nacks, total)
	}
}

func TestRequestedDelayIsAtMostAnHour(t *testing.T) {
	t.Parallel()
	for after, want := range map[time.Duration]time.Duration{time.Minute: time.Minute, 48 * time.Hour: time.Hour} {
		var r store.Retry
		if Default.Fail(&r, Nack{After: after}, time.UnixMilli(0)); r.DueMS != want.Milliseconds()+1 {
			t.Errorf("%v: due at %d ms", after, r.DueMS)
		}
	}
}

func TestClientWithoutTheExtensionIsSuspectedAtTheSecondLossInOnePlace(t *testing.T) {
	t.Parallel()
	a, b, c := &store.Retry{Position: 1}, &store.Retry{Position: 2}, &store.Retry{Position: 3}
	lose := func(open ...*store.Retry) {
		Lose(open, Client{})
		for _, r := range open {
			Resolve(r, false)
		}
	}
	if lose(a, b); Suspect(a) || Suspect(b) {
		t.Fatal("one loss makes suspects")
	}
	if lose(a, b, c); !Suspect(a) || !Suspect(b) || !Suspect(c) || a.Crashes != 0 {
		t.Fatalf("after two losses: %+v %+v %+v", a, b, c)
	}
	if lose(b); b.Crashes != 1 {
		t.Errorf("a lone suspect: %+v", b)
	}
}

func TestInitialDelayAboveAnInheritedMaximumCounts(t *testing.T) {
	t.Parallel()
	if d := (Policy{InitialDelay: 2 * time.Minute}).Or(Default).backoff(3); d < 96*time.Second || d > 2*time.Minute {
		t.Errorf("the delay is %v", d)
	}
}
