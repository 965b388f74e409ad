package main

import (
	"context"
	"fmt"
	"time"
)

// floorSDK is the target of the Go SDK's throughput, as a share of the batching client's.
const floorSDK = 0.85

// sdkCell puts the load of the saturated pair on the benchmark's batching client
// and on the Go SDK.
func sdkCell(l load) cell {
	return cell{
		Name: cellSDK, Title: "1 → 1, saturated, Go SDK and batching client", Load: l,
		Systems: []string{nameBatches, nameSDK, nameEmbeddedBatches, nameEmbeddedSDK}, takes: l.Warmup + l.Duration + betweenRuns,
		open: func(_ context.Context, s *site, c cell, _ int) (stage, error) {
			return stageFunc(func(ctx context.Context, system string) (outcome, error) {
				if system != nameSDK && system != nameEmbeddedSDK {
					return s.systems[system].run(ctx, c.Load)
				}
				sdk := aether{addr: s.gateways[gatewayOf(system)].addr, token: s.token, unacked: c.Load.Unacked}
				return runTeam(ctx, sdk, c.Load.Payload, func(t *team) (outcome, error) { return saturate(t, c.Load) })
			}), nil
		},
	}
}

// saturate streams messages between two agents, first for the warm-up and then
// for the measured duration.
func saturate(t *team, l load) (o outcome, err error) {
	pair := membersNamed(fmt.Sprintf("sdk-%d", runs.Add(1)), 2)
	if err := t.join(pair...); err != nil {
		return o, err
	}
	for _, d := range []time.Duration{l.Warmup, l.Duration} {
		began := time.Now()
		sent, err := t.stream(pair[0], l.Window, func(i int) *member {
			if i%batchFrames == batchFrames-1 && time.Since(began) >= d {
				return nil
			}
			return pair[1]
		})
		if err != nil {
			return o, err
		}
		if err := t.awaitAll(pair[1]); err != nil {
			return o, err
		}
		o = outcome{Messages: uint64(sent), Elapsed: time.Since(began)}
	}
	return o, nil
}

// throughSDK returns the figures of the Go SDK.
func (r *report) throughSDK() []row {
	of := func(backend, sdk, batches string) row {
		w := compare(backend+": Go SDK, 1 → 1", "msg/s", r.rounds(cellSDK, sdk, throughput), "batching client", r.rounds(cellSDK, batches, throughput))
		w.Target, w.Cell, w.System = atLeast(floorSDK), cellSDK, sdk
		return w
	}
	return []row{of("RabbitMQ", nameSDK, nameBatches), of("dev", nameEmbeddedSDK, nameEmbeddedBatches)}
}
