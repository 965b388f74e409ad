//go:build integration

package cli

import (
	"context"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
)

// statusSource answers the requests that printStatus makes.
type statusSource struct {
	adminv1.AdminClient
	records  map[string][]*adminv1.AuditRecord // by kind
	gateways []*adminv1.GatewayState
}

func (a statusSource) Overview(context.Context, *adminv1.OverviewRequest, ...grpc.CallOption) (*adminv1.OverviewResponse, error) {
	return &adminv1.OverviewResponse{Gateways: a.gateways}, nil
}

func (a statusSource) ListAudit(_ context.Context, r *adminv1.ListAuditRequest, _ ...grpc.CallOption) (*adminv1.ListAuditResponse, error) {
	return &adminv1.ListAuditResponse{Records: a.records[r.GetKind()]}, nil
}

func TestStatusWarnsOfCleanupsThatNoRetryHasCompleted(t *testing.T) {
	t.Parallel()
	lost := &adminv1.AuditRecord{Target: "lost", Actor: "tb::w::rooms", Outcome: audit.Failed}
	newestFirst := []*adminv1.AuditRecord{{Target: "retried", Outcome: audit.OK}, {Target: "retried", Outcome: audit.Failed}, lost, lost}
	var out strings.Builder
	log := statusSource{records: map[string][]*adminv1.AuditRecord{"cleanup": newestFirst}}
	err := printStatus(t.Context(), &operator{AdminClient: log, p: &program{stdout: &out}, timeout: time.Minute}, &adminv1.TotalsResponse{})
	if err != nil || !strings.Contains(out.String(), "failed clean-ups: 1; the last is lost at tb::w::rooms") {
		t.Errorf("the status is %q, %v", out.String(), err)
	}
}

func TestStatusWarnsOfEachFailedCheck(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	source := statusSource{gateways: []*adminv1.GatewayState{
		{Instance: "one", Dependencies: []*adminv1.Dependency{{Name: "files", Ok: true}}},
		{Instance: "two", Dependencies: []*adminv1.Dependency{{Name: "store", Ok: true}, {Name: "files", Reason: "no such directory"}}},
	}}
	err := printStatus(t.Context(), &operator{AdminClient: source, p: &program{stdout: &out}, timeout: time.Minute}, &adminv1.TotalsResponse{})
	_, warnings, _ := strings.Cut(out.String(), "warning: ")
	if want := "the check \"files\" fails on the gateway \"two\": no such directory\n"; err != nil || warnings != want {
		t.Errorf("the status is %q, %v", out.String(), err)
	}
}

func TestStatusWarnsOfWorkThatWaitsForRoom(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	totals := &adminv1.TotalsResponse{CallsWaitingForRoom: 3, BlockingTasks: []*adminv1.BlockingTask{{Pattern: "ag::w::a::*", Agent: "ag::w::a::ann", TaskId: "t1"}}}
	err := printStatus(t.Context(), &operator{AdminClient: statusSource{}, p: &program{stdout: &out}, timeout: time.Minute}, totals)
	for _, want := range []string{"wait for room in a storage quota: 3", "task t1 keeps ag::w::a::ann", "tasks show t1"} {
		if err != nil || !strings.Contains(out.String(), want) {
			t.Errorf("the status lacks %q: %q, %v", want, out.String(), err)
		}
	}
}
