package pagetoken

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// A page token round-trips, and is valid only for its own list.
func FuzzDecodePage(f *testing.F) {
	mine, other := KeyOf(&store.TaskFilter{Type: "a"}), KeyOf(&store.TaskFilter{Type: "b"})
	page := store.TaskPage{CreatedAt: time.UnixMilli(1_800_000_000_000), ID: "id"}
	token := Encode(page, mine)
	for _, seed := range []string{"", token, Encode(page, other), "AAAA", "%", token + "A"} {
		f.Add(seed)
	}
	if got, err := Decode(token, mine); err != nil || got != page {
		f.Fatal(got, err)
	}
	if _, err := Decode(token, other); err == nil {
		f.Fatal("the token of another list was accepted")
	}
	f.Fuzz(func(t *testing.T, token string) {
		got, err := Decode(token, mine)
		if err != nil || token == "" {
			return
		}
		if again, err := Decode(Encode(got, mine), mine); err != nil || !again.CreatedAt.Equal(got.CreatedAt) || again.ID != got.ID {
			t.Errorf("%q: %v, then %v, %v", token, got, again, err)
		}
	})
}
