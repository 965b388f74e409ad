package storetest

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var cardTests = []test{
	{"CardsAreReplacedAndRemoved", cardsAreReplacedAndRemoved},
	{"CardsAreListedByKey", cardsAreListedByKey},
	{"TasksByChangeAndPhase", tasksByChangeAndPhase},
}

func (b *fixture) putCard(key store.CardKey, summary, document string) {
	b.t.Helper()
	if _, err := b.s.PutCard(b.t.Context(), store.Card{CardKey: key, Summary: []byte(summary), Document: []byte(document), UpdatedBy: "tester"}); err != nil {
		b.t.Fatal(err)
	}
}

// cardTexts returns each card's summary and document as one text.
func (b *fixture) cardTexts(cards []store.Card, err error) (texts []string) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
	for _, c := range cards {
		texts = append(texts, string(c.Summary)+string(c.Document))
	}
	return texts
}

func cardsAreReplacedAndRemoved(t *testing.T, b *fixture) {
	own := store.CardKey{Workspace: "shop", Implementation: "billing", Specifier: "1"}
	b.putCard(own, "", "")
	b.putCard(own, "own", "+document")
	b.putCard(store.CardKey{Workspace: "shop", Implementation: "billing", Specifier: "2"}, "other agent", "")
	b.putCard(store.CardKey{Workspace: "lab", Implementation: "billing"}, "other workspace", "")
	b.putCard(store.CardKey{Workspace: "shop", Implementation: "billing"}, "announced", "")
	b.putCard(store.CardKey{Implementation: "billing", Operator: true}, "everywhere", "")
	got := b.cardTexts(b.s.CardsOf(t.Context(), "shop", "billing", "1"))
	if slices.Sort(got); !slices.Equal(got, []string{"announced", "everywhere", "own+document"}) {
		t.Errorf("the cards of the agent are %q", got)
	}
	if n, err := b.s.RemoveCards(t.Context(), own, store.CardKey{Implementation: "unknown"}); n != 1 || err != nil {
		t.Errorf("removed %d cards, %v; want 1", n, err)
	}
	if got := b.cardTexts(b.s.CardsOf(t.Context(), "shop", "billing", "1")); len(got) != 2 {
		t.Errorf("after the removal, the cards are %q", got)
	}
	if _, err := b.s.PutCard(t.Context(), store.Card{CardKey: store.CardKey{Implementation: "a\x00"}}); !errors.Is(err, store.ErrText) {
		t.Errorf("a zero byte: %v", err)
	}
}

func cardsAreListedByKey(t *testing.T, b *fixture) {
	announced := store.CardKey{Workspace: "shop", Implementation: "billing"}
	b.putCard(store.CardKey{Workspace: "shop", Implementation: "billing", Specifier: "1"}, "e", "+document")
	b.putCard(store.CardKey{Workspace: "shop", Implementation: "billing", Operator: true}, "d", "")
	b.putCard(announced, "c", "")
	b.putCard(store.CardKey{Workspace: "lab", Implementation: "billing"}, "b", "")
	b.putCard(store.CardKey{Implementation: "search", Operator: true}, "a", "")
	for _, c := range []struct {
		workspace string
		after     store.CardKey
		limit     int
		want      []string
	}{
		{"", store.CardKey{}, 10, []string{"a", "b", "c", "d", "e"}},
		{"shop", store.CardKey{}, 3, []string{"a", "c", "d"}},
		{"shop", announced, 10, []string{"d", "e"}},
	} {
		if got := b.cardTexts(b.s.Cards(t.Context(), c.workspace, c.after, c.limit)); !slices.Equal(got, c.want) {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func tasksByChangeAndPhase(t *testing.T, b *fixture) {
	at := time.UnixMilli(1_700_000_000_000)
	for i, x := range []store.Task{
		{ID: "new", State: store.TaskQueued},
		{ID: "second attempt", State: store.TaskQueued, Attempt: 2},
		{ID: "answered", State: store.TaskQueued, StartedAt: at},
		{ID: "paused", State: store.TaskWaitingInput, PausedAt: at},
		{ID: "asking", State: store.TaskWaitingInput, StartedAt: at},
		{ID: "authority", State: store.TaskWaitingAuthority, StartedAt: at},
		{ID: "done", State: store.TaskCompleted, EndedAt: at},
	} {
		x.Workspace, x.Mode, x.Attempt, x.MaxAttempts = "shop", store.TaskTargeted, max(x.Attempt, 1), 2
		x.CreatedAt, x.ChangedAt = at.Add(time.Duration(i)*time.Second), at.Add(time.Duration(100-i)*time.Second)
		if _, _, err := CreateTask(t.Context(), b.s, x); err != nil {
			t.Fatal(err)
		}
	}
	list := func(phase store.TaskPhase, after store.TaskPage) (ids []string) {
		tasks, err := b.s.Tasks(t.Context(), store.TaskFilter{Phase: phase, ByChange: true}, after, 10)
		if err != nil {
			t.Fatal(err)
		}
		for i := range tasks {
			if tasks[i].Phase() != phase {
				t.Errorf("task %q has the phase %q, and is listed as %q", tasks[i].ID, tasks[i].Phase(), phase)
			}
			ids = append(ids, tasks[i].ID)
		}
		return ids
	}
	for phase, want := range map[store.TaskPhase][]string{
		store.PhaseSubmitted: {"new"}, store.PhaseWorking: {"second attempt", "answered", "paused"}, store.PhaseAsking: {"asking"},
	} {
		if got := list(phase, store.TaskPage{}); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", phase, got, want)
		}
	}
	if got := list(store.PhaseWorking, store.TaskPage{CreatedAt: at.Add(98 * time.Second), ID: "answered"}); !slices.Equal(got, []string{"paused"}) {
		t.Errorf("the next page is %q", got)
	}
}
