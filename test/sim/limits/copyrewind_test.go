//go:build integration

package limits

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func TestCopiesOutlastALossThatExceedsTheCache(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.send(sleeper.Address(), 20, 10)
		s.turn()
		since := time.Now()
		check(s.t, s.churn(1_200_000)) // the cache holds 1 MiB
		s.Log.LoseSince(0, since)
		time.Sleep(2 * time.Minute)
		var got []string
		c := s.Host("sleeper").MustConnect(client.Options{Identity: sleeper})
		ctx, cancel := context.WithTimeout(s.t.Context(), 10*time.Second)
		defer cancel()
		for m := range c.Messages(ctx) {
			got = append(got, strings.TrimSpace(string(m.Payload)))
			m.Ack()
		}
		wantEqual(s.t, "the messages", strings.Join(got, " "), numbered(0, 20))
	})
}
