//go:build integration

package triggers_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// shop is two gateways, an agent that sends events, and a diary that handlers write.
type shop struct {
	*world.World
	t      *testing.T
	ctx    context.Context
	sender *client.Client
	admin  adminv1.AdminClient

	mu    sync.Mutex
	diary []string
}

type settings = map[string]string

// trigger declares the trigger "a" with further options.
func trigger(options string) string {
	return "[{name: a, from: 'event::w', call: 'tb::w::clerk', " + options + "}]"
}

func inShop(t *testing.T, with settings, run func(*shop)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		s := &shop{t: t, ctx: t.Context(), World: world.New(t, world.Options{Gateways: 2, Settings: with})}
		s.sender, s.admin = s.connect(client.Agent("w", "shop", "1")), s.Operator(s.Gateways[0])
		run(s)
	})
}

func (s *shop) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *shop) connect(id client.Identity) *client.Client {
	return s.Host(id.String()).MustConnect(client.Options{Identity: id})
}

// restartWith restarts the second gateway with triggers that the first does not know.
func (s *shop) restartWith(triggers string) {
	s.t.Helper()
	parsed, err := config.Load(config.Options{Mode: config.Dev, Flags: settings{"triggers": triggers}})
	s.check(err)
	g := s.Gateways[1]
	s.check(g.Stop())
	s.Config.Triggers = parsed.Triggers
	g.Start()
	if !g.AwaitReady(time.Minute) {
		s.t.Fatal("the gateway is not ready")
	}
}

func (s *shop) serve(handler client.CallHandler, options ...client.ServeOption) {
	go s.connect(client.Task("w", "clerk")).Serve(s.ctx, handler, append(options, client.ServeResumable(), client.ServeMessages())...)
}

// noteRequests serves a handler that notes each request.
func (s *shop) noteRequests() {
	s.serve(func(_ context.Context, call *client.Call) error { return s.note("%s", call.Text) })
}

func (s *shop) note(format string, args ...any) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.diary = append(s.diary, fmt.Sprintf(format, args...))
	return nil
}

// expect waits for some seconds, and then takes the diary.
func (s *shop) expect(want ...string) {
	s.t.Helper()
	time.Sleep(10 * time.Second)
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Equal(s.diary, want) {
		s.t.Fatalf("the handlers have noted %q, want %q", s.diary, want)
	}
	s.diary = nil
}

func (s *shop) expectText(got, part string) {
	s.t.Helper()
	if !strings.Contains(got, part) {
		s.t.Errorf("got %q, want %q in it", got, part)
	}
}

func (s *shop) send(subject, text string, options ...client.SendOption) {
	s.t.Helper()
	_, err := s.sender.Send(s.ctx, "event::w", []byte(text), append(options, client.WithSubject(subject))...)
	s.check(err)
}

// sendAll sends events for one key, and lets the trigger store them.
func (s *shop) sendAll(texts ...string) {
	s.t.Helper()
	for _, text := range texts {
		s.send("order", text)
	}
	time.Sleep(2 * time.Second)
}

func (s *shop) status() *adminv1.Trigger {
	s.t.Helper()
	list, err := s.admin.ListTriggers(s.ctx, &adminv1.ListTriggersRequest{})
	s.check(err)
	return list.GetTriggers()[0]
}

// calls returns the stored calls, oldest first.
func (s *shop) calls() []store.Task {
	s.t.Helper()
	calls, err := s.Database.Store().Tasks(s.ctx, store.TaskFilter{Calls: true}, store.TaskPage{}, 2000)
	s.check(err)
	slices.Reverse(calls)
	return calls
}

// deny keeps the trigger "a" from calling.
func (s *shop) deny() (allow func()) {
	s.t.Helper()
	added, err := s.admin.AddRule(s.ctx, &adminv1.AddRuleRequest{Rule: &adminv1.Rule{Effect: "deny", Grammar: "strict", Principal: "sv::trigger::a", Action: "send", Address: "tb::w::clerk"}})
	s.check(err)
	time.Sleep(2 * time.Second)
	return func() {
		_, err := s.admin.RemoveRule(s.ctx, &adminv1.RemoveRuleRequest{Id: added.GetRule().GetId()})
		s.check(err)
	}
}
