package cli

import (
	"context"
	"fmt"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
)

// cleanupsShownFor is how long the status warns of a failed clean-up. It covers a weekend.
const cleanupsShownFor = 72 * time.Hour

// warnOfCleanups reports the failed clean-ups that no retry has completed. It reads the audit log, because the
// clean-up of a deleted conversation is soon erased.
func warnOfCleanups(ctx context.Context, o *operator) {
	request := &adminv1.ListAuditRequest{Kind: string(audit.Cleanup), SinceMs: time.Now().Add(-cleanupsShownFor).UnixMilli()}
	records, err := gather(ctx, o, o.ListAudit, request, everything, (*adminv1.ListAuditResponse).GetRecords)
	if err != nil {
		fmt.Fprintf(o.p.stdout, "\nfailed clean-ups are unknown: %s\n", lines(err.Error()))
		return
	}
	var failed []*adminv1.AuditRecord
	seen := map[string]bool{}
	for _, r := range records { // newest first
		if !seen[r.GetTarget()] && r.GetOutcome() == audit.Failed {
			failed = append(failed, r)
		}
		seen[r.GetTarget()] = true
	}
	if len(failed) > 0 {
		fmt.Fprintf(o.p.stdout, "\nwarning: failed clean-ups: %d; the last is %s at %s\n", len(failed), failed[0].GetTarget(), lines(failed[0].GetActor()))
		fmt.Fprintf(o.p.stdout, "    fix: %s lists them; fix the agent and run %s, or undo the work by hand if the call is erased\n",
			o.p.suggest(operatorFlags, "audit list --kind cleanup"), o.p.suggest(operatorFlags, "calls retry ID"))
	}
}
