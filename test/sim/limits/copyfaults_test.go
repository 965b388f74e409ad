//go:build integration

package limits

import (
	"bytes"
	"cmp"
	"context"
	"math"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// sizelessStore stores segments in the form that has no sizes.
type sizelessStore struct{ store.Store }

func (s sizelessStore) AdvanceIndex(ctx context.Context, from, to store.IndexMark, segments []store.Segment, ids []byte, end int64) ([]string, error) {
	for i := range segments {
		segments[i].Sizes = nil
	}
	return s.Store.AdvanceIndex(ctx, from, to, segments, ids, end)
}

// withOldRows runs before on gateways that store neither sizes, copies nor a copy mark. It then replaces them with
// ordinary gateways, and runs after.
func withOldRows(t *testing.T, settings map[string]string, before, after func(*turnover)) {
	var replaced atomic.Bool
	inTurnover(t, settings, func(s *turnover) {
		before(s)
		time.Sleep(10 * tick)
		wantEqual(s.t, "the copies before the restart", s.copyBytes(), 0)
		for _, g := range s.Gateways {
			check(s.t, g.Stop())
		}
		replaced.Store(true)
		for _, g := range s.Gateways {
			g.Start()
		}
		time.Sleep(5 * tick)
		after(s)
	}, func(o *gateway.Options) {
		if !replaced.Load() {
			o.Store, o.RetentionBytes = sizelessStore{o.Store}, 0
		}
	})
}

func TestFirstRoundCopiesAndMeasuresMessagesWithoutSizesAtOnce(t *testing.T) {
	withOldRows(t, map[string]string{"limits.stored_bytes_per_workspace": "1800KB"}, func(s *turnover) {
		s.send(sleeper.Address(), 5, 10_000)
		check(s.t, s.churn(streamBytes/2))
		s.send("event::w", 2, 10_000)
		wantEqual(s.t, "the rejection of a full workspace", client.CodeOf(s.churn(streamBytes)), client.CodeQuotaExceeded)
	}, func(s *turnover) {
		wantEqual(s.t, "the copies", s.copyBytes()/10_000, 5)
		s.wantUsage(world.Workspace, 5)

		// An engine's first position makes old events unfinished, which no round has measured.
		check(s.t, s.Database.Store().Commit(s.t.Context(), []store.Commit{{Identity: "event::w", Address: "event::w", Position: 1}}))
		s.wantUsage(world.Workspace, 7)
		s.turn()
		s.wantRead(s.read(client.Options{Identity: sleeper}), numbered(0, 5), false)
		s.wantRead(s.read(s.engine(world.Workspace)), "0 1", false)
		s.wantNothingLeft()
	})
}

// An index without a copy mark may not have recorded its stream's growth, so a stream that has hardly grown may be full.
func TestFirstRoundCopiesWithoutWaitingForGrowth(t *testing.T) {
	withOldRows(t, nil,
		func(s *turnover) { s.send(sleeper.Address(), 3, 10_000) },
		func(s *turnover) { wantEqual(s.t, "the copies", s.copyBytes()/10_000, 3) })
}

// damagedLog ends the connection of a pick at an entry with the text "damaged", as a broker does at a corrupt one.
type damagedLog struct{ streams.Driver }

func (l damagedLog) Pick(ctx context.Context, partition int, offset uint64, visit streams.Picker) error {
	var broken error
	err := l.Driver.Pick(ctx, partition, offset, func(e streams.Entry) (uint64, bool) {
		if bytes.Contains(e.Data, []byte("damaged")) {
			broken = streams.ErrClosed
			return 0, false
		}
		return visit(e)
	})
	return cmp.Or(broken, err)
}

func TestUnreadableEntryCostsOnlyItsOwnMessages(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.send(sleeper.Address(), 2, 10)
		s.send(sleeper.Address(), 1, 10, client.WithSubject("damaged"))
		s.send(sleeper.Address(), 3, 10)
		s.turn()
		s.wantRead(s.read(client.Options{Identity: sleeper}), "0 1 0 1 2", true)
		s.wantLosses(`1 unread in "w"`)
	}, func(o *gateway.Options) { o.Driver, o.CacheBytes = damagedLog{o.Driver}, 50_000 })
}

// deafLog opens no consumer while deaf is set.
type deafLog struct {
	streams.Driver
	deaf *atomic.Bool
}

func (l deafLog) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	if l.deaf.Load() {
		return nil, streams.ErrClosed
	}
	return l.Driver.OpenConsumer(ctx, partition, from, handle)
}

// The deaf gateway is also the elected one, so the other must copy in its place.
func TestConsumerOfAGatewayThatRetentionHasOvertakenGetsTheCopies(t *testing.T) {
	var deaf [2]atomic.Bool
	started := 0
	inTurnover(t, nil, func(s *turnover) {
		elected, other := s.Gateways[0], s.Gateways[1]
		if !elected.Core().Maintenance.Elected() {
			elected, other = other, elected
		}
		s.sender = s.Host("sender").MustConnect(client.Options{Identity: agent("second")}, other)
		s.neighbour = s.read(client.Options{Identity: client.Agent("busy", "a", "2")}, other).Client
		r := s.read(client.Options{Identity: sleeper}, elected)
		time.Sleep(tick)
		deaf[slices.Index(s.Gateways, elected)].Store(true)
		s.Log.Drop()
		time.Sleep(2 * tick)
		s.send(sleeper.Address(), 3, 10)
		s.turn()
		s.wantRead(r, "", false)
		deaf[slices.Index(s.Gateways, elected)].Store(false)
		time.Sleep(10 * tick)
		s.wantRead(r, "0 1 2", false)
		s.wantNothingLeft()
	}, func(o *gateway.Options) {
		o.Driver = deafLog{o.Driver, &deaf[started]}
		started++
	})
}

// stalledLog delays the opening of consumers while stalled is set.
type stalledLog struct {
	streams.Driver
	stalled *atomic.Bool
}

func (l stalledLog) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	for l.stalled.Load() && ctx.Err() == nil {
		time.Sleep(tick)
	}
	return l.Driver.OpenConsumer(ctx, partition, from, handle)
}

func TestSlowScanOfAReplayDelaysOnlyTheCopyMark(t *testing.T) {
	var stalled atomic.Bool
	inTurnover(t, nil, func(s *turnover) {
		copiedUpTo := func() int64 {
			mark, err := s.Database.Store().CopyMark(s.t.Context(), 0)
			check(s.t, err)
			return mark.Copied.Position
		}
		s.send(sleeper.Address(), 5, 10_000)
		s.finishAll()
		s.send(agent("other").Address(), 3, 10_000)
		check(s.t, s.churn(100_000)) // the cache forgets the messages
		before := copiedUpTo()
		stalled.Store(true)
		s.replayAll()
		check(s.t, s.churn(streamBytes/2)) // twice the quota
		copies, err := s.Database.Store().ReadCopies(s.t.Context(), store.CopyRange{Address: agent("other").Address(), Below: math.MaxInt64})
		check(s.t, err)
		wantEqual(s.t, "the copies of the other address", len(copies), 3)
		wantEqual(s.t, "the copy mark", copiedUpTo(), before)
		stalled.Store(false)
		time.Sleep(3 * tick)
		s.turn()
		s.wantRead(s.read(client.Options{Identity: sleeper}), numbered(0, 5), false)
		s.wantLosses("")
	}, func(o *gateway.Options) { o.Driver, o.CacheBytes = stalledLog{o.Driver, &stalled}, 50_000 })
}

// blockedLog is a damagedLog whose consumers cannot pass the damaged entry either, if they begin while blocked is set.
type blockedLog struct {
	damagedLog
	blocked *atomic.Bool
}

func (l blockedLog) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	affected, stuck := l.blocked.Load(), false
	return l.Driver.OpenConsumer(ctx, partition, from, func(e streams.Entry) {
		stuck = stuck || affected && bytes.Contains(e.Data, []byte("damaged"))
		if !stuck {
			handle(e)
		}
	})
}

func TestListingContinuesBehindAnUnreadableEntry(t *testing.T) {
	var blocked atomic.Bool
	inTurnover(t, nil, func(s *turnover) {
		s.send(sleeper.Address(), 2, 10)
		s.send("gu::"+world.Workspace, 1, 10, client.WithSubject("damaged"))
		s.send(sleeper.Address(), 3, 10)
		s.finishAll()
		check(s.t, s.churn(100_000)) // the cache forgets the messages
		blocked.Store(true)
		s.replayAll()
		time.Sleep(time.Minute)
		s.turn()
		s.wantRead(s.read(client.Options{Identity: sleeper}), "0 1 0 1 2", false)
		s.wantLosses(`1 unlisted in ""`)
	}, func(o *gateway.Options) { o.Driver, o.CacheBytes = blockedLog{damagedLog{o.Driver}, &blocked}, 50_000 })
}
