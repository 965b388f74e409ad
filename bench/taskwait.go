package main

import (
	"context"
	"time"
)

const (
	cellTaskWait = "task-wait"
	// waitedTasks is the number of tasks of a round, for each way to learn of the end.
	waitedTasks = 500
	// waitFactor is how much longer the wait for a task and its result may take than the notice of its end.
	waitFactor  = 1.2
	phaseNotice = "notice"
)

// measureTaskWait is nil in the build on the previous release's SDK.
var measureTaskWait func(ctx context.Context, d *deployment, tasks int) (outcome, error)

func taskWaitCell(o options) cell {
	tasks := shrunk(waitedTasks, o.shrink)
	return isolated(cell{
		Name: cellTaskWait, Title: "waiting for one short task", Systems: []string{nameRabbitMQ, nameEmbedded},
		Shrunk: o.shrink > 1, isNew: true, rounds: 3, takes: deployTime + time.Duration(tasks)*20*time.Millisecond,
	}, func(ctx context.Context, d *deployment) (outcome, error) { return measureTaskWait(ctx, d, tasks) })
}

// taskWaits returns the figures of the cell.
func (r *report) taskWaits() (rows []row) {
	noticeMillis := func(o *outcome) float64 { return tookMillis(new(o.Phases[phaseNotice])) }
	for _, x := range []struct{ name, system string }{{"gateway", nameRabbitMQ}, {"embedded", nameEmbedded}} {
		figure := compare("`"+cellTaskWait+"`: "+x.name+", from a task's creation to its result", "ms",
			r.rounds(cellTaskWait, x.system, tookMillis), "its notice", r.rounds(cellTaskWait, x.system, noticeMillis))
		figure.Target = r.cell(cellTaskWait).judged(atMost(waitFactor))
		rows = append(rows, figure)
	}
	return rows
}
