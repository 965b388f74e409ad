package retry_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

var (
	withExtension    = retry.Client{Identity: "worker", Instance: "process"}
	withoutExtension = retry.Client{Identity: "worker"}
)

// crash loses a session whose client does not resume.
func crash(c retry.Client, open ...*store.Retry) {
	retry.Lose(open, c)
	for _, r := range open {
		retry.Resolve(r, false)
	}
}

func TestClientWithoutTheExtensionIsSuspectedAtTheSecondLossInOnePlace(t *testing.T) {
	t.Parallel()
	a, b, c := &store.Retry{Position: 1}, &store.Retry{Position: 2}, &store.Retry{Position: 3}
	crash(withoutExtension, a, b)
	if retry.Suspect(a) || retry.Suspect(b) {
		t.Fatal("one loss makes suspects")
	}
	crash(withoutExtension, a, b, c)
	if !retry.Suspect(a) || !retry.Suspect(b) || !retry.Suspect(c) || a.Crashes != 0 {
		t.Fatalf("after two losses: %+v %+v %+v", a, b, c)
	}
	crash(withoutExtension, b)
	want(t, "the crashes of a lone suspect", b.Crashes, 1)
}

func TestOldestOpenMessageIsThePlaceOfALoss(t *testing.T) {
	t.Parallel()
	for lostBefore := range 3 {
		open := []*store.Retry{{Position: 2}, {Position: 1}, {Position: 3}}
		crash(withoutExtension, open[lostBefore])
		crash(withoutExtension, open...)
		for _, r := range open {
			want(t, "the message is a suspect", retry.Suspect(r), open[lostBefore].Position == 1)
		}
	}
}

func TestOnlyALoneSuspectIsBlamedForACrash(t *testing.T) {
	t.Parallel()
	a, b := &store.Retry{Position: 1}, &store.Retry{Position: 2}
	crash(withExtension) // a session without messages
	crash(withExtension, a)
	want(t, "a suspect after the first loss", retry.Suspect(a), true)
	crash(withExtension, a, b)
	want(t, "the crashes before it was a lone suspect", a.Crashes+b.Crashes, 0)
	crash(withExtension, a)
	want(t, "the crashes", a.Crashes, 1)
	want(t, "it stays a suspect", retry.Suspect(a), true)
}

func TestSuspectStaysOneAfterALesserLoss(t *testing.T) {
	t.Parallel()
	suspect := &store.Retry{Position: 2}
	crash(withExtension, suspect)
	crash(withoutExtension, &store.Retry{Position: 1}, suspect)
	want(t, "it is a suspect", retry.Suspect(suspect), true)
}

func TestLossCostsNothingIfTheClientResumes(t *testing.T) {
	t.Parallel()
	r := &store.Retry{Consumer: withExtension.Identity}
	for range 2 { // as an ordinary message, and as a suspect
		before := *r
		retry.Lose([]*store.Retry{r}, withExtension)
		want(t, "the client that may resume", r.Holder, withExtension.Instance)
		retry.Resolve(r, true)
		want(t, "the retry", *r, before)
		crash(withExtension, r)
	}
}

func TestLossesIncludeOneThatIsNotResolved(t *testing.T) {
	t.Parallel()
	r := new(store.Retry)
	crash(withoutExtension, r)
	want(t, "the losses of a message that is no suspect", retry.Losses(r), 0)
	for losses := 1; losses <= 3; losses++ {
		retry.Lose([]*store.Retry{r}, withExtension)
		want(t, "the losses at once", retry.Losses(r), losses)
		retry.Resolve(r, false)
		want(t, "the resolved losses", retry.Losses(r), losses)
	}
}
