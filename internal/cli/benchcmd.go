package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/cli/load"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

type benchCmd struct {
	Addr      string `placeholder:"HOST:PORT" help:"gRPC address of the gateway, or a comma-separated list to try in order (default: AETHER_ADDR, AETHER_GRPC_ADDR, the data directory's gateway, 127.0.0.1:50051)."`
	Token     string `placeholder:"JWT" help:"A token for the agents ag::W::bench::* (default: AETHER_TOKEN, else one signed with the data directory's key)."`
	Workspace string `default:"bench" placeholder:"W" help:"The workspace; it must exist unless workspaces.auto_create is on (default: bench)."`
	Name      string `default:"bench" placeholder:"NAME" help:"Name of the benchmark's agents; concurrent runs need different names (default: bench)."`
	Pairs     int    `default:"1" placeholder:"N" help:"Number of sender and receiver pairs (default: 1)."`
	Size      int    `default:"256" placeholder:"BYTES" help:"Payload size (default: 256)."`
	Rate      int    `placeholder:"N" help:"Messages per second per pair (default: unlimited)."`
	Window    int    `default:"256" placeholder:"N" help:"Maximum sends in flight per pair (default: 256)."`
	Duration  string `default:"10s" help:"Duration of the measurement (default: 10s)."`
	Warmup    string `default:"1s" placeholder:"DURATION" help:"Warm-up time before the measurement (default: 1s)."`
	Timeout   string `placeholder:"DURATION" help:"How long to wait for the gateway (default: 5s)."`
	Output    string `default:"text" enum:"text,json" help:"Output format: text or json."`
	tlsFlags
	keyFlags
}

// Help explains the figures.
func (*benchCmd) Help() string {
	return "The gateway stores benchmark messages like any others, so they use disk space and quota. A message counts once it is stored, " +
		"confirmed and delivered. One-way latency runs from the send call to the receiver's handler; receipt latency runs to the " +
		"confirmation. Without --rate, both are mostly queueing time in the send window. The exit code is 1 if messages were lost, " +
		"reordered, or rejected other than by a limit."
}

// Run measures a running gateway.
func (c *benchCmd) Run(p *program) error {
	o := load.Options{Pairs: c.Pairs, Name: c.Name, Payload: c.Size, Window: c.Window, Rate: c.Rate}
	for flag, x := range map[string]struct {
		text string
		to   *time.Duration
		min  time.Duration
	}{"--duration": {c.Duration, &o.Duration, 1}, "--warmup": {c.Warmup, &o.Warmup, 0}} {
		d, err := config.ParseDuration(x.text)
		if err != nil || d < x.min {
			return usagef("%s: %q is not a duration, or is too short", flag, x.text)
		}
		*x.to = d
	}
	if o.Warmup == 0 {
		o.Warmup = -1 // 0 would select the default
	}
	for _, x := range []struct {
		flag            string
		value, min, max int
	}{
		{"--pairs", c.Pairs, 1, load.MaxPairs},
		{"--size", c.Size, load.MinPayload, load.MaxPayload},
		{"--rate", c.Rate, 0, load.MaxRate},
		{"--window", c.Window, 1, load.MaxWindow},
	} {
		if x.value < x.min || x.value > x.max {
			return usagef("%s must be in %d..%d", x.flag, x.min, x.max)
		}
	}
	if err := address.ValidSegment(c.Name); err != nil {
		return usagef("--name: %v", err)
	}
	if err := address.ValidWorkspace(c.Workspace); err != nil {
		return usagef("--workspace: %v", err)
	}
	ctx, cancel := p.untilSignal()
	defer cancel()
	o.Connect = func(ctx context.Context, specifier string, o client.Options) (*client.Client, error) {
		as := clientFlags{
			Addr: c.Addr, Token: c.Token, As: "ag::" + c.Workspace + "::bench::" + specifier, Timeout: c.Timeout, tlsFlags: c.tlsFlags, keyFlags: c.keyFlags,
		}
		connected, _, err := as.connect(ctx, p, "", o)
		return connected, err
	}
	r, err := load.Run(ctx, o)
	switch {
	case errors.Is(err, errInterrupted):
		return nil
	case err != nil:
		return err
	}
	if err := c.print(p, &r); err != nil {
		return err
	}
	if r.Faulty() {
		return silentError{}
	}
	return nil
}

func (c *benchCmd) print(p *program, r *load.Result) error {
	if c.Output == "json" {
		delays := func(d load.Delays) map[string]any {
			return map[string]any{"samples": d.Samples, "p50_us": d.P50.Microseconds(), "p99_us": d.P99.Microseconds(), "max_us": d.Max.Microseconds()}
		}
		return json.NewEncoder(p.stdout).Encode(map[string]any{
			"pairs": c.Pairs, "size": c.Size, "rate": c.Rate, "window": c.Window, "seconds": r.Elapsed.Seconds(), "messages": r.Messages,
			"messages_per_second": r.PerSecond(), "one_way": delays(r.OneWay), "receipt": delays(r.Receipt),
			"limited": r.Limited, "refused": r.Refused, "refusal": r.Refusal, "lost": r.Lost, "overtaken": r.Overtaken,
		})
	}
	pairs := "1 pair"
	if c.Pairs > 1 {
		pairs = fmt.Sprintf("%d pairs", c.Pairs)
	}
	fmt.Fprintf(p.stdout, "throughput  %.0f msg/s: %d messages of %d bytes in %s, %s\n", r.PerSecond(), r.Messages, c.Size, r.Elapsed.Round(time.Millisecond), pairs)
	for _, x := range []struct {
		name string
		d    load.Delays
	}{{"one way", r.OneWay}, {"receipt", r.Receipt}} {
		fmt.Fprintf(p.stdout, "%-10s  p50 %s, p99 %s, max %s\n", x.name, roundedDuration(x.d.P50), roundedDuration(x.d.P99), roundedDuration(x.d.Max))
	}
	fmt.Fprintf(p.stdout, "faults      lost %d, overtaken %d, refused %d\n", r.Lost, r.Overtaken, r.Refused)
	if r.Limited > 0 {
		fmt.Fprintf(p.stdout, "limited     %d sends: this run measured a configured limit\n", r.Limited)
	}
	if r.Refusal != "" {
		fmt.Fprintf(p.stderr, "last rejection: %s\n", printable(r.Refusal))
	}
	return nil
}

// roundedDuration formats a duration with about three significant digits.
func roundedDuration(d time.Duration) string {
	switch {
	case d >= time.Second:
		return d.Round(10 * time.Millisecond).String()
	case d >= 10*time.Millisecond:
		return d.Round(100 * time.Microsecond).String()
	}
	return d.Round(time.Microsecond).String()
}
