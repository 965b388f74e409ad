package client

import (
	"context"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// trustTurnFor is how long a worker acts on the gateway's word that it owns a turn.
	trustTurnFor = time.Second
	// patienceGrowth multiplies the time that each further confirmation may take, so that a slow
	// gateway does not stop the call.
	patienceGrowth = 4
)

// confirmation records when a worker last knew that it owns a turn.
type confirmation struct {
	asking chan struct{} // a lock, so that concurrent steps share one request; it guards at
	at     time.Time
}

// newConfirmation must precede the turn's claim, which is its first confirmation.
func newConfirmation() confirmation {
	return confirmation{asking: make(chan struct{}, 1), at: time.Now()}
}

// confirm returns nil if the worker still owns the turn. Call it before any code of the program
// that may have a side effect.
//
// The notice that a turn has ended is not enough. A process that was frozen, suspended or cut off
// runs on before it has read that notice. So confirm asks the gateway, unless it has just done so.
func (t *callTurn) confirm(ctx context.Context) error {
	last := &t.confirmation
	select {
	case last.asking <- struct{}{}:
		defer func() { <-last.asking }()
	case <-ctx.Done():
		return writeError(context.Cause(ctx))
	}
	if t.ctx.Err() != nil {
		return writeError(context.Cause(t.ctx))
	}
	if elapsedSince(last.at) < trustTurnFor {
		return nil
	}
	// A late response proves nothing, because it may have waited in a buffer during a freeze.
	for patience := trustTurnFor; ; patience *= patienceGrowth {
		asked := time.Now()
		err := t.askWhetherOwned(ctx)
		if err != nil {
			return err
		}
		if elapsedSince(asked) < patience {
			last.at = time.Now()
			return nil
		}
	}
}

// askWhetherOwned asks the gateway whether this worker still owns the turn. It sends an empty append, which makes
// the gateway check the turn in its store.
func (t *callTurn) askWhetherOwned(ctx context.Context) error { return t.checkAtGateway(ctx, false) }

// CheckPermitted returns CodePermissionDenied if a rule now denies this call to its caller, or to the person for whom
// it is made. Open calls otherwise go on when the rules change. The result is not stored, so use it within a step.
func (call *Call) CheckPermitted(ctx context.Context) error {
	return call.turn.checkAtGateway(ctx, true)
}

func (t *callTurn) checkAtGateway(ctx context.Context, checkPermitted bool) error {
	_, err := t.call.c.persist(ctx, query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			request := &aetherv1.AppendTaskEvents{RequestId: id, TaskId: t.call.ID, Turn: t.call.Turn(), CheckPermitted: checkPermitted}
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_AppendTaskEvents{AppendTaskEvents: request}}
		},
		idempotent: true, patient: true, concurrent: true,
	})
	switch {
	case lostTurn(err):
		t.end(errTurnEnded())
		return errTurnEnded()
	case ctx.Err() != nil:
		return writeError(context.Cause(ctx))
	}
	return err
}

// elapsedSince includes the time in which the machine was suspended, which only the wall clock counts.
func elapsedSince(then time.Time) time.Duration {
	now := time.Now()
	return max(now.Sub(then), now.Round(0).Sub(then.Round(0)))
}
