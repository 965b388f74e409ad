package load

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

// The bounds of Options.
const (
	MaxPairs   = 256
	MaxWindow  = 4096
	MinPayload = stampSize
	MaxPayload = 1 << 20
	MaxRate    = 1_000_000
)

// Options describe the load. Only Connect is required.
type Options struct {
	// Connect connects the agent with a specifier. It must use the given options, which hold the
	// handler and the window.
	Connect func(ctx context.Context, specifier string, o client.Options) (*client.Client, error)
	// Name begins the specifiers; default "bench". Runs reuse the same identities, so concurrent
	// runs need different names.
	Name string
	// Pairs is the number of senders, each with its own receiver; 1 to 256, default 1.
	Pairs int
	// Payload is the size of a message, in bytes: 24 to 1 MiB, default 256.
	Payload int
	// Window bounds a pair's sends without a receipt; 1 to 4096, default 256.
	Window int
	// Rate is in messages per second and pair; 0 sends as fast as the window allows.
	Rate int
	// Warmup precedes Duration and is not counted; default 1 s, negative for none. Duration
	// defaults to 10 s.
	Warmup, Duration time.Duration
}

func (o *Options) check() error {
	def := func(value *int, d int) {
		if *value == 0 {
			*value = d
		}
	}
	if o.Name == "" {
		o.Name = "bench"
	}
	def(&o.Pairs, 1)
	def(&o.Payload, 256)
	def(&o.Window, client.DefaultMaxUnacked)
	if o.Warmup == 0 {
		o.Warmup = time.Second
	}
	if o.Duration == 0 {
		o.Duration = 10 * time.Second
	}
	for _, x := range []struct {
		what              string
		value, least, max int
	}{
		{"pairs", o.Pairs, 1, MaxPairs}, {"size", o.Payload, MinPayload, MaxPayload}, {"window", o.Window, 1, MaxWindow}, {"rate", o.Rate, 0, MaxRate},
	} {
		if x.value < x.least || x.value > x.max {
			return fmt.Errorf("%s must be in %d..%d", x.what, x.least, x.max)
		}
	}
	if o.Duration < 0 {
		return errors.New("the duration must not be negative")
	}
	return nil
}

// Result is the measurement. All fields but the last four exclude the warm-up.
type Result struct {
	// Elapsed is the measured time.
	Elapsed time.Duration
	// Messages were stored, receipted and delivered in that time.
	Messages uint64
	// OneWay is the latency from the send to the handler, and Receipt that to the receipt. Without
	// a rate, both are mostly queueing in the window.
	OneWay, Receipt Delays
	// Limited counts throttled sends, and Refused the other failed ones. Refusal is the last error.
	Limited, Refused uint64
	Refusal          string
	// Lost counts the messages that got a receipt but never arrived, and Overtaken those that
	// arrived out of order.
	Lost, Overtaken uint64
}

// PerSecond returns the throughput.
func (r *Result) PerSecond() float64 {
	if r.Elapsed <= 0 {
		return 0
	}
	return float64(r.Messages) / r.Elapsed.Seconds()
}

// Faulty reports whether a message was lost, was reordered, or failed for another reason than a
// limit.
func (r *Result) Faulty() bool { return r.Lost+r.Overtaken+r.Refused > 0 }

// drainTimeout is how long messages may still arrive after the last send.
const drainTimeout = 10 * time.Second

// Run connects, sends and returns the measurement. If ctx ends, it returns the measurement so far.
// It fails for invalid options, a failed connect or an ended session.
func Run(ctx context.Context, o Options) (r Result, err error) {
	if err := o.check(); err != nil {
		return r, err
	}
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	b := &bench{o: &o, run: drawn(), fail: fail}
	defer b.close(context.WithoutCancel(ctx))
	if err := b.connect(ctx); err != nil {
		return r, err
	}
	stop, end := context.WithCancel(ctx)
	defer end()
	// Late receipts still count after ctx has ended.
	sends, giveUp := context.WithCancel(context.WithoutCancel(ctx))
	defer giveUp()
	var sending sync.WaitGroup
	for _, p := range b.pairs {
		sending.Go(func() { p.send(stop, sends) })
	}
	delay.Sleep(ctx, max(o.Warmup, 0))
	begin, before := time.Now(), b.measure(true)
	delay.Sleep(ctx, o.Duration)
	after := b.measure(false)
	r.Elapsed, r.Messages = time.Since(begin), min(after.stored-before.stored, after.delivered-before.delivered)
	end()
	late := time.AfterFunc(drainTimeout, giveUp)
	sending.Wait()
	late.Stop()
	for _, p := range b.pairs {
		p.settle()
	}
	b.sum(&r)
	if ended := (*endedError)(nil); errors.As(context.Cause(ctx), &ended) {
		return r, ended
	}
	return r, nil
}

// drawn returns a random id for the run, so that the messages of earlier runs do not count.
func drawn() uint64 {
	var b [6]byte
	rand.Read(b[:]) //nolint:errcheck // it never fails
	return uint64(b[0])<<40 | uint64(b[1])<<32 | uint64(b[2])<<24 | uint64(b[3])<<16 | uint64(b[4])<<8 | uint64(b[5])
}

// bench is one run.
type bench struct {
	o     *Options
	run   uint64
	fail  context.CancelCauseFunc
	pairs []*pair
	// watching waits for the goroutines that detect ended sessions.
	watching sync.WaitGroup
}

// connect connects all pairs, a few at a time.
func (b *bench) connect(ctx context.Context) error {
	const atOnce = 8
	pairs, errs := make([]*pair, b.o.Pairs), make([]error, atOnce)
	var all sync.WaitGroup
	for first := range atOnce {
		all.Go(func() {
			for i := first; i < len(pairs) && errs[first] == nil; i += atOnce {
				pairs[i], errs[first] = newPair(ctx, b.o, b.run, i)
			}
		})
	}
	all.Wait()
	for _, p := range pairs {
		if p == nil {
			continue
		}
		b.pairs = append(b.pairs, p)
		for _, c := range []*client.Client{p.out, p.in} {
			b.watching.Go(func() {
				<-c.Done()
				b.fail(&endedError{c.Err()})
			})
		}
	}
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// endedError reports a session that ended during the measurement.
type endedError struct{ err error }

func (e *endedError) Error() string { return "a session has ended: " + e.err.Error() }
func (e *endedError) Unwrap() error { return e.err }

// close ends all sessions.
func (b *bench) close(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, drainTimeout)
	defer cancel()
	var all sync.WaitGroup
	for _, p := range b.pairs {
		all.Go(func() { _ = p.out.Close(ctx) })
		all.Go(func() { _ = p.in.Close(ctx) })
	}
	all.Wait()
	b.watching.Wait()
}

// counts are the totals of all pairs.
type counts struct{ stored, delivered uint64 }

// measure starts or stops the recording of latencies, and returns the counts.
func (b *bench) measure(on bool) (c counts) {
	for _, p := range b.pairs {
		p.measuring.Store(on)
		c.stored += p.stored.Load()
		c.delivered += p.delivered.Load()
	}
	return c
}

// sum adds up the results of the stopped pairs.
func (b *bench) sum(r *Result) {
	var oneWay, receipt histogram
	for _, p := range b.pairs {
		p.mu.Lock()
		oneWay.merge(&p.oneWay)
		receipt.merge(&p.receipt)
		r.Limited += p.limited
		r.Refused += p.refused
		if p.refusal != "" {
			r.Refusal = p.refusal
		}
		r.Overtaken += p.overtaken
		p.mu.Unlock()
		stored, delivered := p.stored.Load(), p.delivered.Load()
		r.Lost += stored - min(stored, delivered)
	}
	r.OneWay, r.Receipt = oneWay.delays(), receipt.delays()
}
