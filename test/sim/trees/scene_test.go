//go:build integration

package trees

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// scene has the user Ann on the first of two gateways. Workers connect to the second.
type scene struct {
	*world.World
	t   *testing.T
	ctx context.Context
	ann *client.Client
}

func inScene(t *testing.T, test func(*scene)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
		defer cancel()
		s := &scene{World: world.New(t, world.Options{Gateways: 2}), t: t, ctx: ctx}
		s.ann = s.user("ann")
		test(s)
	})
}

func (s *scene) user(id string) *client.Client {
	return s.Host(id).MustConnect(client.Options{Identity: client.User(id, "1")}, s.Gateways[0])
}

func pool(name string) string { return "tb::" + world.Workspace + "::" + name }

// serve starts the only replica of a pool, with a resumable handler.
func (s *scene) serve(name string, handler client.CallHandler) {
	s.serveWith(name, handler, client.ServeResumable())
}

func (s *scene) serveWith(name string, handler client.CallHandler, options ...client.ServeOption) {
	h := s.Host(name)
	c := h.MustConnect(client.Options{Identity: client.Agent(world.Workspace, name, "1")}, s.Gateways[1])
	go func() { _ = c.Serve(h.Context(), handler, options...) }()
	time.Sleep(time.Second)
}

func (s *scene) call(name string, options ...client.CallOption) *client.Answer {
	s.t.Helper()
	answer, err := s.ann.Call(s.ctx, pool(name), "", options...)
	s.check(err)
	return answer
}

func (s *scene) attach(id string, options ...client.AttachOption) *client.Answer {
	s.t.Helper()
	answer, err := s.ann.Attach(s.ctx, id, options...)
	s.check(err)
	return answer
}

// question reads an answer up to its question.
func (s *scene) question(answer *client.Answer) *client.Question {
	s.t.Helper()
	text, err := answer.Text(s.ctx)
	asked, ok := errors.AsType[*client.Error](err)
	if !ok || asked.Question == nil {
		s.t.Fatalf("got %q, %v; want a question", text, err)
	}
	return asked.Question
}

func (s *scene) wantText(answer *client.Answer, want string) {
	s.t.Helper()
	got, err := answer.Text(s.ctx)
	if got != want || err != nil {
		s.t.Fatalf("got %q, %v; want %q", got, err, want)
	}
}

func (s *scene) wantCode(err error, want client.Code) {
	s.t.Helper()
	if client.CodeOf(err) != want {
		s.t.Fatalf("got %v, want %s", err, want)
	}
}

func (s *scene) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// relayTo returns a handler whose answer is that of one child.
func relayTo(name string) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		_, err := call.Relay(ctx, pool(name), "")
		return err
	}
}

// say writes a text, unless the operation before it has failed.
func say(call *client.Call, text string, err error) error {
	if err == nil {
		_, err = call.WriteString(text)
	}
	return err
}
