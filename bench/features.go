package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	// nameFeature is `serve` with the feature whose cost a cell measures.
	nameFeature = "feature"

	cellTrigger       = "trigger"
	cellBesideTrigger = "beside-trigger"
	cellGuardedTurn   = "guarded-turn"

	eventAddress = "event::" + workspace
	triggerKeys  = 200
)

var featureNames = []string{cellTrigger, cellBesideTrigger, cellGuardedTurn}

// featureCells compare a gateway that uses a feature with one that does not.
func featureCells(o options) []cell {
	newCell := func(name, title string, size int, prepare func(size int) prepareFunc) cell {
		size = shrunk(size, o.shrink)
		return inShortRounds(cell{
			Name: name, Title: fmt.Sprintf(title, size), Systems: []string{nameRabbitMQ, nameFeature},
			Shrunk: o.shrink > 1, takes: deployTime + 4*time.Second,
		}, prepare(size))
	}
	return []cell{
		newCell(cellTrigger, "%d calls in 200 conversations, by a trigger", 600, triggeredCalls),
		newCell(cellBesideTrigger, "%d messages to an address without a trigger", 50_000, sendsBesideTrigger),
		newCell(cellGuardedTurn, "a chat turn under a call rule and a budget, p50 of %d", 15, guardedTurns),
	}
}

// addTrigger restarts the gateway with a trigger, if the deployment is to have the feature.
func (d *deployment) addTrigger(ctx context.Context) error {
	if !d.withFeature {
		return nil
	}
	file := filepath.Join(d.dir, "gateway.yaml")
	text := fmt.Sprintf("triggers: [{name: bench, from: %q, call: %q, key: subject}]\n", eventAddress, restPool)
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		return err
	}
	how := d.commands[d.system]
	how.command = append(how.command, "--config", file)
	d.commands[d.system] = how
	if err := d.restart(ctx, d.system); err != nil {
		return err
	}
	d.sdk = aether{addr: d.gateways[d.system].addr, token: d.token}
	return nil
}

func sendsBesideTrigger(messages int) prepareFunc {
	return func(ctx context.Context, d *deployment) (roundFunc, error) {
		pair := versus{name: cellBesideTrigger, payload: 256, workload: onePair(messages)}
		return func(ctx context.Context) (outcome, error) { return pair.measure(ctx, d) }, d.addTrigger(ctx)
	}
}

// triggeredCalls measures the time until a handler has begun each call. With the feature, the caller
// sends events. Without it, the caller creates the calls itself, and reads no answers.
func triggeredCalls(calls int) prepareFunc {
	return func(ctx context.Context, d *deployment) (roundFunc, error) {
		pair := calling{site: d.site, measure: func(ctx context.Context, caller, agent *client.Client) (o outcome, err error) {
			begun := make(chan string, calls)
			handler := func(_ context.Context, call *client.Call) error {
				// The end of the previous round may have interrupted its last calls, which had another caller.
				if strings.HasPrefix(call.Text, caller.Address()+" ") {
					begun <- call.Text
				}
				return nil
			}
			err = whileServing(ctx, agent, tasksWindow, handler, func(ctx context.Context) (err error) {
				o.Took, err = d.stopwatch(ctx, d.system, cellTrigger)(func() error {
					if err := startCalls(ctx, caller, calls, d.withFeature); err != nil {
						return err
					}
					return awaitDistinct(ctx, begun, calls)
				})
				return err
			}, client.ServeResumable(), client.ServeStrict())
			o.Messages = uint64(calls)
			return o, err
		}}
		return func(ctx context.Context) (outcome, error) { return pair.connected(ctx, d.system) }, d.addTrigger(ctx)
	}
}

func startCalls(ctx context.Context, caller *client.Client, calls int, byEvent bool) error {
	errs := make([]error, tasksWindow)
	var lanes sync.WaitGroup
	for lane := range tasksWindow {
		lanes.Go(func() {
			for i := lane; i < calls && errs[lane] == nil; i += tasksWindow {
				text, key := caller.Address()+" "+strconv.Itoa(i), strconv.Itoa(i%triggerKeys)
				if byEvent {
					_, errs[lane] = caller.Send(ctx, eventAddress, []byte(text), client.WithSubject(key))
				} else {
					_, errs[lane] = caller.Call(ctx, restPool, text, client.InConversation(key))
				}
			}
		})
	}
	lanes.Wait()
	return errors.Join(errs...)
}

// awaitDistinct reads count requests, and fails if one comes twice.
func awaitDistinct(ctx context.Context, requests <-chan string, count int) error {
	seen := map[string]bool{}
	for len(seen) < count {
		select {
		case request := <-requests:
			if seen[request] {
				return fmt.Errorf("request %s has run twice", request)
			}
			seen[request] = true
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}

// guardedTurns measures the chat turns of a user, in which the model reports its usage.
func guardedTurns(turns int) prepareFunc {
	return func(ctx context.Context, d *deployment) (roundFunc, error) {
		token, err := d.tokenFor(auth.Claims{Kind: auth.KindUser, User: "alice", Workspaces: []string{workspace}})
		if err != nil {
			return nil, err
		}
		d.userToken = token
		round, err := pythonWork{name: cellGuardedTurn, size: turns}.prepare(ctx, d)
		if err != nil || !d.withFeature {
			return round, err
		}
		return round, errors.Join(
			d.operate(ctx, "rule", "add", "allow", "--action", "call", "--principal", "us::alice::*", "--address", restPool),
			d.operate(ctx, "agents", "limit", restPool, "--tokens-per-call", "200000", "--tokens-per-caller-day", "2000000"),
		)
	}
}

func (d *deployment) tokenFor(claims auth.Claims) (string, error) {
	keys, err := auth.LoadKeyFiles(d.key)
	if err != nil {
		return "", err
	}
	claims.ExpiresAt = time.Now().Add(tokenLife)
	return auth.Mint(keys.First(), claims)
}

// operate runs an operator's command.
func (d *deployment) operate(ctx context.Context, args ...string) error {
	token, err := d.tokenFor(auth.Claims{Kind: auth.KindOperator, Workspaces: []string{auth.AllWorkspaces}})
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, d.binary, args...)
	cmd.Dir, cmd.Env = d.dir, []string{"AETHER_ADDR=" + d.gateways[d.system].addr, "AETHER_TOKEN=" + token}
	_, err = goOutput(cmd)
	return err
}

const aboutFeatures = "Each cell runs on two deployments of `serve`, of which one uses the feature. " +
	"The ratio is the time without the feature divided by the time with it."

func (r *report) featureCosts() []row {
	cost := func(name, baseline string, floor float64) row {
		with, without := r.rounds(name, nameFeature, tookMillis), r.rounds(name, nameRabbitMQ, tookMillis)
		w := compare(r.cell(name).Title, "ms", with, baseline, without)
		w.divide(without, with)
		w.Target = r.cell(name).judged(atLeast(floor))
		return w
	}
	return []row{
		cost(cellTrigger, "a direct caller", 0.8),
		cost(cellBesideTrigger, "no trigger", 0.95),
		cost(cellGuardedTurn, "neither", 0.95),
	}
}
