package cli

import (
	"context"
	"strconv"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type auditCmd struct {
	List auditListCmd `cmd:"" help:"List connections, denials and operator actions, newest first."`
}

type auditListCmd struct {
	Kind  string `keyword:"" placeholder:"KIND" help:"Filter by kind: connect, refusal, grant (keys, revocations, grants), rule (rules, workspaces, members), operator (other operator actions), task, cleanup (failed clean-ups), or audit (counts of unrecorded events)."`
	Actor string `placeholder:"WHO" help:"Filter by actor: an identity such as us::alice::cli, us::alice for all her windows, the subject of an operator credential, or the host of a rejected connection."`
	Since string `placeholder:"WHEN" help:"Only records after this time: a duration before now, such as 10m, a UTC date, or a time such as 2026-01-31T14:00:00Z."`
	Limit int    `default:"50" placeholder:"N" help:"Maximum number of results."`
	outputFlag
	adminFlags
}

func (c *auditListCmd) Run(p *program) error {
	request := &adminv1.ListAuditRequest{Kind: c.Kind, Actor: c.Actor}
	if c.Limit < 1 {
		return usagef("--limit must be at least 1")
	}
	var err error
	request.SinceMs, err = sinceFlag(c.Since)
	if err != nil {
		return err
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		all, err := gather(ctx, o, o.ListAudit, request, c.Limit, (*adminv1.ListAuditResponse).GetRecords)
		if err != nil {
			return err
		}
		return table(p, c.Output, all, []string{"AT", "KIND", "ACTOR", "ACTION", "TARGET", "OUTCOME", "TIMES", "REASON", "DETAIL"}, func(r *adminv1.AuditRecord) []string {
			return []string{
				clock(r.GetAtMs()), r.GetKind(), r.GetActor(), r.GetAction(), r.GetTarget(), r.GetOutcome(), strconv.FormatInt(r.GetCount(), 10), r.GetReason(), r.GetDetail(),
			}
		})
	})
}
