//go:build integration

package schedules_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/task/schedule"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const assistant = "tb::w::assistant"

// desk has agents whose handlers a test supplies for each call.
type desk struct {
	*shop
	ctx    context.Context
	admin  adminv1.AdminClient
	worker *world.Host

	mu       sync.Mutex
	handlers []client.CallHandler
	// fired describes each run of a call that a schedule has made, and onFire continues that run.
	fired  []string
	onFire client.CallHandler
}

func atDesk(t *testing.T, run func(*desk)) { atDeskWith(t, nil, run) }

func atDeskWith(t *testing.T, settings map[string]string, run func(*desk)) {
	inShopWith(t, settings, func(s *shop) {
		d := &desk{shop: s, ctx: s.Host("test").Context(), admin: s.Operator(s.Gateways[0])}
		d.worker = d.serve(client.Task("w", "assistant"), client.ServeResumable())
		run(d)
	})
}

// serve starts an agent. The text of a call is the position of its handler in d.handlers.
func (d *desk) serve(id client.Identity, opts ...client.ServeOption) *world.Host {
	host := d.Host(id.String())
	agent := host.MustConnect(d.forYears(id), d.Gateways[1], d.Gateways[0])
	go agent.Serve(host.Context(), func(ctx context.Context, call *client.Call) error {
		d.mu.Lock()
		handler := d.onFire
		if note, isFired := strings.CutPrefix(call.Text, schedule.Preface); isFired {
			d.fired = append(d.fired, fmt.Sprint(call.RootCaller, " ", call.ContextID, " ", note))
		} else {
			var n int
			_, _ = fmt.Sscan(call.Text, &n)
			handler = d.handlers[n]
		}
		d.mu.Unlock()
		if handler == nil {
			return nil
		}
		return handler(ctx, call)
	}, append(opts, client.ServeConcurrency(8))...)
	return host
}

// script returns the text of a call that runs a handler.
func (d *desk) script(handler client.CallHandler) string {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.handlers = append(d.handlers, handler)
	return fmt.Sprint(len(d.handlers) - 1)
}

func (d *desk) whenFired(handler client.CallHandler) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.onFire = handler
}

func (d *desk) user(name string) *client.Client {
	token := d.Token(auth.Claims{ID: "session-of-" + name, Kind: auth.KindUser, User: name, Workspaces: []string{"w"}, IssuedAt: time.Now()})
	return d.Host(name).MustConnect(client.Options{Identity: client.User(name, "tab"), Token: token}, d.Gateways...)
}

// service connects with a token that covers every specifier.
func (d *desk) service(id client.Identity) *client.Client {
	token := d.Token(auth.Claims{Kind: auth.KindService, Impl: "web", Spec: "*", Workspaces: []string{"w"}})
	return d.Host(id.String()).MustConnect(client.Options{Identity: id, Token: token}, d.Gateways...)
}

// start calls the assistant in the conversation "chat", unless an option names another.
func (d *desk) start(caller *client.Client, handler client.CallHandler, opts ...client.CallOption) *client.Answer {
	d.t.Helper()
	answer, err := caller.Call(d.ctx, assistant, d.script(handler), append([]client.CallOption{client.InConversation("chat")}, opts...)...)
	d.must(nil, err)
	return answer
}

// run is [desk.start] for a handler that runs once. It returns the handler's error.
func (d *desk) run(caller *client.Client, handler client.CallHandler, opts ...client.CallOption) error {
	d.t.Helper()
	result := make(chan error, 1)
	d.must(d.start(caller, func(ctx context.Context, call *client.Call) error {
		result <- handler(ctx, call)
		return nil
	}, opts...).Text(d.ctx))
	return <-result
}

// sets returns a handler that sets a schedule.
func sets(text string, o client.ScheduleOptions) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		_, err := call.Schedule(ctx, text, o)
		return err
	}
}

func in(d time.Duration) client.ScheduleOptions { return client.ScheduleOptions{At: time.Now().Add(d)} }

func named(name string, d time.Duration) client.ScheduleOptions {
	return client.ScheduleOptions{Name: name, At: time.Now().Add(d)}
}

// pending returns what the assistant lists for a caller.
func (d *desk) pending(caller *client.Client, opts ...client.CallOption) (list []client.Schedule) {
	d.t.Helper()
	d.must(nil, d.run(caller, func(ctx context.Context, call *client.Call) (err error) {
		list, err = call.Schedules(ctx)
		return err
	}, opts...))
	return list
}

// wantFired waits, and then compares the firings since the last comparison, in any order.
func (d *desk) wantFired(after time.Duration, want ...string) {
	d.t.Helper()
	time.Sleep(after)
	d.mu.Lock()
	defer d.mu.Unlock()
	slices.Sort(d.fired)
	slices.Sort(want)
	if !slices.Equal(d.fired, want) {
		d.t.Fatalf("the firings are %q, want %q", d.fired, want)
	}
	d.fired = nil
}

func (d *desk) wantError(err error, code client.Code, part string) {
	d.t.Helper()
	if client.CodeOf(err) != code || !strings.Contains(fmt.Sprint(err), part) {
		d.t.Errorf("got %v, want %s with %q", err, code, part)
	}
}
