package main

import (
	"cmp"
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
	"The workloads are `fleet`, a shorter form of `small`, and a sender that awaits each receipt. " +
	"JetStream syncs each message alone, unless the sender publishes atomic batches. The rows for batches repeat the gateway's time for `small`. " +
	"The ratio is JetStream's time divided by the gateway's, and depends on the disk."

// syncedWorkload is a comparison of the cell.
type syncedWorkload struct {
	versus
	// inPlaceOf is set if only JetStream runs the workload. It names the gateway's workload to compare with.
	inPlaceOf string
}

// syncedWorkloads returns the comparisons. `small` has fewer messages here, because JetStream syncs each one alone.
func syncedWorkloads(shrink int) []syncedWorkload {
	const small = "synced-small"
	messages, singles, pairs := shrunk(10_000, shrink), shrunk(1000, shrink), shrunk(fleetPairs, shrink)
	title := fmt.Sprintf("one pair, %d × 256 B, %d in flight", messages, inFlight)
	batched := func(size int) syncedWorkload {
		return syncedWorkload{inPlaceOf: small, versus: versus{
			name: fmt.Sprintf("synced-batches-%d", size), title: fmt.Sprintf("%s, against atomic batches of %d", title, size),
			payload: 256, workload: onePairInBatches(messages, size),
		}}
	}
	return []syncedWorkload{
		{versus: versus{name: small, title: title, payload: 256, workload: onePair(messages), target: 5}},
		// One batch at a time has the fewest syncs. With two, the server does not wait for the sender.
		batched(inFlight),
		batched(inFlight / 2),
		{versus: versus{
			name: "synced-single", title: fmt.Sprintf("one pair, %d × 256 B, one at a time", singles),
			payload: 256, workload: oneAtATime(singles),
		}},
		{versus: versus{
			name: "synced-fleet", title: fmt.Sprintf("fleet, %d pairs, %d turns of 1 KiB each", pairs, fleetTurns),
			payload: 1 << 10, workload: dialogues(pairs, fleetTurns), target: 5,
		}},
	}
}

// syncedCell compares the gateway with JetStream when both survive a power failure.
func syncedCell(o options) cell {
	return onOwnBroker(cell{
		Name: cellSynced, Title: "messages that are synced to disk", Systems: []string{nameJetStreamSync, nameRabbitMQ},
		Isolated: true, Shrunk: o.shrink > 1, rounds: fewRounds, setup: 5 * time.Second, takes: 4*deployTime + 12*time.Second/time.Duration(o.shrink),
		open: func(_ context.Context, s *site, _ cell, _ int) (stage, error) { return stageFunc(s.measureSynced), nil },
	}, &broker{synced: true})
}

func (s *site) measureSynced(ctx context.Context, system string) (outcome, error) {
	all := outcome{Phases: map[string]outcome{}}
	for _, v := range syncedWorkloads(s.options.shrink) {
		if v.inPlaceOf != "" && system != nameJetStreamSync {
			continue
		}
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
		if v.inPlaceOf == "" { // the totals of both systems cover the same work
			all.Messages += o.Messages
			all.Took += o.Took
		}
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
		ours := r.rounds(cellSynced, nameRabbitMQ, ofPhase(cmp.Or(v.inPlaceOf, v.name), tookMillis))
		theirs := r.rounds(cellSynced, nameJetStreamSync, ofPhase(v.name, tookMillis))
		if c.Shrunk {
			v.title = v.name
		}
		w := compare("RabbitMQ, sync: "+v.title, "ms", ours, "JetStream, sync", theirs)
		w.divide(theirs, ours)
		w.Target = c.judged(atLeast(v.target))
		rows = append(rows, w)
	}
	return rows
}
