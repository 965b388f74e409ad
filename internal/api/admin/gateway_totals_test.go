//go:build integration

package admin_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// totalsFixture is a gateway with an operator, and a user in workspace w.
type totalsFixture struct {
	*gatewaytest.Gateway
	t     *testing.T
	ctx   context.Context
	store store.Store
	log   streams.Driver
	op    adminv1.AdminClient
	user  *client.Client
}

func newTotalsFixture(t *testing.T) *totalsFixture {
	w := &totalsFixture{t: t, ctx: gatewaytest.Within(t, waitLimit)}
	w.Gateway = gatewaytest.Start(t, gatewaytest.Shared(t), func(o *gateway.Options) { w.store, w.log, o.Retry.MaxAttempts = o.Store, o.Driver, 2 })
	w.op = gatewaytest.Operator(t, w.Addr, w.OperatorToken("ops"))
	w.user = w.connect(client.Options{Identity: client.User("u", "1"), Workspace: "w", Token: w.UserToken("u", "w")})
	return w
}

func (w *totalsFixture) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *totalsFixture) connect(o client.Options) *client.Client {
	w.t.Helper()
	o.Addr = w.Addr
	c, err := client.Connect(w.ctx, o)
	w.check(err)
	w.t.Cleanup(func() { _ = c.Close(context.Background()) })
	return c
}

func (w *totalsFixture) send(to string, n int, options ...client.SendOption) {
	w.t.Helper()
	for i := range n {
		_, err := w.user.Send(w.ctx, to, fmt.Append(nil, i), options...)
		w.check(err)
	}
}

// awaitTotals waits for the numbers of messages, addresses, tasks and dead letters.
func (w *totalsFixture) awaitTotals(want [4]int64) {
	w.t.Helper()
	testwait.Eventually(w.t, fmt.Sprint("the totals are ", want), func() bool {
		r, err := w.op.Totals(w.ctx, &adminv1.TotalsRequest{})
		w.check(err)
		return len(r.GetUnavailable()) == 0 && want == [4]int64{r.GetBacklogMessages(), r.GetBacklogAddresses(), r.GetQueuedTasks(), r.GetDeadLetters()}
	})
}

// backlogs lists the backlogs in pages of two.
func (w *totalsFixture) backlogs(prefix, order string) string {
	w.t.Helper()
	var rows []string
	for r := (&adminv1.ListBacklogsRequest{Prefix: prefix, Order: order, PageSize: 2}); ; {
		page, err := w.op.ListBacklogs(w.ctx, r)
		w.check(err)
		for _, b := range page.GetBacklogs() {
			rows = append(rows, fmt.Sprintf("%s %d/%d", b.GetAddress(), b.GetMessages(), b.GetRetrying()))
		}
		r.PageToken = page.GetNextPageToken()
		if r.PageToken == "" {
			return strings.Join(rows, ", ")
		}
	}
}

// deadLetters makes n dead letters, whose payloads count from 0.
func (w *totalsFixture) deadLetters(n int) {
	agent := w.connect(client.Options{
		Identity: client.Agent("w", "broken", "1"), Token: w.AgentToken("w", "broken"),
		Handler: func(_ context.Context, m *client.Message) error {
			return client.RetryAfter(fmt.Errorf("cannot read %s", m.Payload), time.Millisecond)
		},
	})
	for i := range n {
		_, err := w.user.Send(w.ctx, agent.Address(), fmt.Append(nil, i), client.WithMessageID(fmt.Sprint("dead-", i)))
		w.check(err)
		testwait.Eventually(w.t, "it is a dead letter", func() bool { return w.Router.Stats().DeadLetters.Load() == uint64(i+1) })
	}
	w.check(agent.Close(w.ctx))
}

func TestTotalsAndRankings(t *testing.T) {
	t.Parallel()
	w := newTotalsFixture(t)
	w.awaitTotals([4]int64{})
	w.send("ag::w::a::old", 1)
	time.Sleep(2 * time.Millisecond) // ages have a resolution of 1 ms
	w.send("ag::w::a::large", 5)
	w.send("ag::w::a::expired", 2, client.WithTTL(time.Millisecond))
	w.send("ag::w::b::partly", 4)
	w.check(w.Router.FlushIndex(w.ctx))
	partly := gatewaytest.MustDial(t, w.Addr, w.AgentToken("w", "b"), gatewaytest.AgentInit("w", "b", "partly"))
	done, failed := partly.Message(), partly.Message()
	partly.Acknowledge(&aetherv1.DeliveryAck{UpTo: done.GetDeliveryId(), Nack: []*aetherv1.Nack{{DeliveryId: failed.GetDeliveryId(), Requeue: true, RetryAfterMs: 600_000}}})
	for _, spec := range []client.TaskSpec{{Pool: "render"}, {Pool: "render"}, {For: "ag::w::a::old"}} {
		spec.Type = "job"
		_, err := w.user.CreateTask(w.ctx, spec)
		w.check(err)
	}
	// The total is also 9 before the gateway has stored the retry, so the list shows when it has.
	const bySize = "ag::w::a::large 5/0, ag::w::b::partly 3/1, ag::w::a::old 1/0"
	testwait.Eventually(t, "the list by size is "+bySize, func() bool { return w.backlogs("", "") == bySize })
	w.awaitTotals([4]int64{9, 3, 3, 0})
	if got, want := w.backlogs("ag::w::a::", "age"), "ag::w::a::old 1/0, ag::w::a::large 5/0"; got != want {
		t.Errorf("by age: %s, want %s", got, want)
	}
	topics, err := w.op.ListTopics(w.ctx, &adminv1.ListTopicsRequest{Prefix: "ag::"})
	w.check(err)
	var sizes []uint64
	for _, x := range topics.GetTopics() {
		sizes = append(sizes, x.GetBacklog())
	}
	if !slices.Equal(sizes, []uint64{0, 5, 1, 3}) {
		t.Errorf("the list of addresses disagrees: %v", topics)
	}
	queues, err := w.op.ListTaskQueues(w.ctx, &adminv1.ListTaskQueuesRequest{PageSize: 1})
	if q := queues.GetQueues(); err != nil || len(q) != 1 || q[0].GetImplementation() != "render" || q[0].GetTasks() != 2 || queues.GetTotalQueues() != 2 || queues.GetNextPageToken() == "" {
		t.Errorf("task queues: %v, %v", queues, err)
	}
	if tasks, err := w.op.ListTasks(w.ctx, &adminv1.ListTasksRequest{Implementation: "render", PageSize: 1}); err != nil || tasks.GetTotal() != 2 || !tasks.GetTotalExact() {
		t.Errorf("tasks: %v, %v", tasks, err)
	}

	// A purge and a replay both show, and so do messages that the stored index does not list yet.
	_, err = w.op.SkipMail(w.ctx, &adminv1.SkipMailRequest{Address: "ag::w::a::large", Extent: &adminv1.SkipMailRequest_All{All: true}})
	w.check(err)
	w.awaitTotals([4]int64{4, 2, 3, 0})
	_, err = w.op.ReplayMail(w.ctx, &adminv1.ReplayMailRequest{Address: "ag::w::a::large", Start: &adminv1.ReplayMailRequest_FromPosition{}})
	w.check(err)
	w.send("ag::w::a::old", 1)
	w.awaitTotals([4]int64{10, 3, 3, 0})

	for _, r := range []*adminv1.ListBacklogsRequest{{Order: "name"}, {PageToken: "?"}} {
		if _, err := w.op.ListBacklogs(w.ctx, r); status.Code(err) != codes.InvalidArgument {
			t.Errorf("%v: %v", r, err)
		}
	}
}

func TestDeadLettersNewestFirst(t *testing.T) {
	t.Parallel()
	w := newTotalsFixture(t)
	w.deadLetters(5)
	w.awaitTotals([4]int64{0, 0, 0, 5})
	newest := func(errorText string) (payloads string) {
		for r := (&adminv1.ListDeadLettersRequest{NewestFirst: true, PageSize: 2, ErrorContains: errorText}); ; {
			page, err := w.op.ListDeadLetters(w.ctx, r)
			w.check(err)
			for _, d := range page.GetDeadLetters() {
				payloads += string(d.GetMessage().GetPayload())
			}
			r.PageToken = page.GetNextPageToken()
			if r.PageToken == "" {
				return payloads
			}
		}
	}
	if all, one := newest(""), newest("read 0"); all != "43210" || one != "0" {
		t.Errorf("newest first: %q, and with a filter %q", all, one)
	}
	found, err := w.op.FindMessage(w.ctx, &adminv1.FindMessageRequest{MessageId: "dead-3"})
	w.check(err)
	at := &adminv1.GetDeadLetterRequest{Position: found.GetMessages()[0].GetDeadLetterPosition()}
	if got, err := w.op.GetDeadLetter(w.ctx, at); err != nil || got.GetDeadLetter().GetLastError() != "cannot read 3" {
		t.Errorf("the dead letter of a message: %v, %v", got, err)
	}
	_, err = w.op.ReplayDeadLetter(w.ctx, &adminv1.ReplayDeadLetterRequest{Position: at.GetPosition()})
	w.check(err)
	if _, err := w.op.GetDeadLetter(w.ctx, at); status.Code(err) != codes.AlreadyExists || newest("") != "4210" {
		t.Errorf("after a replay: %v, %q", err, newest(""))
	}
	w.awaitTotals([4]int64{1, 1, 0, 4})

	// Counting an unchanged queue writes nothing, because each scrape counts.
	entries := func() (n uint64) {
		w.check(w.log.Pick(w.ctx, 2, 0, func(streams.Entry) (uint64, bool) { return 0, false }))
		_ = w.log.Pick(w.ctx, 2, 0, func(e streams.Entry) (uint64, bool) { n++; return e.Offset + 1, true })
		return n
	}
	before := entries()
	for range 20 {
		if n, err := w.Router.DeadLetters().Count(w.ctx); n != 4 || err != nil {
			t.Fatal(n, err)
		}
	}
	if n := entries() - before; n > 10 { // a stalled machine may cause some
		t.Errorf("20 counts wrote %d records", n)
	}
}

func TestDeletedWorkspaceLeavesNoDeadLettersOrOutput(t *testing.T) {
	t.Parallel()
	w := newTotalsFixture(t)
	w.deadLetters(2)
	w.send("ag::w::a::1", 1)
	agent := w.connect(client.Options{Identity: client.Agent("w", "writer", "1"), Token: w.AgentToken("w", "writer")})
	served := make(chan error, 1)
	go func() {
		served <- agent.Serve(w.ctx, func(_ context.Context, call *client.Call) error { _, err := fmt.Fprint(call, "private"); return err })
	}()
	answer, err := w.user.Call(w.ctx, agent.Address(), "write")
	w.check(err)
	_, err = answer.Text(w.ctx)
	w.check(err)
	w.awaitTotals([4]int64{1, 1, 0, 2})
	letters, err := w.op.ListDeadLetters(w.ctx, &adminv1.ListDeadLettersRequest{})
	w.check(err)
	task := &adminv1.GetTaskRequest{TaskId: answer.ID, IncludeEvents: true}
	if got, err := w.op.GetTask(w.ctx, task); err != nil || !strings.Contains(got.String(), "private") {
		t.Fatalf("before the deletion: %v, %v", got, err)
	}

	_, err = w.op.DeleteWorkspace(w.ctx, &adminv1.DeleteWorkspaceRequest{Name: "w"})
	w.check(err)
	<-served
	testwait.Eventually(t, "the gateway knows of the deletion", func() bool { return !w.Router.Workspaces().Exists("w") })
	for _, newest := range []bool{false, true} {
		if page, err := w.op.ListDeadLetters(w.ctx, &adminv1.ListDeadLettersRequest{NewestFirst: newest}); err != nil || len(page.GetDeadLetters()) != 0 {
			t.Errorf("dead letters of the deleted workspace: %v, %v", page, err)
		}
	}
	if _, err := w.op.GetDeadLetter(w.ctx, &adminv1.GetDeadLetterRequest{Position: letters.GetDeadLetters()[0].GetPosition()}); status.Code(err) != codes.NotFound {
		t.Errorf("a dead letter of the deleted workspace: %v", err)
	}
	w.Router.Workspaces().Purge(w.ctx) // the deletion has started this in the background
	if _, err := w.op.GetTask(w.ctx, task); status.Code(err) != codes.NotFound {
		t.Errorf("a task of the deleted workspace: %v", err)
	}
	if n, err := w.store.PurgeTaskEvents(w.ctx, 1<<30); n != 0 || err != nil {
		t.Errorf("%d events were left, %v", n, err)
	}
	w.awaitTotals([4]int64{})
}
