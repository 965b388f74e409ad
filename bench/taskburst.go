package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/store/postgres"
)

const (
	cellTaskBurst = "task-burst"
	// One client creates burstWindow tasks at a time, burstTurns times.
	burstWindow, burstTurns = 64, 100

	// A workspace of gateway init keeps a completed task for initialRetention. Its rate is given for referenceQuota bytes.
	initialRetention = 24 * time.Hour
	referenceQuota   = 8 << 30
)

func taskBurstCell(o options) cell {
	turns := max(burstTurns/o.shrink, 1)
	return isolated(cell{
		Name: cellTaskBurst, Title: fmt.Sprintf("one client creates %d tasks at a time", burstWindow), Systems: []string{nameRiver, nameRabbitMQ},
		Shrunk: o.shrink > 1, rounds: 3, takes: deployTime + time.Duration(turns*burstWindow)*time.Millisecond,
	}, func(ctx context.Context, d *deployment) (outcome, error) { return measureBurst(ctx, d, turns) })
}

// measureBurst times only the creations. The gateway then runs the tasks, which shows what a completed one stores.
func measureBurst(ctx context.Context, d *deployment, turns int) (o outcome, err error) {
	tasks := turns * burstWindow
	ended := make(chan struct{}, 2*tasks) // a notice can arrive twice
	var q taskQueue
	if d.system == nameRiver {
		q, err = openRiver(ctx, d.services.database.URL())
	} else {
		q, err = openGatewayQueue(ctx, d, 1, func() { ended <- struct{}{} })
	}
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, q.close(ctx)) }()
	before, err := commitsSoFar(ctx, d)
	if err != nil {
		return o, err
	}
	o.Took, err = wallClock(func() error {
		return concurrently(ctx, burstWindow, func(ctx context.Context) (err error) {
			for i := 0; i < turns && err == nil; i++ {
				err = q.create(ctx, 0)
			}
			return err
		})
	})
	after, countErr := commitsSoFar(ctx, d)
	o.Messages, o.Elapsed, o.Traffic.Commits = uint64(tasks), o.Took, after-before
	if err = errors.Join(err, countErr); err != nil || d.system == nameRiver {
		return o, err
	}
	if err := q.addWorker(ctx, burstWindow, func() {}); err != nil {
		return o, err
	}
	if err := awaitTasks(ended, tasks); err != nil {
		return o, err
	}
	stored, err := quotaUsed(ctx, d)
	o.Tasks = ratio(referenceQuota*float64(tasks), float64(stored)*initialRetention.Seconds())
	return o, err
}

// quotaUsed returns the bytes in the database that count against the workspace's storage quota.
func quotaUsed(ctx context.Context, d *deployment) (bytes int64, err error) {
	s, err := postgres.Open(ctx, d.services.database.URL(), postgres.Options{})
	if err != nil {
		return 0, err
	}
	usage, err := s.UsageOf(ctx, workspace)
	return usage.Total(), errors.Join(err, s.Close())
}

// taskBursts returns the figures of the cell.
func (r *report) taskBursts() []row {
	add := func(h headline, against string, target goal) row {
		var base []float64
		if against != "" {
			base = r.rounds(cellTaskBurst, nameRiver, h.of)
		}
		x := compare("`"+cellTaskBurst+"`: "+h.name, h.unit, r.rounds(cellTaskBurst, nameRabbitMQ, h.of), against, base)
		x.Target = r.cell(cellTaskBurst).judged(target)
		return x
	}
	return []row{
		add(headline{"creations", "/s", throughput}, "River", atLeast(1.2)),
		add(taskCommits, "River", noMore(0.15)),
		add(headline{"tasks that 8 GiB of quota sustain, if kept for a day", "/s", func(o *outcome) float64 { return o.Tasks }}, "", goal{AtLeast: 70, Own: true}),
	}
}
