//go:build integration

package limits

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// distinctMessages returns the messages that a client has within a minute, one for each id, as sorted texts.
func distinctMessages(w *world.World, o client.Options) []string {
	var got inbox[*client.Message]
	host := w.Host("receiver")
	c := host.MustConnect(o)
	go func() {
		for m, err := c.Receive(host.Context()); err == nil; m, err = c.Receive(host.Context()) {
			got.add(m)
			m.Ack()
		}
	}()
	time.Sleep(time.Minute)
	byID := map[string]string{}
	for _, m := range got.all() {
		byID[m.ID] = fmt.Sprintf("%s %s %s", m.Source, m.Subject, m.Payload)
	}
	return slices.Sorted(maps.Values(byID))
}

func unconfirmedEnds(t *testing.T, w *world.World) int {
	t.Helper()
	ends, err := w.Database.Store().ClaimTaskEnds(t.Context(), time.Now(), 0, 100)
	check(t, err)
	return len(ends)
}

func TestEachEndReachesItsCreatorAcrossAnOutageAndAKill(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		id := c.start(c.boss, &newTask{TaskType: "import", Notify: true, CompletionEvent: &aetherv1.TaskCompletionEvent{Enabled: true}})
		denySends(t, w, "ag::w::a::*", c.boss.address)
		brokerFaults["killed"](w, true)
		c.boss.operate(&taskOp{Op: gatewaytest.OpFail, TaskId: id, Reason: "no disk"})
		c.boss.apply(id, gatewaytest.OpRetry, gatewaytest.OpCancel, gatewaytest.OpRetry, gatewaytest.OpCancel, gatewaytest.OpRetry)
		w.Gateways[0].Kill()
		time.Sleep(40 * time.Second)
		brokerFaults["killed"](w, false)
		time.Sleep(recoveryLimit)

		message := func(status, reason string) string {
			return fmt.Sprintf(`%s task.%s {"task_id":%q,"task_type":"import","status":%q,"reason":%q,"key":""}`, c.boss.address, status, id, status, reason)
		}
		want := []string{message("cancelled", ""), message("cancelled", ""), message("failed", "no disk")}
		if got := distinctMessages(w, client.Options{Identity: agent("boss")}); !slices.Equal(got, want) {
			t.Errorf("the creator got %q", got)
		}
		token := w.Token(auth.Claims{Kind: auth.KindWorkflowEngine, Subject: "engine", Spec: "1", Workspaces: []string{world.Workspace}})
		events := distinctMessages(w, client.Options{Identity: client.WorkflowEngine("1"), Token: token})
		if len(events) != 3 || !strings.Contains(events[2], "task.failed") {
			t.Errorf("the events are %q", events)
		}
		wantEqual(t, "unconfirmed ends", unconfirmedEnds(t, w), 0)
	})
}

func TestEndWaitsForRoomInTheQuota(t *testing.T) {
	inWorldWith(t, world.Options{Settings: map[string]string{"limits.stored_bytes_per_workspace": "1MiB"}}, func(t *testing.T, w *world.World) {
		c, db := newTaskCast(t, w), w.Database.Store()
		id := c.start(c.boss, &newTask{Notify: true})
		filler := store.Task{
			ID: "filler", Workspace: world.Workspace, Mode: store.TaskPool, State: store.TaskCompleted, MaxAttempts: 1, EndedAt: time.Now(), Payload: make([]byte, 2<<20),
		}
		check(t, store.SaveAlone(t.Context(), db, &store.TaskWrite{Task: filler, Create: true}))
		now(t).within(time.Minute, "the workspace is full", c.boss.sends(c.bob.address, "ERR_QUOTA_EXCEEDED"))
		c.worker.report(&taskReport{TaskId: id, Recipient: "us::alice"})
		wantEqual(t, "a private report at the quota", c.worker.task(id).GetLastReport(), nil)
		c.worker.apply(id, gatewaytest.OpComplete)
		time.Sleep(40 * time.Second)
		wantEqual(t, "messages at the quota", len(c.boss.texts()), 0)
		check(t, db.DeleteTasks(t.Context(), []string{filler.ID}))
		now(t).within(time.Minute, "the message", func() bool { return len(c.boss.texts()) == 1 })
	})
}

func TestEndLaunchesItsOfflineCreator(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c, db := newTaskCast(t, w), w.Database.Store()
		_, err := db.PutImplementation(t.Context(), store.Implementation{Name: "a", Profile: "process"})
		check(t, err)
		id := c.start(c.boss, &newTask{Notify: true})
		c.boss.Crash()
		launched := func() bool {
			n, err := db.CountTasks(t.Context(), store.TaskFilter{Launch: c.boss.address}, 1)
			check(t, err)
			return n == 1
		}
		time.Sleep(time.Minute)
		wantEqual(t, "a launch before the end", launched(), false)
		c.worker.apply(id, gatewaytest.OpComplete)
		now(t).within(3*tick, "the launch", launched)
	})
}
