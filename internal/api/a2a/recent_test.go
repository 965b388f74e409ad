//go:build integration || race

package a2a_test

import (
	"context"
	"encoding/json"
	"strings"
	"sync"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
)

// The gateway answers a short call from memory, and a long one from the store.
func TestResponseEqualsTheStoredTask(t *testing.T) {
	t.Parallel()
	g := a2atest.Start(t, httpapi.Options{})
	agent := a2atest.Must(g.Connect(client.Options{Card: &client.Card{Description: "It repeats."}}))(t)
	var serving sync.WaitGroup
	t.Cleanup(serving.Wait)
	serving.Go(func() {
		_ = agent.Serve(t.Context(), func(_ context.Context, c *client.Call) error {
			_, err := c.WriteString(strings.TrimSpace(c.Text + c.Text))
			return err
		})
	})
	user := g.As("ann")
	for _, text := range []string{"first", " ", "short", strings.Repeat("x", 3000), strings.Repeat("x", 5000)} {
		task := g.Send(user, a2atest.Ask(text, ""))
		stored := a2atest.Must(user.GetTask(g.Ctx, &a2a.GetTaskRequest{ID: task.ID}))(t)
		if got, want := a2atest.Must(json.Marshal(task))(t), a2atest.Must(json.Marshal(stored))(t); string(got) != string(want) {
			t.Errorf("got %.900s, want %.900s", got, want)
		}
	}
}
