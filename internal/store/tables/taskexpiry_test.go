//go:build integration

package tables_test

import (
	"math"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/tables"
)

func TestExpiryDoesNotRereadKeptConversations(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		keep := store.Retention{Tasks: time.Hour, Conversations: math.MaxInt64}
		inChat := func(call *store.Task) { call.ContextID = "chat" }
		e.add(100, "ann", store.TaskCompleted, inChat)
		deleted, err := e.ExpireTasks(t.Context(), time.Now(), keep)
		e.must(err)

		e.add(1, "ann", store.TaskCompleted, inChat)
		later := e.measure(func(s *tables.Tables) error {
			_, err := s.ExpireTasks(t.Context(), time.Now().AddDate(5, 0, 0), keep)
			return err
		})
		if deleted != 0 || later.rows != 1 {
			t.Errorf("the expiry deletes %d calls, and five years later costs %+v; want only the new call's row", deleted, later)
		}
	})
}
