//go:build release

package operations

import (
	"context"
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"google.golang.org/grpc"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/test/infra/overload"
)

func TestOverloadOfDev(t *testing.T) {
	overloaded(t, devSite(t))
}

func TestOverloadOfServe(t *testing.T) {
	overloaded(t, serveSite(t, testservices.Postgres(t).URL(), testservices.NewVirtualHost(t).URL()))
}

// overloaded fills a site, and checks what its operator sees.
func overloaded(t *testing.T, s *site) {
	s.Env = append(s.Env, overload.Environ...)
	check(t, s.Start())
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Minute)
	defer cancel()
	size := overload.Full
	check(t, overload.Fill(ctx, s.GRPC, func(name string) string { return s.agentToken(overload.Workspace, name) }, size))
	operator := s.gateway("token", "create", "--kind", "operator")
	op := gatewaytest.Operator(t, s.GRPC, operator)
	testwait.Succeeds(t, func() error {
		r, err := op.Totals(ctx, &adminv1.TotalsRequest{})
		if err != nil {
			return err
		}
		got := [...]int64{r.GetBacklogMessages(), r.GetBacklogAddresses(), r.GetDeadLetters(), r.GetQueuedTasks()}
		if want := [...]int64{int64(size.Messages()), int64(size.Addresses), int64(size.DeadLetters), int64(size.Tasks)}; got != want {
			return fmt.Errorf("the totals are %v, want %v", got, want)
		}
		return nil
	})
	// The lists are timed on a gateway that has counted and cached nothing yet.
	check(t, s.Stop(syscall.SIGTERM))
	check(t, s.Start())
	checkLists(t, gatewaytest.Operator(t, s.GRPC, operator))
	checkCommands(t, s)
	checkPrometheus(t, s)
}

// timed calls the admin API, and expects the answer within a second.
func timed[Q, R any](t *testing.T, call func(context.Context, Q, ...grpc.CallOption) (R, error), request Q) R {
	t.Helper()
	began := time.Now()
	response, err := call(guarded(t), request)
	check(t, err)
	inTime(t, fmt.Sprintf("%T{%.60v}", request, request), time.Since(began))
	return response
}

func inTime(t *testing.T, what string, took time.Duration) {
	t.Helper()
	testtier.Measure(t, what, took, time.Second)
}

func checkLists(t *testing.T, op adminv1.AdminClient) {
	size := overload.Full
	rows := func(what string, got, want int, next string) {
		t.Helper()
		if got != want || (next != "") != (want == 500) {
			t.Errorf("%s: %d rows, want %d; next page %q", what, got, want, next)
		}
	}
	if r := timed(t, op.Totals, &adminv1.TotalsRequest{}); r.GetBacklogAddresses() != int64(size.Addresses) || r.GetDeadLetters() != int64(size.DeadLetters) {
		t.Errorf("totals: %v", r)
	}
	for order, first := range map[string]string{"size": overload.Largest, "age": overload.Oldest} {
		r := timed(t, op.ListBacklogs, &adminv1.ListBacklogsRequest{Order: order})
		if got := r.GetBacklogs()[0]; got.GetAddress() != first || r.GetTotalMessages() != int64(size.Messages()) {
			t.Errorf("by %s, the first of %d messages are in %v", order, r.GetTotalMessages(), got)
		}
		r = timed(t, op.ListBacklogs, &adminv1.ListBacklogsRequest{Order: order, PageToken: r.GetNextPageToken()})
		rows("backlogs", len(r.GetBacklogs()), 500, r.GetNextPageToken())
	}
	for _, after := range []string{"", "ag::acme::assistant::customer-090000"} {
		r := timed(t, op.ListTopics, &adminv1.ListTopicsRequest{PageSize: 500, PageToken: after})
		rows("addresses", len(r.GetTopics()), 500, r.GetNextPageToken())
	}
	if r := timed(t, op.ListTopics, &adminv1.ListTopicsRequest{Prefix: overload.Largest}); r.GetTopics()[0].GetBacklog() != uint64(size.LargestBacklog) {
		t.Errorf("the largest backlog: %v", r)
	}
	pending := timed(t, op.PeekMail, &adminv1.PeekMailRequest{Address: overload.Largest})
	rows("pending messages", len(pending.GetMessages()), 500, pending.GetNextPageToken())

	for _, newest := range []bool{false, true} {
		r := timed(t, op.ListDeadLetters, &adminv1.ListDeadLettersRequest{NewestFirst: newest})
		rows("dead letters", len(r.GetDeadLetters()), 500, r.GetNextPageToken())
		r = timed(t, op.ListDeadLetters, &adminv1.ListDeadLettersRequest{NewestFirst: newest, ErrorContains: "invoice-5000 "})
		rows("dead letters with an error", len(r.GetDeadLetters()), 1, r.GetNextPageToken())
	}
	found := timed(t, op.FindMessage, &adminv1.FindMessageRequest{MessageId: "invoice-9000", SinceMs: 1})
	letter := timed(t, op.GetDeadLetter, &adminv1.GetDeadLetterRequest{Position: found.GetMessages()[0].GetDeadLetterPosition()})
	if got := letter.GetDeadLetter().GetLastError(); got != "invoice invoice-9000 has no VAT number" {
		t.Errorf("the reason is %q", got)
	}

	for _, request := range []*adminv1.ListTasksRequest{
		{}, {Statuses: []string{"queued"}}, {Workspace: overload.Workspace}, {Implementation: "review"}, {Identity: "ag::acme::planner::7"},
	} {
		r := timed(t, op.ListTasks, request)
		rows("tasks", len(r.GetTasks()), 500, r.GetNextPageToken())
		timed(t, op.GetTask, &adminv1.GetTaskRequest{TaskId: r.GetTasks()[0].GetTaskId(), IncludeEvents: true})
	}
	none := timed(t, op.ListTasks, &adminv1.ListTasksRequest{Statuses: []string{"failed"}})
	rows("failed tasks", len(none.GetTasks()), 0, none.GetNextPageToken())
	queues := timed(t, op.ListTaskQueues, &adminv1.ListTaskQueuesRequest{})
	rows("task queues", len(queues.GetQueues()), 3, queues.GetNextPageToken())
	audit := timed(t, op.ListAudit, &adminv1.ListAuditRequest{})
	rows("audit records", len(audit.GetRecords()), 500, audit.GetNextPageToken())
	timed(t, op.ListAudit, &adminv1.ListAuditRequest{Kind: "grant"})

	timed(t, op.Overview, &adminv1.OverviewRequest{})
	timed(t, op.ListSessions, &adminv1.ListSessionsRequest{})
	timed(t, op.ListPools, &adminv1.ListPoolsRequest{})
	timed(t, op.ListWorkspaces, &adminv1.ListWorkspacesRequest{})
	timed(t, op.ListMembers, &adminv1.ListMembersRequest{Workspace: overload.Workspace})
	timed(t, op.ListKeys, &adminv1.ListKeysRequest{})
	timed(t, op.ListRules, &adminv1.ListRulesRequest{})
	timed(t, op.ListGrants, &adminv1.ListGrantsRequest{})
	timed(t, op.ListImplementations, &adminv1.ListImplementationsRequest{})
}

func checkCommands(t *testing.T, s *site) {
	for command, shows := range map[string]string{
		"status": overload.Largest, "backlog list": overload.Largest, "topics list --limit 5000": "customer-004000",
		"dead-letters list --newest": "no VAT number", "tasks list": "queued", "tasks queues": "30000",
	} {
		began := time.Now()
		out := s.gateway(strings.Fields(command)...)
		inTime(t, "gateway "+command, time.Since(began))
		if !strings.Contains(out, shows) {
			t.Errorf("gateway %s lacks %q:\n%.1000s", command, shows, out)
		}
	}
}
