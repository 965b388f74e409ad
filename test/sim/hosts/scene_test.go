//go:build integration

package hosts

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	carts = "ag::" + world.Workspace + "::cart::"
	// atOnce is the limit where no timeout may be involved.
	atOnce = 500 * time.Millisecond
	idle   = 10 * time.Second
	grace  = 30 * time.Second
)

// The first use of package signal starts goroutines, which must not belong to a bubble.
func TestMain(m *testing.M) {
	first := make(chan os.Signal, 1)
	signal.Notify(first, syscall.SIGTERM)
	signal.Stop(first)
	os.Exit(m.Run())
}

// record is a list that is safe for concurrent use.
type record struct {
	mu    sync.Mutex
	items []string
}

func (r *record) add(item string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.items = append(r.items, item)
}

func (r *record) Write(line []byte) (int, error) {
	r.add(string(line))
	return len(line), nil
}

func (r *record) all() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.items)
}

func (r *record) count() int { return len(r.all()) }

func (r *record) has(n int) func() bool { return func() bool { return r.count() >= n } }

// scene is a deployment in which the implementation "cart" is hosted. boss sends to its agents, through the first gateway.
type scene struct {
	*testing.T
	w    *world.World
	boss *client.Client
}

func inScene(t *testing.T, o world.Options, test func(scene)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := scene{T: t, w: world.New(t, o)}
		time.Sleep(2*time.Second + 10*time.Millisecond) // the gateways get to know each other
		s.register(&adminv1.Implementation{Implementation: "cart", Hosted: true})
		s.boss = s.w.Host("boss").MustConnect(client.Options{Identity: client.Agent(world.Workspace, "boss", "1")}, s.w.Gateways[0])
		test(s)
	})
}

func (s scene) check(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s scene) register(entry *adminv1.Implementation) {
	s.Helper()
	_, err := s.w.Operator(s.w.Gateways[0]).RegisterImplementation(s.Context(), &adminv1.RegisterImplementationRequest{Implementation: entry})
	s.check(err)
	time.Sleep(atOnce)
}

// forAMinute bounds a wait, which would otherwise last for ever in virtual time.
func (s scene) forAMinute() context.Context {
	ctx, cancel := context.WithTimeout(s.Context(), time.Minute)
	s.Cleanup(cancel)
	return ctx
}

// send returns the id of the last message.
func (s scene) send(subject string, specifiers ...string) (id string) {
	s.Helper()
	for _, specifier := range specifiers {
		receipt, err := agent.Send(s.Context(), s.boss, carts+specifier, subject, struct{}{})
		s.check(err)
		id = receipt.MessageID
	}
	return id
}

func (s scene) createTask(specifier string) string {
	s.Helper()
	id, err := s.boss.CreateTask(s.Context(), client.TaskSpec{For: carts + specifier, Type: "work", Attempts: 1})
	s.check(err)
	return id
}

func (s scene) taskIs(id string, status client.TaskStatus) func() bool {
	return func() bool {
		task, err := s.boss.Task(s.Context(), id)
		s.check(err)
		return task.Status == status
	}
}

func (s scene) launches() []*adminv1.Task {
	s.Helper()
	list, err := s.w.Operator(s.w.Gateways[0]).ListTasks(s.Context(), &adminv1.ListTasksRequest{TaskType: "replica"})
	s.check(err)
	return list.GetTasks()
}

func (s scene) wantReason(messageID, want string) {
	s.Helper()
	found, err := s.w.Operator(s.w.Gateways[0]).FindMessage(s.Context(), &adminv1.FindMessageRequest{MessageId: messageID})
	s.check(err)
	if got := found.GetMessages()[0].GetReason(); !strings.Contains(got, want) {
		s.Errorf("the message's reason is %q, want %q", got, want)
	}
}

func (s scene) within(limit time.Duration, what string, holds func() bool) {
	s.Helper()
	s.between(0, limit, what, holds)
}

// between waits for a condition, which must come true in a span of time from now.
func (s scene) between(earliest, limit time.Duration, what string, holds func() bool) {
	s.Helper()
	began := time.Now()
	for synctest.Wait(); !holds(); synctest.Wait() {
		if time.Since(began) >= limit {
			s.Fatalf("%s: not within %v", what, limit)
		}
		time.Sleep(20 * time.Millisecond)
	}
	if took := time.Since(began); took < earliest {
		s.Fatalf("%s: after %v, want at least %v", what, took, earliest)
	}
}

func (s scene) want(what string, r *record, items ...string) {
	s.Helper()
	if got := r.all(); !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(items))) {
		s.Errorf("%s: %v, want %v", what, got, items)
	}
}

func numbered(prefix string, n int) (specifiers []string) {
	for i := range n {
		specifiers = append(specifiers, fmt.Sprint(prefix, i))
	}
	return specifiers
}

// host is a process that runs agent.Host. Its records have the specifiers of its agents, or lines of its log.
type host struct {
	process               *world.Host
	created, handled, log record
	// stop is its SIGTERM, and result has the error that Host has returned.
	stop   context.CancelFunc
	result record
	// release ends the handlers of the subject "block".
	release chan struct{}
}

// hostSetup has the options of a host. The zero value covers all carts, at the last gateway.
type hostSetup struct {
	agent.HostOptions
	gateway *world.Gateway
	claims  func(*auth.Claims)
	// before runs before each agent is created.
	before func(agent.Address)
}

func (s scene) startHost(name string, setup hostSetup) *host {
	h := &host{process: s.w.Host(name), release: make(chan struct{})}
	claims := auth.Claims{Kind: auth.KindOrchestrator, Subject: name, Workspaces: []string{auth.AllWorkspaces}, Impl: "cart", Spec: "*"}
	if setup.claims != nil {
		setup.claims(&claims)
	}
	if setup.gateway == nil {
		setup.gateway = s.w.Gateways[len(s.w.Gateways)-1]
	}
	o := setup.HostOptions
	if o.Idle == 0 {
		o.Idle = idle
	}
	o.Client.Token, o.Client.Logger = s.w.Token(claims), slog.New(slog.NewTextHandler(&h.log, &slog.HandlerOptions{Level: slog.LevelDebug}))
	o.Client = h.process.Options(o.Client, setup.gateway)
	var ctx context.Context
	ctx, h.stop = context.WithCancel(h.process.Context())
	go func() {
		h.result.add(fmt.Sprint(agent.Host(ctx, claims.Impl, o, func(self agent.Address) *agent.Agent {
			h.created.add(self.Specifier)
			if setup.before != nil {
				setup.before(self)
			}
			return h.newCart(self)
		})))
	}()
	time.Sleep(atOnce)
	return h
}

// logged returns the lines of the log that contain a text.
func (h *host) logged(text string) []string {
	return slices.DeleteFunc(h.log.all(), func(line string) bool { return !strings.Contains(line, text) })
}

// online reports whether an agent has a session.
func (s scene) online(specifier string) bool {
	held, _ := s.w.Gateways[0].Core().Presence.Held(carts + specifier)
	return held
}

func (s scene) offline(specifier string) func() bool {
	return func() bool { return !s.online(specifier) }
}

func (h *host) newCart(self agent.Address) *agent.Agent {
	work := func(ctx context.Context, what string) error {
		if h.process.Alive() {
			h.handled.add(self.Specifier)
		}
		switch what {
		case "block":
			select {
			case <-h.release:
			case <-ctx.Done():
				return ctx.Err()
			}
		case "panic":
			panic("a bug")
		case "later":
			return client.RetryAfter(fmt.Errorf("not yet"), 3*idle)
		}
		return nil
	}
	a := agent.New()
	agent.OnMessage(a, "*", func(ctx context.Context, m *client.Message, _ struct{}) error { return work(ctx, m.Subject) })
	agent.OnTask(a, "work", func(ctx context.Context, task *client.TaskRun, _ struct{}) error {
		return work(ctx, task.Metadata["do"])
	})
	agent.OnCall(a, func(ctx context.Context, call *client.Call) error {
		fmt.Fprint(call, self.Kind, " ", self.Workspace, " ", self.Specifier)
		return work(ctx, call.Text)
	})
	agent.OnHTTP(a, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		work(r.Context(), r.URL.Path[1:])
		fmt.Fprint(w, self.Specifier)
	}))
	return a
}
