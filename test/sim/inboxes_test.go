//go:build integration

package sim

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	inboxWorkload = "inboxes"
	// The neighbour fills its quota in 25 s, and the stream in 100 s.
	inboxStream, inboxQuota = 2 << 20, 512 << 10
	floodBytes, floodPause  = 10 << 10, 500 * time.Millisecond
	// roomLimit is the calm time within which a finished message stops counting against the quota.
	roomLimit = 30 * time.Second
	// noticeLimit is the time for which a gap notice holds the position of a receiver that acknowledges nothing.
	noticeLimit = 25 * time.Second
	// No receiver ever waits for a message of these workspaces, once their operators' commands have ended.
	enginelessWorkspace, recreatedWorkspace = "engineless", "recreated"
)

var inboxSettings = map[string]string{
	"streams.retention.max_bytes": fmt.Sprint(inboxStream), "streams.segment_bytes": fmt.Sprint(inboxStream / 16),
	"limits.stored_bytes_per_workspace": fmt.Sprint(inboxQuota),
	"routes":                            "[{name: orders, from: 'ag::w::inbox::routed', to: 'ag::full::inbox::1', principal: 'sv::router::main'}]",
	"triggers":                          "[{name: clerk, from: 'event::w', filter: 'letter.*', key: subject.2, call: 'tb::w::clerk'}]",
}

// inboxes is the workload in which a neighbour's acknowledged traffic turns the stream over, while the consumers of
// the workspace w leave messages unfinished. It runs alone, because the other workloads look their messages up in the log.
type inboxes struct {
	*run
	ledger    *inboxLedger
	operators []adminv1.AdminClient // by gateway
	sender    *client.Client
	actors    []*inboxActor
	acting    atomic.Int64
	endFlood  context.CancelFunc
	// resumes let the route and the trigger continue.
	resumes []func() error
}

func newInboxes(r *run) workload {
	return &inboxes{run: r, ledger: &inboxLedger{run: r, letters: map[string]*letter{}}}
}

// prepare turns the stream over once, so that the faults meet messages that exist only as copies.
func (l *inboxes) prepare() {
	l.timeline.watchLog(l.ledger.logLost)
	for _, g := range l.w.Gateways {
		l.operators = append(l.operators, l.w.Operator(g))
	}
	l.sender = l.w.Host("sender").MustConnect(client.Options{Identity: client.Agent("w", "sender", "1")})
	l.addActors(l.blockRoute(), l.blockTrigger())
	time.Sleep(5 * time.Second) // until every gateway knows the rule and the full quota
	l.startFlood()
	prelude, cancel := context.WithTimeout(l.ctx, 80*time.Second)
	defer cancel()
	var acting sync.WaitGroup
	for _, a := range l.actors {
		acting.Go(func() {
			a.introduce()
			a.act(prelude)
		})
	}
	acting.Wait()
	counted, charged := l.settle("before the faults")
	l.ledger.checkUsage("before the faults", counted, func(c *claim) bool { return charged(c) && l.ledger.owes(c) })
}

// settle returns each gateway's count of the workspace w after the actors' last steps, and the claims that it may include.
// Only a connected receiver finds the messages of an erased sender, and it must not have to leave for their room to return.
func (l *inboxes) settle(when string) (counted []int64, charged func(*claim) bool) {
	var connected []*client.Client
	for _, a := range l.actors {
		if a.stays != offline {
			connected = append(connected, a.connect(a.stays))
		}
	}
	if l.timeline.lostData(time.Time{}, time.Now()) {
		time.Sleep(noticeLimit)
	}
	time.Sleep(roomLimit - 10*time.Second) // the first report comes 10 s later
	counted, charged = l.usage("w"), l.ledger.charged()
	l.wantNoUsage(when, enginelessWorkspace, recreatedWorkspace)
	for _, c := range connected {
		l.leave(c)
	}
	for _, a := range l.actors {
		if a.undo != nil {
			a.undo(a)
		}
	}
	return counted, charged
}

func (l *inboxes) wantNoUsage(when string, workspaces ...string) {
	for _, workspace := range workspaces {
		for i, bytes := range l.usage(workspace) {
			if bytes != 0 {
				l.violate("a finished message takes no quota", "%s, gateway %d counts %d bytes in %s", when, i, bytes, workspace)
			}
		}
	}
}

func (l *inboxes) addActors(route, trigger *inbox) {
	add := func(name, to string, o client.Options, steps ...inboxStep) *inboxActor {
		a := &inboxActor{inboxes: l, inbox: l.ledger.newInbox(name), to: to, options: o, from: l.sender, steps: steps, random: l.dice(name)}
		l.actors = append(l.actors, a)
		return a
	}
	agent := func(name string, steps ...inboxStep) *inboxActor {
		id := client.Agent("w", "inbox", name)
		return add(name, id.Address(), client.Options{Identity: id}, steps...)
	}
	pool := func(name string, steps ...inboxStep) *inboxActor {
		a := add(name, "tb::w::"+name, client.Options{Identity: client.Task("w", name), Durable: true}, steps...)
		a.inbox.unordered = true
		return a
	}
	visit, purge, skip, replay := (*inboxActor).visit, (*inboxActor).purge, (*inboxActor).skip, (*inboxActor).replay
	ask, hearFromErasedUser := (*inboxActor).ask, (*inboxActor).hearFromErasedUser
	agent("offline")
	agent("slow", visit, visit, hearFromErasedUser).stays = withoutHandler
	agent("purged", visit, visit, visit, visit, purge, skip).last = skip
	agent("replayed", visit, purge, replay, replay).last = replay
	agent("routed", visit, purge).forwarder = route
	pool("jobs", visit)
	deleted := pool("deleted", visit)
	deleted.last, deleted.undo = (*inboxActor).deletePool, (*inboxActor).introduce // its worker makes it durable again
	for _, a := range []*inboxActor{agent("flooded", hearFromErasedUser), pool("swamped", hearFromErasedUser)} {
		a.last, a.stays = (*inboxActor).endWithErasedUser, withHandler
	}
	requesters := []*inboxActor{agent("requester", ask, ask, ask, ask, visit, skip), agent("rewound", ask, ask, replay)}
	for _, a := range requesters {
		a.last, a.stays = ask, withoutHandler
		a.respond()
	}

	add("user", "", client.Options{}, visit, (*inboxActor).erase).becomeNewUser()
	member := add("member", "", client.Options{}, visit, (*inboxActor).suspendMember)
	member.last, member.undo = (*inboxActor).removeMember, (*inboxActor).addMember
	member.becomeNewUser()
	id := client.Agent(recreatedWorkspace, "inbox", "1")
	tenant := add("tenant", id.Address(), client.Options{Identity: id}, (*inboxActor).recreateWorkspace)
	tenant.from, tenant.last = nil, (*inboxActor).recreateWorkspace

	covers := []string{auth.AllWorkspaces, "w"}[l.seed%2]
	token := l.w.Token(auth.Claims{Kind: auth.KindWorkflowEngine, Subject: "engine", Spec: "1", Workspaces: []string{covers}})
	add("engine", "event::w", client.Options{Identity: client.WorkflowEngine("1"), Token: token}, visit).forwarder = trigger
	if covers == "w" {
		events := add("events", "event::"+enginelessWorkspace, client.Options{}, purge, skip, replay)
		events.from = l.w.Host("publisher").MustConnect(client.Options{Identity: client.Agent(enginelessWorkspace, "sender", "1")})
		events.inbox.unread, events.last = true, replay
	}
}

// blockRoute fills the quota of the route's target with keys.
func (l *inboxes) blockRoute() *inbox {
	route := l.ledger.newInbox("route")
	route.forwards = true
	keys := l.w.Host("route's target").MustConnect(client.Options{Identity: client.Agent("full", "inbox", "1"), Handler: func(_ context.Context, m *client.Message) error {
		l.ledger.deliver(route, string(m.Payload), true)
		return nil
	}}).Keys(client.KeySpace{})
	for n, size := 0, inboxQuota/2; size > 0; n++ {
		err := keys.Put(l.ctx, fmt.Sprint(n), make([]byte, size), 0)
		if err != nil {
			size /= 2
		}
	}
	l.resumes = append(l.resumes, func() error { return keys.Delete(l.ctx, "0") })
	return route
}

// blockTrigger denies the trigger its calls.
func (l *inboxes) blockTrigger() *inbox {
	trigger := l.ledger.newInbox("trigger")
	trigger.forwards = true
	clerk := l.w.Host("clerk").MustConnect(client.Options{Identity: client.Task("w", "clerk")})
	l.clients.Go(func() {
		_ = clerk.Serve(l.ctx, func(_ context.Context, call *client.Call) error {
			l.ledger.deliver(trigger, call.Text, true)
			return nil
		})
	})
	rule := &adminv1.Rule{Effect: "deny", Grammar: "strict", Principal: "sv::trigger::clerk", Action: "send", Address: "tb::w::clerk"}
	added, err := l.operators[0].AddRule(l.ctx, &adminv1.AddRuleRequest{Rule: rule})
	l.must(err)
	l.resumes = append(l.resumes, func() error {
		_, err := l.operators[0].RemoveRule(l.ctx, &adminv1.RemoveRuleRequest{Id: added.GetRule().GetId()})
		return err
	})
	return trigger
}

func (l *inboxes) must(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

func (l *inboxes) startFlood() {
	var ctx context.Context
	ctx, l.endFlood = context.WithCancel(l.ctx)
	host, to := l.w.Host("neighbour"), client.Agent("busy", "receiver", "1")
	host.MustConnect(client.Options{Identity: to, Handler: func(context.Context, *client.Message) error { return nil }})
	sender := host.MustConnect(client.Options{Identity: client.Agent("busy", "sender", "1")})
	l.clients.Go(func() {
		for world.Sleep(ctx, floodPause) {
			_, err := sender.Send(ctx, to.Address(), make([]byte, floodBytes))
			if client.CodeOf(err) != client.CodeQuotaExceeded {
				continue
			}
			l.tally.add("inboxes: rejected sends of the neighbour", 1)
			if l.timeline.calm(time.Now().Add(-roomLimit), time.Now()) {
				l.violate("a finished message takes no quota", "at %s: %v", clock(time.Now()), err)
			}
		}
	})
}

func (l *inboxes) start() {
	for _, a := range l.actors {
		l.acting.Add(1)
		l.clients.Go(func() {
			defer l.acting.Add(-1)
			a.act(l.work)
		})
	}
}

func (l *inboxes) finished() bool { return l.acting.Load() == 0 && l.ledger.allRemoved() }

// usage returns the bytes of a workspace's messages, as each gateway reports them.
func (l *inboxes) usage(workspace string) []int64 {
	bytes := make([]int64, len(l.operators))
	for i, operator := range l.operators {
		var page *adminv1.ListWorkspacesResponse
		for range 2 { // the first request starts a count, which a lagging route delays
			time.Sleep(5 * time.Second)
			var err error
			page, err = operator.ListWorkspaces(l.ctx, &adminv1.ListWorkspacesRequest{WithStorage: true})
			l.must(err)
		}
		for _, w := range page.GetWorkspaces() {
			if w.GetName() == workspace {
				bytes[i] = w.GetStorage().GetMessages()
			}
		}
	}
	return bytes
}

// check lets every consumer read. A fault can lose an ack, so only the messages that now arrive show exactly which
// ones were unfinished.
func (l *inboxes) check() {
	if !l.finished() {
		l.violate("the stream turns over once the faults have ended", "%d consumers still act", l.acting.Load())
		return
	}
	l.endFlood()
	time.Sleep(time.Minute) // until every gateway knows where the log begins, and reads the copies instead of its caches
	counted, charged := l.settle("after the faults")
	began := time.Now()
	l.tally.add("inboxes: unfinished messages that the log had removed", len(l.ledger.owed()))
	for _, resume := range l.resumes {
		l.must(resume())
	}
	for _, a := range l.actors {
		if !a.inbox.unread {
			a.drain()
		}
	}
	time.Sleep(roomLimit)
	for len(l.ledger.owed()) > 0 && time.Since(began) < poolRecovery+roomLimit {
		time.Sleep(time.Second)
	}
	l.ledger.checkDeliveries()
	l.ledger.checkUsage("after the faults", counted, func(c *claim) bool { return charged(c) && !c.delivered.Before(began) })

	l.wantNoUsage("at the end", "w", "busy", "full")
	copied, err := l.w.Database.Store().CopyBytes(l.ctx)
	if err != nil || copied > 0 {
		holders, _ := l.w.Database.Store().CopyHolders(l.ctx, "", 20)
		l.violate("the copy of a finished message is deleted", "%d bytes are left among %v: %v", copied, holders, err)
	}
}
