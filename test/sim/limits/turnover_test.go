//go:build integration

package limits

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	streamBytes = 2_000_000
	// roomReturns is the manual's limit for the return of room in the quota.
	roomReturns = 30 * time.Second
)

// turnover is a deployment with one small stream, and a busy neighbour in a workspace of its own.
type turnover struct {
	*world.World
	t                 *testing.T
	sender, neighbour *client.Client
}

func inTurnover(t *testing.T, settings map[string]string, test func(*turnover), tune ...func(*gateway.Options)) {
	o := withSmallQuota()
	o.TrimLog = true
	if len(tune) > 0 {
		o.Tune = tune[0]
	}
	maps.Copy(o.Settings, map[string]string{
		"streams.partitions": "1", "streams.retention.max_bytes": "2MB", "streams.segment_bytes": "100KB", "streams.recent_bytes": "1MiB",
	})
	maps.Copy(o.Settings, settings)
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		s := &turnover{World: w, t: t, sender: w.Host("sender").MustConnect(client.Options{Identity: agent("sender")})}
		s.neighbour = s.read(client.Options{Identity: client.Agent("busy", "a", "1")}).Client
		time.Sleep(3 * tick) // the first round and count
		test(s)
	})
}

// churn lets the neighbour send and acknowledge 100 kB a second. It returns the first rejection.
func (s *turnover) churn(size int) error {
	const each = 25_000
	for range size / each {
		if _, err := s.neighbour.Send(s.t.Context(), s.neighbour.Address(), make([]byte, each)); err != nil {
			return err
		}
		time.Sleep(250 * time.Millisecond)
	}
	return nil
}

// turn lets the neighbour push everything that is in the log out of it.
func (s *turnover) turn() {
	s.t.Helper()
	before := s.Log.Entries(0)
	check(s.t, s.churn(streamBytes*12/10))
	if first, last := s.Log.Entries(0)[0].Offset, before[len(before)-1].Offset; first <= last {
		s.t.Fatalf("the log begins at %d, and still has the entry %d", first, last)
	}
}

// numbered returns the texts of the messages from first up to end.
func numbered(first, end int) string {
	var texts []string
	for i := first; i < end; i++ {
		texts = append(texts, strconv.Itoa(i))
	}
	return strings.Join(texts, " ")
}

// send sends n numbered messages of a size.
func (s *turnover) send(to string, n, size int, options ...client.SendOption) {
	s.t.Helper()
	for i := range n {
		_, err := s.sender.Send(s.t.Context(), to, fmt.Appendf(nil, "%-*d", size, i), options...)
		check(s.t, err)
	}
}

// fill sends numbered messages of 10 kB until the quota rejects one, and returns their number.
func (s *turnover) fill(to string, options ...client.SendOption) int {
	s.t.Helper()
	for i := range 2 * smallQuota / 10_000 {
		_, err := s.sender.Send(s.t.Context(), to, fmt.Appendf(nil, "%-10000d", i), options...)
		if client.CodeOf(err) == client.CodeQuotaExceeded {
			return i
		}
		check(s.t, err)
		time.Sleep(100 * time.Millisecond)
	}
	s.t.Fatal("the quota has rejected nothing")
	return 0
}

// hasRoom reports whether the quota admits a broadcast, which nothing waits for.
func (s *turnover) hasRoom(size int) bool {
	s.t.Helper()
	_, err := s.sender.Send(s.t.Context(), "gu::"+world.Workspace, make([]byte, size))
	if client.CodeOf(err) != client.CodeQuotaExceeded {
		check(s.t, err)
	}
	return err == nil
}

// recorder is a consumer that notes what it has finished, and its gap notices.
type recorder struct {
	*client.Client
	host  *world.Host
	texts inbox[string]
	gaps  inbox[client.Gap]
}

func (s *turnover) read(o client.Options, at ...*world.Gateway) *recorder {
	r, handle := &recorder{host: s.Host("reader")}, o.Handler
	o.OnNotice = func(n client.Notice) {
		if gap, ok := n.(client.Gap); ok && !strings.HasPrefix(gap.Topic, "ga::") { // an agent also learns of the broadcasts that it may have missed
			r.gaps.add(gap)
		}
	}
	o.Handler = func(ctx context.Context, m *client.Message) (err error) {
		if handle != nil {
			err = handle(ctx, m)
		}
		if err == nil {
			r.texts.add(strings.Clone(strings.Trim(string(m.Payload), " \x00")))
		}
		return err
	}
	r.Client = r.host.MustConnect(o, at...)
	return r
}

func (s *turnover) leave(r *recorder) {
	time.Sleep(2 * tick)
	check(s.t, r.Close(s.t.Context()))
}

func (s *turnover) wantRead(r *recorder, texts string, gap bool) {
	s.t.Helper()
	time.Sleep(5 * tick)
	wantEqual(s.t, "the messages", strings.Join(r.texts.all(), " "), texts)
	wantEqual(s.t, "a gap notice", len(r.gaps.all()) > 0, gap)
}

func (s *turnover) copyBytes() int64 {
	size, err := s.Database.Store().CopyBytes(s.t.Context())
	check(s.t, err)
	return size
}

// wantUsage checks that each gateway counts n messages of 10 kB.
func (s *turnover) wantUsage(workspace string, n int64) {
	s.t.Helper()
	for _, g := range s.Gateways {
		report, err := g.Core().Quota.Report(s.t.Context())
		check(s.t, err)
		if got := report[workspace][quota.Messages]; got < n*10_000 || got > n*10_400 {
			s.t.Errorf("%s counts %d bytes in %s, want %d messages of 10 kB", g.Name, got, workspace, n)
		}
	}
}

func (s *turnover) wantLosses(want string) {
	s.t.Helper()
	losses, err := s.Database.Store().Losses(s.t.Context())
	check(s.t, err)
	var got []string
	for _, loss := range losses {
		got = append(got, fmt.Sprintf("%d %s in %q", loss.Messages, loss.Kind, loss.Workspace))
	}
	slices.Sort(got)
	wantEqual(s.t, "the losses", strings.Join(got, ", "), want)
}

// wantNothingLeft checks that nothing was lost, and that the copies and the usage return to zero.
func (s *turnover) wantNothingLeft() {
	s.t.Helper()
	time.Sleep(roomReturns)
	holders, err := s.Database.Store().CopyHolders(s.t.Context(), "", 10)
	check(s.t, err)
	wantEqual(s.t, "the addresses with copies or listings", fmt.Sprint(holders), "[]")
	s.wantUsage(world.Workspace, 0)
	s.wantUsage("busy", 0)
	s.wantLosses("")
}

// redeploy replaces all gateways, after a change of their configuration.
func (s *turnover) redeploy(change func()) {
	for _, g := range s.Gateways {
		check(s.t, g.Stop())
	}
	change()
	for _, g := range s.Gateways {
		g.Start()
	}
	time.Sleep(10 * tick)
}
