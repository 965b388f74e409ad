package client

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestUnconfirmedSendIsSafeToRetryOnlyIfTheGatewayKnowsItsID(t *testing.T) {
	t.Parallel()
	for _, knowsIDs := range []bool{true, false} {
		q := &sendQueue{idempotent: knowsIDs}
		written := &outgoing{msg: &aetherv1.SendMessage{}, writes: 1, firstWrite: time.Now()}
		err := q.outageError(written, &Error{Retryable: true}, nil)
		if SafeToRetry(err) != knowsIDs {
			t.Errorf("the gateway knows ids: %t; safe to retry: %t", knowsIDs, SafeToRetry(err))
		}
	}
}
