package cli

import (
	"context"
	"strings"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

type sessionsCmd struct {
	List sessionsListCmd `cmd:"" help:"List the sessions on all gateways."`
	Kick sessionsKickCmd `cmd:"" help:"Disconnect a session. Its client does not reconnect automatically; to block the client, revoke its credential."`
}

type sessionsListCmd struct {
	Workspace string `placeholder:"W" help:"Only sessions in this workspace."`
	Kind      string `keyword:"" placeholder:"KIND" help:"Only sessions of this kind: agent, unique_task, non_unique_task, user, workflow_engine, metrics_bridge, orchestrator, service, bridge."`
	Identity  string `placeholder:"PREFIX" help:"Only identities with this prefix, such as ag::w::."`
	limitFlag
	outputFlag
	adminFlags
}

// beginsIdentity reports whether an identity can have a prefix.
func beginsIdentity(prefix string) bool {
	begins := func(kind string) bool {
		return strings.HasPrefix(kind+"::", prefix) || strings.HasPrefix(prefix, kind+"::") && !strings.Contains(prefix, "*")
	}
	for kind := range identityTypes {
		if begins(kind) {
			return true
		}
	}
	return begins("metrics")
}

func (c *sessionsListCmd) Run(p *program) error {
	if user, ok := strings.CutSuffix(c.Identity, "::*"); ok {
		if _, ok := address.ParseUser(user); ok {
			c.Identity = user + "::"
		}
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		request := &adminv1.ListSessionsRequest{Workspace: c.Workspace, Kind: c.Kind, IdentityPrefix: c.Identity}
		var unanswered []string
		all, err := gather(ctx, o, o.ListSessions, request, c.Limit, func(page *adminv1.ListSessionsResponse) []*adminv1.Session {
			unanswered = page.GetUnanswered()
			return page.GetSessions()
		})
		if err != nil {
			return err
		}
		if len(all) == 0 && !beginsIdentity(c.Identity) {
			return usagef("--identity: %q is not the beginning of an identity, such as us::alice:: or ag::w::", c.Identity)
		}
		if err := printSessions(p, c.Output, all); err != nil {
			return err
		}
		return o.incomplete(unanswered)
	})
}

func printSessions(p *program, output string, all []*adminv1.Session) error {
	return table(p, output, all, []string{"IDENTITY", "KIND", "WORKSPACE", "GATEWAY", "CONNECTED", "SESSION"}, func(s *adminv1.Session) []string {
		return []string{s.GetIdentity(), s.GetKind(), s.GetWorkspace(), s.GetGateway(), ago(s.GetConnectedAt()), s.GetSessionId()}
	})
}

type sessionsKickCmd struct {
	Target string `arg:"" name:"session-or-identity" help:"A session id, an identity such as ag::w::i::s, or us::USER for all windows of the user."`
	Reason string `placeholder:"TEXT" help:"The reason, which the client receives."`
	outputFlag
	adminFlags
}

func (c *sessionsKickCmd) Run(p *program) error {
	return c.withID(p, "session", &c.Target, func(ctx context.Context, o *operator) error {
		done, err := once(ctx, o, o.KickSession, &adminv1.KickSessionRequest{Target: c.Target, Reason: c.Reason})
		if err != nil {
			return err
		}
		return printSessions(p, c.Output, done.GetSessions())
	})
}
