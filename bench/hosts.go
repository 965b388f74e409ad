package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	cellHostMemory, cellHostLaunch, cellHostState = "host-memory", "host-launch", "host-state"
	phaseLauncher, phaseQuiet                     = "a launcher", "quiet"

	hostedAgents   = 2000
	hostedLaunches = 200
	stateMessages  = 1000
	// launchRounds gives a median, because the CPU time of one round varies by a fifth.
	launchRounds = 5
	// launchesAtOnce is the default limit of a pattern's launcher.
	launchesAtOnce = 16
	// The gateway checks a backlog again for lastCheck after the end of a session, which is part of a launch's cost.
	lastCheck = 13 * time.Second
	// stateSettles is longer than the pause after which an agent clears its outbox.
	stateSettles = 5 * time.Second
	hostPatience = 2 * time.Minute

	noSenderBudget = "AETHER_TASKS_STARTS_PER_SENDER=1000000"
)

var hostProgram = sync.OnceValues(func() (string, error) { return buildAgent("host") })

// hostCells measure agent.Host and agent.State. No launch budget applies, because one sender launches all agents.
func hostCells(o options) []cell {
	define := func(name, title string, rounds int, takes time.Duration, measure func(context.Context, *deployment) (outcome, error)) cell {
		return isolated(cell{
			Name: name, Title: title, Systems: []string{nameRabbitMQ}, Shrunk: o.shrink > 1, rounds: rounds, takes: 3*deployTime + takes,
		}, measure, noSenderBudget)
	}
	return []cell{
		define(cellHostMemory, fmt.Sprintf("%d live agents with a state", shrunk(hostedAgents, o.shrink)), 1, 20*time.Second, measureHostMemory),
		define(cellHostLaunch, "a hosted launch", launchRounds, 60*time.Second, measureHostLaunches),
		define(cellHostState, "a busy agent with a state", 1, 10*time.Second, measureStateWrites),
	}
}

// startHost starts the program in the folder host.
func (d *deployment) startHost(ctx context.Context, flags ...string) (*child, error) {
	return d.startHostProgram(ctx, hostProgram, flags...)
}

// startHostProgram registers the implementation as hosted, and starts its host.
func (d *deployment) startHostProgram(ctx context.Context, build func() (string, error), flags ...string) (*child, error) {
	program, err := build()
	if err != nil {
		return nil, err
	}
	keys, err := auth.LoadKeyFiles(d.key)
	if err != nil {
		return nil, err
	}
	expiry, addr := time.Now().Add(tokenLife), d.gateways[d.system].addr
	operator, err := auth.Mint(keys.First(), auth.Claims{Kind: auth.KindOperator, Subject: "bench", Workspaces: []string{auth.AllWorkspaces}, ExpiresAt: expiry})
	if err != nil {
		return nil, err
	}
	if err := register(ctx, addr, operator, &adminv1.Implementation{Implementation: implementation, Hosted: true}); err != nil {
		return nil, err
	}
	token, err := auth.Mint(keys.First(), auth.Claims{Kind: auth.KindOrchestrator, Workspaces: []string{workspace}, Impl: implementation, Spec: "*", ExpiresAt: expiry})
	if err != nil {
		return nil, err
	}
	environ := []string{"AETHER_ADDR=" + addr, "AETHER_TOKEN=" + token}
	return d.childUntil(ctx, awaitLine("running "), "host", environ, program, append(flags, "-impl", implementation)...)
}

// counter sends to the agents of a host with -state, and receives their counts.
type counter struct {
	client   *client.Client
	received atomic.Int64
	sent     int64
}

func (d *deployment) startCounter(ctx context.Context) (c *counter, err error) {
	c = &counter{}
	c.client, err = aether{addr: d.gateways[d.system].addr, token: d.token}.dial(ctx, "sender", func(context.Context, *client.Message) error {
		c.received.Add(1)
		return nil
	})
	if err == nil {
		d.cleanups = append(d.cleanups, func() { _ = c.client.Close(ctx) }) // it holds no work
	}
	return c, err
}

// count sends n messages, each to the agent that name returns, and waits for all counts.
func (c *counter) count(ctx context.Context, n int, name func(int) string) error {
	for i := range n {
		if _, err := c.client.Send(ctx, address(name(i)), nil, client.WithSubject("count")); err != nil {
			return err
		}
	}
	c.sent += int64(n)
	for began := time.Now(); c.received.Load() < c.sent; time.Sleep(10 * time.Millisecond) {
		if ctx.Err() != nil || time.Since(began) > hostPatience {
			return fmt.Errorf("%d of %d counts have arrived", c.received.Load(), c.sent)
		}
	}
	return nil
}

// measureHostMemory reads the whole memory of a host whose agents have each handled a message.
func measureHostMemory(ctx context.Context, d *deployment) (o outcome, err error) {
	agents := shrunk(hostedAgents, d.options.shrink)
	sender, err := d.startCounter(ctx)
	if err != nil {
		return o, err
	}
	host, err := d.startHost(ctx, "-state")
	if err != nil {
		return o, err
	}
	defer d.end(host) // while its gateway runs
	o.Took, err = wallClock(func() error { return sender.count(ctx, agents, customerName) })
	if err != nil {
		return o, err
	}
	time.Sleep(stateSettles / time.Duration(d.options.shrink))
	memory, err := memoryOf(host.pid)
	o.Messages, o.Idle = uint64(agents), float64(memory)/float64(agents)
	return o, err
}

// measureStateWrites counts the writes of stored keys while one agent is busy, and afterwards.
func measureStateWrites(ctx context.Context, d *deployment) (o outcome, err error) {
	sender, err := d.startCounter(ctx)
	if err != nil {
		return o, err
	}
	host, err := d.startHost(ctx, "-state")
	if err != nil {
		return o, err
	}
	defer d.end(host)
	writes := func() (float64, error) {
		text, _ := d.scrape(ctx, d.system) // without a text, there is no such metric
		return metric(text, `aether_kv_operations_total{outcome="changed"}`)
	}
	messages := shrunk(stateMessages, d.options.shrink)
	o.Took, err = wallClock(func() error { return sender.count(ctx, messages, func(int) string { return "busy" }) })
	if err != nil {
		return o, err
	}
	busy, busyErr := writes()
	time.Sleep(stateSettles)
	all, err := writes()
	o.Messages, o.KeyWrites, o.Phases = uint64(messages), busy, map[string]outcome{phaseQuiet: {KeyWrites: all - busy}}
	return o, errors.Join(busyErr, err)
}

// measureHostLaunches measures the gateway's CPU time for the same launches by a launcher, and then by a host.
func measureHostLaunches(ctx context.Context, d *deployment) (o outcome, err error) {
	sender, err := d.sdk.connect(ctx, "sender", func([]byte) {})
	if err != nil {
		return o, err
	}
	d.cleanups = append(d.cleanups, func() { _ = sender.close(ctx) }) // it holds no work
	launcher, err := d.startLauncher(ctx, launchesAtOnce)
	if err != nil {
		return o, err
	}
	byLauncher, err := d.launchCost(ctx, sender, launcher, "l")
	if err != nil {
		return o, err
	}
	host, err := d.startHost(ctx, "-idle", "200ms")
	if err != nil {
		return o, err
	}
	endProfile, err := d.beginProfile(ctx, d.system, cellHostLaunch)
	if err != nil {
		return o, err
	}
	o, err = d.launchCost(ctx, sender, host, "h")
	o.Phases = map[string]outcome{phaseLauncher: byLauncher}
	return o, errors.Join(err, endProfile())
}

// launchCost launches agents in waves, each for one message, and ends their runner. The cost reaches until the agents have
// closed, and excludes what the gateway uses for that long without launches.
func (d *deployment) launchCost(ctx context.Context, sender agent, runner *child, prefix string) (o outcome, err error) {
	gateway := []process{{"server", func() int { return d.gateways[d.system].pid }}}
	launches, settle := shrunk(hostedLaunches, d.options.shrink), lastCheck/time.Duration(d.options.shrink)
	wave := func(first, n int) error {
		for i := range n {
			if err := sender.send(ctx, fmt.Sprintf("%s%05d", prefix, first+i), nil); err != nil {
				return err
			}
		}
		return awaitLines(ctx, runner, n)
	}
	if err := wave(launches, 1); err != nil { // the runner is ready
		return o, err
	}
	began, used := time.Now(), usageOf(gateway)
	for first := 0; first < launches && err == nil; first += launchesAtOnce {
		err = wave(first, min(launchesAtOnce, launches-first))
	}
	time.Sleep(time.Second) // the last agents close
	d.end(runner)
	time.Sleep(settle)
	o.Messages, o.Elapsed, o.CPU = uint64(launches), time.Since(began), used.since(gateway)
	o.Took, used = o.Elapsed, usageOf(gateway)
	time.Sleep(settle)
	o.CPU["server"] -= time.Duration(float64(used.since(gateway)["server"]) * float64(o.Elapsed) / float64(settle))
	return o, err
}

// awaitLines waits until a child's agents have handled n messages.
func awaitLines(ctx context.Context, c *child, n int) error {
	for range n {
		if err := awaitLine("handled")(ctx, c); err != nil {
			return fmt.Errorf("%w\n%s", err, tail(c.log))
		}
	}
	return nil
}

func hostedKiB(o *outcome) float64 { return o.Idle / (1 << 10) }

func keyWritesPerMessage(o *outcome) float64 { return ratio(o.KeyWrites, float64(o.Messages)) }

func (r *report) hostCosts() (rows []row) {
	add := func(name, measure, unit string, of func(*outcome) float64, target goal) {
		c, values := r.cell(name), r.rounds(name, nameRabbitMQ, of)
		w := compare(c.Title+": "+measure, unit, values, "", nil)
		w.Target, w.known = c.judged(target), len(values) > 0
		rows = append(rows, w)
	}
	add(cellHostMemory, "memory of their host for each", "KiB", hostedKiB, noMore(250))
	add(cellHostState, "key writes for each message", "", keyWritesPerMessage, noMore(1))
	add(cellHostState, "key writes when it becomes quiet", "", ofPhase(phaseQuiet, func(o *outcome) float64 { return o.KeyWrites }), noMore(1))
	c, cpu := r.cell(cellHostLaunch), perMessage("server")
	w := compare(c.Title+": CPU of the gateway", "µs", r.rounds(c.Name, nameRabbitMQ, cpu), phaseLauncher, r.rounds(c.Name, nameRabbitMQ, ofPhase(phaseLauncher, cpu)))
	w.Target = c.judged(atMost(0.5))
	return append(rows, w)
}
