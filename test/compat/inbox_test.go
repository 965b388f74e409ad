package compat

import (
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/inboxload"
)

// lastReleaseWithoutCopies is 0.8.0. After an upgrade from it, the copying begins with the finalisation.
var lastReleaseWithoutCopies = releases[7]

// The unread messages of that release outlast an upgrade under load, a rollback, a second upgrade, a
// finalisation with a stream that is 95% full, and two turnovers of that stream.
func TestUnreadMessagesOutlastTheUpgrade(t *testing.T) {
	testtier.OnlyLong(t, "TestTwoReleasesSideBySide and test/e2e/jobs.TestUnreadMessagesOutlastANeighboursTraffic")
	testservices.Need(t, "tar")
	t.Parallel()
	const (
		// The quota exceeds the stream, because all messages in the log count until the finalisation.
		stream, quota = 64 << 20, 80 << 20
		// At the gentle rate, the last 5% of this small stream last for 13 s.
		brisk, gentle = 2_000_000, 250_000
	)
	s, previous, next := newServers(t), try(lastReleaseWithoutCopies.gateway()).or(t), testservices.Gateway(t)
	gateways := make([]*testgateway.Gateway, 2)
	for i := range gateways {
		gateways[i] = prepareGateway(t, previous, append(s.env(), inboxload.Settings(stream, quota)...), "serve", "--migrate")
		testgateway.StartAll(t, gateways[i])
	}
	site, disks := inboxload.NewSite(t, gateways...), inboxload.OpenServers(t, s.postgres, s.rabbitmq)
	stragglers, flood := site.LeaveStragglers(), site.StartFlood()

	var sent int64
	rollOut := func(program string) {
		for _, g := range gateways {
			sent += stream / 8
			flood.SendUpTo(sent, brisk)
			g.Program = program
			check(t, g.Restart(syscall.SIGTERM))
			stragglers.Add()
			stragglers.ReadOne()
			flood.Await(sent)
		}
	}
	rollOut(next)
	rollOut(previous)
	stragglers.ReadJobs() // the release reads a backlog that both programs have indexed
	rollOut(next)

	sent += stream*95/100 - disks.BytesBefore(site.Position())
	flood.SendUpTo(sent, brisk)
	flood.Await(sent)
	newestStraggler := site.Position()
	t.Logf("the stream is %.1f%% full", 100*float64(disks.BytesBefore(newestStraggler))/stream)
	equal(t, "the first position before the finalisation", disks.First(), uint64(0))
	equal(t, "the copies before the finalisation", disks.Copies(), int64(0))

	try(command(t, next, s.env(), "migrate", "finalize")).or(t)
	flood.SendUpTo(sent+stream/20, gentle)
	flood.Await(sent + stream/20)
	flood.SendUpTo(sent+2*stream, brisk)
	flood.Await(sent + 2*stream)

	disks.AwaitRemoval(newestStraggler)
	stragglers.CheckWaiting()
	stragglers.Drain()
	site.AwaitNothingKept(disks)
}
