//go:build integration

package limits

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// A client without a balancer does not wait for the gateway's readiness.
func TestFirstSendAfterARestartIsNotRejectedForFinishedMessages(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.turn()
		g := s.Gateways[1]
		g.Kill()
		g.SetLatency(50 * time.Millisecond)
		g.Start()
		eager := s.Host("eager").MustConnect(client.Options{
			Identity: client.Agent("busy", "eager", "1"), ConnectTimeout: time.Minute, MinBackoff: 10 * time.Millisecond, MaxBackoff: 10 * time.Millisecond,
		}, g)
		_, err := eager.Send(s.t.Context(), eager.Address(), []byte("first"))
		check(s.t, err)
	})
}
