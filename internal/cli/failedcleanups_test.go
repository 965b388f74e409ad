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

type auditByKind struct {
	adminv1.AdminClient
	records map[string][]*adminv1.AuditRecord
}

func (a auditByKind) ListAudit(_ context.Context, r *adminv1.ListAuditRequest, _ ...grpc.CallOption) (*adminv1.ListAuditResponse, error) {
	return &adminv1.ListAuditResponse{Records: a.records[r.GetKind()]}, nil
}

func TestStatusWarnsOfCleanupsThatNoRetryHasCompleted(t *testing.T) {
	t.Parallel()
	lost := &adminv1.AuditRecord{Target: "lost", Actor: "tb::w::rooms", Outcome: audit.Failed}
	newestFirst := []*adminv1.AuditRecord{{Target: "retried", Outcome: audit.OK}, {Target: "retried", Outcome: audit.Failed}, lost, lost}
	var out strings.Builder
	log := auditByKind{records: map[string][]*adminv1.AuditRecord{"cleanup": newestFirst}}
	err := printStatus(t.Context(), &operator{AdminClient: log, p: &program{stdout: &out}, timeout: time.Minute}, &adminv1.TotalsResponse{})
	if err != nil || !strings.Contains(out.String(), "failed clean-ups: 1; the last is lost at tb::w::rooms") {
		t.Errorf("the status is %q, %v", out.String(), err)
	}
}
