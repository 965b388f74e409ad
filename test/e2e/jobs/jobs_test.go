//go:build integration

package jobs

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

// jobLog records the jobs that handlers have finished. A job's name is its payload.
type jobLog struct {
	mu   sync.Mutex
	runs []jobRun
}

type jobRun struct {
	job, worker string
	attempt     int
}

func (l *jobLog) add(worker string, m *client.Message) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.runs = append(l.runs, jobRun{string(m.Payload), worker, m.Attempt})
}

func (l *jobLog) all() []jobRun {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.runs)
}

// handler returns a handler that calls work, if it is not nil, and records the
// job when that succeeds.
func (l *jobLog) handler(worker string, work client.Handler) client.Handler {
	return func(ctx context.Context, m *client.Message) error {
		if work != nil {
			if err := work(ctx, m); err != nil {
				return err
			}
		}
		l.add(worker, m)
		return nil
	}
}

// await waits until each of the jobs is done.
func (l *jobLog) await(tb testing.TB, jobs ...string) {
	tb.Helper()
	missing := slices.Clone(jobs)
	defer func() {
		if len(missing) > 0 {
			tb.Logf("not done: %v", missing)
		}
	}()
	waits.Await(tb, fmt.Sprintf("%d jobs to be done", len(jobs)), func() bool {
		for _, run := range l.all() {
			missing = slices.DeleteFunc(missing, func(job string) bool { return job == run.job })
		}
		return len(missing) == 0
	})
}

// wantFirstAttempts fails the test if a job has lost an attempt.
func (l *jobLog) wantFirstAttempts(tb testing.TB) {
	tb.Helper()
	for _, run := range l.all() {
		if run.attempt != 1 {
			tb.Errorf("%s was done in attempt %d", run.job, run.attempt)
		}
	}
}

// longJob is a handler in which the job "long" runs until finish is called.
type longJob struct {
	started  chan struct{} // one value per run
	finished chan struct{}
}

func newLongJob() *longJob {
	return &longJob{started: make(chan struct{}, 100), finished: make(chan struct{})}
}

func (j *longJob) finish() { close(j.finished) }

func (j *longJob) handle(ctx context.Context, m *client.Message) error {
	if string(m.Payload) != "long" {
		return nil
	}
	j.started <- struct{}{}
	select {
	case <-j.finished:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func jobNames(prefix string, n int) []string {
	names := make([]string, n)
	for i := range names {
		names[i] = fmt.Sprint(prefix, i+1)
	}
	return names
}

// producer connects an agent that sends jobs.
func (d *deployment) producer() *peer {
	d.t.Helper()
	return d.connect(client.Options{Identity: d.agent("producer")})
}

// submit sends jobs in order. Each must be stored for a consumer.
func (p *peer) submit(tb testing.TB, to string, jobs ...string) {
	tb.Helper()
	ctx := bounded(tb)
	var sends []*client.Pending
	for _, job := range jobs {
		pending, err := p.SendAsync(ctx, to, []byte(job))
		must(tb, err)
		sends = append(sends, pending)
	}
	for i, pending := range sends {
		receipt, err := pending.Wait(ctx)
		must(tb, err)
		if receipt.NoConsumers {
			tb.Fatalf("the receipt of %s reports no consumers", jobs[i])
		}
	}
}

func (d *deployment) wantNoDeadLetters() {
	d.t.Helper()
	if dead := d.deadLetters(); len(dead) > 0 {
		d.t.Errorf("%d dead letters; the first: %v", len(dead), dead[0])
	}
}

// consumer is a kind of principal with a durable address.
type consumer func(*deployment) (id client.Identity, address string)

func poolWorker(d *deployment) (client.Identity, string) { return d.worker(), d.pool() }

func soleAgent(d *deployment) (client.Identity, string) {
	return d.agent("consumer"), d.agent("consumer").Address()
}

func uniqueTask(d *deployment) (client.Identity, string) {
	id := client.UniqueTask(d.ws, "consumer", "1")
	return id, id.Address()
}

// forConsumers runs body for each kind of consumer on dev, and for a pool also on the cluster. Only
// a pool's deliveries involve several gateways.
func forConsumers(t *testing.T, body func(t *testing.T, d *deployment, id client.Identity, address string)) {
	for _, s := range shared {
		s.retain(t)
	}
	t.Parallel()
	for name, kind := range map[string]consumer{"pool": poolWorker, "agent": soleAgent, "task": uniqueTask} {
		t.Run(name, func(t *testing.T) {
			kinds := devOnly()
			if name == "pool" {
				kinds = shared
			}
			on(t, kinds, func(t *testing.T, d *deployment) {
				id, address := kind(d)
				body(t, d, id, address)
			})
		})
	}
}
