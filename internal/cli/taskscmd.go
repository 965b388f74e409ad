package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

type tasksCmd struct {
	Create tasksCreateCmd `cmd:"" help:"Create a task for an identity or a worker pool, and print its id."`
	List   tasksListCmd   `cmd:"" help:"List tasks, newest first."`
	Queues tasksQueuesCmd `cmd:"" help:"Count the queued tasks by the workers that they wait for, the longest queue first."`
	Show   tasksShowCmd   `cmd:"" help:"Show a task with its last report, attempts, output and result."`
	Watch  tasksWatchCmd  `cmd:"" help:"Show a task's progress until it ends."`
	Retry  tasksRetryCmd  `cmd:"" help:"Retry an ended task as a new attempt, or all failed tasks that match."`
	Cancel tasksCancelCmd `cmd:"" help:"Cancel a task, or all open tasks that match."`
}

type tasksListCmd struct {
	Workspace string   `placeholder:"W" help:"Only tasks in this workspace."`
	Status    []string `keyword:"" placeholder:"S" help:"Only tasks with this status, such as queued, running or failed; repeatable."`
	User      string   `xor:"who" placeholder:"USER" help:"Only the tasks of the user with this id: those that she has created, works on or only views."`
	Identity  string   `xor:"who" placeholder:"WHO" help:"Only tasks whose creator, worker or target is this identity; us::USER means all windows of the user."`
	To        *string  `placeholder:"ADDRESS" help:"Only tasks for this identity or pool (tb), or for the workers of this name."`
	Type      string   `placeholder:"T" help:"Only tasks of this type."`
	Limit     int      `default:"100" placeholder:"N" help:"Maximum number of results; 0 means all."`
	outputFlag
	adminFlags
}

func (c *tasksListCmd) Run(p *program) error {
	if c.Limit < 0 {
		return usagef("--limit must not be negative")
	}
	selection, err := (&taskSelectionFlags{To: c.To}).selection()
	if err != nil {
		return err
	}
	identity := c.Identity
	if c.User != "" {
		identity = "us::" + strings.TrimPrefix(c.User, "us::")
		if _, ok := address.ParseUser(identity); !ok {
			return usagef("--user is %q; expected a user id, such as alice", c.User)
		}
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		limit := c.Limit
		if limit == 0 {
			limit = everything
		}
		all, err := gather(ctx, o, o.ListTasks, &adminv1.ListTasksRequest{
			Workspace: c.Workspace, Statuses: c.Status, Identity: identity, IncludeViewed: c.User != "", TaskType: c.Type,
			Target: selection.GetTarget(), Implementation: selection.GetImplementation(),
		}, limit, (*adminv1.ListTasksResponse).GetTasks)
		if err != nil {
			return err
		}
		return printTasks(p, c.Output, all)
	})
}

// reasonOf returns why a task waits for a worker, and the reason of its last transition.
func reasonOf(t *adminv1.Task) string {
	if t.GetQueueReason() == "" {
		return withDisconnect(t.GetError(), t.GetStatus(), t.GetDisconnectedAt())
	}
	if t.GetError() != "" {
		return t.GetError() + "; " + t.GetQueueReason()
	}
	return t.GetQueueReason()
}

func printTasks(p *program, output string, list []*adminv1.Task) error {
	return table(p, output, list, []string{"TASK", "TYPE", "STATUS", "WORKSPACE", "FOR", "BY", "CREATOR", "ATTEMPT", "CREATED", "REASON"}, func(t *adminv1.Task) []string {
		return []string{
			t.GetTaskId(), t.GetTaskType(), t.GetStatus(), t.GetWorkspace(), t.GetTargetTopic(), t.GetAssignedTo(), t.GetCreatorActorId(),
			fmt.Sprintf("%d/%d", t.GetAttempt(), t.GetMaxAttempts()), time.Unix(t.GetCreatedAt(), 0).UTC().Format(time.RFC3339),
			reasonOf(t),
		}
	})
}

// printWarnings prints those of a gateway's warnings that are not empty.
func printWarnings(p *program, warnings ...string) {
	for _, warning := range warnings {
		if warning != "" {
			fmt.Fprintln(p.stderr, "warning:", printable(warning))
		}
	}
}

type tasksWatchCmd struct {
	Task   string `arg:"" help:"The id of the task."`
	Output string `default:"text" enum:"text,json" help:"Output format: text, or json (one object per line)."`
	adminFlags
}

// Run follows a task until it has ended.
func (c *tasksWatchCmd) Run(p *program) error {
	return c.withID(p, "task", &c.Task, func(ctx context.Context, o *operator) error {
		stream, err := o.AdminClient.WatchTask(ctx, &adminv1.WatchTaskRequest{TaskId: c.Task})
		if err != nil {
			return o.explain(err)
		}
		for {
			r, err := stream.Recv()
			if errors.Is(err, io.EOF) {
				return nil
			}
			if err != nil {
				return o.ended(ctx, err)
			}
			if err := printWatched(p, r, c.Output); err != nil {
				return err
			}
		}
	})
}

func printWatched(p *program, r *adminv1.WatchTaskResponse, output string) error {
	if output == "json" {
		return json.NewEncoder(p.stdout).Encode(object(r))
	}
	if t := r.GetTask(); t != nil {
		line := fmt.Sprintf("%s  attempt %d/%d", t.GetStatus(), t.GetAttempt(), t.GetMaxAttempts())
		for _, part := range []string{t.GetAssignedTo(), t.GetError()} {
			if part != "" {
				line += "  " + printable(part)
			}
		}
		_, err := fmt.Fprintln(p.stdout, line)
		return err
	}
	u, when := r.GetProgress(), ""
	if u.GetAttempt() > 0 { // a stored report
		when = fmt.Sprintf("  (%s, attempt %d)", reportAge(u), u.GetAttempt())
	}
	_, err := fmt.Fprintf(p.stdout, "%s %3.0f%%  %s %s%s\n", bar(u.GetCompletion()), 100*u.GetCompletion(), printable(u.GetState()), printable(u.GetSummary()), when)
	return err
}

// reportAge says how old a stored report is, by the gateway's clock.
func reportAge(u *adminv1.TaskProgress) string {
	return age(time.Duration(u.GetAgeMs())*time.Millisecond) + " ago"
}

// barWidth is in characters.
const barWidth = 30

// bar draws a completion from 0 to 1.
func bar(part float64) string {
	full := min(max(int(part*barWidth), 0), barWidth)
	return "[" + strings.Repeat("#", full) + strings.Repeat("-", barWidth-full) + "]"
}
