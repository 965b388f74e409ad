package client

import (
	"context"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// A call that waited there would never be woken.
func TestWaitForMessagesFailsIfTheGatewayDoesNotWakeCalls(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		result := make(chan error, 1)
		s.serve(func(ctx context.Context, call *Call) error {
			_, err := call.WaitForMessages(ctx)
			result <- err
			return nil
		}, ServeResumable(), ServeMessages())
		s.assign("call", &aetherv1.CallAssignment{Resumable: true, KeySeed: "seed", WakesForMessages: false})
		if err := expect(t, result); CodeOf(err) != CodeNotImplemented || !strings.Contains(err.Error(), "gateway migrate finalize") {
			t.Errorf("got %v", err)
		}
	})
}
