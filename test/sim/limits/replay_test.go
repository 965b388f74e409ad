//go:build integration

package limits

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

func TestReplaySkipsNoOlderUnreadMessage(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.send(sleeper.Address(), 3, 10)
		time.Sleep(10 * time.Second)
		since := &adminv1.ReplayMailRequest_SinceMs{SinceMs: time.Now().UnixMilli()}
		s.send(sleeper.Address(), 1, 10)
		time.Sleep(time.Second)
		_, err := s.Operator(s.Gateways[1]).ReplayMail(s.t.Context(), &adminv1.ReplayMailRequest{Address: sleeper.Address(), Start: since})
		check(s.t, err)
		s.wantRead(s.read(client.Options{Identity: sleeper}), "0 1 2 0", false)
	})
}

// replayAll replays the sleeper's messages from the beginning of the log. That needs no scan.
func (s *turnover) replayAll() {
	s.t.Helper()
	start := &adminv1.ReplayMailRequest_FromPosition{FromPosition: 1}
	_, err := s.Operator(s.Gateways[1]).ReplayMail(s.t.Context(), &adminv1.ReplayMailRequest{Address: sleeper.Address(), Start: start})
	check(s.t, err)
}

// finishAll lets the sleeper finish its messages after the index has stored them, so that no segment is left.
func (s *turnover) finishAll() {
	time.Sleep(10 * tick)
	s.leave(s.read(client.Options{Identity: sleeper}))
}
