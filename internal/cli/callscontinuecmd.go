package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type callsContinueCmd struct {
	Call *string `arg:"" optional:"" help:"The id of the call."`
	To   *string `placeholder:"ADDRESS" help:"All held calls to this agent (ag), unique task (tu) or pool (tb)."`
	Yes  bool    `help:"Go on without the listed operations, and lower each call's version to the handler's. A renamed step then runs again."`
	adminFlags
}

// Run prints what the handlers of held calls have not repeated, and with --yes forgives that.
func (c *callsContinueCmd) Run(p *program) error {
	if (c.Call == nil) == (c.To == nil) {
		return usagef("specify either the id of a call, or --to")
	}
	f, err := (&callFilterFlags{To: c.To}).filter(c.Call)
	if err != nil {
		return err
	}
	f.Held = c.Call == nil
	return c.with(p, func(ctx context.Context, o *operator) error {
		calls, err := listCalls(ctx, o, f, everything)
		switch {
		case err != nil:
			return err
		case c.Call != nil && len(calls) == 0:
			return errNoCall
		case c.Call != nil && !calls[0].GetHeld():
			return fmt.Errorf("the call is not held: it is %s", calls[0].GetStatus())
		}
		return c.continueAll(ctx, o, calls)
	})
}

func (c *callsContinueCmd) continueAll(ctx context.Context, o *operator, calls []*adminv1.Call) error {
	var count int64
	var failures []error
	for _, listed := range calls {
		call, err := callWithDetails(ctx, o, listed.GetCallId())
		if err != nil {
			return err
		}
		hold := call.GetHold()
		if hold == nil {
			continue // a handler has continued it since
		}
		printHold(o.p.stdout, call)
		if c.Yes {
			_, err = once(ctx, o, o.ContinueCall, &adminv1.ContinueCallRequest{CallId: call.GetCallId(), Missing: hold.GetMissing(), HandlerVersion: hold.GetHandlerVersion()})
		}
		if err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", call.GetCallId(), err))
		} else {
			count++
		}
	}
	if !c.Yes && count > 0 {
		return usagef("this would continue %s without those operations: a renamed step runs again, and an exception fails its call; add --yes to confirm", countOfCalls(count))
	}
	fmt.Fprintf(o.p.stdout, "continued %s\n", countOfCalls(count))
	return errors.Join(failures...)
}

// callWithDetails returns nil if there is no such call.
func callWithDetails(ctx context.Context, o *operator, id string) (call *adminv1.Call, err error) {
	page, err := once(ctx, o, o.ListCalls, &adminv1.ListCallsRequest{Filter: &adminv1.CallFilter{CallId: id}, Details: true})
	if len(page.GetCalls()) > 0 {
		call = page.GetCalls()[0]
	}
	return call, err
}

func printHold(out io.Writer, call *adminv1.Call) {
	hold := call.GetHold()
	var text strings.Builder
	fmt.Fprintf(&text, "%s was held at %s by %s: %s\n", call.GetCallId(), clock(hold.GetAtMs()), hold.GetWorker(), hold.GetDescription())
	fmt.Fprintf(&text, "  the call has version %d, and the handler version %d\n", call.GetVersion(), hold.GetHandlerVersion())
	for _, id := range hold.GetMissing() {
		fmt.Fprintf(&text, "  not repeated: %s\n", id)
	}
	fmt.Fprintln(out, withoutControls(text.String()))
}

// printHeldCalls lists calls with the cause of their hold.
func printHeldCalls(p *program, output string, calls []*adminv1.Call) error {
	err := table(p, output, calls, []string{"CALL", "TO", "CALLER", "VERSION", "NOT REPEATED", "CAUSE"}, func(c *adminv1.Call) []string {
		missing := ""
		if all := c.GetHold().GetMissing(); len(all) > 0 {
			missing = all[0]
		}
		if others := c.GetHold().GetMissingCount() - 1; others > 0 {
			missing += fmt.Sprintf(" and %d more", others)
		}
		return []string{c.GetCallId(), c.GetTarget(), c.GetCaller(), fmt.Sprint(c.GetVersion()), missing, c.GetHold().GetDescription()}
	})
	if len(calls) > 0 && output != "json" {
		fmt.Fprintf(p.stderr, "`%s calls errors CALL` shows all operations and the traceback\n", p.name())
	}
	return err
}
