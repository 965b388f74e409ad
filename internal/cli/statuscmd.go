package cli

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/router/backlog"
)

// statusBacklogs is how many backlogs the status shows.
const statusBacklogs = 5

type statusCmd struct {
	outputFlag
	adminFlags
}

func (*statusCmd) Help() string {
	return "The command also reports unserved work, which has waited for five minutes without a worker or a launcher, and running " +
		"tasks that have not reported for an hour. Neither failures nor warnings change the exit code. In a script, pass -o " +
		"json, and read the fields failures, calls, unserved and near_limits."
}

func (c *statusCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		t, err := once(ctx, o, o.Totals, &adminv1.TotalsRequest{WithWarnings: true})
		if err != nil {
			return err
		}
		if c.Output == "json" {
			err = table(p, c.Output, []*adminv1.TotalsResponse{t}, nil, nil)
		} else {
			err = printStatus(ctx, o, t)
		}
		if failed := t.GetUnavailable(); err == nil && len(failed) > 0 {
			return fmt.Errorf("incomplete result: the gateway could not count %s; its log has the reason", strings.Join(failed, ", "))
		}
		return err
	})
}

func printStatus(ctx context.Context, o *operator, t *adminv1.TotalsResponse) error {
	row := func(name, count string, n, oldestMS int64) []string {
		if slices.Contains(t.GetUnavailable(), count) {
			return []string{name, "unknown", ""}
		}
		return []string{name, strconv.FormatInt(n, 10), ago(oldestMS / 1000)}
	}
	rows := [][]string{
		row("pending messages", "backlog", t.GetBacklogMessages(), t.GetOldestMessageMs()),
		row("addresses with a backlog", "backlog", t.GetBacklogAddresses(), 0),
		row("queued tasks", "tasks", t.GetQueuedTasks(), t.GetOldestQueuedTaskMs()),
		row("dead letters", "dead_letters", t.GetDeadLetters(), 0),
	}
	if n := t.GetClosedWindowMessages(); n > 0 {
		rows = slices.Insert(rows, 1, row("of those, for closed windows", "backlog", n, 0))
	}
	if held := t.GetCalls().GetHeld(); held > 0 {
		rows = append(rows, row("held calls", "calls", held, 0))
	}
	for _, w := range t.GetWebhooks() {
		rows = append(rows, row("webhooks for "+w.GetEndpoint(), "webhooks", w.GetEvents(), w.GetOldestMs()))
	}
	err := printRows(o.p, []string{"WAITING", "COUNT", "OLDEST"}, rows)
	if held := t.GetCalls().GetHeld(); held > 0 {
		fmt.Fprintf(o.p.stdout, "\nwarning: the agents' code cannot continue %s\n", countOfCalls(held))
		fmt.Fprintf(o.p.stdout, "    fix: roll the agent back, or deploy a fix; %s shows the cause, and which calls then need %s\n",
			o.p.suggest(operatorFlags, "calls list --held"), o.p.suggest(operatorFlags, "calls retry"))
	}
	for _, w := range t.GetWebhooks() {
		if w.GetUnconfigured() {
			fmt.Fprintf(o.p.stdout, "\nwarning: the gateway does not send the webhooks for %q, because no such endpoint is configured\n", w.GetEndpoint())
			fmt.Fprintln(o.p.stdout, "    fix: restore that name in the setting webhooks, or they expire after seven days")
		}
	}
	for _, loss := range t.GetLogLosses() {
		text, fix := describeLoss(backlog.Loss{Partition: int(loss.GetPartition()), FoundAt: time.UnixMilli(loss.GetFoundAtMs()), Damaged: loss.GetDamaged()})
		fmt.Fprintf(o.p.stdout, "\nwarning: %s\n    fix: %s\n", text, fix)
	}
	warnOfRetention(o.p, t)
	warnOfFailures(o.p, t)
	warnOfWaits(o.p, t)
	warnOfCleanups(ctx, o)
	if overview, err := once(ctx, o, o.Overview, &adminv1.OverviewRequest{}); err != nil {
		fmt.Fprintf(o.p.stdout, "\nthe health of the gateways is unknown: %s\n", lines(err.Error()))
	} else {
		warnOfDependencies(o.p.stdout, overview)
	}
	for _, w := range t.GetRouteWaits() {
		text, fix := describeRouteWait(w)
		fmt.Fprintf(o.p.stdout, "\nwarning: %s\n    fix: %s\n", lines(text), fix)
	}
	for _, n := range t.GetNearLimits() {
		text, fix := describeLimit(census.NearLimit{Workspace: n.GetWorkspace(), Holder: n.GetHolder(), Key: n.GetKey(), Used: n.GetUsed(), Limit: n.GetLimit()})
		fmt.Fprintf(o.p.stdout, "\nwarning: %s\n    fix: %s\n", lines(text), lines(fix))
	}
	if err != nil || t.GetBacklogAddresses() == 0 {
		return err
	}
	largest, err := once(ctx, o, o.ListBacklogs, &adminv1.ListBacklogsRequest{PageSize: statusBacklogs})
	if err != nil {
		return err
	}
	fmt.Fprintf(o.p.stdout, "\nThe largest backlogs (%s shows more):\n", o.p.suggest(operatorFlags, "backlog list"))
	err = printBacklogs(o.p, "table", largest.GetBacklogs())
	printOmitted(o.p, largest.GetTotalAddresses(), len(largest.GetBacklogs()))
	return err
}

// warnOfWaits prints the work that waits for room in a storage quota or in a launcher.
func warnOfWaits(p *program, t *adminv1.TotalsResponse) {
	if n := t.GetCallsWaitingForRoom(); n > 0 {
		fmt.Fprintf(p.stdout, "\nwarning: calls that wait for room in a storage quota: %d\n", n)
		fmt.Fprintf(p.stdout, "    fix: raise %s, or make room; %s shows the calls\n", census.StoredBytesKey, p.suggest(operatorFlags, "calls list"))
	}
	for _, b := range t.GetBlockingTasks() {
		fmt.Fprintf(p.stdout, "\nwarning: work waits for the full launcher of %s, and the open task %s keeps %s from giving way\n",
			printable(b.GetPattern()), printable(b.GetTaskId()), printable(b.GetAgent()))
		fmt.Fprintf(p.stdout, "    fix: raise the launcher's --replicas, or end the task; %s describes it\n", p.suggest(operatorFlags, "tasks show %s", b.GetTaskId()))
	}
}

// warnOfDependencies prints the failed health checks of each gateway.
func warnOfDependencies(w io.Writer, overview *adminv1.OverviewResponse) {
	for _, g := range overview.GetGateways() {
		for _, d := range g.GetDependencies() {
			if !d.GetOk() {
				fmt.Fprintf(w, "\nwarning: the check %q fails on the gateway %q: %s\n", d.GetName(), g.GetInstance(), lines(d.GetReason()))
			}
		}
	}
}

type tasksQueuesCmd struct {
	Workspace string `placeholder:"W" help:"Only queues in this workspace."`
	Limit     int    `default:"20" placeholder:"N" help:"Maximum number of results; 0 means all."`
	outputFlag
	adminFlags
}

func (c *tasksQueuesCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		all, err := gather(ctx, o, o.ListTaskQueues, &adminv1.ListTaskQueuesRequest{Workspace: c.Workspace}, c.Limit, (*adminv1.ListTaskQueuesResponse).GetQueues)
		if err != nil {
			return err
		}
		return table(p, c.Output, all, []string{"WORKSPACE", "MODE", "FOR", "TASKS", "OLDEST"}, func(q *adminv1.TaskQueue) []string {
			return []string{q.GetWorkspace(), q.GetMode(), first(q.GetTarget(), q.GetImplementation()), strconv.FormatInt(q.GetTasks(), 10), ago(q.GetOldestMs() / 1000)}
		})
	})
}
