package cli

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type ruleCmd struct {
	Add     ruleAddCmd     `cmd:"" help:"Add a rule. Deny rules always win. Allow rules give access to services, bridges and other workspaces."`
	List    ruleListCmd    `cmd:"" help:"List the rules."`
	Remove  ruleRemoveCmd  `cmd:"" help:"Remove a rule."`
	Explain ruleExplainCmd `cmd:"" help:"Explain why a principal may or may not send to an address."`
}

type ruleAddCmd struct {
	Effect    string  `arg:"" enum:"allow,deny" help:"allow or deny."`
	Principal string  `required:"" placeholder:"PATTERN" help:"A pattern for the identities that the rule applies to, such as 'us::alice::*' or 'ag::w::*::*'. A call rule takes a user, or an end user such as 'sv::web#ann'. An allow rule for call also takes a role, such as role::hr."`
	Address   string  `required:"" placeholder:"PATTERN" help:"A pattern for the addresses that the rule applies to, such as 'sv::billing::*'."`
	Action    string  `keyword:"" default:"send" placeholder:"ACTION" help:"send, call, observe, kv:read, kv:write, task:manage, grant:issue or status:read (default: send). A call rule names a pool, and also covers the calls that other agents make for the user."`
	Grammar   *string `enum:"strict,subtree" help:"Pattern grammar: in strict, '*' is one segment; in subtree, a final '*' is one or more (default: subtree if the rule denies kv:read or kv:write, else strict)."`
	Note      string  `placeholder:"TEXT" help:"Why."`
	outputFlag
	adminFlags
}

func (*ruleAddCmd) Help() string {
	return "A pattern has as many segments as the names that it matches, and * matches one whole segment. Write 'us::mallory::*' " +
		"for a user, 'ta::shop::planner::*' for a pool's replicas, orc::IMPL::SPEC for an orchestrator, and wfe::INSTANCE for a " +
		"workflow engine.\n\n" +
		"No rule can open a progress address, the metrics of another workspace, or a user who belongs to no workspace. No allow " +
		"rule applies between a workspace and a user whom you have removed from it.\n\n" +
		"Roles are case-sensitive. A role in a rule cannot contain * or ::."
}

func (c *ruleAddCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		added, err := once(ctx, o, o.AddRule, &adminv1.AddRuleRequest{Rule: &adminv1.Rule{
			Effect: c.Effect, Principal: c.Principal, Action: c.Action, Address: c.Address, Grammar: c.grammar(), Note: c.Note,
		}})
		if err != nil {
			return err
		}
		if !added.GetCreated() {
			fmt.Fprintf(p.stderr, "an identical rule already exists\n")
		}
		for _, w := range added.GetWarnings() {
			fmt.Fprintf(p.stderr, "gateway: warning: %s\n", lines(w.GetText()))
		}
		return printRules(p, c.Output, []*adminv1.Rule{added.GetRule()})
	})
}

// grammar lets a deny rule for stored keys cover those that contain "::", which have several segments.
func (c *ruleAddCmd) grammar() string {
	switch {
	case c.Grammar != nil:
		return *c.Grammar
	case c.Effect == "deny" && strings.HasPrefix(c.Action, "kv:"):
		return "subtree"
	}
	return "strict"
}

func printRules(p *program, output string, list []*adminv1.Rule) error {
	return table(p, output, list, []string{"ID", "EFFECT", "PRINCIPAL", "ACTION", "ADDRESS", "GRAMMAR", "BY", "NOTE"}, func(r *adminv1.Rule) []string {
		return []string{
			strconv.FormatInt(r.GetId(), 10), r.GetEffect(), r.GetPrincipal(), r.GetAction(), r.GetAddress(), r.GetGrammar(), r.GetCreatedBy(), r.GetNote(),
		}
	})
}

type ruleListCmd struct {
	limitFlag
	outputFlag
	adminFlags
}

func (c *ruleListCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		all, err := gather(ctx, o, o.ListRules, &adminv1.ListRulesRequest{}, c.Limit, (*adminv1.ListRulesResponse).GetRules)
		if err != nil {
			return err
		}
		return printRules(p, c.Output, all)
	})
}

type ruleRemoveCmd struct {
	ID int64 `arg:"" help:"The rule id, from rule list."`
	outputFlag
	adminFlags
}

func (c *ruleRemoveCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		removed, err := once(ctx, o, o.RemoveRule, &adminv1.RemoveRuleRequest{Id: c.ID})
		if err != nil {
			return err
		}
		return printRules(p, c.Output, []*adminv1.Rule{removed.GetRule()})
	})
}

type ruleExplainCmd struct {
	Identity  string   `arg:"" help:"The sender, such as us::alice::cli, or an end user such as sv::web#ann."`
	Address   string   `arg:"" help:"The target address."`
	Workspace []string `sep:"none" placeholder:"W" help:"A workspace of the sender's credential, or '*' for all; for a user, the first is the current workspace (default: the session's workspace, else the address's)."`
	Role      []string `sep:"none" placeholder:"R" help:"A role of the user's credential; repeatable (default: none, even if the user is connected)."`
	outputFlag
	adminFlags
}

func (c *ruleExplainCmd) Run(p *program) error {
	warnOfRoleNames(p, c.Role)
	return c.with(p, func(ctx context.Context, o *operator) error {
		e, err := once(ctx, o, o.ExplainSend, &adminv1.ExplainSendRequest{Identity: c.Identity, Address: c.Address, Workspaces: c.Workspace, Roles: c.Role})
		if err != nil {
			return err
		}
		if c.Output == "json" {
			return table(p, c.Output, []*adminv1.ExplainSendResponse{e}, nil, nil)
		}
		switch e.GetWorkspaceFrom() {
		case "session":
			fmt.Fprintf(p.stdout, "%s is in %s\n", printable(c.Identity), printable(e.GetWorkspace()))
		case "address":
			fmt.Fprintf(p.stdout, "%s is not connected; in %s it would be\n", printable(c.Identity), printable(e.GetWorkspace()))
		}
		fmt.Fprintf(p.stdout, "%s\n", verdict("", e.GetAllowed(), e.GetReason()))
		if e.GetAllowed() != e.GetAllowedWithoutRules() {
			fmt.Fprintf(p.stdout, "%s\n", verdict("without rules ", e.GetAllowedWithoutRules(), e.GetReasonWithoutRules()))
		}
		if e.GetAllowedThroughAgents() {
			fmt.Fprintln(p.stdout, "other agents may call it for this user; a rule with --action call denies that too")
		}
		if len(e.GetRules()) == 0 {
			fmt.Fprintln(p.stdout, "no rule matches")
			return nil
		}
		return printRules(p, c.Output, e.GetRules())
	})
}

func verdict(when string, allowed bool, reason string) string {
	if allowed {
		return when + "allowed"
	}
	return when + "refused: " + printable(reason)
}
