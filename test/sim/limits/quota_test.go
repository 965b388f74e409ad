//go:build integration

package limits

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/base/versionzero"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const smallQuota = 500_000

func withSmallQuota() world.Options {
	return world.Options{Gateways: 2, Settings: map[string]string{"limits.stored_bytes_per_workspace": "500KB"}}
}

// occupy adds a percentage of the quota to what a workspace stores, and returns the function that frees it.
func occupy(t *testing.T, w *world.World, workspace string, percent int) (free func()) {
	db := w.Database.Store()
	filler := store.Task{
		ID: fmt.Sprint("filler", time.Now().UnixMilli()), Workspace: workspace, Mode: store.TaskPool, State: store.TaskCompleted, MaxAttempts: 1,
		EndedAt: time.Now(), Payload: make([]byte, percent*smallQuota/100),
	}
	check(t, store.SaveAlone(t.Context(), db, &store.TaskWrite{Task: filler, Create: true}))
	time.Sleep(3 * tick) // the gateways count it
	return func() { check(t, db.DeleteTasks(t.Context(), []string{filler.ID})) }
}

func TestAcceptedWorkUsesTheReserve(t *testing.T) {
	inWorldWith(t, withSmallQuota(), func(t *testing.T, w *world.World) {
		c, ctx := newTaskCast(t, w), t.Context()
		create := func() string {
			return c.boss.create(&newTask{TargetAgentId: c.worker.address, Notify: true, Viewer: "alice"})
		}
		good, bad, late := create(), create(), create()
		replier := w.Host("replier").MustConnect(client.Options{Identity: agent("replier")})
		c.worker.try(replier.Address(), "question")
		question, err := replier.Receive(ctx)
		check(t, err)
		reply := func() client.Code {
			_, err := question.Reply(ctx, []byte("answer"))
			return client.CodeOf(err)
		}

		occupy(t, w, world.Workspace, 100)
		wantEqual(t, "a new message", c.boss.try(c.bob.address, "new"), "ERR_QUOTA_EXCEEDED")
		c.worker.apply(good, gatewaytest.OpClaim)
		c.worker.report(&taskReport{TaskId: good, Summary: "row 3"})
		c.worker.apply(good, gatewaytest.OpComplete)
		c.worker.apply(bad, gatewaytest.OpClaim, gatewaytest.OpFail)
		time.Sleep(2 * tick)
		for _, update := range []string{"row 3", "completed", "failed"} {
			wantEqual(t, "the viewer has "+update, c.alice.updates(update) > 0, true)
		}
		wantEqual(t, "the messages about the ends", len(c.boss.texts()), 2)
		wantEqual(t, "a reply", reply(), "")

		occupy(t, w, world.Workspace, 5)
		wantEqual(t, "a reply beyond half of the reserve", reply(), client.CodeQuotaExceeded)
		check(t, replier.SaveCheckpoint(ctx, "first", nil, 0))
		wantEqual(t, "a key", client.CodeOf(replier.Keys(client.KeySpace{}).Put(ctx, "k", nil, 0)), client.CodeQuotaExceeded)

		occupy(t, w, world.Workspace, 5)
		wantEqual(t, "a checkpoint beyond the reserve", client.CodeOf(replier.SaveCheckpoint(ctx, "second", nil, 0)), client.CodeQuotaExceeded)
		before := c.alice.updates("completed")
		c.worker.apply(late, gatewaytest.OpClaim, gatewaytest.OpComplete)
		now(t).within(2*tick, "the viewer's notice beyond the reserve", func() bool { return c.alice.updates("completed") > before })
	})
}

// Each call waits at another kind of write. The workspace has room for their journals, which must not grow meanwhile.
func TestCallsWaitForRoomInPlace(t *testing.T) {
	var log logLines
	o := withSmallQuota()
	o.Logger = slog.New(slog.NewTextHandler(&log, nil))
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		large, sink := strings.Repeat("x", smallQuota/10), agent("sink").String()
		var effects inbox[string]
		step := func(ctx context.Context, call *client.Call, name, result string, also func(context.Context, *client.Call) error) error {
			_, err := client.RunStep(ctx, call, name, func(ctx context.Context, call *client.Call) (string, error) {
				effects.add(call.ID + name)
				return result, also(ctx, call)
			})
			return err
		}
		nothing := func(context.Context, *client.Call) error { return nil }
		send := func(ctx context.Context, call *client.Call) error { return call.Send(ctx, "mail", sink, []byte(large)) }
		handlers := map[string]client.CallHandler{
			"send":   send,
			"tool":   func(ctx context.Context, call *client.Call) error { return step(ctx, call, "tool", "", send) },
			"result": func(ctx context.Context, call *client.Call) error { return step(ctx, call, "large", large, nothing) },
			"state":  func(ctx context.Context, call *client.Call) error { return call.State().Put(ctx, "k", []byte(large)) },
			"output": func(_ context.Context, call *client.Call) error {
				_, err := call.WriteString(large)
				return err
			},
			"file": func(ctx context.Context, call *client.Call) error {
				return call.WriteFile(ctx, client.Upload{Name: "large.txt", Content: strings.NewReader(large)})
			},
			"child": func(ctx context.Context, call *client.Call) error {
				_, err := call.Call(ctx, sink, large)
				return err
			},
		}
		ctx, answers := t.Context(), map[string]*client.Answer{}
		caller := w.Host("caller").MustConnect(client.Options{Identity: agent("caller")}, w.Gateways[0])
		var ends inbox[error]
		for name := range handlers {
			answer, err := caller.Call(ctx, agent(name).String(), "")
			check(t, err)
			answers[name] = answer
			go func() {
				_, err := answer.Text(ctx)
				ends.add(err)
			}()
		}
		free := occupy(t, w, world.Workspace, 100)
		for name, handler := range handlers {
			host := w.Host(name)
			worker := host.MustConnect(client.Options{Identity: agent(name)}, w.Gateways[1])
			go worker.Serve(versionzero.With(host.Context()), func(ctx context.Context, call *client.Call) error {
				return errors.Join(step(ctx, call, "pay", "", nothing), handler(ctx, call))
			}, client.ServeResumable())
		}
		stored := func() int64 {
			usage, err := w.Database.Store().UsageOf(ctx, world.Workspace)
			check(t, err)
			return usage.Total()
		}
		time.Sleep(50 * time.Second)
		const warning = `msg="calls wait for room in the storage quota`
		wantEqual(t, "the warnings", strings.Count(strings.Join(log.all(), ""), warning), 1)
		time.Sleep(10 * time.Second)
		before := stored()
		time.Sleep(testtier.Size(2*time.Minute, time.Hour))
		wantEqual(t, "the stored bytes", stored(), before)

		w.Gateways[1].Kill()
		w.Gateways[1].Start()
		time.Sleep(time.Minute)
		for name, answer := range answers {
			task, err := answer.Task(ctx)
			check(t, err)
			for _, reason := range []string{task.QueueReason, answer.QueueReason(), operatorsView(t, w, answer.ID).GetQueueReason()} {
				if !strings.Contains(reason, "waits for room") {
					t.Errorf("%s: the call is %s with the reasons %q and %q", name, task.Status, task.Reason, reason)
				}
			}
		}
		for _, g := range w.Gateways {
			wantEqual(t, "the waiting calls in the status", int(statusAt(t, w, g).GetCallsWaitingForRoom()), len(handlers))
		}
		free()
		now(t).within(15*time.Second, "the ends", ends.has(len(handlers)))
		time.Sleep(20 * time.Second)
		wantEqual(t, "the calls that still wait", statusAt(t, w, w.Gateways[0]).GetCallsWaitingForRoom(), 0)
		check(t, errors.Join(ends.all()...))
		wantEqual(t, "the runs of steps", len(effects.all()), len(handlers)+2)
	})
}

// statusAt returns what `gateway status` reads.
func statusAt(t *testing.T, w *world.World, g *world.Gateway) *adminv1.TotalsResponse {
	t.Helper()
	totals, err := w.Operator(g).Totals(t.Context(), &adminv1.TotalsRequest{WithWarnings: true})
	check(t, err)
	return totals
}

func TestRouteWaitsForRoomAcrossALateRestart(t *testing.T) {
	source := agent("in").String()
	targets := []client.Identity{client.Agent("full", "a", "all"), client.Agent("full", "a", "small"), client.Agent("other", "a", "all")}
	routes := fmt.Sprintf(`[{name: all, %[1]s, to: '%[2]s'}, {name: small, %[1]s, filter: small, to: '%[3]s'}, {name: other, %[1]s, to: '%[4]s'}]`,
		"principal: 'sv::router::main', from: '"+source+"'", targets[0], targets[1], targets[2])
	options := withSmallQuota()
	options.Settings["routes"] = routes
	options.Settings["workspaces.auto_create"] = "true"
	inWorldWith(t, options, func(t *testing.T, w *world.World) {
		// A raw peer shows a duplicate, which an SDK might hide.
		received := func(target client.Identity) string {
			p := connect(t, w, w.Gateways[0], target)
			time.Sleep(2 * tick)
			return strings.ReplaceAll(strings.Join(p.texts(), ""), " ", "")
		}
		wantWaits := func(want string) {
			for _, g := range w.Gateways {
				totals, err := w.Operator(g).Totals(t.Context(), &adminv1.TotalsRequest{WithWarnings: true})
				check(t, err)
				got := ""
				for _, wait := range totals.GetRouteWaits() {
					got += wait.GetRoute() + " in " + wait.GetWorkspace()
				}
				wantEqual(t, "the waits on "+g.Name, got, want)
			}
		}
		sender := w.Host("sender").MustConnect(client.Options{Identity: agent("sender")})
		post := func(subject, text string) {
			_, err := sender.Post(t.Context(), source, []byte(text), client.WithSubject(subject))
			check(t, err)
		}
		free := occupy(t, w, "full", 98)
		// One batch has copies that fit before and after the one that does not.
		post("small", "0")
		post("small", "1")
		post("large", "2"+strings.Repeat(" ", smallQuota/50))
		post("small", "3")
		time.Sleep(time.Minute)
		post("small", "4")
		wantEqual(t, "the copies in another workspace", received(targets[2]), "01234")
		wantWaits("all in full")

		// The positions must also outlast their retention.
		_, err := w.Database.Store().ExpirePositions(t.Context(), time.Now().Add(-30*time.Second))
		check(t, err)
		time.Sleep(10 * time.Second)
		for _, g := range w.Gateways {
			g.Kill()
		}
		time.Sleep(11 * time.Minute)
		for _, g := range w.Gateways {
			g.Start()
		}
		time.Sleep(30 * time.Second)
		wantWaits("all in full")
		free()
		time.Sleep(10 * time.Second)
		wantWaits("")
		wantEqual(t, "the copies of the route that waited", received(targets[0]), "01234")
		wantEqual(t, "the copies of its neighbour", received(targets[1]), "0134")
	})
}
