package bucket

import (
	"testing"
	"time"
)

func TestBucketAllowsItsBurstAndThenItsRate(t *testing.T) {
	var b Bucket
	rate, now := Rate{PerSecond: 2, Burst: 5}, time.Now()
	want := func(after time.Duration, tokens int) {
		t.Helper()
		now = now.Add(after)
		taken := 0
		for taken < 100 && b.Take(rate, now) {
			taken++
		}
		if taken != tokens {
			t.Errorf("took %d tokens after %v, want %d", taken, after, tokens)
		}
	}
	want(0, 5)
	want(250*time.Millisecond, 0)
	want(250*time.Millisecond, 1)
	want(time.Hour, 5)
	want(-time.Minute, 0)
	want(time.Second, 2)
	b.Add(100)
	want(0, 5)
	b.Add(-4)
	if tokens := b.Tokens(rate, now); tokens != -4 {
		t.Errorf("%v tokens, want a debt of 4", tokens)
	}
	want(2*time.Second, 0)
	want(time.Second, 2)
}
