package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"
)

const cellSynced = "synced"

const aboutSynced = "Both systems sync a message before they confirm it: RabbitMQ as in the Compose file, and JetStream with `sync_interval: always`. " +
	"The workloads are `fleet` and a shorter form of `small`. The ratio is JetStream's time divided by the gateway's, and depends on the disk."

// syncedWorkloads are `small` and `fleet`. The first has fewer messages, because JetStream syncs each one alone.
func syncedWorkloads(shrink int) []versus {
	messages, pairs := shrunk(10_000, shrink), shrunk(fleetPairs, shrink)
	return []versus{
		{name: "synced-small", title: fmt.Sprintf("one pair, %d × 256 B, %d in flight", messages, inFlight), payload: 256, workload: onePair(messages)},
		{name: "synced-fleet", title: fmt.Sprintf("fleet, %d pairs, %d turns of 1 KiB each", pairs, fleetTurns), payload: 1 << 10, workload: dialogues(pairs, fleetTurns)},
	}
}

// syncedCell compares the gateway with JetStream when both survive a power failure.
func syncedCell(o options) cell {
	return onOwnBroker(cell{
		Name: cellSynced, Title: "messages that are synced to disk", Systems: []string{nameJetStreamSync, nameRabbitMQ},
		Isolated: true, Shrunk: o.shrink > 1, rounds: fewRounds, setup: 5 * time.Second, takes: 2*deployTime + 10*time.Second/time.Duration(o.shrink),
		open: func(_ context.Context, s *site, _ cell, _ int) (stage, error) { return stageFunc(s.measureSynced), nil },
	}, &broker{synced: true})
}

func (s *site) measureSynced(ctx context.Context, system string) (outcome, error) {
	all := outcome{Phases: map[string]outcome{}}
	for _, v := range syncedWorkloads(s.options.shrink) {
		d, err := s.deploy(ctx, system)
		if err != nil {
			return all, err
		}
		o, err := v.measure(ctx, d)
		if o.Faults.any() {
			err = errors.Join(err, errors.New(o.Faults.String()))
		}
		if err := errors.Join(err, d.close()); err != nil {
			return all, fmt.Errorf("%s: %s: %w", system, v.title, err)
		}
		all.Phases[v.name] = o
		all.Messages += o.Messages
		all.Took += o.Took
	}
	return all, nil
}

// syncEachWrite does to a broker's directory what deploy/rabbitmq/start.sh does. It fails unless new files
// inherit the attribute.
func syncEachWrite(dir string) error {
	if _, err := goOutput(exec.Command("chattr", "-R", "+S", dir)); err != nil {
		return err
	}
	probe, err := os.CreateTemp(dir, "")
	if err != nil {
		return err
	}
	defer os.Remove(probe.Name())
	defer probe.Close()
	listing, err := goOutput(exec.Command("lsattr", probe.Name()))
	if attributes, _, _ := strings.Cut(listing, " "); err == nil && !strings.Contains(attributes, "S") {
		return errors.New("new files do not inherit the attribute S")
	}
	return err
}

func (r *report) syncedTimes() (rows []row) {
	c := r.cell(cellSynced)
	for _, v := range syncedWorkloads(1) {
		took := ofPhase(v.name, tookMillis)
		ours, theirs := r.rounds(cellSynced, nameRabbitMQ, took), r.rounds(cellSynced, nameJetStreamSync, took)
		if c.Shrunk {
			v.title = v.name
		}
		w := compare("RabbitMQ, sync: "+v.title, "ms", ours, "JetStream, sync", theirs)
		w.divide(theirs, ours)
		w.Target = c.judged(atLeast(5))
		rows = append(rows, w)
	}
	return rows
}
