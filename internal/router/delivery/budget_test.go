package delivery_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/wire/budget"
)

// fill stores messages from a position on until the mailbox has no room, and returns how many fit.
func (b *fixture) fill(text string, from uint64) (n uint64) {
	for b.stored(text, from+n) {
		n++
	}
	return n
}

func TestStalledReadersShareOneBudget(t *testing.T) {
	t.Parallel()
	const limit, readers, each = 8 << 20, 60, 96
	budget, payload := delivery.NewBudget(limit), strings.Repeat("x", 32<<10)
	stalled := make([]*fixture, readers)
	for i := range stalled {
		stalled[i] = setup(t, delivery.Options{Mode: delivery.Client, Budget: budget})
	}
	queued := 0
	for position := range uint64(each) {
		for _, b := range stalled {
			if b.stored(payload, position) {
				queued += len(payload)
			}
		}
	}
	if used := budget.Used(); used > limit || used < int64(queued) || queued < limit/2 {
		t.Fatalf("%d bytes are queued, and the budget counts %d of %d", queued, used, limit)
	}
	for _, b := range stalled {
		b.box.Close()
	}
	if used := budget.Used(); used != 0 {
		t.Fatalf("closed mailboxes hold %d bytes", used)
	}
}

func TestReaderMakesProgressOnASpentBudget(t *testing.T) {
	t.Parallel()
	o := delivery.Options{Budget: delivery.NewBudget(1 << 20)}
	stalled, reader := setup(t, o), setup(t, o)
	if !stalled.stored(strings.Repeat("x", 1<<20), 0) {
		t.Fatal("an empty queue rejected a message")
	}
	text := strings.Repeat("x", 1000)
	few := reader.fill(text, 0)
	if few < 25 || few > 32 {
		t.Fatalf("%d messages of 1,000 bytes fit on a spent budget, want about 32 KiB", few)
	}
	reader.in.Starve(int64(few) - 1)
	if got := reader.take(); len(got) != int(few)+1 || got[few] != "feed" {
		t.Fatalf("the reader got %d frames, want %d and a request for more", len(got), few)
	}
	stalled.box.Close()
	if many := reader.fill(text, few); many < 4*few {
		t.Fatalf("%d messages fit on a free budget, and %d on a spent one", many, few)
	}
}

func TestBudgetCountsEachBufferUntilItIsWritten(t *testing.T) {
	t.Parallel()
	text := strings.Repeat("x", 50_000)
	for name, fill := range map[string]func(*fixture) bool{
		"delivery": func(b *fixture) bool { return b.stored(text, 0) },
		"fenced":   func(b *fixture) bool { return b.live(text, 2, 1, 0) },
		"reply":    func(b *fixture) bool { return b.box.Reply([]byte(text)) },
		"urgent":   func(b *fixture) bool { return b.box.Urgent([]byte(text)) },
	} {
		budget := delivery.NewBudget(1 << 20)
		b := setup(t, delivery.Options{Budget: budget})
		if !fill(b) || budget.Used() < int64(len(text)) {
			t.Errorf("%s: the budget counts %d queued bytes", name, budget.Used())
		}
		if !b.in.Unfence(1) || !b.box.Take(&b.batch) || budget.Used() < int64(len(text)) {
			t.Errorf("%s: the budget counts %d bytes during the write", name, budget.Used())
		}
		if b.box.Take(&b.batch) || budget.Used() != 0 {
			t.Errorf("%s: the budget counts %d bytes after the write", name, budget.Used())
		}
	}
}

func TestResponsesOfACallerShareOneLimit(t *testing.T) {
	t.Parallel()
	const limit = 4 << 20
	memory, buffers, receipt := budget.New(limit), delivery.NewBudget(1<<20), make([]byte, 100)
	open := func(caller string) *fixture {
		return setup(t, delivery.Options{ControlBytes: 1 << 20, Budget: buffers, Shares: delivery.Shares{Responses: memory.Claim(caller)}})
	}
	stalled := make([]*fixture, 10)
	for i := range stalled {
		stalled[i] = open("ann")
		for stalled[i].box.Reply(receipt) {
			continue
		}
	}
	if used := buffers.Used(); used < limit/2 || used > limit/2+int64(len(stalled))*96<<10 {
		t.Fatalf("the mailboxes hold %d bytes of a budget of %d", used, limit)
	}
	if !open("bob").box.Reply(make([]byte, 500_000)) {
		t.Error("another caller's response does not fit")
	}
	reader := open("ann")
	for range 2000 {
		if !reader.box.Reply(receipt) || !reader.box.Take(&reader.batch) {
			t.Fatal("the response to a client that reads does not fit")
		}
	}
	for stalled[0].box.Take(&stalled[0].batch) {
		continue
	}
	for _, b := range stalled[1:] {
		b.box.Close()
	}
	if memory.Claim("ann").Grow(limit/2) != nil {
		t.Error("empty and closed mailboxes are still charged")
	}
}

func TestOversizeDeliveryWaitsForItsCallersShare(t *testing.T) {
	t.Parallel()
	memory, large := budget.New(2<<20), strings.Repeat("x", 900_000)
	open := func(caller string) *fixture {
		return setup(t, delivery.Options{QueueBytes: 64 << 10, Shares: delivery.Shares{Oversize: memory.Claim(caller)}})
	}
	stalled, waiting := open("ann"), open("ann")
	if !stalled.stored(large, 0) || !stalled.box.Take(&stalled.batch) {
		t.Fatal("the first delivery does not fit")
	}
	if !waiting.stored("small", 0) || len(waiting.take()) != 1 || !open("bob").stored(large, 0) {
		t.Fatal("a small delivery or that of another caller does not fit")
	}
	if waiting.stored(large, 1) {
		t.Fatal("a delivery above the share was queued")
	}
	waiting.in.Starve(0)
	if got := waiting.take(); len(got) != 0 {
		t.Fatalf("got %v while the share is full", got)
	}
	stalled.take()
	for len(waiting.box.Wake()) > 0 {
		<-waiting.box.Wake()
	}
	waiting.box.RetryOversize()
	if len(waiting.box.Wake()) == 0 || !slices.Equal(waiting.take(), []string{"feed"}) || !waiting.stored(large, 1) {
		t.Fatal("the delivery did not continue once the share was free")
	}
}
