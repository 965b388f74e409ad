package gatewaytest

import (
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// ExpectRevoked expects a session to end because its credential was revoked.
func ExpectRevoked(t *testing.T, p *Peer) {
	t.Helper()
	var signal *aetherv1.Signal
	err := p.Ended(func(f *aetherv1.DownstreamMessage) {
		if f.GetSignal() != nil {
			signal = f.GetSignal()
		}
		if f.GetMsg() != nil {
			t.Errorf("delivered to a revoked session: %v", f)
		}
	})
	if status.Code(err) != codes.Unauthenticated {
		t.Errorf("the session ended with %v", err)
	}
	if signal.GetType() != aetherv1.Signal_SIGNAL_TYPE_FORCE_DISCONNECT || signal.GetCode() != "REVOKED" {
		t.Errorf("the client got the signal %v", signal)
	}
}

// ExpectDenied expects a session to end with a signal and a status, without a delivery before that.
func ExpectDenied(t *testing.T, peer *Peer, code string) {
	t.Helper()
	signalled := ""
	for {
		m, err := peer.Recv()
		switch {
		case err != nil:
			if status.Code(err) != codes.PermissionDenied || signalled != code {
				t.Errorf("ended with %v after the signal %q, want %q", err, signalled, code)
			}
			return
		case m.GetSignal() != nil:
			signalled = m.GetSignal().GetCode()
		case m.GetMsg() != nil:
			t.Errorf("delivered: %q to %s", m.GetMsg().GetPayload(), m.GetMsg().GetTopic())
		}
	}
}
