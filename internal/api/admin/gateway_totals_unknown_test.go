//go:build integration

package admin_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// hinderedStore can refuse to store the backlog index, and can report further replayed addresses.
type hinderedStore struct {
	store.Store
	frozen atomic.Bool
	ranges atomic.Int32
}

func (s *hinderedStore) AdvanceIndex(ctx context.Context, from, to store.IndexMark, segments []store.Segment, ids []byte, end int64) ([]string, error) {
	if s.frozen.Load() {
		return nil, errors.New("the index is frozen")
	}
	return s.Store.AdvanceIndex(ctx, from, to, segments, ids, end)
}

func (s *hinderedStore) RangeAddresses(ctx context.Context, first string, limit int) ([]string, error) {
	list, err := s.Store.RangeAddresses(ctx, first, limit)
	for i := range min(int(s.ranges.Load()), limit-len(list)) {
		list = append(list, fmt.Sprint("ag::w::z::", i))
	}
	return list, err
}

// agedLog is a log whose entries are all older than the tail looks back.
type agedLog struct{ streams.Driver }

func (l agedLog) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	if _, byTime := from.Time(); byTime {
		from = streams.Next()
	}
	return l.Driver.OpenConsumer(ctx, partition, from, handle)
}

func (s *hinderedStore) start(t *testing.T, shared gatewaytest.Option) *totalsFixture {
	w := &totalsFixture{t: t, ctx: gatewaytest.Within(t, waitLimit)}
	w.Gateway = gatewaytest.Start(t, shared, func(o *gateway.Options) {
		if s.Store == nil {
			s.Store = o.Store
		}
		o.Store = s
	})
	w.op = gatewaytest.Operator(t, w.Addr, w.OperatorToken("ops"))
	return w
}

func (w *totalsFixture) wantUnknownBacklog() {
	w.t.Helper()
	r, err := w.op.Totals(w.ctx, &adminv1.TotalsRequest{})
	if err != nil || !slices.Contains(r.GetUnavailable(), "backlog") {
		w.t.Errorf("the totals are %v, %v; want an unknown backlog", r, err)
	}
}

func TestBacklogIsUnknownWhileTheIndexIsRebuilt(t *testing.T) {
	t.Parallel()
	s, shared := &hinderedStore{}, gatewaytest.Shared(t)
	w := s.start(t, shared)
	w.user = w.connect(client.Options{Identity: client.User("u", "1"), Workspace: "w", Token: w.UserToken("u", "w")})
	s.frozen.Store(true)
	w.send("ag::w::a::1", 3)
	w.check(w.user.Close(w.ctx))
	w.Stop()
	w = s.start(t, func(o *gateway.Options) {
		shared(o)
		o.Driver = agedLog{o.Driver}
	})
	w.wantUnknownBacklog()
	s.frozen.Store(false)
	w.check(w.Router.FlushIndex(w.ctx))
	w.awaitTotals([4]int64{3, 1, 0, 0})
}

func TestBacklogIsUnknownWithTooManyReplays(t *testing.T) {
	t.Parallel()
	s := &hinderedStore{}
	s.ranges.Store(2000)
	w := s.start(t, gatewaytest.Shared(t))
	w.wantUnknownBacklog()
	if page, err := w.op.ListBacklogs(w.ctx, &adminv1.ListBacklogsRequest{}); err != nil || !page.GetIncomplete() {
		t.Errorf("the list is %v, %v; want an incomplete one", page, err)
	}
}
