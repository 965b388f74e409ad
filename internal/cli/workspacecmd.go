package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type workspaceCmd struct {
	Create  workspaceCreateCmd  `cmd:"" help:"Create a workspace."`
	List    workspaceListCmd    `cmd:"" help:"List the workspaces."`
	Usage   workspaceUsageCmd   `cmd:"" help:"Show what workspaces store by kind, beside their storage quota."`
	Delete  workspaceDeleteCmd  `cmd:"" help:"Delete a workspace. This ends its sessions, removes its members, revokes API keys scoped only to it, and discards its pending messages."`
	Members workspaceMembersCmd `cmd:"" help:"List, add or remove the members of a workspace."`
}

type workspaceCreateCmd struct {
	Name string `arg:"" help:"The workspace name."`
	outputFlag
	adminFlags
}

func (c *workspaceCreateCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		made, err := once(ctx, o, o.CreateWorkspace, &adminv1.CreateWorkspaceRequest{Name: c.Name})
		if err != nil {
			return err
		}
		if !made.GetCreated() {
			fmt.Fprintf(p.stderr, "the workspace already exists\n")
		}
		return printWorkspaces(p, c.Output, []*adminv1.Workspace{made.GetWorkspace()})
	})
}

func printWorkspaces(p *program, output string, list []*adminv1.Workspace) error {
	return table(p, output, list, []string{"WORKSPACE", "CREATED", "BY"}, func(w *adminv1.Workspace) []string {
		return []string{w.GetName(), ago(w.GetCreatedAt()), w.GetCreatedBy()}
	})
}

type workspaceListCmd struct {
	limitFlag
	outputFlag
	adminFlags
}

func (c *workspaceListCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		all, err := gather(ctx, o, o.ListWorkspaces, &adminv1.ListWorkspacesRequest{}, c.Limit, (*adminv1.ListWorkspacesResponse).GetWorkspaces)
		if err != nil {
			return err
		}
		return printWorkspaces(p, c.Output, all)
	})
}

type workspaceUsageCmd struct {
	Name string `arg:"" optional:"" help:"The workspace name. Default: all workspaces, the fullest first."`
	outputFlag
	adminFlags
}

func (c *workspaceUsageCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		all, err := gather(ctx, o, o.ListWorkspaces, &adminv1.ListWorkspacesRequest{WithStorage: true}, everything, (*adminv1.ListWorkspacesResponse).GetWorkspaces)
		if err != nil {
			return err
		}
		if c.Name != "" {
			if all = slices.DeleteFunc(all, func(w *adminv1.Workspace) bool { return w.GetName() != c.Name }); len(all) == 0 {
				return fmt.Errorf("the workspace %q does not exist", c.Name)
			}
		}
		slices.SortStableFunc(all, func(a, b *adminv1.Workspace) int {
			return cmp.Compare(b.GetStorage().GetTotal(), a.GetStorage().GetTotal())
		})
		header := []string{"WORKSPACE", "STORED", "QUOTA", "MESSAGES", "DEAD LETTERS", "TASKS AND CONVERSATIONS", "THEIR EVENTS", "KEYS", "CARDS", "GRANTS", "FILES"}
		return table(p, c.Output, all, header, func(w *adminv1.Workspace) []string {
			s := w.GetStorage()
			row := []string{w.GetName(), byteSize(s.GetTotal()), "none"}
			if s.GetQuota() > 0 {
				row[2] = byteSize(s.GetQuota())
			}
			for _, bytes := range []int64{s.GetMessages(), s.GetDeadLetters(), s.GetTasks(), s.GetTaskEvents(), s.GetKeys(), s.GetCards(), s.GetGrants(), s.GetFiles()} {
				row = append(row, byteSize(bytes))
			}
			return row
		})
	})
}

// byteSize formats bytes for a table, such as 1.5MiB.
func byteSize(bytes int64) string {
	size, units := float64(bytes), []string{"B", "KiB", "MiB", "GiB", "TiB"}
	for size >= 1024 && len(units) > 1 {
		size, units = size/1024, units[1:]
	}
	return strings.TrimSuffix(fmt.Sprintf("%.1f", size), ".0") + units[0]
}

type workspaceDeleteCmd struct {
	Name string `arg:"" help:"The workspace name."`
	Yes  bool   `short:"y" help:"Confirm the deletion. Without it, the command asks on a terminal, and fails elsewhere."`
	adminFlags
}

func (*workspaceDeleteCmd) Help() string {
	return "The command also deletes the workspace's tasks, stored keys, rules and grants, but keeps its audit records. You can " +
		"reuse the name after 10 s. Credentials from before the deletion do not open the new workspace, and a token for it " +
		"needs an issue time (iat)."
}

func (c *workspaceDeleteCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		question := fmt.Sprintf("Delete the workspace %s at %s, with its sessions, members and pending messages?", c.Name, o.to.addr)
		if !c.Yes && !p.confirm(ctx, question) {
			return errors.New("the workspace was not deleted")
		}
		done, err := once(ctx, o, o.DeleteWorkspace, &adminv1.DeleteWorkspaceRequest{Name: c.Name})
		if err != nil {
			return err
		}
		fmt.Fprintf(p.stdout, "deleted the workspace %s\n", printable(c.Name))
		if n := len(done.GetRevokedKeys()); n > 0 {
			fmt.Fprintf(p.stdout, "%s: %s\n", counted(int64(n), "API key scoped only to it was revoked", "API keys scoped only to it were revoked"), printable(strings.Join(done.GetRevokedKeys(), ", ")))
		}
		for _, w := range done.GetWarnings() {
			fmt.Fprintf(p.stderr, "gateway: warning: %s\n", lines(w))
		}
		return nil
	})
}

type workspaceMembersCmd struct {
	Workspace string   `arg:"" help:"The workspace."`
	Add       []string `sep:"none" placeholder:"USER" help:"Make this user a member, regardless of their credentials."`
	Remove    []string `sep:"none" placeholder:"USER" help:"Exclude this user, regardless of their credentials, end their sessions in the workspace, and cancel their open calls and tasks."`
	Clear     []string `name:"clear-override" sep:"none" placeholder:"USER" help:"Clear this user's membership override, so that their credentials decide again."`
	limitFlag
	outputFlag
	adminFlags
}

// Help explains the columns.
func (*workspaceMembersCmd) Help() string {
	return "RULING is the membership override that an operator set with --add (in) or --remove (out). It applies until --clear-override " +
		"removes it. Without an override (none), a user who connected with a credential for the workspace is a member until that " +
		"credential expires (CREDENTIAL UNTIL)."
}

// check rejects contradictory flags for one user.
func (c *workspaceMembersCmd) check() error {
	said := map[string]string{}
	for _, x := range []struct {
		flag  string
		users []string
	}{{"--add", c.Add}, {"--remove", c.Remove}, {"--clear-override", c.Clear}} {
		for _, user := range x.users {
			if before := said[user]; before != "" && before != x.flag {
				return usagef("%s and %s are both given for %q", before, x.flag, user)
			}
			said[user] = x.flag
		}
	}
	return nil
}

func (c *workspaceMembersCmd) Run(p *program) error {
	if err := c.check(); err != nil {
		return err
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		for _, x := range []struct {
			users  []string
			ruling string
		}{{c.Add, "in"}, {c.Remove, "out"}, {c.Clear, "none"}} {
			for _, user := range x.users {
				done, err := once(ctx, o, o.RuleMember, &adminv1.RuleMemberRequest{Workspace: c.Workspace, User: user, Ruling: x.ruling})
				if err != nil {
					return err
				}
				if x.ruling == "out" && !done.GetWasMember() {
					fmt.Fprintf(p.stderr, "%s was not a member and is now excluded, until --clear-override %s or --add %s\n", printable(user), printable(user), printable(user))
				}
			}
		}
		all, err := gather(ctx, o, o.ListMembers, &adminv1.ListMembersRequest{Workspace: c.Workspace}, c.Limit, (*adminv1.ListMembersResponse).GetMembers)
		if err != nil {
			return err
		}
		return table(p, c.Output, all, []string{"USER", "MEMBER", "RULING", "CREDENTIAL UNTIL"}, func(m *adminv1.Member) []string {
			member := "no"
			if m.GetMember() {
				member = "yes"
			}
			until := ""
			if m.GetUntil() > 0 {
				until = time.Unix(m.GetUntil(), 0).UTC().Format(time.RFC3339)
			}
			return []string{m.GetUser(), member, m.GetRuling(), until}
		})
	})
}
