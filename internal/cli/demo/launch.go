package demo

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/connector/launcher"
)

// Printer is the agent that a message launches.
const Printer = "ag::demo::printer::1"

// pages is the number of pages that the printer's task reports.
const pages = 3

func launchWithProgress(ctx context.Context, s *stage) error {
	token, err := s.o.LauncherToken(Workspace, "printer")
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, s.o.Timeout)
	defer cancel()
	conn, err := s.o.dial(ctx, client.Options{Identity: client.Orchestrator("printer", "demo"), Token: token})
	if err != nil {
		return fmt.Errorf("the launcher could not connect: %w", err)
	}
	defer closeSoon(ctx, conn)
	launched, stopped := make(chan string, 1), make(chan error, 1)
	go func() {
		// This is the launcher of `gateway run`. It starts a goroutine here, where that command starts a process.
		stopped <- launcher.Run(ctx, launcher.Options{
			Gateway: conn, Address: Printer, Max: 1, Ready: func() {}, Logger: slog.New(slog.DiscardHandler),
			Process: func(ctx context.Context, start *aetherv1.LauncherStatus_Start, exited func(launcher.Exit)) {
				select {
				case launched <- start.GetIdentity():
				default:
				}
				exited(runPrinter(ctx, s.o, start.GetToken()))
			},
		})
	}()
	err = s.orderPrint(ctx, launched)
	cancel()
	return errors.Join(err, <-stopped)
}

// runPrinter serves as the launched agent until ctx ends.
func runPrinter(ctx context.Context, o Options, token string) launcher.Exit {
	c, err := o.dial(ctx, client.Options{Identity: client.Agent(Workspace, "printer", "1"), TaskToken: token, TaskHandler: printPages})
	if err != nil {
		return launcher.Exit{Cause: err.Error()}
	}
	defer closeSoon(ctx, c)
	for err == nil {
		err = takeOrder(ctx, c)
	}
	return launcher.Exit{Cause: err.Error(), Success: ctx.Err() != nil}
}

// takeOrder creates a task for the next message. The user may see that task.
func takeOrder(ctx context.Context, c *client.Client) error {
	m, err := c.Receive(ctx)
	if err != nil {
		return err
	}
	if _, err := c.CreateTask(ctx, client.TaskSpec{Type: "print", Payload: m.Payload, Key: m.ID, Viewer: "alice"}); err != nil {
		return err
	}
	m.Ack()
	return nil
}

func printPages(ctx context.Context, task *client.TaskRun) error {
	for page := 1; page <= pages; page++ {
		err := task.Report(ctx, client.Progress{Completion: float64(page) / pages, Summary: fmt.Sprintf("printed page %d of %d", page, pages)})
		if err != nil {
			return err
		}
	}
	return nil
}

// orderPrint writes to the offline printer, and follows its launch and its task.
func (s *stage) orderPrint(ctx context.Context, launched <-chan string) error {
	begin := time.Now()
	if err := s.mustSend(ctx, s.user, Printer, "Print the annual report."); err != nil {
		return err
	}
	select {
	case identity := <-launched:
		s.tell(Event{Kind: Launched, Who: identity, Took: took(begin)})
	case <-ctx.Done():
		return fmt.Errorf("%s was not launched: %w", Printer, ctx.Err())
	}
	return s.followTask(ctx)
}

// followTask prints the reports that the user gets, until a task has reported its last page and has ended.
func (s *stage) followTask(ctx context.Context) error {
	printed, completed := map[string]bool{}, map[string]bool{} // by task; an interrupted run may have left another
	for {
		select {
		case report := <-s.user.reports:
			if report.Kind == client.TaskProgress {
				completed[report.TaskID] = report.State == "completed"
			} else {
				s.tell(Event{Kind: Progress, Who: s.user.name, Text: fmt.Sprintf("%.0f%%, %s", 100*report.Completion, report.Summary)})
				printed[report.TaskID] = report.Completion == 1
			}
			if printed[report.TaskID] && completed[report.TaskID] {
				s.good("the task has completed; `gateway tasks list` shows it")
				return nil
			}
		case <-ctx.Done():
			return fmt.Errorf("%s did not see the task complete: %w", s.user.name, ctx.Err())
		}
	}
}
