package client

import (
	"context"

	"github.com/aether-gateway/gateway/client/internal/journal"
)

// withheldOutput is a change of the output by a strict run that may not fit its journal. One field is set.
type withheldOutput struct {
	pieces      []journal.Piece
	voidedChild string
}

// withhold keeps all further changes in memory, until publish.
func (o *output) withhold() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.withholds = true
}

// publish makes the withheld changes in their order.
func (o *output) publish(ctx context.Context) {
	limit := o.c.payloadLimit()
	o.mu.Lock()
	defer o.mu.Unlock()
	for i := 0; i < len(o.withheld); i++ { // the handler may add some during a request
		o.addPieces(o.withheld[i].pieces, limit)
		if child := o.withheld[i].voidedChild; child != "" {
			o.mu.Unlock()
			_ = o.void(ctx, "", child) // a failure fails the attempt
			o.mu.Lock()
		}
	}
	o.withholds, o.withheld = false, nil
}

// buffer adds or withholds what the transcript has returned. The lock is held.
func (o *output) buffer(pieces []journal.Piece, limit int) {
	if o.withholds && len(pieces) > 0 {
		o.withheld = append(o.withheld, withheldOutput{pieces: pieces})
		return
	}
	o.addPieces(pieces, limit)
}

// voidChild withdraws the relayed output of a child.
func (o *output) voidChild(ctx context.Context, child string) error {
	o.mu.Lock()
	if o.withholds {
		defer o.mu.Unlock()
		o.withheld = append(o.withheld, withheldOutput{voidedChild: child})
		return nil
	}
	o.mu.Unlock()
	return o.void(ctx, "", child)
}
