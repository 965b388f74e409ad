package delivery_test

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery"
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
