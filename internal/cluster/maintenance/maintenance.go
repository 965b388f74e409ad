// Package maintenance runs a gateway's periodic jobs, and elects the gateway that runs those of the
// whole cluster. It does not store schedules: a job's first interval begins when it is added.
//
// Each job has one goroutine. The gateway's runner has the sweeps, expiries and quota polls. The router and the
// audit writer each have their own, because they stop later, and package app has one for key files and health
// checks.
package maintenance

import (
	"cmp"
	"context"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// remindAfter is the shortest time between two log lines about one lasting failure.
const remindAfter = time.Minute

// Job is periodic work. Name, Every and Run are required.
type Job struct {
	// Name identifies the job in logs, as in "expire audit records".
	Name string
	// Every is the time from the start of a run to the start of the next. Runs never overlap.
	Every time.Duration
	// Jitter lengthens or shortens each interval by a random time up to this one.
	Jitter time.Duration
	// AtStart makes the first run due at once.
	AtStart bool
	// Wake makes a run due at once with each signal. It may be nil.
	Wake <-chan struct{}
	// Elected skips the runs that are due while [Runner.Elected] is false.
	Elected bool
	// Timeout bounds the context of one run; 0 is no limit.
	Timeout time.Duration
	// Run does the work, and returns soon after its context ends. The runner logs an error, and
	// keeps the schedule.
	Run func(context.Context) error
}

// Func adapts work that cannot fail or block to [Job.Run].
func Func(f func()) func(context.Context) error {
	return func(context.Context) error {
		f()
		return nil
	}
}

// Directory lists the live gateways, as [presence.Directory] does.
type Directory interface {
	Self() presence.Instance
	Instances() (list []presence.Instance, certain bool)
}

// Runner runs each job in a goroutine of its own, so that a stalled job delays no other. It is safe
// for concurrent use, and must be closed.
type Runner struct {
	gateways Directory
	log      *slog.Logger
	ctx      context.Context
	cancel   context.CancelFunc

	mu sync.Mutex // orders Add and Close
	wg sync.WaitGroup
}

// New returns a runner without jobs. With nil gateways it is always elected. log may be nil.
func New(gateways Directory, log *slog.Logger) *Runner {
	r := &Runner{gateways: gateways, log: cmp.Or(log, slog.New(slog.DiscardHandler))}
	r.ctx, r.cancel = context.WithCancel(context.Background())
	return r
}

// Add starts jobs. It does nothing after Close.
func (r *Runner) Add(jobs ...Job) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.ctx.Err() != nil {
		return
	}
	for _, job := range jobs {
		r.wg.Go(func() { r.repeat(job) })
	}
}

// Close cancels the runs in progress and waits for them.
func (r *Runner) Close() {
	r.mu.Lock()
	r.cancel()
	r.mu.Unlock()
	r.wg.Wait()
}

// Elected reports whether this gateway has the lowest id of the live gateways.
//
// It is false while the directory is uncertain. The gateway has then lost Redis and is fenced
// (delivery rule L2). If the others still reach Redis, they elect one of themselves. If none does,
// no gateway serves sessions, and the jobs wait for the end of the outage.
//
// The election saves work, but it is not a lock. Two gateways can both be elected until their
// directories agree, so the store must guard every change that a job makes.
func (r *Runner) Elected() bool {
	if r.gateways == nil {
		return true
	}
	self := r.gateways.Self().ID
	list, certain := r.gateways.Instances()
	return certain && !slices.ContainsFunc(list, func(i presence.Instance) bool { return i.ID < self })
}

func (r *Runner) repeat(job Job) {
	due := time.NewTimer(job.interval())
	defer due.Stop()
	var warned time.Time // zero unless the last run failed
	for waits := !job.AtStart; ; waits = true {
		if waits {
			select {
			case <-r.ctx.Done():
			case <-due.C:
			case <-job.Wake:
			}
		}
		if r.ctx.Err() != nil {
			return
		}
		due.Reset(job.interval())
		if job.Elected && !r.Elected() {
			continue
		}
		switch err := job.once(r.ctx); {
		case r.ctx.Err() != nil:
			return
		case err != nil && time.Since(warned) >= remindAfter:
			warned = time.Now()
			r.log.Warn("periodic job failed; retrying", "job", job.Name, "every", job.Every, "error", err)
		case err == nil && !warned.IsZero():
			warned = time.Time{}
			r.log.Info("periodic job recovered", "job", job.Name)
		}
	}
}

func (j *Job) interval() time.Duration { return j.Every - j.Jitter + rand.N(2*j.Jitter+1) }

func (j *Job) once(ctx context.Context) error {
	if j.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, j.Timeout)
		defer cancel()
	}
	return j.Run(ctx)
}
