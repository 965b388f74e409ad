package cli

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

// taskSelectionFlags select the tasks of a command that changes many.
type taskSelectionFlags struct {
	To        *string `placeholder:"ADDRESS" help:"Only tasks for this identity or pool (tb), or for the workers of this name."`
	Type      *string `placeholder:"T" help:"Only tasks of this type."`
	Workspace *string `placeholder:"W" help:"Only tasks in this workspace."`
}

// selection rejects an empty value, because an unset variable in a script must not select all tasks.
func (f *taskSelectionFlags) selection() (selection *adminv1.TaskSelection, err error) {
	value := func(name string, given *string) string {
		if given == nil {
			return ""
		}
		if *given == "" {
			err = usagef("%s is empty", name)
		}
		return *given
	}
	selection = &adminv1.TaskSelection{Target: value("--to", f.To), TaskType: value("--type", f.Type), Workspace: value("--workspace", f.Workspace)}
	if !strings.Contains(selection.GetTarget(), ":") {
		selection.Implementation, selection.Target = selection.GetTarget(), ""
	}
	return selection, err
}

// moveTasks is common to the commands that change one task, or all that match.
type moveTasks struct {
	Task *string `arg:"" optional:"" help:"The id of the task (default: all tasks that match, without calls)."`
	taskSelectionFlags
	Attempt *int32 `placeholder:"N" help:"With an id: change the task only if this is still its attempt. A task that has completed in a later attempt than its first is retried only with this flag."`
	Yes     bool   `help:"Confirm the change of all tasks that match. Without it, the command only counts them."`
	Reason  string `placeholder:"WHY" help:"The reason, which the task's creator receives."`
	atMostFlag
	outputFlag
	adminFlags
}

// moveOne completes a request with the task that the command names, and sends it.
func (c *moveTasks) moveOne(p *program, request *adminv1.MoveTaskRequest, since *string) error {
	if c.To != nil || c.Type != nil || c.Workspace != nil || since != nil {
		return usagef("specify either the id of a task, or --to, --type, --workspace and --since")
	}
	if c.Attempt != nil {
		if request.IfAttempt = *c.Attempt; *c.Attempt < 1 {
			return usagef("--attempt must be at least 1")
		}
	}
	return c.withID(p, "task", c.Task, func(ctx context.Context, o *operator) error {
		request.TaskId, request.Reason = *c.Task, c.Reason
		err := checkAttempt(ctx, o, request)
		if err != nil {
			return err
		}
		r, err := once(ctx, o, o.MoveTask, request)
		if err != nil {
			return err
		}
		printWarnings(p, r.GetWarning())
		return printTasks(p, c.Output, []*adminv1.Task{r.GetTask()})
	})
}

// checkAttempt fails if a task has another attempt than the request names. The gateway checks that too, but one of
// 1.0.0 does not.
func checkAttempt(ctx context.Context, o *operator, request *adminv1.MoveTaskRequest) error {
	if request.GetIfAttempt() == 0 {
		return nil
	}
	r, err := once(ctx, o, o.GetTask, &adminv1.GetTaskRequest{TaskId: request.GetTaskId()})
	if task := r.GetTask(); err == nil && task.GetAttempt() != request.GetIfAttempt() {
		return fmt.Errorf("the task is %s in attempt %d, not in attempt %d", task.GetStatus(), task.GetAttempt(), request.GetIfAttempt())
	}
	return err
}

// selectionSince returns the selection of the flags, and a --since in Unix milliseconds or 0.
func (c *moveTasks) selectionSince(since *string) (selection *adminv1.TaskSelection, sinceMS int64, err error) {
	selection, err = c.selection()
	switch {
	case c.Attempt != nil:
		err = usagef("--attempt needs the id of a task")
	case err != nil || since == nil:
	case *since == "":
		err = usagef("--since is empty")
	default:
		sinceMS, err = sinceFlag(*since)
	}
	return selection, sinceMS, err
}

func countOfTasks(n int64) string { return counted(n, "task", "tasks") }

type tasksRetryCmd struct {
	moveTasks
	Since  *string `placeholder:"WHEN" help:"Only tasks that failed after this time: a duration before now, such as 90m, a UTC date, or a time such as 2026-01-31T14:00:00Z."`
	DryRun bool    `help:"List what would be retried and skipped, and change nothing."`

	AcceptStateLoss bool `help:"With the id of a call: retry it even if it could lose its writes of the conversation's state, because another call has changed it."`
}

// Run retries a task, or all failed tasks that match.
func (c *tasksRetryCmd) Run(p *program) error {
	if c.Task != nil && c.DryRun {
		return usagef("specify either the id of a task or --dry-run")
	}
	if c.Task != nil {
		return c.moveOne(p, &adminv1.MoveTaskRequest{Action: "retry", AcceptStateLoss: c.AcceptStateLoss}, c.Since)
	}
	if c.AcceptStateLoss {
		return usagef("--accept-state-loss needs the id of a call; for many calls, use `gateway calls retry`")
	}
	selection, since, err := c.selectionSince(c.Since)
	if err != nil {
		return err
	}
	r := &adminv1.RetryTasksRequest{Selection: selection, FailedSinceMs: since, Reason: cmp.Or(c.Reason, "retried by an operator"), DryRun: c.DryRun || !c.Yes}
	return c.with(p, func(ctx context.Context, o *operator) error {
		err := c.checkCount(func() (int64, error) {
			preview := proto.CloneOf(r)
			preview.DryRun = true
			_, n, err := retryTasks(ctx, o, preview)
			return n, err
		})
		if err != nil {
			return err
		}
		tasks, retried, err := retryTasks(ctx, o, r)
		switch {
		case err != nil && retried > 0 && !r.GetDryRun():
			return fmt.Errorf("retried at least %d; repeat the command for the other tasks: %w", retried, err)
		case err != nil:
			return err
		case r.GetDryRun() && !c.DryRun:
			skipped := int64(len(tasks)) - retried
			return usagef("this would retry %s and skip %d; add %s to confirm, or --dry-run for a list", countOfTasks(retried), skipped, confirmingFlags(retried))
		case len(tasks) == 0:
			fmt.Fprintf(p.stderr, "warning: no failed task matches; check the address. For calls, use %s\n", p.suggest(operatorFlags, "calls retry"))
		}
		return c.print(p, tasks, retried)
	})
}

func retryTasks(ctx context.Context, o *operator, r *adminv1.RetryTasksRequest) (tasks []*adminv1.RetriedTask, retried int64, err error) {
	for {
		page, err := once(ctx, o, o.RetryTasks, r)
		for _, task := range page.GetTasks() {
			tasks = append(tasks, task)
			if task.GetSkipped() == "" {
				retried++
			}
		}
		if r.PageToken = page.GetNextPageToken(); r.GetPageToken() == "" {
			return tasks, retried, err
		}
	}
}

func (c *tasksRetryCmd) print(p *program, tasks []*adminv1.RetriedTask, retried int64) error {
	done, omitted := "retried", "skipped"
	if c.DryRun {
		done, omitted = "would retry", "would skip"
	}
	err := table(p, c.Output, tasks, []string{"TASK", "FOR", "RESULT"}, func(task *adminv1.RetriedTask) []string {
		if task.GetSkipped() != "" {
			return []string{task.GetTaskId(), task.GetTarget(), omitted + ": " + task.GetSkipped()}
		}
		return []string{task.GetTaskId(), task.GetTarget(), done}
	})
	if err == nil && c.Output != "json" {
		_, err = fmt.Fprintf(p.stdout, "%s %s, %s %d\n", done, countOfTasks(retried), omitted, int64(len(tasks))-retried)
	}
	return err
}

type tasksCancelCmd struct {
	moveTasks
	Since *string `placeholder:"WHEN" help:"Only tasks that were created after this time: a duration before now, such as 90m, a UTC date, or a time such as 2026-01-31T14:00:00Z."`
}

// Run cancels a task, or all open tasks that match.
func (c *tasksCancelCmd) Run(p *program) error {
	if c.Task != nil {
		return c.moveOne(p, &adminv1.MoveTaskRequest{Action: "cancel"}, c.Since)
	}
	selection, since, err := c.selectionSince(c.Since)
	if err != nil {
		return err
	}
	r := &adminv1.CancelTasksRequest{Selection: selection, CreatedSinceMs: since, Reason: cmp.Or(c.Reason, "cancelled by an operator"), DryRun: !c.Yes}
	return c.with(p, func(ctx context.Context, o *operator) error {
		err := c.checkCount(func() (int64, error) {
			preview := proto.CloneOf(r)
			preview.DryRun = true
			return cancelTasks(ctx, o, preview)
		})
		if err != nil {
			return err
		}
		cancelled, err := cancelTasks(ctx, o, r)
		switch {
		case err != nil && cancelled > 0 && c.Yes:
			return fmt.Errorf("cancelled at least %d; repeat the command for the other tasks: %w", cancelled, err)
		case err != nil:
			return err
		case !c.Yes:
			return usagef("this would cancel %s; add %s to confirm", countOfTasks(cancelled), confirmingFlags(cancelled))
		case c.Output == "json":
			return writeJSON(p, map[string]any{"cancelled": cancelled})
		}
		_, err = fmt.Fprintf(p.stdout, "cancelled %s\n", countOfTasks(cancelled))
		return err
	})
}

func cancelTasks(ctx context.Context, o *operator, r *adminv1.CancelTasksRequest) (cancelled int64, err error) {
	for {
		page, err := once(ctx, o, o.CancelTasks, r)
		cancelled += page.GetCancelled()
		if r.PageToken = page.GetNextPageToken(); r.GetPageToken() == "" {
			return cancelled, err
		}
	}
}
