package main

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	// cellVisits is the part of cellConnects that has users.
	cellVisits = "connects-users"
	// visitLines users connect or leave at a time.
	visitLines = 32

	phaseNew   = "new users"
	phaseLater = "users with a later token"
	phaseLeave = "users who leave"
)

// visitsCell measures users of the Go SDK on one of two gateways. In each round they connect for the
// first time, leave, and return with a token that expires later.
func visitsCell(o options) cell {
	users := shrunk(256, o.shrink)
	c := cell{
		Name: cellVisits, Title: fmt.Sprintf("%d users connect, leave and return", users), Systems: []string{nameRabbitMQ},
		Shrunk: o.shrink > 1, rounds: roundsPerDeployment, setup: deployTime + secondStart, takes: 2 * time.Second,
	}
	return inShortRounds(c, func(ctx context.Context, d *deployment) (roundFunc, error) {
		keys, err := auth.LoadKeyFiles(d.key)
		if err != nil {
			return nil, err
		}
		v := &visits{d: d, key: keys.First(), users: make([]*client.Client, users)}
		if err := d.addSecond(ctx); err != nil {
			return nil, err
		}
		_, err = v.round(ctx) // opens the gateways' connections to the database
		return v.round, err
	})
}

// addSecond starts the gateway roleSecond.
func (d *deployment) addSecond(ctx context.Context, settings ...string) error {
	d.commands[roleSecond] = d.commands[nameRabbitMQ]
	return d.gateway(ctx, roleSecond, append(settings, instance("b"))...)
}

type visits struct {
	d      *deployment
	key    auth.Key
	users  []*client.Client
	rounds int
}

func (v *visits) round(ctx context.Context) (o outcome, err error) {
	v.rounds++
	connect := func(life time.Duration) func(context.Context, int) error {
		return func(ctx context.Context, i int) error {
			options, err := userOptions(v.key, v.rounds*len(v.users)+i, life)
			if err == nil {
				options.Addr = v.d.gateways[nameRabbitMQ].addr
				v.users[i], err = client.Connect(ctx, options)
			}
			return err
		}
	}
	leave := func(ctx context.Context, i int) error {
		if v.users[i] == nil {
			return nil
		}
		return v.users[i].Close(ctx)
	}
	defer inLines(ctx, visitLines, len(v.users), leave) //nolint:errcheck // the measurement has ended
	o.Phases = map[string]outcome{}
	for _, phase := range []struct {
		name string
		do   func(context.Context, int) error
	}{{phaseNew, connect(tokenLife)}, {phaseLeave, leave}, {phaseLater, connect(2 * tokenLife)}} {
		used, began := usageOf(v.d.databaseProcesses()), time.Now()
		if err := inLines(ctx, visitLines, len(v.users), phase.do); err != nil {
			return o, fmt.Errorf("%s: %w", phase.name, err)
		}
		took := time.Since(began)
		o.Phases[phase.name] = outcome{Messages: uint64(len(v.users)), Elapsed: took, CPU: used.since(v.d.databaseProcesses())}
		o.Took += took
	}
	return o, nil
}

func userName(n int) string { return fmt.Sprint("user-", n) }

// userOptions returns the options of the user with a number, without an address.
func userOptions(key auth.Key, n int, life time.Duration) (client.Options, error) {
	token, err := auth.Mint(key, auth.Claims{Kind: auth.KindUser, User: userName(n), Workspaces: []string{workspace}, ExpiresAt: time.Now().Add(life)})
	return client.Options{Token: token, Identity: client.User(userName(n), "1"), Workspace: workspace}, err
}

// inLines calls do for each number below n, on some goroutines, until the first error.
func inLines(ctx context.Context, lines, n int, do func(context.Context, int) error) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	var taken atomic.Int64
	var all sync.WaitGroup
	for range lines {
		all.Go(func() {
			for i := int(taken.Add(1)); i <= n && ctx.Err() == nil; i = int(taken.Add(1)) {
				if err := do(ctx, i-1); err != nil {
					fail(err)
				}
			}
		})
	}
	all.Wait()
	return context.Cause(ctx)
}

// visited are the figures of the cell, against the previous release.
func (r *report) visited() []row {
	figure := func(phase, measure, unit string, of func(*outcome) float64, target goal) row {
		ofPhase := func(o *outcome) float64 {
			part := o.Phases[phase]
			return of(&part)
		}
		w := compare(phase+", "+measure, unit, r.rounds(cellVisits, nameRabbitMQ, ofPhase), releaseVersion, r.rounds(cellVisits, nameRelease, ofPhase))
		w.Target = r.cell(cellVisits).judged(target)
		return w
	}
	figures := func(phase string) []row {
		return []row{
			figure(phase, "rate", "/s", throughput, atLeast(floorRelease)),
			figure(phase, "PostgreSQL's CPU time for each", "µs", perMessage(roleDatabase), atMost(1/floorRelease)),
		}
	}
	return slices.Concat(figures(phaseNew), figures(phaseLater), figures(phaseLeave))
}
