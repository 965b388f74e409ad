package client

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestUnconfirmedSendIsSafeToRetryOnlyIfTheGatewayKnowsItsID(t *testing.T) {
	t.Parallel()
	for age, knowsID := range map[time.Duration]bool{0: true, repeatFor + time.Second: false} {
		written := &outgoing{msg: &aetherv1.SendMessage{}, writes: 1, firstWrite: time.Now().Add(-age)}
		err := outageError(written, &Error{Retryable: true}, nil)
		if SafeToRetry(err) != knowsID {
			t.Errorf("after %s, the send is safe to retry: %t", age, SafeToRetry(err))
		}
	}
}
