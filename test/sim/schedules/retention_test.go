//go:build integration

package schedules_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestByDefaultOnlyThePeoplesChatsOutlastTheTasks(t *testing.T) {
	inShop(t, func(s *shop) {
		s.send("ann", "POST", "calls", `{"to":"shop","text":"hi","context_id":"chat"}`)
		s.send("bob", "POST", "calls", `{"to":"shop","text":"hi"}`)
		agent := s.Host("nightly").MustConnect(client.Options{Identity: client.Agent(world.Workspace, "nightly", "1")})
		run, err := agent.Call(s.t.Context(), "tb::"+world.Workspace+"::shop", "hi", client.InConversation("report"))
		s.must(nil, err)
		time.Sleep(time.Second)
		isStored := func() bool {
			_, found, err := s.Database.Store().Task(s.t.Context(), run.ID)
			s.must(nil, err)
			return found
		}
		if !isStored() {
			s.t.Fatal("the agent's call is not stored")
		}

		s.ahead.Store(int64(400 * 24 * time.Hour))
		time.Sleep(time.Minute + time.Second)
		s.wantCalls("ann", 1)
		s.wantCalls("bob", 0)
		if isStored() {
			s.t.Error("the agent's conversation has outlasted tasks.retention")
		}
	})
}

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
