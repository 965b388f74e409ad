package agent_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// keyKinds describes the key of each task that the gateway has, oldest first.
func (s *scene) keyKinds() (kinds []string) {
	s.locked(func() {
		for _, t := range s.tasks {
			switch r := t.request; {
			case r.GetIdempotencyKeyDrawn():
				kinds = append(kinds, r.GetTaskType()+":drawn")
			case r.GetIdempotencyKeyOfWork():
				kinds = append(kinds, r.GetTaskType()+":work")
			default:
				kinds = append(kinds, r.GetTaskType()+":given")
			}
		}
	})
	return kinds
}

// createThree creates a task without a key, and two whose keys contain that of the run. Those have a clock in them.
func createThree(ctx context.Context, tx *accountTx) (err error) {
	for _, key := range []string{"", "bill " + tx.Key(), tx.Key() + strings.Repeat("k", 300)} {
		var value any
		if key != "" {
			time.Sleep(time.Millisecond)
			value = time.Now()
		}
		_, failure := agent.CreateTask(ctx, tx.Client(), client.TaskSpec{Pool: "worker", Type: "import", Key: key}, value)
		err = errors.Join(err, failure)
	}
	return err
}

func TestAHandlerThatRunsAgainAfterAConflictCreatesNoFurtherTask(t *testing.T) {
	inScene(t, func(s *scene) {
		b, runs := newBank(), 0
		agent.OnTx(b.state, "import", func(ctx context.Context, tx *accountTx, _ none) (none, error) {
			runs++
			return none{}, createThree(ctx, tx)
		})
		s.start(b.Agent)
		s.request("deposit", 1)
		s.store(agentsKey, `{"version":1,"revision":9,"state":{"balance":40}}`)
		s.request("import", none{})
		s.want("the runs and the tasks", []any{runs, s.keyKinds()}, "[2 [import:work import:work import:work]]")
	})
}

func TestATimerThatIsRetriedCreatesNoFurtherTaskAndItsOwnTasksKeepNoKey(t *testing.T) {
	inScene(t, func(s *scene) {
		var results list[error]
		b := newBank()
		b.state.OnTimer("import", func(ctx context.Context, tx *accountTx) error {
			results.add(createThree(ctx, tx))
			if len(results.all()) == 1 {
				return errors.New("the first run fails")
			}
			return nil
		})
		s.start(b.Agent)
		s.request("alarm", alarm{"import", time.Second})
		time.Sleep(5 * time.Second)
		s.want("the results", results.all(), "[<nil> <nil>]")
		s.want("the tasks", s.keyKinds(), "[aether.timer:drawn import:work import:work import:work aether.timer:drawn]")
	})
}

func TestAGoroutineThatOutlivesItsHandlerGetsNoAutomaticKey(t *testing.T) {
	inScene(t, func(s *scene) {
		b := newBank()
		b.state.OnTimer("import", func(ctx context.Context, tx *accountTx) error {
			createLater(ctx, s, tx.Client())
			return nil
		})
		agent.OnTx(b.state, "import", func(ctx context.Context, tx *accountTx, _ none) (none, error) {
			createLater(ctx, s, tx.Client())
			tx.SetTimer("import", time.Now().Add(time.Minute))
			return none{}, nil
		})
		s.start(b.Agent)
		s.request("import", none{})
		time.Sleep(2 * time.Minute)
		s.want("the tasks", s.keyKinds(), "[aether.timer:drawn import:drawn import:drawn]")
	})
}

// createLater creates a task without a key after a second.
func createLater(ctx context.Context, s *scene, c *client.Client) {
	time.AfterFunc(time.Second, func() {
		_, err := agent.CreateTask(context.WithoutCancel(ctx), c, client.TaskSpec{Pool: "worker", Type: "import"}, none{})
		s.want("the error", err, nil)
	})
}
