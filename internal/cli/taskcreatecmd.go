package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

type tasksCreateCmd struct {
	For           string            `placeholder:"IDENTITY" help:"The identity that runs the task, online or offline, such as ag::demo::writer::1."`
	Pool          string            `placeholder:"IMPLEMENTATION" help:"The implementation whose worker pool runs the task."`
	Type          string            `placeholder:"T" help:"The task type, which the worker receives."`
	Text          string            `help:"The payload, as text."`
	Meta          map[string]string `mapsep:"none" placeholder:"K=V" help:"Metadata; repeatable."`
	Param         map[string]string `mapsep:"none" placeholder:"K=V" help:"Override a launch parameter that the implementation's entry marks as overridable; repeatable."`
	Once          string            `placeholder:"KEY" help:"An idempotency key: a retry with the same key returns the original task."`
	Attempts      int               `default:"1" placeholder:"N" help:"Maximum number of attempts."`
	ReportTimeout *string           `placeholder:"DURATION" help:"Fail a running attempt that reports no progress for this long, from 1s to 7d."`
	StartAt       *string           `placeholder:"TIME" help:"Start the task at a time of the form YYYY-MM-DDThh:mm:ssZ, or after a duration such as 90m; at most a year ahead."`
	Viewer        string            `placeholder:"USER" help:"The id of a user who may get, follow and cancel the task, but cannot read its payload or metadata."`
	Watcher       []string          `sep:"none" placeholder:"USER" help:"The id of a further user, or role::NAME, who may get and follow the task; repeatable. It needs --viewer."`
	Notify        bool              `help:"Send the task's end as a stored message to the identity that creates it."`
	Output        string            `default:"text" enum:"text,json" help:"Output format: text (only the task id) or json."`
	clientFlags
}

// Run creates a task as a client, and prints its id.
func (c *tasksCreateCmd) Run(p *program) error {
	switch {
	case (c.For == "") == (c.Pool == ""):
		return usagef("specify exactly one of --for IDENTITY and --pool IMPLEMENTATION")
	case c.Attempts < 1 || c.Attempts > 100:
		return usagef("--attempts must be 1 to 100")
	}
	if c.For != "" {
		if _, err := address.Parse(c.For); err != nil {
			return usagef("--for: %v", err)
		}
	}
	reportTimeout, err := c.reportTimeout()
	if err != nil {
		return err
	}
	startAt, err := c.startAt()
	if err != nil {
		return err
	}
	timeout, err := c.timeoutOr(sendTimeout)
	if err != nil {
		return err
	}
	ctx, cancel := p.untilSignal()
	defer cancel()
	ctx, cancelTimeout := context.WithTimeout(ctx, timeout)
	defer cancelTimeout()
	// The creator must not consume its backlog.
	conn, to, err := c.connect(ctx, p, c.For, client.Options{ExplicitAcks: true, Handler: leaveUnacked, MaxUnacked: 1})
	if err != nil {
		return err
	}
	defer func() {
		closing, cancelClosing := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Second)
		defer cancelClosing()
		_ = conn.Close(closing)
	}()
	id, err := conn.CreateTask(ctx, client.TaskSpec{
		For: c.For, Pool: c.Pool, Type: c.Type, Payload: []byte(c.Text), Metadata: c.Meta, LaunchParams: c.Param, Key: c.Once, Attempts: c.Attempts,
		ReportTimeout: reportTimeout, Viewer: c.Viewer, Watchers: c.Watcher, Notify: c.Notify, StartAt: startAt,
	})
	if err != nil {
		return to.explain(err)
	}
	if c.Output == "json" {
		return json.NewEncoder(p.stdout).Encode([]map[string]string{{"task_id": id}})
	}
	_, err = fmt.Fprintln(p.stdout, printable(id))
	return err
}

// reportTimeout converts --report-timeout; 0 if it is absent.
func (c *tasksCreateCmd) reportTimeout() (time.Duration, error) {
	if c.ReportTimeout == nil {
		return 0, nil
	}
	d, err := config.ParseDuration(*c.ReportTimeout)
	if err != nil || d < machine.MinReportTimeout || d > machine.MaxReportTimeout {
		return 0, usagef("--report-timeout: %q is not a duration from 1s to 7d, such as 90s or 5m", *c.ReportTimeout)
	}
	return d, nil
}

// startAt converts --start-at; zero if it is absent.
func (c *tasksCreateCmd) startAt() (time.Time, error) {
	if c.StartAt == nil {
		return time.Time{}, nil
	}
	if d, err := config.ParseDuration(*c.StartAt); err == nil {
		return time.Now().Add(d), nil
	}
	at, err := time.Parse(time.RFC3339, *c.StartAt)
	if err != nil {
		return at, usagef("--start-at: %q is neither a time of the form YYYY-MM-DDThh:mm:ssZ nor a duration such as 90m", *c.StartAt)
	}
	return at, nil
}
