package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

const (
	cellCrowd     = "crowd"
	cellCrowdKill = "crowd-kill"
	// cellCrowdRecover is cellCrowd with users who recover the broadcasts that are sent during the move.
	cellCrowdRecover = "crowd-recover"
	crowdBroadcasts  = 10

	crowdWorkers = 20
	crowdCalls   = 100
	// crowdLimit bounds each wait for the users.
	crowdLimit = 4 * time.Minute
)

// defaultLimits undo noRateLimits.
var defaultLimits = []string{"AETHER_ADMISSION_RATE=500", "AETHER_RATE_MESSAGES=10000", "AETHER_RATE_BYTES=16MiB"}

var crowdNames = []string{cellCrowd, cellCrowdKill, cellCrowdRecover}

// crowdCells measure the time in which the users of a gateway that ends move to a second one. A cell
// fails if a running call fails or runs twice, or if a user lacks the message that was sent to them meanwhile.
func crowdCells(o options) []cell {
	users := shrunk(o.crowd, o.shrink)
	newCell := func(name, how string, end syscall.Signal) cell {
		return isolated(cell{
			Name: name, Title: fmt.Sprintf("%d users move after %s", users, how), Systems: []string{nameRabbitMQ},
			Shrunk: o.shrink > 1, rounds: 1, takes: deployTime + secondStart + 3*time.Duration(users)*arrivalInterval,
		}, func(ctx context.Context, d *deployment) (outcome, error) {
			return (&crowdMove{deployment: d, cell: name, size: users}).measure(ctx, end)
		}, defaultLimits...)
	}
	return []cell{
		newCell(cellCrowd, "SIGTERM", syscall.SIGTERM), newCell(cellCrowdKill, "kill -9", syscall.SIGKILL),
		newCell(cellCrowdRecover, "SIGTERM, with recover", syscall.SIGTERM),
	}
}

// crowdMove has its users and workers on the first gateway, and the caller on the second.
type crowdMove struct {
	*deployment
	cell                 string
	size                 int
	first, second, users *child
	caller               *client.Client
}

func (c *crowdMove) measure(ctx context.Context, end syscall.Signal) (o outcome, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	// The second gateway starts after the users, so that a retry cannot take one of them there.
	var secondAddr string
	if err := caught(func() { secondAddr = testservices.FreeAddr(&c.services.host) }); err != nil {
		return o, err
	}
	c.first = c.gateways[nameRabbitMQ]
	if err := c.connectUsers(ctx, secondAddr); err != nil {
		return o, err
	}
	if err := c.addSecond(ctx, "AETHER_GRPC_ADDR="+secondAddr); err != nil {
		return o, err
	}
	c.second = c.gateways[roleSecond]
	finishCalls, err := c.beginCalls(ctx)
	if err != nil {
		return o, err
	}
	if err := c.checkSessions(ctx); err != nil {
		return o, err
	}
	cpu := append(c.databaseProcesses(), process{roleSecond, func() int { return c.second.pid }}, process{roleCrowd, func() int { return c.users.pid }})
	used, since := usageOf(cpu), time.Now()
	sent := make(chan error, 2)
	go func() { sent <- c.sendToEach(ctx) }()
	go func() { sent <- c.broadcast(ctx) }()
	o.Took, err = c.stopwatch(ctx, roleSecond, c.cell)(func() error {
		if err := syscall.Kill(c.first.pid, end); err != nil {
			return err
		}
		return c.await(ctx, "return")
	})
	o.Messages, o.CPU = uint64(c.size), used.since(cpu)
	if err == nil {
		err = errors.Join(<-sent, <-sent)
	}
	if err == nil {
		err = errors.Join(c.await(ctx, "receive their messages"), finishCalls())
	}
	err = errors.Join(err, c.readLogs(since, &o))
	return o, err
}

func (c *crowdMove) connectUsers(ctx context.Context, secondAddr string) error {
	plan, err := json.Marshal(crowdPlan{Users: c.size, KeyFile: c.key, First: c.first.addr, Second: secondAddr, Broadcasts: c.broadcasts()})
	if err != nil {
		return err
	}
	_, err = c.childUntil(ctx, func(ctx context.Context, users *child) error {
		c.users = users
		return c.await(ctx, "connect")
	}, roleCrowd, []string{crowdVariable + "=" + string(plan)}, c.self, "-role", roleCrowd)
	return err
}

func (c *crowdMove) checkSessions(ctx context.Context) error {
	text, _ := c.scrape(ctx, nameRabbitMQ)
	sessions, err := metric(text, "aether_sessions")
	if want := c.size + crowdWorkers; err == nil && int(sessions) != want {
		err = fmt.Errorf("the first gateway has %.0f of %d sessions", sessions, want)
	}
	return err
}

func (c *crowdMove) await(ctx context.Context, what string) error {
	if _, err := c.users.nextLine(ctx, crowdLimit); err != nil {
		return fmt.Errorf("wait for all users to %s: %w", what, err)
	}
	return nil
}

func (c *crowdMove) connectAgent(ctx context.Context, name, addr string, others ...string) (*client.Client, error) {
	agent, err := client.Connect(ctx, client.Options{Addr: addr, Others: others, Token: c.token, Identity: client.Agent(workspace, implementation, name)})
	if err == nil {
		c.cleanups = append(c.cleanups, func() { _ = agent.Close(ctx) })
	}
	return agent, err
}

// beginCalls returns when all calls run. finish lets them end, and checks their answers.
func (c *crowdMove) beginCalls(ctx context.Context) (finish func() error, err error) {
	var runs atomic.Int64
	begun, moved := make(chan string, crowdCalls), make(chan struct{})
	echo := func(ctx context.Context, call *client.Call) error {
		if runs.Add(1) > crowdCalls {
			return errors.New("the call has run twice")
		}
		begun <- call.Text
		select {
		case <-moved:
		case <-ctx.Done():
			return ctx.Err()
		}
		_, err := call.WriteString(call.Text)
		return err
	}
	for i := range crowdWorkers {
		worker, err := c.connectAgent(ctx, fmt.Sprint("worker-", i), c.first.addr, c.second.addr)
		if err != nil {
			return nil, err
		}
		go worker.Serve(ctx, echo, client.ServeConcurrency(crowdCalls/crowdWorkers)) //nolint:errcheck // its calls would fail
	}
	c.caller, err = c.connectAgent(ctx, "caller", c.second.addr)
	if err != nil {
		return nil, err
	}
	answers := make([]*client.Answer, crowdCalls)
	for i := range answers {
		answers[i], err = c.caller.Call(ctx, restPool, strconv.Itoa(i))
		if err != nil {
			return nil, err
		}
	}
	return func() error {
		close(moved)
		for i, answer := range answers {
			if text, err := answer.Text(ctx); err != nil || text != strconv.Itoa(i) {
				return errors.Join(fmt.Errorf("call %d has the answer %q", i, text), err)
			}
		}
		return nil
	}, awaitDistinct(ctx, begun, crowdCalls)
}

func (c *crowdMove) sendToEach(ctx context.Context) error {
	return inLines(ctx, visitLines, c.size, func(ctx context.Context, i int) error {
		_, err := c.caller.Send(ctx, "us::"+userName(i)+"::1", []byte("hello"))
		return err
	})
}

// broadcasts returns the number of broadcasts that each user must get.
func (c *crowdMove) broadcasts() int {
	if c.cell == cellCrowdRecover {
		return crowdBroadcasts
	}
	return 0
}

// broadcast spreads the broadcasts over the shortest time that the move can take.
func (c *crowdMove) broadcast(ctx context.Context) error {
	for i := range c.broadcasts() {
		time.Sleep(time.Duration(c.size) * arrivalInterval / crowdBroadcasts)
		if _, err := c.caller.Send(ctx, "gu::"+workspace, []byte(strconv.Itoa(i))); err != nil {
			return err
		}
	}
	return nil
}

// readLogs counts the gateways' warnings since a time, and the sessions that the second has lost. It
// prints each kind of warning.
func (c *crowdMove) readLogs(since time.Time, o *outcome) error {
	for _, gateway := range []string{nameRabbitMQ, roleSecond} {
		log, err := os.ReadFile(c.gateways[gateway].log)
		if err != nil {
			return err
		}
		warnings := map[string]int{}
		for text := range bytes.Lines(log) {
			var line struct {
				Time       time.Time
				Level, Msg string
			}
			switch {
			case json.Unmarshal(text, &line) != nil || line.Time.Before(since):
			case slices.Contains([]string{"WARN", "ERROR"}, line.Level):
				warnings[line.Msg]++
				o.Warnings++
			case gateway == roleSecond && line.Msg == "disconnected":
				o.Dropped++
			}
		}
		for text, n := range warnings {
			fmt.Fprintf(os.Stderr, "  %s logged %d times: %s\n", gateway, n, text)
		}
	}
	return nil
}

// moved are the figures of these cells.
func (r *report) moved() (rows []row) {
	for _, name := range crowdNames {
		add := func(measure, unit string, of func(*outcome) float64, target goal) {
			values := r.rounds(name, nameRabbitMQ, of)
			w := compare(r.cell(name).Title+", "+measure, unit, values, releaseVersion, r.rounds(name, nameRelease, of))
			w.Target, w.known = target, len(values) > 0
			rows = append(rows, w)
		}
		add("until all are back", "ms", tookMillis, goal{})
		add("new sessions that ended again", "", func(o *outcome) float64 { return o.Dropped }, noMore(0))
		if name == cellCrowdRecover {
			w := compare(r.cell(name).Title+", against the move without it", "ms", r.rounds(name, nameRabbitMQ, tookMillis), "without recover", r.rounds(cellCrowd, nameRabbitMQ, tookMillis))
			w.Target = atMost(1.2)
			rows = append(rows, w)
		}
		if name != cellCrowdKill {
			add("failed writes and other warnings", "", func(o *outcome) float64 { return o.Warnings }, noMore(0))
		}
		add("the second gateway's CPU time for each", "µs", perMessage(roleSecond), goal{})
		add("the users' CPU time for each", "µs", perMessage(roleCrowd), goal{})
	}
	return rows
}
