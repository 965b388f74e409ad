//go:build integration

package limits

import (
	"bytes"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func totalsWithWarnings(t *testing.T, w *world.World) *adminv1.TotalsResponse {
	t.Helper()
	totals, err := w.Operator(w.Gateways[0]).Totals(t.Context(), &adminv1.TotalsRequest{WithWarnings: true})
	check(t, err)
	wantEqual(t, "the failed counts", strings.Join(totals.GetUnavailable(), " "), "")
	return totals
}

// emptyStream removes all entries, as a broker's policy may do.
func emptyStream(w *world.World, partition int) {
	entries := w.Log.Entries(partition)
	w.Log.Trim(partition, entries[len(entries)-1].Offset+1)
}

func TestReportsCountClosedWindowsApart(t *testing.T) {
	inWorldWith(t, world.Options{Gateways: 2, Settings: map[string]string{"streams.partitions": "1"}}, func(t *testing.T, w *world.World) {
		host := w.Host("clients")
		sender := host.MustConnect(client.Options{Identity: agent("sender")})
		open := host.MustConnect(client.Options{Identity: client.User("alice", "open")}, w.Gateways[1])
		send := func(addresses ...string) {
			for _, to := range addresses {
				_, err := sender.Send(t.Context(), to, nil)
				check(t, err)
			}
			time.Sleep(10 * time.Second)
		}
		send("us::alice::closed", "event::"+world.Workspace)
		totals := totalsWithWarnings(t, w)
		wantEqual(t, "the messages of closed windows", totals.GetClosedWindowMessages(), 1)
		wantEqual(t, "the oldest awaited message", totals.GetOldestAwaitedMessageMs(), 0)
		wantEqual(t, "the fallback", totals.GetQuotaFallback(), "")

		send(open.Address(), agent("offline").String())
		counts := w.Gateways[0].Core().Counts()
		wantEqual(t, "the awaited messages", counts.AwaitedBacklog.Items, 2)
		wantEqual(t, "their age", counts.AwaitedBacklog.Age.Round(time.Second), 10*time.Second)

		emptyStream(w, 0)
		send("ga::" + world.Workspace)
		time.Sleep(70 * time.Second)
		wantEqual(t, "the totals in the status", len(totalsWithWarnings(t, w).GetMessageLosses()), 2)
		for _, g := range w.Gateways {
			lost := g.Core().Counts().Losses
			wantEqual(t, "the lost messages", lost["unread"].Messages, 2)
			wantEqual(t, "those of closed windows", lost["closed_window"].Messages, 1)
			wantEqual(t, "the loss is recent", time.Since(time.Unix(lost["unread"].Latest, 0)).Abs() < 2*time.Minute, true)
		}
	})
}

func TestReportsNameKeysAndAddressesFromEightyPercent(t *testing.T) {
	settings := map[string]string{"limits.keys_per_workspace": "10", "limits.addresses_per_workspace": "10"}
	inWorldWith(t, world.Options{Settings: settings}, func(t *testing.T, w *world.World) {
		c := w.Host("agent").MustConnect(client.Options{Identity: agent("0")})
		used := 0
		nearAt := func(n int) string {
			for ; used < n; used++ {
				check(t, c.SaveCheckpoint(t.Context(), fmt.Sprint(used), nil, 0))
				_, err := c.Send(t.Context(), agent(fmt.Sprint(used)).String(), nil)
				check(t, err)
			}
			time.Sleep(40 * time.Second)
			var near []string
			for _, l := range totalsWithWarnings(t, w).GetNearLimits() {
				wantEqual(t, "the holder", l.GetWorkspace(), world.Workspace)
				wantEqual(t, "the metric", w.Gateways[0].Core().Counts().LimitUses[l.GetKey()], 0.8)
				near = append(near, l.GetKey())
			}
			slices.Sort(near)
			return strings.Join(near, " ")
		}
		wantEqual(t, "at 70%", nearAt(7), "")
		wantEqual(t, "at 80%", nearAt(8), "limits.addresses_per_workspace limits.keys_per_workspace")
	})
}

func TestReplayThatRetentionRemovesWithoutAListingIsReported(t *testing.T) {
	inTurnover(t, map[string]string{"streams.retention.max_bytes": "0"}, func(s *turnover) {
		s.send(sleeper.Address(), 3, 10)
		s.finishAll()
		s.replayAll()
		s.redeploy(func() { emptyStream(s.World, 0) })
		time.Sleep(70 * time.Second)
		s.wantLosses(`1 unlisted in "w"`)
		s.wantRead(s.read(client.Options{Identity: sleeper}), "", true)
		s.wantLosses(`1 unlisted in "w"`)
	})
}

func TestReplayOfWhatRetentionHasAlreadyRemovedIsNoLoss(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.send(sleeper.Address(), 3, 10)
		s.finishAll()
		emptyStream(s.World, 0)
		s.replayAll()
		s.send("gu::"+world.Workspace, 1, 10)
		time.Sleep(70 * time.Second)
		s.wantLosses("")
	})
}

func TestRetryThatTheLogStillHasIsNoLoss(t *testing.T) {
	inTurnover(t, map[string]string{"streams.partitions": "2"}, func(s *turnover) {
		due := time.Now().Add(2 * time.Minute)
		r := s.read(client.Options{Identity: sleeper, Handler: postponeUntil(due)})
		s.send(sleeper.Address(), 1, 10, client.WithSubject("postponed"))
		for i := range 10 { // both partitions grow beyond the position of the retry
			s.send(agent(fmt.Sprint(i)).Address(), 5, 10, client.WithTTL(tick))
		}
		time.Sleep(10 * tick)
		// The retry's partition loses what precedes the retry, and the other one all but its last entry.
		for partition := range 2 {
			entries := s.Log.Entries(partition)
			first := slices.IndexFunc(entries, func(e streams.Entry) bool { return bytes.Contains(e.Data, []byte("postponed")) })
			if first < 0 {
				first = len(entries) - 1
			}
			s.Log.Trim(partition, entries[first].Offset)
		}
		time.Sleep(time.Until(due))
		s.wantRead(r, "0", false)
		s.wantLosses("")
	})
}

func TestDeletedBacklogOfEachRemovedRouteIsLogged(t *testing.T) {
	const routes = `[{name: a, principal: 'sv::router::main', from: 'event::w', to: 'ag::full::a::1'},
		{name: b, principal: 'sv::router::main', from: 'event::w', to: 'ag::full::a::2'}]`
	var log logLines
	inTurnover(t, map[string]string{"routes": routes}, func(s *turnover) {
		occupy(s.t, s.World, "full", 100)
		s.send("event::w", 2, 10_000)
		time.Sleep(10 * tick)
		s.redeploy(func() { s.Config.Routes = nil })
		time.Sleep(150 * time.Second)
		wantEqual(s.t, "the lines in the log", strings.Count(strings.Join(log.all(), ""), "deleted the backlog of a route"), 2)
		s.wantNothingLeft()
	}, func(o *gateway.Options) { o.Logger = slog.New(slog.NewTextHandler(&log, nil)) })
}
