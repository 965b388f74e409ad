//go:build release

package compat

import (
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/test/tools/inboxload"
)

// The unread messages of the newest release outlast an upgrade under load, a rollback, a second upgrade, and two
// turnovers of the stream.
func TestUnreadMessagesOutlastTheUpgrade(t *testing.T) {
	slow(t)
	const stream, quota, bytesPerSecond = 64 << 20, 80 << 20, 2_000_000
	s, previous, next := newServers(t), try(newest().gateway()).or(t), testservices.Gateway(t)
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
			flood.SendUpTo(sent, bytesPerSecond)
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

	newestStraggler := site.Position()
	try(command(t, next, s.env(), "migrate", "finalize")).or(t)
	flood.SendUpTo(sent+2*stream, bytesPerSecond)
	flood.Await(sent + 2*stream)

	disks.AwaitRemoval(newestStraggler)
	stragglers.CheckWaiting()
	stragglers.Drain()
	site.AwaitNothingKept(disks)
}
