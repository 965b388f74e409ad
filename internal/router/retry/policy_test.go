package retry_test

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestDefaultPolicyRetriesForAboutSixMinutes(t *testing.T) {
	t.Parallel()
	start := time.UnixMilli(0)
	now, r := start, store.Retry{}
	for range 19 {
		retry.Default.Fail(&r, retry.Nack{}, now)
		want(t, "exhausted", retry.Default.Exhausted(&r), false)
		delay := time.UnixMilli(r.DueMS).Sub(now)
		if limit := min(200*time.Millisecond<<(r.Nacks-1), 30*time.Second); delay < limit*4/5 || delay > limit+time.Millisecond {
			t.Errorf("nack %d: delay %v", r.Nacks, delay)
		}
		now = now.Add(delay)
	}
	retry.Default.Fail(&r, retry.Nack{}, now)
	want(t, "exhausted by the 20th nack", retry.Default.Exhausted(&r), true)
	if total := now.Sub(start); total < 5*time.Minute || total > 390*time.Second {
		t.Errorf("the attempts take %v", total)
	}
}

func TestRequestedDelayIsAtMostAnHour(t *testing.T) {
	t.Parallel()
	for after, delay := range map[time.Duration]time.Duration{time.Minute: time.Minute, 48 * time.Hour: time.Hour} {
		var r store.Retry
		retry.Default.Fail(&r, retry.Nack{After: after}, time.UnixMilli(0))
		want(t, "the due time", r.DueMS, delay.Milliseconds()+1)
	}
}

func TestInitialDelayAboveAnInheritedMaximumCounts(t *testing.T) {
	t.Parallel()
	r := store.Retry{Nacks: 2}
	retry.Policy{InitialDelay: 2 * time.Minute}.Or(retry.Default).Fail(&r, retry.Nack{}, time.UnixMilli(0))
	if d := time.Duration(r.DueMS-1) * time.Millisecond; d < 96*time.Second || d > 2*time.Minute {
		t.Errorf("the delay is %v", d)
	}
}

func TestPolicyInheritsOnlyItsUnsetFields(t *testing.T) {
	t.Parallel()
	own := retry.Policy{MaxAttempts: 1, MaxCrashes: 2, InitialDelay: 3, MaxDelay: 4}
	want(t, "a complete policy", own.Or(retry.Default), own)
	want(t, "an empty policy", retry.Policy{}.Or(own), own)
}

func TestNackRecordsItsConsumerAndEndsASuspicion(t *testing.T) {
	t.Parallel()
	r := &store.Retry{Position: 7}
	crash(withExtension, r)
	retry.Lose([]*store.Retry{r}, withExtension)
	retry.Default.Fail(r, retry.Nack{Consumer: "other", Error: "no", After: time.Second}, time.UnixMilli(0))
	want(t, "the retry", *r, store.Retry{Position: 7, Nacks: 1, Delivered: true, Consumer: "other", LastError: "no", DueMS: 1001})
}

func TestRetryKeepsTheStartOfALongError(t *testing.T) {
	t.Parallel()
	var r store.Retry
	retry.Default.Fail(&r, retry.Nack{Error: "start" + strings.Repeat("x", 600)}, time.UnixMilli(0))
	if len(r.LastError) != 512 || !strings.HasPrefix(r.LastError, "start") {
		t.Errorf("the error is %q", r.LastError)
	}
}

func TestNacksAndCrashesCountTowardsTheLimits(t *testing.T) {
	t.Parallel()
	p := retry.Policy{MaxAttempts: 5, MaxCrashes: 2}
	for _, c := range []struct {
		nacks, crashes  int
		last, exhausted bool
	}{
		{3, 0, false, false},
		{4, 0, true, false},
		{5, 0, true, true},
		{2, 1, false, false},
		{3, 1, true, false},
		{4, 1, true, true},
		{0, 2, false, true},
	} {
		r := store.Retry{Nacks: c.nacks, Crashes: c.crashes}
		if p.Last(&r) != c.last || p.Exhausted(&r) != c.exhausted {
			t.Errorf("%+v: last is %t, and exhausted is %t", c, p.Last(&r), p.Exhausted(&r))
		}
	}
}

func TestOnlyCrashesDeadLetterAMessageWithoutADelivery(t *testing.T) {
	t.Parallel()
	p := retry.Policy{MaxAttempts: 5, MaxCrashes: 3}
	for name, c := range map[string]struct {
		nacks, storedCrashes, crashes int
		want                          bool
	}{
		"a crash with attempts left":           {3, 0, 1, false},
		"a crash in the last attempt":          {4, 0, 1, true},
		"the last crash":                       {0, 2, 3, true},
		"a lowered limit of attempts":          {9, 1, 1, false},
		"an earlier crash that was the last":   {0, 3, 3, true},
		"earlier crashes with one still to go": {0, 2, 2, false},
	} {
		stored, resolved := store.Retry{Nacks: c.nacks, Crashes: c.storedCrashes}, store.Retry{Nacks: c.nacks, Crashes: c.crashes}
		want(t, name, p.Crashed(&stored, &resolved), c.want)
	}
}

func TestUnhandledJobUsesNoAttemptTwentyTimes(t *testing.T) {
	t.Parallel()
	quick := retry.Policy{MaxAttempts: 1, MaxCrashes: 1, InitialDelay: time.Millisecond, MaxDelay: time.Millisecond}
	var r store.Retry
	for i := range 20 {
		quick.Fail(&r, retry.Nack{Unhandled: true}, time.UnixMilli(0))
		want(t, "the unhandled deliveries", r.Unhandled, i+1)
		want(t, "exhausted", quick.Exhausted(&r), false)
		if delay, limit := time.Duration(r.DueMS-1)*time.Millisecond, min(200*time.Millisecond<<i, 30*time.Second); delay < limit*4/5 || delay > limit {
			t.Errorf("delivery %d: delay %v", i+1, delay)
		}
	}
	quick.Fail(&r, retry.Nack{Unhandled: true}, time.UnixMilli(0))
	want(t, "the counts after the 21st", [2]int{r.Unhandled, r.Nacks}, [2]int{20, 1})
	want(t, "the policy's own delay", r.DueMS <= 2, true)

	r = store.Retry{}
	quick.Fail(&r, retry.Nack{Unhandled: true, DeadLetter: true}, time.UnixMilli(0))
	want(t, "the counts of a dead letter", [2]int{r.Unhandled, r.Nacks}, [2]int{0, 1})
}

func TestEachTryThatAConsumerReportsUsesAnAttempt(t *testing.T) {
	t.Parallel()
	r := store.Retry{Nacks: 1}
	retry.Default.Fail(&r, retry.Nack{Tries: 19}, time.UnixMilli(0))
	want(t, "the failed attempts", retry.Failed(&r), 20)
	want(t, "exhausted", retry.Default.Exhausted(&r), true)
}
