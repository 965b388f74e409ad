package conversation_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

type contentCounts struct{ reads, packed atomic.Int64 }

// contentCounter counts the reads of requests and events, and the calls that are packed.
type contentCounter struct {
	storedTasks
	*contentCounts
}

type storedTasks = store.Tasks

func (s contentCounter) CallContents(ctx context.Context, ids []string, maxBytes int) (map[string]store.CallContent, error) {
	s.reads.Add(1)
	return s.storedTasks.CallContents(ctx, ids, maxBytes)
}

func (s contentCounter) ReadTaskEvents(ctx context.Context, cursors []store.TaskCursor, limit, maxBytes int) ([]store.TaskEventPage, error) {
	s.reads.Add(1)
	return s.storedTasks.ReadTaskEvents(ctx, cursors, limit, maxBytes)
}

func (s contentCounter) PackOutput(ctx context.Context, ids []string) error {
	s.packed.Add(int64(len(ids)))
	return s.storedTasks.PackOutput(ctx, ids)
}

func TestHistoryReadsPackedCallsTogether(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const turns, answer = 12, "many pieces"
		counts := &contentCounts{}
		c := newChat(t, func(o *task.Options) { o.Store = contentCounter{o.Store, counts} })
		c.serve(&aetherv1.ServeCalls{Concurrency: 1})
		var last string
		for range turns {
			last = c.say("next")
			c.starts("next")
			c.complete(last, strings.Split(answer, "")...)
		}
		time.Sleep(11 * time.Second)
		counts.reads.Store(0)
		page, err := c.b.Tasks.Queries.Conversation(t.Context(), &c.user.Caller, &aetherv1.ConversationQuery{TaskId: last})
		if c.want(err, ""); len(page.GetEntries()) != turns || counts.reads.Load() != 1 || counts.packed.Load() != turns {
			t.Errorf("%d calls in %d reads; %d were packed", len(page.GetEntries()), counts.reads.Load(), counts.packed.Load())
		}
		for _, entry := range page.GetEntries() {
			if got := string(entry.GetEvents()[0].GetData()); got != answer {
				t.Errorf("an answer is %q", got)
			}
		}
	})
}

// forgetfulPacker drops the requests to pack until a time, as a gateway does that stops.
type forgetfulPacker struct {
	storedTasks
	until time.Time
}

func (s forgetfulPacker) PackOutput(ctx context.Context, ids []string) error {
	if time.Now().Before(s.until) {
		return nil
	}
	return s.storedTasks.PackOutput(ctx, ids)
}

func TestMissedOutputIsPackedLater(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var tasks store.Tasks
		c := newChat(t, func(o *task.Options) {
			tasks, o.Store = o.Store, forgetfulPacker{o.Store, time.Now().Add(30 * time.Second)}
		})
		c.serve(&aetherv1.ServeCalls{Concurrency: 1})
		id := c.say("next")
		c.starts("next")
		c.complete(id, "two", "pieces")
		for want := 1; want >= 0; want-- {
			time.Sleep([]time.Duration{2 * time.Minute, 20 * time.Second}[want])
			if ids, _, err := tasks.UnpackedTasks(t.Context(), "", time.Now()); len(ids) != want || err != nil {
				t.Fatalf("%d calls are unpacked, want %d: %v", len(ids), want, err)
			}
		}
	})
}

func TestHistoryKeepsTheDialogueOfALargeCall(t *testing.T) {
	t.Parallel()
	for mediaType, want := range map[string]string{transcript.ToolResultType: "Found.|Book?|yes|Booked.", "image/png": "| [truncated]|Book?|yes"} {
		synctest.Test(t, func(t *testing.T) {
			c := servedChat(t, aetherv1.WhenBusy_WHEN_BUSY_QUEUE)
			large := c.say("search")
			c.starts("search")
			part := &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_DATA, MediaType: mediaType, Data: make([]byte, 900_000)}
			c.work(large, &aetherv1.TaskOperation{
				Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, Reason: "Book?", WaitSpec: &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT},
				Events: []*aetherv1.StoredEvent{part, part, part},
			}, "Found.")
			c.reply(large)
			c.starts("search")
			c.complete(large, "Booked.")
			next := c.say("thanks")
			c.starts("thanks")

			query := &aetherv1.ConversationQuery{TaskId: next}
			page, err := c.a.Tasks.Queries.Conversation(t.Context(), &c.agent.Caller, query)
			c.want(err, "")
			query.PageToken = page.GetNextPageToken() // a large call begins a page
			page, err = c.a.Tasks.Queries.Conversation(t.Context(), &c.agent.Caller, query)
			c.want(err, "")
			var texts []string
			for _, e := range page.GetEntries()[0].GetEvents() {
				texts = append(texts, strings.Trim(string(e.GetData()), "\x00"))
			}
			if got := strings.Join(texts, "|"); got != want {
				t.Errorf("after parts of the type %s, the history has %q, want %q", mediaType, got, want)
			}
		})
	}
}
