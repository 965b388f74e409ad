package taskevent

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// wantHistory checks the events of "a" after its first two.
func (c *cluster) wantHistory(want ...string) {
	c.t.Helper()
	page, err := c.here.Read(c.t.Context(), "a", 2)
	var got []string
	for i := range page.Events {
		got = append(got, describe(Wire(&page.Events[i])))
	}
	if err != nil || !slices.Equal(got, want) {
		c.t.Errorf("the history is %q, want %q: %v", got, want, err)
	}
}

func TestResentOutputIsStoredOnce(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.write(0, "x", "y")
		c.write(0, "x", "y")
		wantCode(t, c.tryAppend(1, 3, "after a hole"), wireerr.InvalidArgument)
		time.Sleep(3 * pollEvery) // the gateway forgets the end of the history
		c.write(1, "y", "z")
		c.wantHistory("x", "y", "z")
	})
}

func TestAppendAfterAMissedWriteReadsTheTaskAgain(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.write(0, "x")
		c.input("hurry")
		c.write(1, "y")
		c.move("a", store.TaskQueued, "")
		wantCode(t, c.tryAppend(1, 2, "late"), wireerr.TurnEnded)
		c.move("a", store.TaskRunning, "")
		c.write(0, "z")
		wantCode(t, c.tryAppend(1, 2, "late"), wireerr.TurnEnded)
		c.wantHistory("x", "hurry", "y", "QUEUED", "RUNNING", "z")
		if _, err := c.here.Append(t.Context(), "none", "worker", Write{Turn: 1}, nil); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("an unknown task: %v", err)
		}
	})
}

func TestLimitsRejectAWriteAsAWhole(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		task, large := c.task("a"), strings.Repeat("x", MaxBytes)
		wantCode(t, c.tryAppend(1, 0, "fits", large), wireerr.OutputTooLarge)
		wantCode(t, c.here.Reserve(t.Context(), &task, []store.TaskEvent{{Data: []byte(large)}}), wireerr.OutputTooLarge)
		c.quota.Store(1000)
		wantCode(t, c.tryAppend(1, 0, "fits", large[:1000]), wireerr.QuotaExceeded)
		wantCode(t, c.here.Reserve(t.Context(), &task, []store.TaskEvent{{Data: make([]byte, 1000)}}), wireerr.QuotaExceeded)
		_, err := c.here.Prepare(t.Context(), &task, Write{Transition: 1000})
		wantCode(t, err, wireerr.QuotaExceeded)
		c.write(0, "small")
		c.wantHistory("small")
	})
}

func TestMalformedEventsAreRejected(t *testing.T) {
	t.Parallel()
	const text, data, maxPayload = aetherv1.StoredEvent_KIND_TEXT, aetherv1.StoredEvent_KIND_DATA, 10
	for name, e := range map[string]*aetherv1.StoredEvent{
		"invalid UTF-8":     {Kind: text, Data: []byte("\xff")},
		"a split character": {Kind: text, Data: []byte("€")[:2]},
		"a status":          {Kind: aetherv1.StoredEvent_KIND_STATUS},
		"an unknown kind":   {Kind: 99},
		"NUL in the name":   {Kind: text, Name: "\x00"},
		"a long name":       {Kind: text, Name: strings.Repeat("n", maxLabel+1)},
		"no media type":     {Kind: data},
		"invalid JSON":      {Kind: data, MediaType: "application/json; charset=utf-8", Data: []byte("{")},
	} {
		t.Run(name, func(t *testing.T) {
			wantCode(t, CheckOutput(append(texts("ok"), e), maxPayload), wireerr.InvalidArgument)
		})
	}
	wantCode(t, CheckOutput(append(texts("ok"), &aetherv1.StoredEvent{Kind: data, MediaType: "image/png", Data: []byte("\xff")}), maxPayload), "")
	wantCode(t, CheckOutput(texts(make([]string, maxBatch+1)...), maxPayload), wireerr.InvalidArgument)
	wantCode(t, CheckOutput(texts("eleven byte"), maxPayload), wireerr.PayloadTooLarge)
	wantCode(t, CheckInput(texts("output"), maxPayload), wireerr.InvalidArgument)
	wantCode(t, CheckInput([]*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_INPUT}}, maxPayload), "")
}
