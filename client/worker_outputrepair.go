package client

import (
	"context"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// repair buffers what a function of the transcript returns, also after the output is closed.
func (o *output) repair(pieces func(*journal.Transcript) []journal.Piece) {
	limit := o.c.payloadLimit()
	o.mu.Lock()
	defer o.mu.Unlock()
	o.buffer(pieces(o.transcript), limit)
}

// addRepair queues a request behind the buffered events. The lock is held.
func (o *output) addRepair(request *aetherv1.RepairOutput) {
	request.TaskId, request.Turn, request.Offset = o.task, o.turn, o.added
	o.repairs = append(o.repairs, request)
	o.live.spent = liveBudget + 1 // live readers get the text that follows from the store
	signalOnce(o.wake)
}

// endsWithRepair reports whether a repair follows the last buffered event. The caller holds the lock.
func (o *output) endsWithRepair() bool {
	return len(o.repairs) > 0 && o.repairs[len(o.repairs)-1].GetOffset() == o.added
}

// eventsBeforeRepair counts the buffered events that can be appended now. The sender holds the lock.
func (o *output) eventsBeforeRepair() int {
	if len(o.repairs) == 0 {
		return len(o.events)
	}
	return int(o.repairs[0].GetOffset() - o.offset)
}

// sendRepairs sends the repairs that follow the stored events.
func (o *output) sendRepairs(ctx context.Context) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	for len(o.repairs) > 0 && o.eventsBeforeRepair() == 0 {
		request := o.repairs[0]
		o.mu.Unlock()
		_, err := o.c.appRequest(ctx, true, func(id string) *aetherv1.UpstreamMessage {
			request.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_RepairOutput{RepairOutput: request}}
		})
		o.mu.Lock()
		if err != nil {
			return err
		}
		o.repairs = o.repairs[1:]
		o.room.Broadcast()
	}
	return nil
}
