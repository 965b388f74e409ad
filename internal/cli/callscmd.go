package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type callsCmd struct {
	List     callsListCmd     `cmd:"" help:"List calls, newest first, with the reason why each is queued."`
	Tree     callsTreeCmd     `cmd:"" help:"Show the tree of a call, with its children and the names of their steps."`
	Steps    callsStepsCmd    `cmd:"" help:"Show the stored steps of a call, with their results."`
	Errors   callsErrorsCmd   `cmd:"" help:"Show the causes and tracebacks of a call's failed attempts, and why it is held."`
	Retry    callsRetryCmd    `cmd:"" help:"Retry a failed root call or a held call, or all that match. Finished steps do not run again."`
	Continue callsContinueCmd `cmd:"" help:"Show what the handler of a held call has not repeated, and let the call go on without that."`
	Reassign callsReassignCmd `cmd:"" help:"Move the open questions of an approver to another person. Repeat it after a failure."`
	Cancel   callsCancelCmd   `cmd:"" help:"Cancel a call, or all open calls that match, with their trees."`
}

// callFilterFlags select calls.
type callFilterFlags struct {
	User      *string  `placeholder:"USER" help:"Only calls in the trees of this user id, or of this CALLER of the list, such as sv::web#ann. In a list, an id also finds the end users of that name."`
	To        *string  `placeholder:"ADDRESS" help:"Only calls to this agent (ag), unique task (tu) or pool (tb), or to the agents of this name."`
	State     []string `keyword:"" aliases:"status" placeholder:"S" help:"Only calls in this state, such as queued, running, waiting or failed; repeatable. Or one of open and held."`
	Workspace *string  `placeholder:"W" help:"Only calls in this workspace."`
}

// filter returns the filter of the flags, or that of a call's id if it is not nil. It rejects an empty
// value, because an unset variable in a script must not select all calls.
func (f *callFilterFlags) filter(id *string) (*adminv1.CallFilter, error) {
	if id != nil && (f.User != nil || f.To != nil || f.Workspace != nil || len(f.State) > 0) {
		return nil, usagef("specify either the id of a call, or --user, --to, --state and --workspace")
	}
	var err error
	value := func(name string, given *string) string {
		if given == nil {
			return ""
		}
		if *given == "" {
			err = usagef("%s is empty", name)
		}
		return *given
	}
	filter := &adminv1.CallFilter{
		CallId: value("the id of the call", id), User: value("--user", f.User), Target: value("--to", f.To), Workspace: value("--workspace", f.Workspace),
		Statuses: f.State,
	}
	if !strings.Contains(filter.Target, ":") {
		filter.Implementation, filter.Target = filter.Target, ""
	}
	filter.Open, filter.Held = slices.Contains(f.State, "open"), slices.Contains(f.State, "held")
	if filter.Open || filter.Held {
		if len(f.State) > 1 {
			return nil, usagef("--state: open and held cannot be combined with another state")
		}
		filter.Statuses = nil
	}
	return filter, err
}

func listCalls(ctx context.Context, o *operator, f *adminv1.CallFilter, limit int) ([]*adminv1.Call, error) {
	return gather(ctx, o, o.ListCalls, &adminv1.ListCallsRequest{Filter: f}, limit, (*adminv1.ListCallsResponse).GetCalls)
}

var errNoCall error = notFoundError("there is no such call")

func findCall(ctx context.Context, o *operator, id string) (*adminv1.Call, error) {
	calls, err := listCalls(ctx, o, &adminv1.CallFilter{CallId: id}, 1)
	if err != nil {
		return nil, err
	}
	if len(calls) == 0 {
		return nil, errNoCall
	}
	return calls[0], nil
}

type callsListCmd struct {
	callFilterFlags
	Conversation *string `placeholder:"ID" help:"Only calls of the conversations with this id."`
	Search       *string `placeholder:"WORDS" help:"Only root calls with all these words, or the call with this id. It needs search.enabled."`
	Roots        bool    `help:"Only the first call of each tree, without its children."`
	Held         bool    `help:"Only calls that wait for code that fits their journal, with the cause."`
	Version      *uint32 `placeholder:"N" help:"Only open calls that a resumable handler of this version has begun; 0 means a handler without a version, such as that of a joined MCP server."`
	Limit        int     `default:"100" placeholder:"N" help:"Maximum number of results; 0 means all."`
	outputFlag
	adminFlags
}

func (*callsListCmd) Help() string {
	return "--search covers the input, questions, output, error, file names and metadata values of each call that a client has " +
		"made directly. It covers the first 64 KiB and 2,000 distinct words of the input, and as much of the answer and of the " +
		"metadata. A query has 1 to 32 words.\n\n" +
		"Search ignores case, accents and the separators in a code, so 4714 and ord-4714 both find ORD4714. It supports no " +
		"prefixes, phrases or operators. In languages without spaces, put spaces between your words. While a workspace is full, " +
		"search misses its new calls."
}

// Run lists calls.
func (c *callsListCmd) Run(p *program) error {
	f, err := c.filter(nil)
	if err != nil {
		return err
	}
	c.Held = c.Held || f.Held
	f.Held, f.Roots, f.EndUsers = c.Held, c.Roots, true
	request := &adminv1.ListCallsRequest{Filter: f, Version: c.Version, Details: c.Held || c.Output == "json"}
	if c.Conversation != nil {
		if f.ContextId = *c.Conversation; f.ContextId == "" {
			return usagef("--conversation is empty")
		}
	}
	if c.Search != nil {
		if request.Search = *c.Search; request.Search == "" {
			return usagef("--search is empty")
		}
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		calls, err := gather(ctx, o, o.ListCalls, request, c.Limit, (*adminv1.ListCallsResponse).GetCalls)
		if err != nil {
			return err
		}
		if len(calls) == 0 && c.Version != nil && c.To != nil { // the operator may now stop that version's replicas
			anyVersion := &adminv1.CallFilter{Target: f.GetTarget(), Implementation: f.GetImplementation()}
			others, err := once(ctx, o, o.ListCalls, &adminv1.ListCallsRequest{Filter: anyVersion, PageSize: 1})
			if err == nil && len(others.GetCalls()) == 0 {
				fmt.Fprintf(p.stderr, "warning: %s has no stored call of any version; check the address\n", *c.To)
			}
		}
		if c.Held {
			return printHeldCalls(p, c.Output, calls)
		}
		return table(p, c.Output, calls, []string{"CALL", "STATE", "TO", "CALLER", "PARENT", "ATTEMPT", "CREATED", "REASON"}, func(c *adminv1.Call) []string {
			return []string{
				c.GetCallId(), c.GetStatus(), c.GetTarget(), c.GetCaller(), c.GetParentId(), fmt.Sprintf("%d/%d", c.GetAttempt(), c.GetMaxAttempts()),
				time.Unix(c.GetCreatedAt(), 0).UTC().Format(time.RFC3339), callReason(c),
			}
		})
	})
}

// callReason returns the reason of a call's state. For a hibernated call without one, it says what the call waits for.
func callReason(c *adminv1.Call) string {
	switch {
	case c.GetReason() != "" || c.GetStatus() != "hibernated":
	case c.GetAwaitedInput() != "":
		return "it waits for a " + c.GetAwaitedInput()
	case c.GetDueAtMs() > 0:
		return "it sleeps until " + clock(c.GetDueAtMs())
	}
	return withDisconnect(c.GetReason(), c.GetStatus(), time.UnixMilli(c.GetDisconnectedAtMs()).Unix())
}

// withDisconnect adds the loss of the worker to a reason, because work stays "running" during the grace window.
// disconnectedAt is in Unix seconds, or 0.
func withDisconnect(reason, status string, disconnectedAt int64) string {
	if status != "running" || disconnectedAt == 0 {
		return reason
	}
	if reason != "" {
		reason += "; "
	}
	return reason + "its worker disconnected at " + time.Unix(disconnectedAt, 0).UTC().Format(time.RFC3339)
}

type callsCancelCmd struct {
	Call *string `arg:"" optional:"" help:"The id of the call (default: all open calls that match)."`
	callFilterFlags
	Yes    bool   `help:"Confirm the cancellation of all calls that match. Without it, the command only counts them."`
	Reason string `default:"cancelled by an operator" placeholder:"WHY" help:"The reason, which the callers receive."`
	atMostFlag
	outputFlag
	adminFlags
}

// Run cancels calls, and prints their number.
func (c *callsCancelCmd) Run(p *program) error {
	f, err := c.filter(c.Call)
	if err != nil {
		return err
	}
	f.Open = true
	return c.withID(p, "call", c.Call, func(ctx context.Context, o *operator) error {
		err := c.checkConfirmed(ctx, o, f)
		if err != nil {
			return err
		}
		cancelled, err := cancelCalls(ctx, p, o, &adminv1.CancelCallsRequest{Filter: f, Reason: c.Reason})
		switch {
		case err != nil && cancelled > 0:
			return fmt.Errorf("cancelled at least %d; repeat the command for the other calls: %w", cancelled, err)
		case err != nil:
			return err
		case c.Output == "json":
			return writeJSON(p, map[string]any{"cancelled": cancelled})
		}
		_, err = fmt.Fprintf(p.stdout, "cancelled %s\n", countOfCalls(cancelled))
		return err
	})
}

// checkConfirmed fails unless the command names an existing call, or confirms all that match.
func (c *callsCancelCmd) checkConfirmed(ctx context.Context, o *operator, f *adminv1.CallFilter) error {
	if c.Call != nil {
		_, err := findCall(ctx, o, *c.Call)
		return err
	}
	if c.Yes {
		return c.checkCount(func() (int64, error) {
			calls, err := listCalls(ctx, o, f, everything)
			return int64(len(calls)), err
		})
	}
	page, err := once(ctx, o, o.ListCalls, &adminv1.ListCallsRequest{Filter: f, PageSize: 1})
	if err != nil {
		return err
	}
	flags := "--yes"
	if page.GetTotalExact() {
		flags = confirmingFlags(page.GetTotal())
	}
	return usagef("this would cancel %s; add %s to confirm", totalOfCalls(page), flags)
}

func totalOfCalls(page *adminv1.ListCallsResponse) string {
	if !page.GetTotalExact() {
		return "at least " + countOfCalls(page.GetTotal())
	}
	return countOfCalls(page.GetTotal())
}

func cancelCalls(ctx context.Context, p *program, o *operator, r *adminv1.CancelCallsRequest) (cancelled int64, err error) {
	for {
		page, err := once(ctx, o, o.CancelCalls, r)
		cancelled += page.GetCancelled()
		printWarnings(p, page.GetWarnings()...)
		if r.PageToken = page.GetNextPageToken(); r.PageToken == "" {
			return cancelled, err
		}
	}
}

func countOfCalls(n int64) string {
	if n == 1 {
		return "1 call"
	}
	return fmt.Sprintf("%d calls", n)
}
