package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/client"
)

const (
	// soakAnswers stream at once, each with soakTokens tokens. Every second one has a live reader.
	soakAnswers, soakTokens = 200, 500
	soakSamples             = 90
	// soakGrowth bounds a gauge's median in the last third of a soak, relative to the middle third. Steady
	// growth from zero gives 1.67.
	soakGrowth = 1.15
)

// gauge is a figure that must level off. Its source is a query, or else a metric of the gateway.
type gauge struct {
	name, query, metric string
	unit                float64
	samples             []float64
}

func soakGauges() []*gauge {
	return []*gauge{
		{name: "database (MB)", query: "select pg_database_size(current_database())", unit: 1e6},
		{name: "stored calls", query: "select count(*) from tasks", unit: 1},
		{name: "memory (MB)", metric: "process_resident_memory_bytes", unit: 1e6},
		{name: "goroutines", metric: "go_goroutines", unit: 1},
		{name: "descriptors", metric: "process_open_fds", unit: 1},
	}
}

func (g *gauge) sample(ctx context.Context, db *pgx.Conn, metrics []byte) (v float64, err error) {
	if g.query != "" {
		err = db.QueryRow(ctx, g.query).Scan(&v)
	} else {
		v, err = metric(metrics, g.metric)
	}
	g.samples = append(g.samples, v/g.unit)
	return v / g.unit, err
}

// levels returns the medians of the middle and the last third, and an error if the gauge still grows. A median
// ignores the bursts on a busy machine.
func (g *gauge) levels() (middle, last float64, err error) {
	n := len(g.samples)
	if middle, last = median(g.samples[n/3:2*n/3]), median(g.samples[2*n/3:]); last > middle*soakGrowth {
		err = fmt.Errorf("%s grew from %.0f to %.0f", g.name, middle, last)
	}
	return middle, last, err
}

// soak streams answers through `gateway serve` for six retention periods, and fails unless all gauges level off.
func soak(ctx context.Context, o options) (err error) {
	s, err := openSite(ctx, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	retention := max(o.soak/6, time.Minute)
	d, err := s.deploy(ctx, nameRabbitMQ, fmt.Sprintf("AETHER_TASKS_RETENTION=%.0fs", retention.Seconds()))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.close()) }()
	db, err := pgx.Connect(ctx, d.services.database.URL())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close(ctx)) }()
	fmt.Printf("%d answers of %d tokens at %d tokens/s for %v, with a retention of %v\n", soakAnswers, soakTokens, time.Second/tokenEvery, o.soak, retention)
	k := &soaking{deployment: d, db: db, gauges: soakGauges()}
	if _, err := (&calling{site: d.site, measure: k.stream}).connected(ctx, d.system); err != nil {
		return err
	}
	fmt.Printf("\n%-15s %14s %14s\n", "median", "middle third", "last third")
	for _, g := range k.gauges {
		middle, last, grows := g.levels()
		fmt.Printf("%-15s %14.0f %14.0f\n", g.name, middle, last)
		err = errors.Join(err, grows)
	}
	return errors.Join(err, printRelations(ctx, db))
}

// soaking is the state of a soak.
type soaking struct {
	*deployment
	db       *pgx.Conn
	gauges   []*gauge
	answered atomic.Int64
}

// tokenText returns a token of 12 bytes.
func tokenText(i int) string { return fmt.Sprintf("token %5d ", i) }

// writeTokens returns a handler that streams the first n tokens.
func writeTokens(n int) client.CallHandler {
	return func(_ context.Context, call *client.Call) (err error) {
		for i, began := 0, time.Now(); i < n && err == nil; i++ {
			time.Sleep(time.Until(began.Add(time.Duration(i) * tokenEvery)))
			_, err = call.WriteString(tokenText(i))
		}
		return err
	}
}

// stream keeps the answers going until all samples are taken. A failed call or a wrong text ends the soak.
func (k *soaking) stream(ctx context.Context, caller, agent *client.Client) (outcome, error) {
	return outcome{}, whileServing(ctx, agent, soakAnswers, writeTokens(soakTokens), func(ctx context.Context) error {
		ctx, fail := context.WithCancelCause(ctx)
		defer fail(nil)
		var readers sync.WaitGroup
		var done atomic.Bool
		for n := range soakAnswers {
			readers.Go(func() {
				time.Sleep(time.Duration(n) * soakTokens * tokenEvery / soakAnswers)
				for !done.Load() && ctx.Err() == nil {
					if err := readAnswer(ctx, caller, agent, soakTokens, []client.CallOption{client.WithLiveOutput()}[:n%2]...); err != nil {
						fail(err)
					}
					k.answered.Add(1)
				}
			})
		}
		if err := k.watch(ctx); err != nil {
			fail(err)
		}
		done.Store(true)
		readers.Wait()
		return context.Cause(ctx)
	})
}

// readAnswer makes a call, and checks that its text is the first n tokens.
func readAnswer(ctx context.Context, caller, agent *client.Client, n int, opts ...client.CallOption) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	answer, err := caller.Call(ctx, agent.Address(), "a question", opts...)
	if err != nil {
		return err
	}
	var want strings.Builder
	for i := range n {
		want.WriteString(tokenText(i))
	}
	text, err := answer.Text(ctx)
	if err == nil && text != want.String() {
		err = fmt.Errorf("an answer has the wrong text: %q", text)
	}
	return err
}

// watch takes the samples, and prints a line for each.
func (k *soaking) watch(ctx context.Context) error {
	fmt.Printf("%8s %8s", "time (s)", "answers")
	for _, g := range k.gauges {
		fmt.Printf(" %14s", g.name)
	}
	fmt.Println()
	for i, began := 1, time.Now(); i <= soakSamples; i++ {
		select {
		case <-time.After(time.Until(began.Add(k.options.soak * time.Duration(i) / soakSamples))):
		case <-ctx.Done():
			return ctx.Err()
		}
		metrics, ok := k.scrape(ctx, k.system)
		for try := 0; !ok && try < 5; try++ { // a busy machine can exceed the timeout
			metrics, ok = k.scrape(ctx, k.system)
		}
		fmt.Printf("%8.0f %8d", time.Since(began).Seconds(), k.answered.Load())
		for _, g := range k.gauges {
			v, err := g.sample(ctx, k.db, metrics)
			if err != nil {
				return fmt.Errorf("sample %s: %w", g.name, err)
			}
			fmt.Printf(" %14.0f", v)
		}
		fmt.Println()
	}
	return nil
}

// printRelations prints the largest tables and indexes.
func printRelations(ctx context.Context, db *pgx.Conn) error {
	rows, err := db.Query(ctx, `select relname::text, pg_table_size(oid) from pg_class
		where relnamespace = current_schema()::regnamespace and relkind in ('r', 'i') order by 2 desc limit 15`)
	if err != nil {
		return err
	}
	var name string
	var size float64
	fmt.Printf("\n%-30s %10s\n", "table or index", "size (MB)")
	_, err = pgx.ForEachRow(rows, []any{&name, &size}, func() error {
		fmt.Printf("%-30s %10.2f\n", name, size/1e6)
		return nil
	})
	return err
}
