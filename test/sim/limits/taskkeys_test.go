//go:build integration

package limits

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// The dead letter's and the redelivery's keys are in test/conformance.
func TestMessageThatReusesAnIDTomorrowGetsItsOwnTask(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		var tasks inbox[string]
		sender := w.Host("sender").MustConnect(client.Options{Identity: agent("sender")})
		for range 2 {
			receiver := w.Host("receiver").MustConnect(client.Options{Identity: agent("receiver"), Handler: func(ctx context.Context, m *client.Message) error {
				id, err := m.Client().CreateTask(ctx, client.TaskSpec{Pool: "absent", StartAt: time.Now().Add(time.Hour)})
				if tasks.add(id); m.Attempt == 1 {
					return errors.New("the first run fails")
				}
				return err
			}})
			_, err := sender.Send(t.Context(), receiver.Address(), nil, client.WithMessageID("daily"))
			check(t, err)
			time.Sleep(5 * time.Second)
			check(t, receiver.Close(t.Context()))
			time.Sleep(11 * time.Minute) // the gateway forgets the id
		}
		if got := tasks.all(); len(got) != 4 || got[0] != got[1] || got[1] == got[2] || got[2] != got[3] {
			t.Errorf("the two runs of the two messages have the tasks %q", got)
		}
	})
}

// Their numbers alone would give each run's first task the same key.
func TestTasksThatDifferOnlyInTheirMetadataKeepTheirKeysInAnyOrder(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		var tasks inbox[string]
		c := w.Host("app").MustConnect(client.Options{Identity: agent("app"), Handler: func(ctx context.Context, m *client.Message) error {
			for _, part := range []int{m.Attempt, 3 - m.Attempt} {
				id, err := m.Client().CreateTask(ctx, client.TaskSpec{Pool: "absent", Metadata: map[string]string{"part": fmt.Sprint(part)}})
				if tasks.add(id); err != nil {
					return err
				}
			}
			if m.Attempt == 1 {
				return errors.New("the first run fails")
			}
			return nil
		}})
		_, err := c.Send(t.Context(), c.Address(), nil)
		check(t, err)
		time.Sleep(5 * time.Second)
		if got := tasks.all(); len(got) != 4 || got[0] != got[3] || got[1] != got[2] || got[0] == got[1] {
			t.Errorf("the parts 1, 2, 2 and 1 have the tasks %q", got)
		}
	})
}

func TestLoopWithoutAHandlerMayPutAClockIntoThePayload(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c := w.Host("app").MustConnect(client.Options{Identity: agent("app")})
		_, err := c.Send(t.Context(), c.Address(), nil)
		check(t, err)
		var tasks []string
		for range 2 {
			m, err := c.Receive(t.Context())
			check(t, err)
			spec := client.TaskSpec{Pool: "absent", Key: "bill " + m.Key(), Payload: []byte(time.Now().String())}
			tasks, spec.Payload = append(tasks, mustCreate(t, c, spec)), nil
			_, err = c.CreateTask(t.Context(), spec)
			wantEqual(t, "other content in the same run", client.CodeOf(err), client.CodeKeyReused)
			m.Nack("once more")
		}
		wantEqual(t, "the task of the redelivery", tasks[1], tasks[0])
	})
}

func TestEachWindowThatHasAskedGetsTheMessageAboutTheEnd(t *testing.T) {
	inWorldWith(t, world.Options{Settings: map[string]string{"tasks.completed_retention": "1m"}}, func(t *testing.T, w *world.World) {
		worker, spec := listen(w, w.Gateways[0], importer), keyedImport()
		spec.Notify = true
		var id string
		ask := func(n int) {
			window := listen(w, w.Gateways[0], client.User("alice", fmt.Sprint(n)))
			got := mustCreate(t, window.Client, spec)
			if n == 0 {
				id = got
			}
			wantEqual(t, "the task of a further window", got, id)
			check(t, window.Close(t.Context()))
		}
		ask(0)
		ask(1)
		worker.claim(t, id)
		worker.complete(t, id)
		ask(2)
		time.Sleep(8 * time.Minute)
		_, err := worker.Task(t.Context(), id)
		wantEqual(t, "the error for the deleted task", client.CodeOf(err), client.CodeNotFound)
		ask(3)
		for n := range 4 {
			var subjects inbox[string]
			w.Host("page").MustConnect(client.Options{
				Identity: client.User("alice", fmt.Sprint(n)), Workspace: world.Workspace,
				Handler: func(_ context.Context, m *client.Message) error {
					subjects.add(m.Subject)
					return nil
				},
			})
			time.Sleep(tick)
			wantEqual(t, fmt.Sprint("the messages of window ", n), fmt.Sprint(subjects.all()), "[task.completed]")
		}
	})
}
