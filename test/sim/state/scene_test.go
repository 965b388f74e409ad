//go:build integration

package state

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/grpc"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	ann = "ag::" + world.Workspace + "::account::ann"
	// settled is the time in which an undisturbed agent finishes a few messages. It is less than a quiet spell.
	settled = 500 * time.Millisecond
)

type none = struct{}

// list collects values from other goroutines.
type list[T any] struct {
	mu    sync.Mutex
	items []T
}

func (l *list[T]) add(item T) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.items = append(l.items, item)
}

func (l *list[T]) all() []T {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.items)
}

// logLines is the output of a logger.
type logLines struct{ list[string] }

func (l *logLines) Write(line []byte) (int, error) {
	l.add(string(line))
	return len(line), nil
}

func (l *logLines) count(text string) int { return strings.Count(strings.Join(l.all(), ""), text) }

// scene is a deployment with a sender, who also receives what the agents send.
type scene struct {
	*world.World
	t        *testing.T
	sender   *client.Client
	received list[*client.Message] // with any duplicates
	log      logLines              // of the agents
}

func inScene(t *testing.T, o world.Options, test func(*scene)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &scene{World: world.New(t, o), t: t}
		time.Sleep(2 * time.Second) // the gateways get to know each other
		s.sender = s.Host("sender").MustConnect(client.Options{
			Identity: client.Agent(world.Workspace, "sender", "1"), DedupeWindow: -1, WaitForLog: true,
			Handler: func(_ context.Context, m *client.Message) error {
				s.received.add(m)
				return nil
			},
		})
		test(s)
	})
}

func (s *scene) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// want compares the printed forms.
func (s *scene) want(what string, got, want any) {
	s.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		s.t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

// process is one run of an agent.
type process struct {
	*client.Client
	host *world.Host
}

// options returns those of an agent whose address may still be held by a crashed process.
func (s *scene) options(address string, a *agent.Agent, changes ...func(*client.Options)) client.Options {
	at := agent.ParseAddress(address)
	o := client.Options{
		Identity: client.Agent(at.Workspace, at.Implementation, at.Specifier), WaitForIdentity: 2 * time.Minute,
		Logger: slog.New(slog.NewTextHandler(&s.log, &slog.HandlerOptions{Level: slog.LevelWarn})),
	}
	a.Configure(&o)
	for _, change := range changes {
		change(&o)
	}
	return o
}

func (s *scene) start(a *agent.Agent, changes ...func(*client.Options)) process {
	s.t.Helper()
	h := s.Host("ann")
	return process{h.MustConnect(s.options(ann, a, changes...)), h}
}

func (s *scene) send(subject string, value any, opts ...client.SendOption) {
	s.t.Helper()
	_, err := agent.Send(s.t.Context(), s.sender, ann, subject, value, opts...)
	s.check(err)
}

// request returns the reply as JSON, or the error's text.
func (s *scene) request(subject string, value any) string {
	ctx, cancel := context.WithTimeout(s.t.Context(), 2*time.Minute)
	defer cancel()
	reply, err := agent.Request[json.RawMessage](ctx, s.sender, ann, subject, value)
	if err != nil {
		return err.Error()
	}
	return string(reply)
}

func (s *scene) wantText(what, got, part string) {
	s.t.Helper()
	if !strings.Contains(got, part) {
		s.t.Errorf("%s: got %q, want it to contain %q", what, got, part)
	}
}

// from returns the subjects and payloads that the sender has received from an agent.
func (s *scene) from(address string) (texts []string) {
	for _, m := range s.received.all() {
		if m.Source == address {
			texts = append(texts, strings.TrimSpace(m.Subject+" "+string(m.Payload)))
		}
	}
	return texts
}

func (s *scene) deadLetters() []*adminv1.DeadLetter {
	s.t.Helper()
	found, err := s.Operator(s.Gateways[0]).ListDeadLetters(s.t.Context(), &adminv1.ListDeadLettersRequest{})
	s.check(err)
	return found.GetDeadLetters()
}

// timerTasks returns an agent's timer tasks of one status, newest first.
func (s *scene) timerTasks(p process, status client.TaskStatus) []*client.TaskInfo {
	s.t.Helper()
	tasks, _, err := p.Tasks(s.t.Context(), client.TaskFilter{Type: "aether.timer", Statuses: []client.TaskStatus{status}})
	s.check(err)
	return tasks
}

const stateKey = "aether.state"

func exclusiveKeys(c *client.Client) *client.Keys {
	return c.Keys(client.KeySpace{Scope: client.ScopeExclusive})
}

func (s *scene) storedRecord(p process) string {
	s.t.Helper()
	stored, err := exclusiveKeys(p.Client).Get(s.t.Context(), stateKey)
	s.check(err)
	return string(stored)
}

// withTap shows each frame that the client writes to a function, and loses those for which it returns false.
func withTap(passes func(*aetherv1.UpstreamMessage) bool) func(*client.Options) {
	intercept := func(ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn, method string, open grpc.Streamer, opts ...grpc.CallOption) (grpc.ClientStream, error) {
		stream, err := open(ctx, desc, conn, method, opts...)
		return tappedStream{stream, passes}, err
	}
	return func(o *client.Options) { o.DialOptions = append(o.DialOptions, grpc.WithStreamInterceptor(intercept)) }
}

type tappedStream struct {
	grpc.ClientStream
	passes func(*aetherv1.UpstreamMessage) bool
}

func (s tappedStream) SendMsg(message any) error {
	frame, ok := message.(*aetherv1.UpstreamMessage)
	if !ok {
		return io.ErrUnexpectedEOF
	}
	frames := frame.GetBatch()
	if len(frames) == 0 {
		frames = []*aetherv1.UpstreamMessage{frame}
	}
	for _, f := range frames {
		if !s.passes(f) {
			continue
		}
		if err := s.ClientStream.SendMsg(f); err != nil {
			return err
		}
	}
	return nil
}

var losingAcks = withTap(func(f *aetherv1.UpstreamMessage) bool { return f.GetAck() == nil })

func isWrite(f *aetherv1.UpstreamMessage) bool {
	return f.GetKvOp() != nil && f.GetKvOp().GetOp() != aetherv1.KVOperation_OP_TYPE_GET
}
