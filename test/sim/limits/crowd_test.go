//go:build integration

package limits

import (
	"context"
	"flag"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/sim/world"
)

var crowdSize = flag.Int("crowd", testtier.Size(1200, 10_000), "the number of users in the tests of a crowd")

const admissionRate = 500 // the default

// The store needs 2.5 s for the last commits of all sessions, which is more than one commit may
// take outside a drain. Meanwhile some users get a message.
func TestCrowdMovesFromAStoppedGateway(t *testing.T) {
	rate := min(*crowdSize/20, admissionRate)
	withCrowd(t, rate, func(t *testing.T, c *crowd) {
		c.commits.cost.Store(int64(2500*time.Millisecond) / int64(*crowdSize))
		const messages = 100
		sender := c.w.Host("sender").MustConnect(client.Options{Identity: agent("1")}, c.w.Gateways[1])
		time.AfterFunc(time.Millisecond, func() {
			for i := range messages {
				if _, err := sender.Send(t.Context(), fmt.Sprintf("us::user-%d::1", i), nil); err != nil {
					t.Error(err)
				}
			}
		})
		c.notBefore = time.Now().Add(min(time.Duration(*crowdSize)*750*time.Microsecond, 15*time.Second))
		stopped := time.Now()
		check(t, c.w.Gateways[0].Stop())
		c.awaitMove(t, stopped, rate)
		if first, second := c.received[0].Load(), c.received[1].Load(); first != 0 || second != messages {
			t.Errorf("the stopping gateway has delivered %d messages and the other %d, want 0 and %d", first, second, messages)
		}
		if early := c.early.Load(); early > 0 {
			t.Errorf("the gateway has asked %d users to return during its drain", early)
		}
		if fits := *crowdSize <= 30*rate; fits && int(c.rejected.Load()) > *crowdSize/4 {
			t.Error("the gateway has not spread its users' reconnects")
		}
		if warnings := c.warnings.all(); len(warnings) > 0 {
			t.Errorf("%d warnings; the first is %s", len(warnings), warnings[0])
		}
	})
}

func TestDrainReleasesWorkersBeforeItEndsACrowd(t *testing.T) {
	withCrowd(t, admissionRate, func(t *testing.T, c *crowd) {
		const lastCommit = 50 * time.Millisecond
		c.w.Host("worker").MustConnect(client.Options{Identity: agent("1")}, c.w.Gateways[0])
		c.commits.cost.Store(int64(lastCommit))
		var stopping sync.WaitGroup
		defer stopping.Wait()
		stopping.Go(func() { check(t, c.w.Gateways[0].Stop()) })

		time.Sleep(lastCommit / 2)
		c.commits.cost.Store(0)
		if asked := c.asked.Load(); asked > 0 {
			t.Errorf("the gateway has ended %d users during the worker's last commit", asked)
		}
		now(t).within(2*lastCommit, "the users follow the worker", func() bool { return c.asked.Load() > 0 })
	})
}

// The store begins sessions more slowly than the rate admits them.
func TestCrowdMovesFromAKilledGatewayToAnOverloadedOne(t *testing.T) {
	withCrowd(t, admissionRate, func(t *testing.T, c *crowd) {
		capacity := min(max(*crowdSize/100, 40), admissionRate*4/5)
		c.beginnings.cost.Store(int64(time.Second) / int64(capacity))
		c.killed.Store(true)
		c.w.Gateways[0].Kill()
		killed := time.Now()

		time.Sleep(client.DefaultMinBackoff)
		arrived := now(t)
		c.w.Host("worker").MustConnect(client.Options{Identity: agent("1")}, c.w.Gateways[1])
		arrived.within(4*time.Second, "a worker connects amid the crowd", func() bool { return true })
		c.awaitMove(t, killed, capacity)
	})
}

// crowd is a number of users who reconnect as the SDKs do. They call the session managers directly,
// because gRPC would need several times the memory.
type crowd struct {
	w                   *world.World
	beginnings, commits bottleneck
	warnings            logLines
	killed              atomic.Bool     // the first gateway sends nothing more
	accepted            [2]atomic.Int64 // sessions, by gateway
	received            [2]atomic.Int64 // messages, by gateway
	asked               atomic.Int64    // users who were asked to return
	early               atomic.Int64    // users who were asked to return before notBefore
	notBefore           time.Time
	rejected, abandoned atomic.Int64 // handshakes
}

// withCrowd runs a test when the first of two gateways has all users.
func withCrowd(t *testing.T, rate int, test func(*testing.T, *crowd)) {
	c := new(crowd)
	settings := map[string]string{"limits.sessions_per_workspace": "0", "admission.rate": fmt.Sprint(rate)}
	if *crowdSize > 20_000 { // the simulated Redis would spend most of the time on renewals of each user's limits
		settings["limits.sessions_per_credential"], settings["rate.messages"], settings["rate.bytes"] = "0", "0", "0"
	}
	inWorldWith(t, world.Options{
		Gateways: 2, Settings: settings,
		Logger: slog.New(slog.NewTextHandler(&c.warnings, &slog.HandlerOptions{Level: slog.LevelWarn})),
		Tune:   func(o *gateway.Options) { o.Store = narrowStore{o.Store, c} },
	}, func(t *testing.T, w *world.World) {
		c.w = w
		for i := range *crowdSize {
			if i%(rate/5) == 0 {
				time.Sleep(time.Second / 5)
			}
			go c.runUser(t.Context(), fmt.Sprint("user-", i))
		}
		now(t).within(time.Second, "the crowd is connected", func() bool { return c.accepted[0].Load() == int64(*crowdSize) })
		test(t, c)
	})
}

// awaitMove waits until the second gateway, which can begin so many sessions a second, has all users.
func (c *crowd) awaitMove(t *testing.T, since time.Time, perSecond int) {
	t.Helper()
	const lastRetry = 45*time.Second + client.DefaultMaxBackoff
	limit := time.Duration(*crowdSize/perSecond)*time.Second*5/4 + lastRetry
	moment{t, since}.within(limit, "all users are back", func() bool { return c.accepted[1].Load() >= int64(*crowdSize) })
	synctest.Wait()
	t.Logf("%d users, %d rejected handshakes", *crowdSize, c.rejected.Load())
	if ended, abandoned := c.w.Gateways[1].Core().Sessions.Stats().Ended.Load(), c.abandoned.Load(); ended > 0 || abandoned > 0 {
		t.Errorf("%d new sessions have ended, and users have abandoned %d handshakes", ended, abandoned)
	}
}

func (c *crowd) runUser(ctx context.Context, name string) {
	backoff := delay.Exponential{First: client.DefaultMinBackoff, Max: client.DefaultMaxBackoff, Jitter: 1}
	token, session := c.w.Token(world.ClaimsOf(client.User(name, "1"))), ""
	for attempt := 0; ctx.Err() == nil; attempt++ {
		st := &userStream{crowd: c, gateway: attempt % 2, name: name, token: token, session: session}
		var hint time.Duration
		session, hint = st.run(ctx)
		delay.Sleep(ctx, max(hint, backoff.Delay(attempt)))
	}
}

// userStream is one connection of a user, and implements session.Stream.
type userStream struct {
	*crowd
	gateway     int
	name, token string
	ctx         context.Context
	timeout     *time.Timer // of the handshake
	introduced  bool

	mu       sync.Mutex
	session  string
	returnAt time.Time
}

// run returns the session to resume next, and the delay that the gateway asks for.
func (s *userStream) run(ctx context.Context) (session string, hint time.Duration) {
	core := s.w.Gateways[s.gateway].Core()
	if core == nil {
		return s.session, 0
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	s.ctx, s.timeout = ctx, time.AfterFunc(client.DefaultConnectTimeout, func() {
		s.abandoned.Add(1)
		cancel()
	})
	err := core.Sessions.Serve(s)
	if s.timeout.Stop() {
		s.rejected.Add(1)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.gateway == 0 && s.killed.Load() {
		return s.session, 0
	}
	for _, detail := range status.Convert(err).Details() {
		if retry, ok := detail.(*errdetails.RetryInfo); ok {
			hint = retry.GetRetryDelay().AsDuration()
		}
	}
	return s.session, max(hint, time.Until(s.returnAt))
}

func (s *userStream) Recv() (*up, error) {
	if s.introduced {
		<-s.ctx.Done()
		return nil, s.ctx.Err()
	}
	s.introduced = true
	init := gatewaytest.UserInit(s.name, "1")
	init.Workspace, init.ResumeSessionId = world.Workspace, s.session
	return &up{Payload: &aetherv1.UpstreamMessage_Init{Init: init}}, nil
}

func (s *userStream) Send(encoded []byte) error {
	var frame down
	if err := proto.Unmarshal(encoded, &frame); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if ack := frame.GetConnectionAck(); ack != nil && s.timeout.Stop() {
		s.session = ack.GetSessionId()
		s.accepted[s.gateway].Add(1)
	}
	if frame.GetMsg() != nil {
		s.received[s.gateway].Add(1)
	}
	if signal := frame.GetSignal(); signal != nil {
		s.asked.Add(1)
		s.returnAt = time.Now().Add(time.Duration(signal.GetReconnectAfterMs()) * time.Millisecond)
		if s.returnAt.Add(time.Millisecond).Before(s.notBefore) {
			s.early.Add(1)
		}
	}
	return nil
}

func (s *userStream) Context() context.Context  { return s.ctx }
func (s *userStream) Lost() bool                { return s.ctx.Err() != nil }
func (s *userStream) Authorization() []string   { return []string{"Bearer " + s.token} }
func (s *userStream) Transport() auth.Transport { return auth.Transport{} }
func (s *userStream) Peer() string              { return s.name }

// bottleneck serves one request after the other, even those whose caller has left.
type bottleneck struct {
	cost atomic.Int64 // the time for each

	mu     sync.Mutex
	freeAt time.Time
}

func (b *bottleneck) pass(ctx context.Context) {
	b.mu.Lock()
	wait := max(time.Until(b.freeAt), 0) + time.Duration(b.cost.Load())
	b.freeAt = time.Now().Add(wait)
	b.mu.Unlock()
	delay.Sleep(ctx, wait)
}

// narrowStore has the bottlenecks of a crowd.
type narrowStore struct {
	store.Store
	crowd *crowd
}

func (s narrowStore) ResumeSession(ctx context.Context, session store.Session) (store.Resumption, error) {
	s.crowd.beginnings.pass(ctx)
	return s.Store.ResumeSession(ctx, session)
}

func (s narrowStore) Commit(ctx context.Context, commits []store.Commit) error {
	s.crowd.commits.pass(ctx)
	return s.Store.Commit(ctx, commits)
}

type logLines struct{ inbox[string] }

func (l *logLines) Write(line []byte) (int, error) {
	l.add(string(line))
	return len(line), nil
}
