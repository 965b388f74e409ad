//go:build integration

package rawgrpc

import (
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// scenarios run in parallel on one gateway per mode. Each uses its own workspaces.
var scenarios = []struct {
	name string
	run  func(*testing.T, *gateway)
}{
	{"never connected", testNeverConnected},
	{"idle reconnects", testIdleReconnects},
	{"slow reader of its own mail", testSlowReader},
	{"two thousand waiting", testTwoThousandWaiting},
	{"AUTO half-close", testTwoThousandWaitingAuto},
	{"backlog and live traffic", testBacklogAndLive},
	{"many senders", testManySenders},
	{"source", testSource},
	{"source claims", testSourceClaims},
	{"matrix", testMatrix},
	{"broadcasts", testBroadcasts},
	{"no consumers", testNoConsumers},
	{"events", testEvents},
	{"metrics", testMetrics},
	{"workers", testWorkers},
	{"worker window", testWorkerWindow},
	{"window", testWindow},
	{"holes", testHoles},
	{"nack", testNack},
	{"nack and leave", testNackAndLeave},
	{"bad acks", testBadAcks},
	{"lagging", testLagging},
	{"fair", testFair},
	{"filters", testFilters},
	{"mute reader", testMuteReader},
	{"greeting", testGreeting},
	{"duplicate identity", testDuplicateIdentity},
	{"resume", testResume},
	{"bad beginnings", testBadBeginnings},
	{"credentials", testCredentials},
	{"bad sends", testBadSends},
	{"bad frames", testBadFrames},
	{"not UTF-8", testNotUTF8},
	{"repeats", testRepeats},
	{"expired messages", testExpiredMessages},
	{"legacy", testLegacy},
	{"legacy keys", testLegacyKeys},
	{"legacy tasks", testLegacyTasks},
	{"legacy switch", testLegacySwitch},
}

func TestDev(t *testing.T) {
	t.Parallel()
	play(t, startDev(t))
}

// The same scenarios, with the users in CLIENT mode connected as browsers.
func TestDevBrowsers(t *testing.T) {
	t.Parallel()
	g := startDev(t)
	g.browsers = &sync.Map{}
	for _, s := range scenarios {
		if withoutBrowsers[s.name] || bulkUploads[s.name] && !testtier.Long() {
			continue
		}
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			t.Cleanup(func() {
				came := false
				g.browsers.Range(func(test, _ any) bool {
					came = strings.HasPrefix(test.(string)+"/", t.Name()+"/")
					return !came
				})
				if !came {
					t.Error("no client connected as a browser")
				}
			})
			s.run(t, g)
		})
	}
}

// withoutBrowsers are the scenarios that have no user in CLIENT mode.
var withoutBrowsers = map[string]bool{
	"source claims": true, "events": true, "metrics": true, "workers": true, "worker window": true, "filters": true, "bad beginnings": true, "credentials": true,
	"bad sends": true, "bad frames": true, "not UTF-8": true, "legacy": true, "legacy keys": true, "legacy tasks": true,
}

// bulkUploads are the scenarios whose only browser sends thousands of messages, each in a request of
// its own. "two thousand waiting" checks that, and TestDev checks their receivers.
var bulkUploads = map[string]bool{
	"slow reader of its own mail": true, "AUTO half-close": true, "backlog and live traffic": true, "lagging": true, "fair": true,
}

func TestServe(t *testing.T) {
	t.Parallel()
	play(t, startServe(t, testservices.NewVirtualHost(t).URL(), testservices.Postgres(t).URL()))
}

func play(t *testing.T, g *gateway) {
	for _, s := range scenarios {
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			s.run(t, g)
		})
	}
}
