package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/amqp"
	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"
)

// reconnectCell compares an agent that reconnects to a large backlog with the stream client that
// reads as many messages.
func reconnectCell(o options, l load) cell {
	return cell{
		Name: cellReconnect, Title: fmt.Sprintf("backlog of %d messages", o.waiting), Load: l, rounds: someRounds,
		Systems: []string{nameRaw, nameRabbitMQ, nameEmbedded}, takes: 4 * time.Second,
		open: func(_ context.Context, s *site, c cell, _ int) (stage, error) {
			return &reconnect{s, c.Load, uint64(o.waiting)}, nil
		},
	}
}

type reconnect struct {
	site *site
	load load
	n    uint64
}

func (r *reconnect) close() error { return nil }

func (r *reconnect) run(ctx context.Context, system string, _ int) (outcome, error) {
	if system == nameRaw {
		return r.site.systems[nameRaw].(*raw).readWaiting(ctx, r.load, r.n)
	}
	var o outcome
	err := r.site.counting(ctx, system, &o, func() (err error) {
		o, err = r.comeBack(ctx, system)
		return err
	})
	return o, err
}

// readLimit is the timeout for reading, at a tenth of a slow rate.
func readLimit(messages uint64) time.Duration {
	return drainTimeout + time.Duration(messages/2000)*time.Second
}

// comeBack lets an agent connect, disconnect and return to n messages. It then sends one more,
// which must be the only message of the next session.
func (r *reconnect) comeBack(ctx context.Context, system string) (outcome, error) {
	const name = "returner"
	server := r.site.systems[system].(*server)
	t := server.target
	run := runs.Add(1)
	tmpl, err := newTemplate(address(name), r.load.Payload, run)
	if err != nil {
		return outcome{}, err
	}
	f, err := t.feeder(ctx, "feeder", r.load.Window)
	if err != nil {
		return outcome{}, err
	}
	var total faults
	o, err := func() (o outcome, err error) {
		if _, err := r.receive(ctx, t, name, run, 0, 0, &total); err != nil {
			return o, err
		}
		if err := r.store(ctx, 0, r.n, f, tmpl); err != nil {
			return o, err
		}
		end, err := r.site.beginProfile(ctx, system, cellReconnect)
		if err != nil {
			return o, err
		}
		before := usageOf(server.cpu)
		k, err := r.receive(ctx, t, name, run, 0, r.n, &total)
		o.CPU = before.since(server.cpu)
		if err := errors.Join(err, end()); err != nil {
			return o, err
		}
		o.Messages = k.took
		if k.end != 0 {
			o.Elapsed = time.Duration(k.end - k.began)
		}
		if k.first != 0 {
			o.First = []time.Duration{time.Duration(k.first - k.began)}
		}
		if err := r.store(ctx, r.n, r.n+1, f, tmpl); err != nil {
			return o, err
		}
		_, err = r.receive(ctx, t, name, run, r.n, r.n+1, &total)
		return o, err
	}()
	sends, leaveErr := f.leave(ctx)
	total.add(sends)
	o.Faults = total
	return o, errors.Join(err, leaveErr)
}

// store sends messages after one number and up to another, and waits until they
// are stored.
func (r *reconnect) store(ctx context.Context, after, last uint64, f *feeder, tmpl *template) error {
	for number := after + 1; number <= last; number++ {
		if err := f.send(ctx, tmpl, number); err != nil {
			return err
		}
	}
	return f.await(ctx, 0)
}

// receive connects and reads the messages numbered from after+1 to last. If there are none, it only
// connects and disconnects.
func (r *reconnect) receive(ctx context.Context, t target, name string, run, after, last uint64, total *faults) (*taker, error) {
	k, err := t.taker(ctx, name, run, after, last, r.load.Unacked)
	if err != nil {
		return nil, err
	}
	if after == last {
		k.end = k.open
		k.leave()
	}
	faults, err := k.take(readLimit(last - after))
	total.add(faults)
	return k, err
}

const rawWaiting = "bench-raw-waiting"

// readWaiting stores n messages, one in each entry, and then measures a new consumer that reads
// them.
func (r *raw) readWaiting(ctx context.Context, l load, n uint64) (o outcome, err error) {
	env, err := r.environment()
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, env.Close()) }()
	if err := declareRaw(env, rawWaiting); err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, env.DeleteStream(rawWaiting)) }()
	f := newFlow(l)
	if err := f.store(ctx, env, n); err != nil {
		return o, fmt.Errorf("raw: %w", err)
	}
	list := []process{clients}
	before := usageOf(list)
	begin := now()
	own, err := r.environment() // a new connection, like that of a returning client
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, own.Close()) }()
	first := make(chan int64, 1)
	all := make(chan int64, 1)
	consumer, err := own.NewConsumer(rawWaiting, func(c stream.ConsumerContext, m *amqp.Message) {
		f.take(c, m)
		at := f.delivered.Load()
		if at == 1 {
			first <- now()
		}
		if at == n {
			all <- now()
		}
	}, stream.NewConsumerOptions().SetOffset(stream.OffsetSpecification{}.First()).SetManualCommit().SetCRCCheck(true))
	if err != nil {
		return o, err
	}
	timeout := time.NewTimer(readLimit(n))
	defer timeout.Stop()
	select {
	case end := <-all:
		o.Elapsed = time.Duration(end - begin)
		o.CPU = before.since(list)
	case <-timeout.C:
	case <-ctx.Done():
		err = context.Cause(ctx)
	}
	select {
	case at := <-first:
		o.First = []time.Duration{time.Duration(at - begin)}
	default:
	}
	err = errors.Join(err, consumer.Close())
	o.Messages = f.delivered.Load()
	o.Faults = f.sequence.until(n)
	o.Faults.Refused = f.refused
	return o, err
}

// store sends n messages and waits for their confirms.
func (f *flow) store(ctx context.Context, env *stream.Environment, n uint64) error {
	confirming, err := f.produce(env, rawWaiting)
	if err != nil {
		return err
	}
	abandon := context.AfterFunc(ctx, func() { close(f.stop) })
	for number := uint64(1); number <= n && err == nil && f.room(); number++ {
		err = f.emit(number)
	}
	timeout := time.NewTimer(drainTimeout)
	defer timeout.Stop()
	for err == nil && f.confirmed.Load() < n {
		select {
		case <-f.changed:
		case <-timeout.C:
			err = errors.New("messages are not confirmed")
		case <-ctx.Done():
			err = context.Cause(ctx)
		}
	}
	abandon()
	err = errors.Join(err, f.producer.Close())
	<-confirming
	return err
}

func firstAfter(p float64) func(*outcome) float64 {
	return func(o *outcome) float64 { return float64(percentile(o.First, p)) / 1e6 }
}

func lastAfter(p float64) func(*outcome) float64 {
	return func(o *outcome) float64 { return float64(percentile(o.Last, p)) / 1e6 }
}

// returns lists the figures of a returning agent.
func (r *report) returns() []row {
	raw, first := r.rounds(cellReconnect, nameRaw, throughput), r.rounds(cellReconnect, nameRaw, firstAfter(1))
	return []row{
		r.figure(nameRabbitMQ, cellReconnect, "backlog drain", "msg/s", throughput, "raw", raw, atLeast(floorReconnect)),
		r.passes(cellReconnect, "  log scans"),
		r.figure(nameEmbedded, cellReconnect, "backlog drain", "msg/s", throughput, "raw", raw, goal{}),
		r.figure(nameRabbitMQ, cellReconnect, "first backlog message", "ms", firstAfter(1), "raw", first, goal{}),
		r.figure(nameEmbedded, cellReconnect, "first backlog message", "ms", firstAfter(1), "raw", first, goal{}),
	}
}

// floorReconnect is the target for draining a backlog, as a multiple of raw's rate.
const floorReconnect = 1
