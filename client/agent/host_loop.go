package agent

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// reviewEvery is how often the host closes its idle agents, and reports a change of its capacity.
	reviewEvery = 100 * time.Millisecond
	// refreshEvery is how often it repeats an unchanged report. reportTimeout bounds one with its retries.
	refreshEvery  = 10 * time.Second
	reportTimeout = 3 * time.Second
	// maxListed bounds each list of a report. The gateway also assigns at most this many launches at once.
	maxListed = 256
	// quietTurn is how long an agent must have been idle before the host offers its place. Between two messages of
	// a backlog, no handler runs either.
	quietTurn = 100 * time.Millisecond
)

// host is the state of [Host]. The goroutine of run owns the fields below the channels.
type host struct {
	HostOptions
	create func(Address) *Agent

	places   chan struct{} // one element for each agent that runs; a full channel blocks further ones
	notices  chan client.Notice
	ended    chan *hosted
	reported chan error    // has room for the result of the report in flight
	done     chan struct{} // closed when Host returns

	agents   map[*hosted]struct{}
	closing  int // the number of agents that are closing, whose places the host offers already
	draining bool

	// exits are those that the gateway has yet to confirm. There is one for each launch, and the gateway assigns
	// no further launches without a report.
	exits []*aetherv1.LauncherReport_Exit
	// last is the latest report, and inFlight is set until it has a result. The next one is due at reportAt.
	last     *aetherv1.LauncherReport
	inFlight bool
	reportAt time.Time
	// accepted is set once the gateway has accepted a report. failure is the error of the latest one.
	accepted bool
	failure  error
}

func newHost(o HostOptions, create func(Address) *Agent) *host {
	return &host{
		HostOptions: o, create: create, agents: map[*hosted]struct{}{},
		places: make(chan struct{}, o.Max), notices: make(chan client.Notice), ended: make(chan *hosted),
		reported: make(chan error, 1), done: make(chan struct{}),
	}
}

func (h *host) onNotice(n client.Notice) {
	select {
	case h.notices <- n:
	case <-h.done:
	}
}

// run serves launches until ctx ends or the gateway rejects the host. It then drains the agents, and closes c.
func (h *host) run(ctx context.Context, c *client.Client) (err error) {
	stopping, lost := ctx.Done(), c.Done()
	ctx = context.WithoutCancel(ctx)
	ticker := time.NewTicker(reviewEvery)
	defer ticker.Stop()
	for !h.drained() {
		select {
		case <-stopping:
			stopping = nil
			h.drain()
			h.review(ctx, c)
		case <-lost:
			lost, err = nil, cmp.Or(err, c.Err())
			h.drain()
		case n := <-h.notices:
			h.takeNotice(ctx, c, n)
		case a := <-h.ended:
			h.forget(a)
		case result := <-h.reported:
			err = cmp.Or(err, h.takeResult(result))
		case <-ticker.C:
			h.review(ctx, c)
		}
	}
	closing, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	_ = c.Close(closing) // it holds no work
	return err
}

// drained reports whether the host may return. If the gateway is unavailable, the grace window replaces the exits.
func (h *host) drained() bool {
	return h.draining && len(h.agents) == 0 && !h.inFlight && (len(h.exits) == 0 || h.failure != nil)
}

func (h *host) drain() {
	h.draining = true
	for a := range h.agents {
		h.closeAgent(a, "the host is stopping")
	}
}

func (h *host) takeNotice(ctx context.Context, c *client.Client, n client.Notice) {
	switch n := n.(type) {
	case client.Connected: // a new session has no room until its first report
		h.reportAt = time.Time{}
		h.review(ctx, c)
	case client.Assigned:
		h.reportAt = time.Time{}
		h.launch(ctx, n.Assignment)
	}
}

// launch starts an agent. If the host has no room after all, the gateway replaces the launch.
func (h *host) launch(ctx context.Context, launch *client.Assignment) {
	if h.draining || h.free() == 0 && !h.makeRoom() {
		h.exits = append(h.exits, &aetherv1.LauncherReport_Exit{Id: launch.TaskID})
		return
	}
	a := &hosted{launch: launch, log: h.Client.Logger.With("agent", launch.Identity)}
	ctx, a.stop = context.WithCancel(ctx)
	h.agents[a] = struct{}{}
	go h.runAgent(ctx, a)
}

func (h *host) free() int { return h.Max - len(h.agents) + h.closing }

// makeRoom closes the agent that has been idle or has waited for a quota longest, and reports whether there is one.
func (h *host) makeRoom() bool {
	var oldest *hosted
	longest, now := time.Duration(-1), time.Now()
	for a := range h.agents {
		if unused, ok := a.replaceableFor(now); ok && unused > longest {
			oldest, longest = a, unused
		}
	}
	if oldest != nil {
		h.closeAgent(oldest, "it is idle or waits for a quota, and another agent needs its place")
	}
	return oldest != nil
}

func (h *host) closeAgent(a *hosted, why string) {
	if !a.closing {
		a.log.Debug("closing an agent", "reason", why)
		a.closing = true
		h.closing++
		a.stop()
	}
}

// forget removes an agent that has ended. Its exit spares its work the grace window if the gateway has missed its close.
func (h *host) forget(a *hosted) {
	delete(h.agents, a)
	a.stop()
	exit := &aetherv1.LauncherReport_Exit{Id: a.launch.TaskID}
	switch {
	case a.closing:
		h.closing--
		if a.err != nil {
			a.log.Warn("an agent has not closed cleanly", "error", a.err)
		}
	case a.err != nil:
		a.log.Warn("an agent has failed; its pending work launches it again", "error", a.err)
		exit.Failure = a.err.Error()
	}
	h.exits = append(h.exits, exit)
}

// review closes the agents that have been idle for too long, and starts a report if one is due.
func (h *host) review(ctx context.Context, c *client.Client) {
	now, replaceable := time.Now(), 0
	var starting []string
	for a := range h.agents {
		switch idle, ok := a.idleFor(now); {
		case a.client.Load() == nil && len(starting) < maxListed:
			starting = append(starting, a.launch.TaskID)
		case ok && idle >= h.Idle:
			h.closeAgent(a, "it is idle")
		default:
			if unused, ok := a.replaceableFor(now); ok && unused >= quietTurn {
				replaceable++
			}
		}
	}
	// The gateway needs the idle agents only if the free places may run out before the next report.
	room := &aetherv1.LauncherReport_Host{}
	if !h.draining {
		room.Free = uint32(min(h.free(), 1<<20))
		room.Idle = uint32(min(replaceable, max(maxListed-h.free(), 0)))
	}
	changed := room.GetFree() != h.last.GetHost().GetFree() || room.GetIdle() != h.last.GetHost().GetIdle()
	if h.inFlight || !changed && len(h.exits) == 0 && now.Before(h.reportAt) {
		return
	}
	report := &aetherv1.LauncherReport{Host: room, Running: starting, Exits: slices.Clone(h.exits[:min(len(h.exits), maxListed)])}
	h.last, h.inFlight, h.reportAt = report, true, now.Add(refreshEvery)
	go func() {
		ctx, cancel := context.WithTimeout(ctx, reportTimeout)
		defer cancel()
		_, err := c.ReportReplicas(ctx, report)
		h.reported <- err
	}()
}

// takeResult takes the result of a report. It returns an error if the host must stop.
func (h *host) takeResult(err error) error {
	code, failedBefore := client.CodeOf(err), h.failure != nil
	h.inFlight, h.failure = false, err
	if err == nil || code == client.CodeNotFound { // the gateway applies the report of an unregistered implementation too
		h.exits = h.exits[len(h.last.GetExits()):]
	} else {
		h.reportAt = time.Time{}
	}
	switch {
	case err == nil && !h.accepted:
		h.accepted = true
		h.Client.Logger.Info("the host is ready", "max_agents", h.Max, "idle", h.Idle)
	case err == nil:
	case !h.accepted && (code == client.CodeNotFound || code == client.CodeInvalidArgument || code == client.CodeNotImplemented):
		h.drain()
		return err
	case !failedBefore:
		h.Client.Logger.Warn("the host's report to the gateway failed; retrying", "error", err)
	}
	return nil //nolint:nilerr // the next report is a retry
}
