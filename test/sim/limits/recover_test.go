//go:build integration

package limits

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	allUsers   = "gu::" + world.Workspace
	annsTabs   = "uw::ann::" + world.Workspace
	gapOfUsers = "gap " + allUsers
	gapOfAnn   = "gap " + annsTabs
)

// absence is a window of ann that recovers its broadcasts. It begins on the first gateway, and returns to the second.
type absence struct {
	t              *testing.T
	w              *world.World
	id             client.Identity
	sender, window *peer
	cursor         *aetherv1.RecoveryCursor
	options        []option // of the next session
}

// withAbsence runs a test after the window has received one message.
func withAbsence(t *testing.T, test func(*absence)) {
	o := world.Options{Gateways: 2, Settings: map[string]string{"streams.partitions": "1"}, Tune: func(o *gateway.Options) { o.CacheBytes = 5 << 20 }}
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		a := &absence{t: t, w: w, id: client.User("ann", "tab"), sender: connect(t, w, w.Gateways[0], agent("sender"))}
		a.sender.store(allUsers, "before she joined")
		time.Sleep(trip)
		a.open(w.Gateways[0])
		a.sender.store(allUsers, "received")
		a.want("received")
		test(a)
	})
}

func (a *absence) open(g *world.Gateway) {
	recovering := func(i *aetherv1.InitConnection) {
		claims := world.ClaimsOf(a.id)
		claims.Workspaces = []string{world.Workspace, "other"}
		withToken(a.w.Token(claims))(i)
		i.Extensions = append(i.Extensions, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:recovery"})
		i.Workspace, i.Recovery = world.Workspace, a.cursor
	}
	a.window = connect(a.t, a.w, g, a.id, append([]option{recovering}, a.options...)...)
	if a.cursor == nil {
		a.cursor = &aetherv1.RecoveryCursor{Positions: map[string]uint64{}}
	}
	a.cursor.Ticket = a.window.ticket
}

// leave ends the session, and moves the cursor past its first n frames.
func (a *absence) leave(n int) {
	a.window.Crash()
	time.Sleep(atOnce)
	frames := a.window.frames.all()
	for _, f := range frames[:min(n, len(frames))] {
		switch {
		case f.GetMsg() != nil:
			a.cursor.Positions[f.GetMsg().GetTopic()] = f.GetMsg().GetPosition()
		case f.GetGap() != nil:
			delete(a.cursor.Positions, f.GetGap().GetTopic())
		case f.GetHeartbeat().GetRecoveryTicket() != nil:
			a.cursor.Ticket = f.GetHeartbeat().GetRecoveryTicket()
		case f.GetWorkspaceSwitched() != nil:
			a.cursor.Ticket = f.GetWorkspaceSwitched().GetRecoveryTicket()
			clear(a.cursor.Positions)
		}
	}
}

// want compares the session's messages and gaps.
func (a *absence) want(events ...string) {
	a.t.Helper()
	time.Sleep(atOnce)
	var got []string
	for _, f := range a.window.frames.all() {
		if m := f.GetMsg(); m != nil {
			got = append(got, strings.TrimSpace(string(m.GetPayload())))
			if m.GetDeliveryId() != 0 {
				a.t.Errorf("a recovered message can cast a vote: %v", m)
			}
		} else if gap := f.GetGap(); gap != nil {
			got = append(got, "gap "+gap.GetTopic())
		}
	}
	if !slices.Equal(got, events) {
		a.t.Fatalf("got %q, want %q", got, events)
	}
}

func (a *absence) returnTo(events ...string) {
	a.t.Helper()
	time.Sleep(trip)
	a.open(a.w.Gateways[1])
	a.want(events...)
}

// large sends n messages of 1,000,000 bytes.
func (a *absence) large(to string, n int) {
	a.sender.store(to, slices.Repeat([]string{"large" + strings.Repeat(" ", 999_995)}, n)...)
}

func (a *absence) erase(user string) {
	_, err := a.w.Operator(a.w.Gateways[0]).EraseUser(a.t.Context(), &adminv1.EraseUserRequest{User: user})
	check(a.t, err)
	time.Sleep(2 * tick)
}

func (a *absence) restartSecond() {
	a.w.Gateways[1].Kill()
	a.w.Gateways[1].Start()
	a.w.Gateways[1].AwaitReady(time.Minute)
}

func (a *absence) filter(f *aetherv1.TopicFilter) {
	a.options = []option{func(i *aetherv1.InitConnection) { i.Delivery.Filters = []*aetherv1.TopicFilter{f} }}
}

type absenceCase struct {
	meanwhile func(*absence)
	want      []string
}

// runAbsences sends "missed" while the window is offline. After the expected events, the window must get live messages.
func runAbsences(t *testing.T, cases map[string]absenceCase) {
	t.Parallel()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			withAbsence(t, func(a *absence) {
				a.leave(math.MaxInt)
				a.sender.store(allUsers, "missed")
				c.meanwhile(a)
				a.returnTo(c.want...)
				a.sender.store(allUsers, "live")
				a.want(slices.Concat(c.want, []string{"live"})...)
			})
		})
	}
}

var onlyMissed, bothGaps = []string{"missed"}, []string{gapOfUsers, gapOfAnn}

func TestBroadcastsAreRecoveredWithinTheLimits(t *testing.T) {
	more := slices.Repeat(onlyMissed, 1024)
	runAbsences(t, map[string]absenceCase{
		"both addresses":      {func(a *absence) { a.sender.store(annsTabs, "hers") }, []string{"missed", "hers"}},
		"a restarted gateway": {(*absence).restartSecond, onlyMissed},
		"two minutes":         {func(*absence) { time.Sleep(2 * time.Minute) }, onlyMissed},
		"an old ticket":       {func(*absence) { time.Sleep(135 * time.Second) }, bothGaps},
		"1,024 messages":      {func(a *absence) { a.sender.store(allUsers, more[1:]...) }, more},
		"1,025 messages":      {func(a *absence) { a.sender.store(allUsers, more...) }, []string{gapOfUsers}},
		"4 MB":                {func(a *absence) { a.large(allUsers, 4) }, []string{"missed", "large", "large", "large", "large"}},
		"5 MB":                {func(a *absence) { a.large(allUsers, 5) }, []string{gapOfUsers}},
		"beyond the cache":    {func(a *absence) { a.large("ga::"+world.Workspace, 6) }, bothGaps},
		"a recreated log": {func(a *absence) {
			a.w.Log.Drop()
			a.w.Log.Lose(0, 0)
			time.Sleep(10 * time.Second)
			a.sender.store(allUsers, more[:20]...)
			a.restartSecond()
		}, []string{"gap us::ann::tab", gapOfUsers, gapOfAnn}},
	})
}

func TestRecoveryAppliesTheRulesOfDelivery(t *testing.T) {
	runAbsences(t, map[string]absenceCase{
		"expiry": {func(a *absence) {
			a.sender.ask(&aetherv1.SendMessage{TargetTopic: allUsers, TtlMs: 500})
			time.Sleep(time.Second)
		}, onlyMissed},
		"the present filter": {func(a *absence) {
			a.sender.ask(&aetherv1.SendMessage{TargetTopic: allUsers, Subject: "two.segments"})
			a.filter(&aetherv1.TopicFilter{TopicPrefix: "gu", Subjects: []string{"*"}})
		}, onlyMissed},
		"a fair queue, whose last message proves nothing": {func(a *absence) {
			a.filter(&aetherv1.TopicFilter{TopicPrefix: "gu", Fair: true})
		}, []string{"received", "missed"}},
		"no echo": {func(a *absence) {
			same := connect(a.t, a.w, a.w.Gateways[0], a.id)
			same.store(annsTabs, "her own")
			same.Crash()
			time.Sleep(tick)
		}, onlyMissed},
		"a message that two gateways have stored": {func(a *absence) {
			retry := connect(a.t, a.w, a.w.Gateways[1], agent("retry"))
			time.Sleep(tick)
			for _, p := range []*peer{a.sender, retry} {
				p.post(&aetherv1.SendMessage{TargetTopic: allUsers, MessageId: "1", AgentScopedId: true, Payload: []byte("once")})
			}
		}, []string{"missed", "once"}},
		"no vote": {func(a *absence) {
			tracking := &aetherv1.Tracking{Mode: aetherv1.TrackingMode_TRACKING_MODE_ALL}
			a.sender.post(&aetherv1.SendMessage{TargetTopic: allUsers, Tracking: tracking, Payload: []byte("tracked")})
		}, []string{"missed", "tracked"}},
	})
}

func TestAUserRecoversOnlyWhatSheMayRead(t *testing.T) {
	runAbsences(t, map[string]absenceCase{
		"a position before she joined": {func(a *absence) { a.cursor.Positions[allUsers] = 0 }, []string{"received", "missed"}},
		"a position of no message":     {func(a *absence) { a.cursor.Positions[allUsers]++ }, []string{gapOfUsers}},
		"a position beyond the log":    {func(a *absence) { a.cursor.Positions[allUsers] = math.MaxUint64 }, []string{gapOfUsers}},
		"no ticket":                    {func(a *absence) { a.cursor.Ticket = nil }, bothGaps},
		"a changed ticket":             {func(a *absence) { a.cursor.Ticket[7]++ }, bothGaps},
		"another user's ticket":        {func(a *absence) { a.id = client.User("bob", "tab") }, []string{gapOfUsers, "gap uw::bob::w"}},
		"another workspace's ticket": {func(a *absence) {
			a.cursor, a.options = nil, []option{func(i *aetherv1.InitConnection) { i.Workspace = "other" }}
			a.returnTo()
			a.leave(math.MaxInt)
			a.sender.store(allUsers, "while she was elsewhere")
			a.options = nil
		}, bothGaps},
		"removed and admitted again": {func(a *absence) {
			for _, ruling := range []string{"out", "none"} {
				_, err := a.w.Operator(a.w.Gateways[0]).RuleMember(a.t.Context(), &adminv1.RuleMemberRequest{Workspace: world.Workspace, User: "ann", Ruling: ruling})
				check(a.t, err)
			}
			a.restartSecond() // it has never seen the removal
		}, bothGaps},
		"an erased sender": {func(a *absence) {
			connect(a.t, a.w, a.w.Gateways[0], client.User("bob", "tab")).store(allUsers, "of bob")
			a.erase("bob")
		}, onlyMissed},
		"an erased receiver": {func(a *absence) { a.erase("ann") }, bothGaps},
	})
}

func TestARecoveryTicketPassesOnlyWhatWasSent(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]func(*absence){
		"breaks during the recovery": func(a *absence) {
			a.leave(math.MaxInt)
			a.sender.store(allUsers, "1", "2")
			a.returnTo("1", "2")
			a.leave(0)
			a.returnTo("1", "2")
			a.leave(1)
			a.returnTo("2")
		},
		"a break before the gap notice": func(a *absence) {
			a.leave(math.MaxInt)
			a.cursor.Ticket = nil
			a.returnTo(bothGaps...)
			a.leave(0)
			a.returnTo(bothGaps...)
			a.leave(math.MaxInt)
			a.returnTo()
		},
		"a quiet address of a busy session": func(a *absence) {
			a.large("ga::"+world.Workspace, 6)
			for range 30 {
				a.sender.store(allUsers, "busy")
				time.Sleep(5 * time.Second)
			}
			a.leave(math.MaxInt)
			a.returnTo()
		},
		"a quiet log and a restarted gateway": func(a *absence) {
			time.Sleep(14 * time.Minute)
			a.leave(math.MaxInt)
			a.restartSecond()
			a.returnTo()
		},
		"the last ticket of a stopping gateway": func(a *absence) {
			a.large("ga::"+world.Workspace, 6)
			time.Sleep(trip)
			check(a.t, a.w.Gateways[0].Stop())
			time.Sleep(trip)
			a.leave(math.MaxInt)
			a.returnTo()
		},
		"a heartbeat that overtakes queued messages": func(a *absence) {
			time.Sleep(10 * time.Second)
			a.window.Stall(true)
			a.large(allUsers, 4)
			time.Sleep(6 * time.Second)
			a.window.Stall(false)
			time.Sleep(tick)
			received := slices.IndexFunc(a.window.frames.all(), func(f *down) bool { return f.GetHeartbeat() != nil })
			if received < 0 || received >= 5 {
				a.t.Fatalf("the heartbeat is frame %d, and has overtaken nothing", received)
			}
			a.leave(received + 1)
			a.returnTo(slices.Repeat([]string{"large"}, 5-received)...)
		},
		"a gateway whose tail is behind": func(a *absence) {
			a.w.Gateways[1].SetLatency(2 * time.Second)
			a.sender.store(allUsers, "ahead")
			a.want("received", "ahead")
			a.w.Gateways[1].SetLatency(world.Latency)
			a.leave(math.MaxInt)
			a.sender.store(allUsers, "missed")
			a.returnTo("missed")
		},
		"a workspace switch": func(a *absence) {
			for _, to := range []string{"other", world.Workspace} {
				a.sender.store(allUsers, "before the switch to "+to)
				time.Sleep(trip)
				a.window.write(&up{Payload: &aetherv1.UpstreamMessage_SwitchWorkspace{SwitchWorkspace: &aetherv1.SwitchWorkspace{NewWorkspaceId: to}}})
				time.Sleep(tick)
			}
			a.leave(math.MaxInt)
			a.sender.store(allUsers, "missed")
			a.returnTo("missed")
		},
		"the log loses its end during the session": func(a *absence) {
			a.w.Log.Drop()
			a.w.Log.LoseSince(0, time.Now().Add(-time.Second))
			time.Sleep(30 * time.Second)
			if !a.window.got(func(f *down) bool { return f.GetGap().GetTopic() == allUsers })() {
				a.t.Error("no gap notice has voided the window's position")
			}
			a.leave(math.MaxInt)
			a.sender.store(allUsers, "missed")
			a.returnTo("missed")
		},
	} {
		t.Run(name, func(t *testing.T) { withAbsence(t, test) })
	}
}

func TestTheSDKRecoversAfterAKill(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		var gaps inbox[client.Gap]
		sender := connect(t, w, w.Gateways[1], agent("sender"))
		reader := w.Host("reader").MustConnect(client.Options{Identity: agent("1"), DedupeWindow: -1, OnNotice: notices(&gaps)}, w.Gateways[0])
		sender.store("ga::w", "before")
		time.Sleep(trip)
		w.Gateways[0].Kill()
		sender.store("ga::w", "missed")
		w.Gateways[0].Start()
		time.Sleep(time.Minute)
		sender.store("ga::w", "after")
		for _, text := range []string{"before", "missed", "after"} {
			m, err := reader.Receive(t.Context())
			check(t, err)
			if string(m.Payload) != text || gaps.has(1)() {
				t.Fatalf("got %q and the gaps %v, want %q", m.Payload, gaps.all(), text)
			}
		}
	})
}
