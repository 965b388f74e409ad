package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/config"
)

type grantCmd struct {
	List   grantListCmd   `cmd:"" help:"List authority grants."`
	Revoke grantRevokeCmd `cmd:"" help:"Revoke a grant and all grants derived from it, on every gateway."`
	Issue  grantIssueCmd  `cmd:"" help:"Let a delegate act on behalf of a user or another principal, which may be offline."`
}

type grantListCmd struct {
	Subject  string `placeholder:"WHO" help:"Only grants whose subject is this identity or user id."`
	Delegate string `placeholder:"WHO" help:"Only grants whose delegate is this identity or user id."`
	Ended    bool   `help:"Include revoked and expired grants."`
	limitFlag
	outputFlag
	adminFlags
}

func (c *grantListCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		all, err := gather(ctx, o, o.ListGrants, &adminv1.ListGrantsRequest{SubjectId: c.Subject, DelegateId: c.Delegate, IncludeEnded: c.Ended}, c.Limit, (*adminv1.ListGrantsResponse).GetGrants)
		if err != nil {
			return err
		}
		return printGrants(p, c.Output, all)
	})
}

func printGrants(p *program, output string, list []*adminv1.Grant) error {
	return table(p, output, list, []string{"GRANT", "SUBJECT", "DELEGATE", "WORKSPACES", "ADDRESSES", "OPERATIONS", "HOPS", "EXPIRES", "STATE", "BY"}, func(g *adminv1.Grant) []string {
		return []string{
			g.GetGrantId(), g.GetSubjectId(), g.GetDelegateId(), strings.Join(g.GetWorkspaceScope(), " "), orAll(g.GetAddresses()), orAll(g.GetOperationScope()),
			fmt.Sprint(g.GetRemainingHops()), time.Unix(g.GetExpiresAt(), 0).UTC().Format(time.RFC3339), grantState(g, time.Now()), g.GetIssuedBy(),
		}
	})
}

func orAll(list []string) string {
	if len(list) == 0 {
		return "*"
	}
	return strings.Join(list, " ")
}

func grantState(g *adminv1.Grant, now time.Time) string {
	switch {
	case g.GetRevokedAt() != 0:
		return "revoked"
	case g.GetExpiresAt() <= now.Unix():
		return "expired"
	}
	return "holds"
}

type grantRevokeCmd struct {
	Grant  string `arg:"" help:"The grant id, from grant list."`
	Reason string `placeholder:"TEXT" help:"The reason, which the affected clients receive."`
	outputFlag
	adminFlags
}

func (c *grantRevokeCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		revoked, err := once(ctx, o, o.RevokeGrant, &adminv1.RevokeGrantRequest{GrantId: c.Grant, Reason: c.Reason})
		if err != nil {
			return err
		}
		if n := revoked.GetRevoked(); n > 1 {
			fmt.Fprintf(p.stderr, "also revoked %d derived grants\n", n-1)
		} else if n == 0 {
			fmt.Fprintf(p.stderr, "the grant was already revoked\n")
		}
		return printGrants(p, c.Output, []*adminv1.Grant{revoked.GetGrant()})
	})
}

type grantIssueCmd struct {
	Subject   string   `required:"" placeholder:"WHO" help:"The subject: a user id, or an identity such as ag::W::I::S."`
	Delegate  string   `required:"" placeholder:"IDENTITY" help:"The delegate: an identity or a user id."`
	Workspace []string `sep:"none" placeholder:"W" help:"A workspace that the grant covers; repeatable. Required for users and services."`
	Address   []string `sep:"none" placeholder:"PATTERN" help:"An address pattern that the grant covers, such as 'ag::W::*'; repeatable (default: all)."`
	Operation []string `keyword:"" sep:"none" placeholder:"OP" help:"An operation that the grant covers: send, task:create, kv:read …; repeatable (default: all)."`
	Level     int32    `placeholder:"N" help:"The access level: 10 read, 20 read-write, 30 manage, 40 admin (default: 20, which sends and tasks require)."`
	Hops      int32    `placeholder:"N" help:"Maximum number of further delegations (default: 0)."`
	TTL       *string  `name:"ttl" placeholder:"DURATION" help:"Lifetime of the grant (default: grants.lifetime)."`
	Reason    string   `placeholder:"TEXT" help:"Why."`
	outputFlag
	adminFlags
}

// identityTypes maps the first segment of an identity to its principal type.
var identityTypes = map[string]string{
	"ag": "agent", "tu": "unique_task", "ta": "non_unique_task", "us": "user", "sv": "service", "br": "bridge", "orc": "orchestrator", "wfe": "workflow_engine",
}

// grantFlags replaces the gateway's field names with the flags.
var grantFlags = strings.NewReplacer(
	"workspace_scope", "--workspace", "resource_scope", "--address", "operation_scope", "--operation", "max_access_level", "--level",
	"remaining_hops", "--hops", "expires_at", "--ttl", "audience_type", "--delegate", "audience_id", "--delegate",
)

// byFlags rewrites an error to name the flags.
func byFlags(err error) error {
	if usage, ok := errors.AsType[usageError](err); ok {
		return usageError{grantFlags.Replace(usage.text)}
	}
	return err
}

// kindOf returns the principal type of a name. A name without "::" is a user id.
func kindOf(who string) string {
	prefix, _, identity := strings.Cut(who, "::")
	if !identity {
		return "user"
	}
	return identityTypes[prefix]
}

func (c *grantIssueCmd) Run(p *program) error {
	var ttl time.Duration
	if c.TTL != nil {
		var err error
		if ttl, err = config.ParseDuration(*c.TTL); err != nil {
			return usagef("--ttl: %v", err)
		} else if ttl <= 0 {
			return usagef("--ttl must be positive")
		}
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		g := &adminv1.Grant{
			SubjectType: kindOf(c.Subject), SubjectId: c.Subject, DelegateType: kindOf(c.Delegate), DelegateId: c.Delegate, WorkspaceScope: c.Workspace,
			Addresses: c.Address, OperationScope: c.Operation, MaxAccessLevel: c.Level, RemainingHops: c.Hops, Reason: c.Reason,
		}
		if ttl > 0 {
			g.ExpiresAt = time.Now().Add(ttl).Unix()
		}
		issued, err := once(ctx, o, o.IssueGrant, &adminv1.IssueGrantRequest{Grant: g})
		if err != nil {
			return byFlags(err)
		}
		return printGrants(p, c.Output, []*adminv1.Grant{issued.GetGrant()})
	})
}
