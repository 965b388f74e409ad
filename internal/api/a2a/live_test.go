//go:build integration || race

package a2a_test

import (
	"context"
	"testing"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2aclient"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
)

func TestLiveStreamEndsWithTheStoredArtifact(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, httpapi.Options{})
	served := make(chan error)
	go func() {
		served <- s.agent.Serve(s.Ctx, func(_ context.Context, call *client.Call) (err error) {
			for ; err == nil; time.Sleep(10 * time.Millisecond) {
				_, err = call.WriteString("x")
			}
			return err
		})
	}()
	t.Cleanup(func() { <-served })
	c, ctx := s.As("alice"), a2aclient.AttachServiceParams(s.Ctx, a2aclient.ServiceParams{a2a.SvcParamExtensions: {"urn:other, urn:aether:live"}})
	shown, pieces := "", 0
	var cancelled *a2a.Task
	for event, err := range c.SendStreamingMessage(ctx, ask("hi", "")) {
		update, ok := a2atest.Must(event, err)(t).(*a2a.TaskArtifactUpdateEvent)
		if !ok {
			continue
		}
		if !update.Append {
			shown = ""
		}
		if shown += update.Artifact.Parts[0].Text(); update.Meta()["seq"] == 0.0 {
			pieces++
		}
		if pieces == 5 && cancelled == nil {
			cancelled = a2atest.Must(c.CancelTask(s.Ctx, &a2a.CancelTaskRequest{ID: update.TaskID}))(t)
		}
	}
	want(t, cancelled, a2a.TaskStateCanceled, shown, "")
}
