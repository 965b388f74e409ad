package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/client"
)

const (
	cellReports                              = "reports"
	phaseSilent, phaseOneTask, phaseTenTasks = "no reports", "one task", "ten tasks"
	phaseEachSecond                          = "each task once a second"

	// reportingTasks is the number of tasks with which each reports once a second.
	reportingTasks = int(time.Second / reportsEvery)
	// The worker sends reportsSent reports in a phase, one every reportsEvery.
	reportsSent, reportsEvery = 300, 10 * time.Millisecond
)

// reportsCell counts the statements of a progress report.
func reportsCell(o options) cell {
	return isolated(cell{
		Name: cellReports, Title: "ten tasks of one worker report in turn", Systems: []string{nameRabbitMQ},
		Shrunk: o.shrink > 1, rounds: 1, takes: 3*deployTime + 4*reportsSent*reportsEvery/time.Duration(o.shrink),
	}, measureReports)
}

func measureReports(ctx context.Context, d *deployment) (o outcome, err error) {
	m, err := d.meter(ctx)
	if err != nil {
		return o, err
	}
	p, err := startReporter(ctx, d)
	if err != nil {
		return o, err
	}
	n := shrunk(reportsSent, d.options.shrink)
	one, oneErr := m.during(ctx, n, func() error { return p.report(ctx, n, 1) })
	ten, tenErr := m.during(ctx, n, func() error { return p.report(ctx, n, 10) })
	all, allErr := m.during(ctx, n, func() error { return p.report(ctx, n, reportingTasks) })
	time.Sleep(time.Second) // the gateway stores the last reports
	silent, err := m.whileIdle(ctx, time.Duration(n)*reportsEvery)
	o.Took, o.Phases = ten.Elapsed, map[string]outcome{phaseSilent: silent, phaseOneTask: one, phaseTenTasks: ten, phaseEachSecond: all}
	return o, errors.Join(oneErr, tenErr, allErr, err)
}

// reporter is a worker with running tasks. received has the summaries that reach their creator.
type reporter struct {
	worker   *client.Client
	tasks    []string
	received chan string
}

const reportedState = "rendering"

func startReporter(ctx context.Context, d *deployment) (*reporter, error) {
	connect := func(name string, notice func(client.Notice)) (*client.Client, error) {
		c, err := client.Connect(ctx, client.Options{
			Addr: d.gateways[d.system].addr, Token: d.token, Identity: client.Agent(workspace, implementation, name), OnNotice: notice, MaxTasks: reportingTasks,
		})
		if err == nil {
			d.cleanups = append(d.cleanups, func() { _ = c.Close(ctx) }) // the measurement has ended
		}
		return c, err
	}
	p, assigned := &reporter{received: make(chan string, 2*reportsSent)}, make(chan string, reportingTasks)
	creator, err := connect("creator", func(n client.Notice) {
		if seen, ok := n.(client.Progressed); ok && seen.Progress.State == reportedState {
			p.received <- seen.Progress.Summary
		}
	})
	if err != nil {
		return nil, err
	}
	p.worker, err = connect("worker", func(n client.Notice) {
		if t, ok := n.(client.TaskAssigned); ok {
			assigned <- t.ID
		}
	})
	for err == nil && len(p.tasks) < reportingTasks {
		if _, err := creator.CreateTask(ctx, client.TaskSpec{For: p.worker.Address(), Type: "measured"}); err != nil {
			return nil, err
		}
		select {
		case id := <-assigned:
			p.tasks = append(p.tasks, id)
			_, err = p.worker.ClaimTask(ctx, id)
		case <-ctx.Done():
			err = context.Cause(ctx)
		}
	}
	return p, err
}

// report sends n reports on some tasks in turn, and checks that their creator gets them in order.
func (p *reporter) report(ctx context.Context, n, tasks int) error {
	began := time.Now()
	for i := range n {
		time.Sleep(time.Until(began.Add(time.Duration(i) * reportsEvery)))
		if err := p.worker.Report(ctx, client.Progress{TaskID: p.tasks[i%tasks], State: reportedState, Summary: fmt.Sprint(i)}); err != nil {
			return err
		}
	}
	for i := range n {
		select {
		case got := <-p.received:
			if got != fmt.Sprint(i) {
				return fmt.Errorf("the creator got report %s instead of %d", got, i)
			}
		case <-time.After(drainTimeout):
			return fmt.Errorf("the creator did not get report %d", i)
		}
	}
	return nil
}

func statementsPerReport(phase string) func(*outcome) float64 {
	return func(round *outcome) float64 {
		return growthStatements.of(new(round.Phases[phase]), new(round.Phases[phaseSilent]))
	}
}

func (r *report) progressCosts() []row {
	c, values := r.cell(cellReports), r.rounds(cellReports, nameRabbitMQ, statementsPerReport(phaseTenTasks))
	w := compare(c.Title+": SQL statements for a report", "", values, phaseOneTask, r.rounds(cellReports, nameRabbitMQ, statementsPerReport(phaseOneTask)))
	w.Target, w.known = c.judged(noMore(0.2)), len(values) > 0
	slow := compare("100 tasks report once a second each: SQL statements for a report", "", r.rounds(cellReports, nameRabbitMQ, statementsPerReport(phaseEachSecond)), "", nil)
	slow.Target, slow.known = c.judged(noMore(0.1)), w.known
	return []row{w, slow}
}
