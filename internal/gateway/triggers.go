package gateway

import (
	"context"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/router/forward"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/create"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/telemetry/metrics"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// startTriggers follows startOrchestration, because a call may launch its target.
func (g *Gateway) startTriggers(o Options, forwarding forward.Options) {
	forwarding.Triggers, forwarding.Records, forwarding.Gateways = o.Triggers, o.Store, o.Presence
	for _, declared := range o.Triggers {
		g.Triggers = append(g.Triggers, forward.StartTrigger(forwarding, declared, triggerCalls{g.Tasks.Creation, o.Store}))
	}
	g.Router.DeadLetters().SetTriggers(g.replayToTrigger)
	g.Maintenance.Add(maintenance.Job{Name: "find removed triggers", Every: time.Minute, AtStart: true, Run: func(ctx context.Context) error {
		return forward.WarnOfRemovedTriggers(ctx, forwarding, g.Triggers)
	}})
}

func (g *Gateway) replayToTrigger(ctx context.Context, name string, v *envelope.View) (string, *wireerr.Error) {
	for _, t := range g.Triggers {
		if t.ID() == name || t.Name == name {
			return t.Replay(ctx, v)
		}
	}
	return "", wireerr.New(wireerr.NotFound, "this gateway's configuration has no trigger %q; if you have renamed it, set renamed_from", name)
}

// hasTrigger reports whether a trigger reads an address.
func (g *Gateway) hasTrigger(topic string) bool {
	return slices.ContainsFunc(g.Triggers, func(t *forward.Trigger) bool { return t.From.Takes(topic) })
}

func (g *Gateway) countTriggers(c *metrics.Counts) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	for _, t := range g.Triggers {
		status := t.Status()
		counted := metrics.Trigger{
			Name: t.Name, Running: status.Running, Lag: status.Lag, LastErrorAt: status.LastErrorAt,
			Called: t.Stats().Forwarded.Load(), DeadLettered: t.Stats().Rejected.Load(),
		}
		if status.Running {
			failed, err := g.Admin.FailedTriggerCalls(ctx, t)
			if err == nil {
				counted.FailedCalls = &failed
			}
		}
		c.Triggers = append(c.Triggers, counted)
		c.CommitFailures += t.Stats().CommitFailures.Load()
	}
}

// triggerCalls adapts the task service to [forward.Calls].
type triggerCalls struct {
	creation *create.Service
	tasks    store.Tasks
}

var triggerWhenBusy = map[topology.WhenBusy]aetherv1.WhenBusy{
	topology.BusyQueue:     aetherv1.WhenBusy_WHEN_BUSY_QUEUE,
	topology.BusyInterrupt: aetherv1.WhenBusy_WHEN_BUSY_INTERRUPT,
	topology.BusyExclusive: aetherv1.WhenBusy_WHEN_BUSY_EXCLUSIVE,
	topology.BusyJoin:      aetherv1.WhenBusy_WHEN_BUSY_EXCLUSIVE,
}

func (c triggerCalls) AwaitReady(ctx context.Context) error {
	return c.creation.AwaitControls(ctx)
}

func (c triggerCalls) Call(ctx context.Context, t *topology.Trigger, e forward.Event) (string, *wireerr.Error) {
	id := e.MessageID
	if e.Replayed {
		id, _ = e.Meta(envelope.ReplayOf)
	}
	from, _ := address.Parse(string(e.Topic)) // the router has checked it
	traceparent, _ := e.Meta("traceparent")
	return c.creation.CreateTriggered(ctx, &create.Triggered{
		Trigger: store.Trigger{
			Name: t.Name, Source: string(e.Source), Subject: string(e.Subject), EventID: string(id), AtMS: e.TimestampMS,
			Joins: t.WhenBusy == topology.BusyJoin,
		},
		Caller: t.Sender(), To: t.To, Workspace: from.Workspace(), WhenBusy: triggerWhenBusy[t.WhenBusy],
		IdempotencyKey: e.IdempotencyKey, ContextID: e.ContextID, Payload: e.Payload, Hops: e.Hops, Traceparent: string(traceparent), Roles: e.Roles(),
	})
}

func (c triggerCalls) Find(ctx context.Context, t *topology.Trigger, idempotencyKey string) (string, *wireerr.Error) {
	ctx, cancel := context.WithTimeout(ctx, writer.StoreTimeout)
	defer cancel()
	call, _, err := c.tasks.ExistingTask(ctx, &store.Task{Owner: t.Principal.String(), Workspace: t.To.Workspace(), IdempotencyKey: idempotencyKey})
	if err != nil {
		return "", wireerr.New(wireerr.Unavailable, "looking for an event's call failed: %v", err)
	}
	return call.ID, nil
}
