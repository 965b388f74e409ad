// Package launcher runs the replicas of one address or pattern for `gateway run`. It reports its processes to the gateway
// twice a second and when the gateway wakes it, and starts and drains them as the queue in the response requires.
package launcher

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
)

const (
	reportEvery = 500 * time.Millisecond
	// maxFruitless bounds the wake-ups between two periodic reports that start no replica.
	maxFruitless = 4
	// reportTimeout bounds a report with its retries.
	reportTimeout = 6 * time.Second
)

// Gateway takes the launcher's reports. It is a [client.Client].
type Gateway interface {
	ReportReplicas(ctx context.Context, report *aetherv1.LauncherReport) (*aetherv1.LauncherStatus, error)
	LauncherWakes() <-chan struct{}
	// Err returns the permanent failure of the connection, or nil.
	Err() error
}

// Exit is the end of a process.
type Exit struct {
	// Cause describes it in one line. Output has the last lines of standard error.
	Cause, Output string
	Success       bool
}

// Options configure [Run]. All but Pattern and Changed are required.
type Options struct {
	Gateway Gateway
	Address string
	// Pattern means that each replica serves an identity of its own, which the gateway chooses.
	Pattern  bool
	Min, Max int
	// Idle is how long a replica above Min runs without work; 0 means for ever.
	Idle time.Duration
	// Process runs one replica, and drains it when ctx ends. It calls exited once, as early as it can,
	// and returns when nothing is left of the replica.
	Process func(ctx context.Context, start *aetherv1.LauncherStatus_Start, exited func(Exit))
	// Changed returns a file whose change calls for new replicas, or "".
	Changed func() string
	// Ready is called when the gateway has accepted the first report.
	Ready  func()
	Logger *slog.Logger
}

// replica is a process that has not exited.
type replica struct {
	id, identity string
	drain        context.CancelFunc
	draining     bool
	// status is nil before the first response. arrivedAt and endedAt are when a response first had those flags.
	status             *aetherv1.LauncherStatus_Replica
	arrivedAt, endedAt time.Time
	activeAt           time.Time
	// blockingTask is that of the last response, and warnAt the time of the next warning about it.
	blockingTask string
	warnAt       time.Time
}

type exitOf struct {
	*replica
	Exit
}

// launcher is the state of [Run], whose goroutine owns it.
type launcher struct {
	Options
	scaler
	exited    chan exitOf // has room for every replica
	exits     []*aetherv1.LauncherReport_Exit
	processes sync.WaitGroup
	// pollAt is the time of the next periodic report. fruitless counts the wake-ups since the last one, or the last start.
	pollAt    time.Time
	fruitless int
	warnings  loglimit.Limiter // by offline launcher
}

// Run keeps the replicas until ctx ends or the gateway rejects the launcher. It then drains them and waits for
// them. While the gateway is unavailable, it leaves them running.
func Run(ctx context.Context, o Options) error {
	l := &launcher{Options: o, exited: make(chan exitOf, o.Max)}
	defer l.shutDown(context.WithoutCancel(ctx))
	ready, failing := sync.OnceFunc(o.Ready), false
	for woken := false; ; woken = l.wait(ctx) {
		err := l.step(ctx, ready, woken)
		select {
		case <-ctx.Done():
			return nil
		default:
		}
		if rejected(err) || l.Gateway.Err() != nil {
			return cmp.Or(l.Gateway.Err(), err)
		}
		if err != nil && !failing {
			l.Logger.Warn("the report to the gateway failed; retrying", "error", err)
		}
		failing = err != nil
		if !woken {
			l.pollAt, l.fruitless = time.Now().Add(reportEvery), 0
		}
	}
}

// wait returns when the next report is due. A launcher ignores wake-ups if it can make no room for a replica, or its
// command keeps failing.
func (l *launcher) wait(ctx context.Context) (woken bool) {
	var wakes <-chan struct{}
	if (len(l.replicas) < l.Max || l.Pattern) && l.failures < 2 && l.fruitless < maxFruitless {
		wakes = l.Gateway.LauncherWakes()
	}
	select {
	case <-ctx.Done():
	case <-time.After(time.Until(l.pollAt)):
	case e := <-l.exited:
		l.noteExit(ctx, e)
	case <-wakes:
		l.fruitless++
		return true
	}
	return false
}

func rejected(err error) bool {
	e, ok := errors.AsType[*client.Error](err)
	return ok && slices.Contains([]client.Code{client.CodePermissionDenied, client.CodeInvalidArgument, client.CodeNotFound, client.CodeNotImplemented}, e.Code)
}

// step reports, and acts on the response.
func (l *launcher) step(ctx context.Context, ready func(), woken bool) error {
	status, err := l.report(ctx, false)
	if err != nil {
		return err
	}
	ready()
	now := time.Now()
	l.observe(status, now)
	l.warnOfOfflineLaunchers(status, now)
	l.drainUnneeded(status, now)
	if !woken { // a change must have time to settle between two scans
		l.restartIfChanged()
	}
	wanted := l.wanted
	if l.Pattern {
		l.observePattern(status, now)
		l.giveWay(status, now, woken)
		l.warnOfBlockingTasks(status, now)
		wanted = l.wantedForPattern
	}
	for range wanted(status, now) {
		if status, err = l.report(ctx, true); status.GetStart() == nil {
			return err
		}
		l.start(ctx, status.GetStart())
	}
	return nil
}

// warnOfOfflineLaunchers explains why work waits after a launcher was killed, as it may have been before this one started.
func (l *launcher) warnOfOfflineLaunchers(status *aetherv1.LauncherStatus, now time.Time) {
	for _, other := range status.GetOfflineLaunchers() {
		_, due := l.warnings.Allow(loglimit.Rate{Every: 10 * time.Minute}, now, other)
		if due {
			l.Logger.Warn("another launcher and its replicas are offline, but may still be running; "+
				"the gateway reserves their identities and their running work until tasks.grace_window has passed", "launcher", other)
		}
	}
}

// restartIfChanged drains all replicas after a change of their files. It also ends the backoff, because the
// change may be the fix.
func (l *launcher) restartIfChanged() {
	if l.Changed == nil {
		return
	}
	file := l.Changed()
	if file == "" {
		return
	}
	l.clearFailures()
	l.ignored = 0
	for _, r := range l.replicas {
		l.drain(r, file+" has changed")
	}
}

func (l *launcher) report(ctx context.Context, start bool) (*aetherv1.LauncherStatus, error) {
	for len(l.exited) > 0 {
		l.noteExit(ctx, <-l.exited)
	}
	return l.send(ctx, start)
}

func (l *launcher) send(ctx context.Context, start bool) (*aetherv1.LauncherStatus, error) {
	report := &aetherv1.LauncherReport{Address: l.Address, Exits: l.exits, Start: start, Failure: l.failure, MinReplicas: uint32(l.Min), MaxReplicas: uint32(l.Max)}
	report.Wakeable = true
	for _, r := range l.replicas {
		report.Running = append(report.Running, r.id)
	}
	ctx, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	status, err := l.Gateway.ReportReplicas(ctx, report)
	if err == nil {
		l.exits = nil
	}
	return status, err
}

func (l *launcher) start(ctx context.Context, start *aetherv1.LauncherStatus_Start) {
	r := &replica{id: start.GetId(), identity: start.GetIdentity()}
	ctx, r.drain = context.WithCancel(context.WithoutCancel(ctx))
	l.replicas, l.fruitless = append(l.replicas, r), 0
	l.Logger.Info("starting a replica", "identity", r.identity, "replicas", len(l.replicas))
	l.processes.Go(func() {
		defer r.drain()
		l.Process(ctx, start, func(e Exit) { l.exited <- exitOf{r, e} })
	})
}

func (l *launcher) drain(r *replica, why string) {
	if !r.draining {
		l.Logger.Info("draining a replica", "identity", r.identity, "reason", why)
		r.draining = true
		r.drain()
	}
}

// hasConnected reports whether a replica has ever reached the gateway. It may have to ask, because a replica can
// connect and exit between two reports. known is false if that fails.
func (l *launcher) hasConnected(ctx context.Context, r *replica) (connected, known bool) {
	if r.status.GetArrived() || r.draining {
		return r.status.GetArrived(), true
	}
	status, _ := l.send(ctx, false)
	for _, seen := range status.GetReplicas() {
		if seen.GetId() == r.id {
			return seen.GetArrived(), true
		}
	}
	return false, false
}

// noteExit removes a replica, and adds its exit to the next report.
func (l *launcher) noteExit(ctx context.Context, e exitOf) {
	connected, known := l.hasConnected(ctx, e.replica)
	if e.Success && !e.draining && known && !connected {
		e.Cause += " and never connected to the gateway"
	}
	l.replicas = slices.DeleteFunc(l.replicas, func(r *replica) bool { return r == e.replica })
	cause := ""
	switch {
	case e.status.GetEnded() && e.status.GetFailure() != "":
		cause = e.status.GetFailure()
	case !e.draining && (!e.Success || !connected):
		cause = e.Cause
	}
	exit := &aetherv1.LauncherReport_Exit{Id: e.id}
	l.exits = append(l.exits, exit)
	// The gateway backs off each identity of a pattern. Once its process has connected, the command works for the others.
	ownFault := l.Pattern && connected
	if ownFault {
		l.clearFailures()
	} else if cause != "" || !e.draining {
		l.backOff(time.Now(), l.Pattern || connected && !e.Success)
	}
	if cause == "" {
		l.Logger.Info("a replica has stopped", "identity", e.identity, "replicas", len(l.replicas))
		return
	}
	exit.Failure = strings.TrimSpace(cause + "\n" + e.Output)
	if !ownFault {
		l.failure = exit.GetFailure()
	}
	l.Logger.Warn("a replica has failed", "identity", e.identity, "reason", cause, "replicas", len(l.replicas), "backoff", max(l.notBefore.Sub(l.failedAt), 0))
}

// shutDown drains all replicas, and reports their exits for as long as the gateway responds.
func (l *launcher) shutDown(ctx context.Context) {
	for _, r := range l.replicas {
		l.drain(r, "the launcher is stopping")
	}
	for len(l.replicas)+len(l.exits) > 0 {
		if len(l.exits) == 0 {
			l.noteExit(ctx, <-l.exited)
		}
		if _, err := l.report(ctx, false); err != nil {
			break
		}
	}
	l.processes.Wait()
}
