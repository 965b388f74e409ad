//go:build integration

package limits

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// requester is a program without a handler. It leaves every ordinary message open.
type requester struct {
	*client.Client
	s    *turnover
	host *world.Host
}

// startResponder answers each request with as many bytes as it names, after a delay if it names one.
func (s *turnover) startResponder() {
	s.read(client.Options{Identity: agent("responder"), Handler: func(ctx context.Context, m *client.Message) error {
		var size, seconds int
		_, _ = fmt.Sscan(string(m.Payload), &size, &seconds) // both are optional
		time.Sleep(time.Duration(seconds) * time.Second)
		_, err := m.Reply(ctx, fmt.Appendf(nil, "%-*s", size, "reply"))
		return err
	}})
}

func (s *turnover) startRequester(o client.Options) requester {
	host := s.Host("requester")
	o.Identity, o.WaitForIdentity = sleeper, time.Minute
	return requester{host.MustConnect(o), s, host}
}

// ask makes n requests, whose replies have a size.
func (r requester) ask(n, size int) {
	r.s.t.Helper()
	for range n {
		_, err := r.Request(r.s.t.Context(), agent("responder").Address(), fmt.Append(nil, size))
		check(r.s.t, err)
		time.Sleep(time.Duration(size) * 50 * time.Microsecond) // 20 kB a second, of which the quota holds 25 s
	}
}

// askInVain gives a request up before its reply of 10 kB is sent.
func (r requester) askInVain() {
	ctx, cancel := context.WithTimeout(r.s.t.Context(), time.Second)
	defer cancel()
	_, err := r.Request(ctx, agent("responder").Address(), []byte("10000 3"))
	wantEqual(r.s.t, "the error of the request", client.CodeOf(err), client.CodeNoReply)
}

func (r requester) close() { check(r.s.t, r.Close(r.s.t.Context())) }

// wantFirstAttempts connects a handler, and checks that it gets exactly some messages, none of which has failed before.
func (s *turnover) wantFirstAttempts(texts string) {
	s.t.Helper()
	s.wantRead(s.read(client.Options{Identity: sleeper, WaitForIdentity: time.Minute, Handler: func(_ context.Context, m *client.Message) error {
		wantEqual(s.t, "the attempt", m.Attempt, 1)
		return nil
	}}), texts, false)
	s.wantNothingLeft()
}

func TestRepliesBehindOpenMessagesNeverCount(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		open, window  int
		replies, size int
		crashed       bool
	}{
		"one open message":             {open: 1, replies: 80, size: 10_000},
		"several":                      {open: 3, replies: 80, size: 10_000},
		"more than the window":         {open: 3, window: 2, replies: 80, size: 10_000},
		"one that is delivered alone":  {open: 1, replies: 80, size: 10_000, crashed: true},
		"more than the session tracks": {open: 1, replies: 4200, size: 200},
	} {
		t.Run(name, func(t *testing.T) {
			inTurnover(t, nil, func(s *turnover) {
				s.startResponder()
				s.send(sleeper.Address(), test.open, 10_000)
				o := client.Options{MaxUnacked: test.window}
				if test.crashed {
					r := s.startRequester(o)
					time.Sleep(tick)
					r.host.Crash()
				}
				r := s.startRequester(o)
				r.ask(test.replies, test.size)
				time.Sleep(roomReturns)
				s.wantUsage(world.Workspace, int64(test.open))
				r.close()

				for range 3 {
					r = s.startRequester(o)
					r.ask(2, 10_000)
					r.close()
				}
				time.Sleep(tick)
				s.wantUsage(world.Workspace, int64(test.open))
				s.turn()
				s.redeploy(func() {})
				s.wantUsage(world.Workspace, int64(test.open))
				s.wantFirstAttempts(numbered(0, test.open))
			})
		})
	}
}

// After a crash, the open message is delivered alone, so the replies behind it get no acks.
func TestRepliesJustBeforeADeployOfTheGatewaysNeverCount(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.startResponder()
		s.send(sleeper.Address(), 1, 10_000)
		r := s.startRequester(client.Options{})
		time.Sleep(tick)
		r.host.Crash()
		r = s.startRequester(client.Options{})
		r.ask(6, 10_000)
		s.redeploy(func() {})
		time.Sleep(roomReturns)
		s.wantUsage(world.Workspace, 1)
		r.close()
		s.wantFirstAttempts(numbered(0, 1))
	})
}

func TestMessagesBetweenRepliesThatGetNoAcksStay(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.startResponder()
		s.send(sleeper.Address(), 1, 10_000)
		r := s.startRequester(client.Options{})
		time.Sleep(tick)
		r.host.Crash()
		r = s.startRequester(client.Options{})
		const messages = 30
		for i := 1; i < messages; i++ {
			_, err := s.sender.Send(s.t.Context(), sleeper.Address(), fmt.Appendf(nil, "%-10000d", i))
			check(s.t, err)
			r.ask(1, 10_000)
		}
		time.Sleep(roomReturns)
		s.wantUsage(world.Workspace, messages)
		r.close()
		s.turn()
		s.redeploy(func() {})
		s.wantFirstAttempts(numbered(0, messages))
	})
}

// The gateway cannot know whether a window that disappears has read the copy of its last reply.
func TestLastReplyToAWindowThatDisappearsStays(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.startResponder()
		window, host := client.User("alice", "tab"), s.Host("window")
		r := requester{host.MustConnect(client.Options{Identity: window, MaxUnacked: 1}), s, host}
		s.send(window.Address(), 1, 10_000)
		time.Sleep(roomReturns)
		r.ask(1, 10_000)
		host.Crash()
		time.Sleep(roomReturns)
		s.wantRead(s.read(client.Options{Identity: window, WaitForIdentity: time.Minute}), "0 reply", false)
	})
}

func TestReplyToAnEndedProcessStaysForAHandler(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.startResponder()
		r := s.startRequester(client.Options{})
		r.askInVain()
		r.close()
		r = s.startRequester(client.Options{})
		r.ask(30, 10_000)
		s.send(sleeper.Address(), 1, 10_000)
		r.ask(30, 10_000)
		s.turn()
		s.wantUsage(world.Workspace, 2)
		r.close()
		s.wantFirstAttempts("reply 0")
	})
}

func TestLateReplyBehindAFullWindowIsStillReported(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.startResponder()
		s.send(sleeper.Address(), 20, 10)
		var late inbox[client.LateReply]
		r := s.startRequester(client.Options{MaxUnacked: 1, OnNotice: notices(&late)})
		r.askInVain()
		time.Sleep(roomReturns)
		check(s.t, s.churn(1_200_000)) // the cache holds 1 MiB, so the session must ask the index
		for range 20 {
			m, err := r.Receive(s.t.Context())
			check(s.t, err)
			m.Ack()
		}
		now(s.t).within(5*time.Second, "the late reply", late.has(1))
	})
}

// replayRepliesOf lets a program make n requests, and replays the address from before them.
func (s *turnover) replayRepliesOf(n int) {
	entries := s.Log.Entries(0)
	start := &adminv1.ReplayMailRequest_FromPosition{FromPosition: uint64(streams.At(entries[len(entries)-1].Offset, 0))}
	r := s.startRequester(client.Options{})
	r.ask(n, 10_000)
	time.Sleep(roomReturns)
	r.close()
	_, err := s.operator().ReplayMail(s.t.Context(), &adminv1.ReplayMailRequest{Address: sleeper.Address(), Start: start})
	check(s.t, err)
}

func TestReplayRestoresRepliesBehindAnOpenMessage(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.startResponder()
		s.send(sleeper.Address(), 1, 10_000)
		s.turn()
		s.replayRepliesOf(3)
		s.wantUsage(world.Workspace, 4)
		s.wantFirstAttempts("0" + strings.Repeat(" reply", 3))
	})
}

func TestRoomReturnsForMessagesThatFinishBehindAnOpenOne(t *testing.T) {
	t.Parallel()
	for name, stays := range map[string]bool{"the receiver stays": true, "it leaves at once": false} {
		t.Run(name, func(t *testing.T) {
			inTurnover(t, nil, func(s *turnover) {
				s.send(sleeper.Address(), 1, 10_000)
				s.floodAndErase(sleeper.Address(), false)
				sent := s.fill(sleeper.Address())
				s.turn()
				time.Sleep(time.Minute)
				r := s.startRequester(client.Options{})
				for i := range 1 + sent {
					m, err := r.Receive(s.t.Context())
					check(s.t, err)
					if i == 2 {
						m.NackAfter("later", 2*time.Minute)
					} else if i > 0 {
						m.Ack()
					}
				}
				if !stays {
					r.close()
				}
				time.Sleep(roomReturns)
				wantEqual(s.t, "room", s.hasRoom(smallQuota*9/10), true)
				time.Sleep(tick)
				s.wantUsage(world.Workspace, 2)
				wantEqual(s.t, "whole messages among the copies", s.copyBytes()/10_000, 2)
				r.close()
				last := s.read(client.Options{Identity: sleeper})
				time.Sleep(2 * time.Minute)
				s.wantRead(last, "0 1", false)
				s.wantNothingLeft()
			})
		})
	}
}

// A gap notice holds the position, and the pruning, until it has arrived.
func TestErasedMessagesBehindAGapNoticeStopCounting(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.send(sleeper.Address(), 1, 10_000)
		s.floodAndErase(sleeper.Address(), false)
		since := time.Now()
		s.send(sleeper.Address(), 1, 10)
		time.Sleep(10 * tick)
		s.Log.LoseSince(0, since)
		time.Sleep(time.Minute)
		s.floodAndErase(sleeper.Address(), false)
		var gaps inbox[client.Gap]
		s.startRequester(client.Options{OnNotice: notices(&gaps)})
		time.Sleep(time.Minute)
		wantEqual(s.t, "the gap notices", len(gaps.all()), 1)
		s.wantUsage(world.Workspace, 1)
	})
}

func TestSecondReplayBehindAnOpenMessageReportsNoGap(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.startResponder()
		s.send(sleeper.Address(), 1, 10_000)
		for range 2 {
			s.turn()
			s.replayRepliesOf(1)
		}
		s.wantFirstAttempts("0 reply reply")
	})
}
