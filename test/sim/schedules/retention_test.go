//go:build integration

package schedules_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/config"
)

// The running gateways have the default settings. The test stores what the start of a further one would.
func TestRunningGatewaysFollowTheRememberedRetention(t *testing.T) {
	inShop(t, func(s *shop) {
		const day = 24 * time.Hour
		remember := func(key string, value time.Duration) {
			const overwrite = true
			s.must(nil, s.Database.Store().RememberRetention(s.t.Context(), key, int64(value), overwrite))
		}
		expireOn := func(days time.Duration) {
			s.ahead.Store(int64(days * day))
			time.Sleep(time.Minute + time.Second)
		}
		s.send("ann", "POST", "calls", `{"to":"shop","text":"hi","context_id":"chat"}`)
		s.send("bob", "POST", "calls", `{"to":"shop","text":"hi"}`)
		time.Sleep(time.Second)

		remember("tasks.retention", 400*day)
		expireOn(399)
		s.wantCalls("bob", 1)

		remember("conversations.retention", config.Forever)
		expireOn(4000)
		s.wantCalls("ann", 1)
		s.wantCalls("bob", 0)

		remember("conversations.retention", 3000*day)
		expireOn(4000)
		s.wantCalls("ann", 0)
	})
}
