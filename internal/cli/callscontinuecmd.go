package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

type callsContinueCmd struct {
	Call        *string `arg:"" optional:"" help:"The id of the call."`
	To          *string `placeholder:"ADDRESS" help:"All held calls to this agent (ag), unique task (tu) or pool (tb)."`
	Yes         bool    `help:"Go on without the listed operations, and lower each call's version to the handler's. A renamed step then runs again."`
	OnlyDropped bool    `help:"Leave a call held if its handler has added or renamed an operation, which would then run."`
	atMostFlag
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
	return c.withID(p, "call", c.Call, func(ctx context.Context, o *operator) error {
		calls, err := listCalls(ctx, o, f, everything)
		switch {
		case err != nil:
			return err
		case c.Call != nil && len(calls) == 0:
			return errNoCall
		case c.Call != nil && !calls[0].GetHeld():
			return fmt.Errorf("the call is not held: it is %s", calls[0].GetStatus())
		}
		err = c.checkCount(func() (int64, error) { return int64(len(calls)), nil })
		if err != nil {
			return err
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
		if call.GetHold() == nil {
			continue // a handler has continued it since
		}
		err = c.continueOne(ctx, o, call)
		if err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", call.GetCallId(), err))
		} else {
			count++
		}
	}
	if !c.Yes && count > 0 {
		preview := usagef("this would continue %s without those operations: a renamed step runs again, and an exception can fail its call; add %s to confirm",
			countOfCalls(count), confirmingFlags(int64(len(calls))))
		return errors.Join(append(failures, preview)...)
	}
	fmt.Fprintf(o.p.stdout, "continued %s\n", countOfCalls(count))
	return errors.Join(failures...)
}

func (c *callsContinueCmd) continueOne(ctx context.Context, o *operator, call *adminv1.Call) error {
	hold := call.GetHold()
	printHold(o.p.stdout, call)
	switch inserted := insertedBy(hold); {
	case hold.GetUntilRetry():
		return errors.New("a step has failed or was interrupted, so only `gateway calls retry` continues the call")
	case len(hold.GetMissing()) == 0 && call.GetVersion() <= hold.GetHandlerVersion():
		return fmt.Errorf("the handler has left out no operation, so only other code can continue the call; its `oldest` must be at most %d", call.GetVersion())
	case inserted != "" && c.OnlyDropped:
		return fmt.Errorf("the call stays held, because %s", inserted)
	case inserted != "":
		fmt.Fprintf(o.p.stdout, "warning: %s. All new steps and children will run, also for the past rounds of a loop; --only-dropped leaves the call held\n\n", inserted)
	}
	if !c.Yes {
		return nil
	}
	_, err := once(ctx, o, o.ContinueCall, &adminv1.ContinueCallRequest{CallId: call.GetCallId(), Missing: hold.GetMissing(), HandlerVersion: hold.GetHandlerVersion()})
	if err != nil || hold.GetWorker() != "" {
		return err
	}
	// Only with the lower version does a handler get the call, and report what it leaves out.
	call, err = awaitTry(ctx, o, call.GetCallId())
	if err != nil || len(call.GetHold().GetMissing()) == 0 {
		return err
	}
	return c.continueOne(ctx, o, call)
}

// awaitTry returns a call that the gateway has held, once a handler has continued it or has held it too.
// A handler needs longer than the gateway, so --timeout can only extend the wait.
func awaitTry(ctx context.Context, o *operator, id string) (*adminv1.Call, error) {
	const patience, interval = 30 * time.Second, 50 * time.Millisecond
	for end := time.Now().Add(max(patience, o.timeout)); time.Now().Before(end); delay.Sleep(ctx, interval) {
		call, err := callWithDetails(ctx, o, id)
		if err != nil || call.GetHold() == nil || call.GetHold().GetWorker() != "" {
			return call, err
		}
	}
	return nil, errors.New("its version is lowered, but no handler has tried it yet; repeat the command if it stays held, and raise --timeout to wait longer")
}

// insertedBy says why a handler may have done more than drop operations, or returns "".
func insertedBy(hold *adminv1.CallHold) string {
	switch {
	case hold.GetWorker() == "":
		return "no handler has tried the call, so the code may need new operations"
	case hold.GetInserted() != "":
		return "the handler needs " + withoutControls(hold.GetInserted()) + " before the journal's last operation"
	case hold.Inserted == nil && len(hold.GetMissing()) > 0: // a stored report may lack the field
		return "the handler may need new operations, because its report does not say whether it does"
	}
	return ""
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
	fmt.Fprintf(&text, "%s was held at %s by %s: %s\n", call.GetCallId(), clock(hold.GetAtMs()), cmp.Or(hold.GetWorker(), "the gateway"), hold.GetDescription())
	fmt.Fprintf(&text, "  the call has version %d, and the handler version %d\n", call.GetVersion(), hold.GetHandlerVersion())
	for _, id := range hold.GetMissingNames() {
		fmt.Fprintf(&text, "  not repeated: %s\n", id)
	}
	if hold.GetUntilRetry() {
		text.WriteString("  after a fix, `gateway calls retry` runs the failed step again\n")
	}
	fmt.Fprintln(out, withoutControls(text.String()))
}

// printHeldCalls lists calls with the cause of their hold.
func printHeldCalls(p *program, output string, calls []*adminv1.Call) error {
	err := table(p, output, calls, []string{"CALL", "TO", "CALLER", "VERSION", "NOT REPEATED", "CAUSE"}, func(c *adminv1.Call) []string {
		missing := ""
		if all := c.GetHold().GetMissingNames(); len(all) > 0 {
			missing = all[0]
		}
		if others := c.GetHold().GetMissingCount() - 1; others > 0 {
			missing += fmt.Sprintf(" and %d more", others)
		}
		cause := c.GetHold().GetDescription()
		if c.GetHold().GetUntilRetry() {
			cause = "needs `calls retry`: " + cause
		}
		return []string{c.GetCallId(), c.GetTarget(), c.GetCaller(), fmt.Sprint(c.GetVersion()), missing, cause}
	})
	if len(calls) > 0 && output != "json" {
		fmt.Fprintf(p.stderr, "%s shows all operations and the traceback\n", p.suggest(operatorFlags, "calls errors CALL"))
	}
	return err
}
