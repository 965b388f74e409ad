//go:build integration || race

package a2a_test

import (
	"context"
	"slices"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
)

func TestAMessageToAWorkingTaskArrivesOrIsMarkedUnread(t *testing.T) {
	t.Parallel()
	for output, declaration := range map[string][]client.ServeOption{"by train": {client.ServeMessages()}, "": nil} {
		began, sent := make(chan struct{}, 1), make(chan struct{})
		s := openResumable(t, func(ctx context.Context, call *client.Call) error {
			began <- struct{}{}
			select {
			case <-sent:
			case <-ctx.Done():
			}
			messages, _ := call.Messages(ctx) // it fails without the declaration
			for _, m := range messages {
				_, _ = call.WriteString(m.Text)
			}
			_, err := call.Ask(ctx, "Book?")
			return err
		}, declaration...)
		ann := s.As("ann")
		id := s.Submit(ann, "trip").ID
		<-began
		message := ask("by train", id)
		message.Config = &a2a.SendMessageConfig{ReturnImmediately: true}
		s.Send(ann, message)
		close(sent)
		s.Await(ann, id, func(task *a2a.Task) bool { return task.Status.State == a2a.TaskStateInputRequired })

		task := s.Send(ann, message) // a retry must not answer the question
		want(t, task, a2a.TaskStateInputRequired, output, "Book?")
		at := slices.IndexFunc(task.History, func(m *a2a.Message) bool { return m.ID == message.Message.ID })
		if at < 0 || (task.History[at].Metadata["unread"] != nil) != (output == "") {
			t.Errorf("with the output %q, the message is at %d of the history, or has the wrong mark", output, at)
		}
	}
}
