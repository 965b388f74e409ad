//go:build integration

package handlers

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/versionzero"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// scene is one gateway with the user Ann.
type scene struct {
	*world.World
	t   *testing.T
	ctx context.Context
	ann *client.Client
	// beginsVersionZero makes the next workers begin calls as a handler of 1.0.0 without ServeStrict did.
	beginsVersionZero bool

	mu      sync.Mutex
	effects []string
}

func inScene(t *testing.T, test func(*scene)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
		defer cancel()
		showErrors := map[string]string{"tasks.hide_errors": "false"} // as on the gateway of onProcess
		s := &scene{World: world.New(t, world.Options{Settings: showErrors, Logger: slog.New(slog.DiscardHandler)}), t: t, ctx: ctx}
		s.ann = s.Host("ann").MustConnect(client.Options{Identity: client.User("ann", "1")})
		test(s)
	})
}

// inVersionZero is inScene for a rule that only the MCP connector and the open calls of older SDKs have.
func inVersionZero(t *testing.T, test func(*scene)) {
	t.Helper()
	inScene(t, func(s *scene) {
		s.beginsVersionZero = true
		test(s)
	})
}

// serving returns the context of a worker's Serve.
func (s *scene) serving(h *world.Host) context.Context {
	if s.beginsVersionZero {
		return versionzero.With(h.Context())
	}
	return h.Context()
}

// onProcess is inScene in real time, on the gateway dev of a program.
func onProcess(t *testing.T, program string, test func(*scene)) {
	t.Helper()
	t.Run("process", func(t *testing.T) {
		dir, s := t.TempDir(), &scene{t: t, ctx: t.Context()}
		g := testservices.StartGateway(t, testservices.Command(dir, []string{"AETHER_OPS_ADDR=off"}, program, "dev", "--data-dir", dir))
		keys, err := auth.LoadKeyFiles(filepath.Join(dir, "aether-dev.hs256"))
		s.check(err)
		s.World = world.External(t, g.GRPC, keys.First())
		test(s)
	})
}

func agent(name string) client.Identity { return client.Agent(world.Workspace, name, "1") }

// serve starts an agent with a resumable handler, and returns its address.
func (s *scene) serve(name string, handler client.CallHandler, options ...client.ServeOption) string {
	h := s.Host(name)
	c := h.MustConnect(client.Options{Identity: agent(name)})
	go c.Serve(s.serving(h), handler, append(options, client.ServeResumable())...)
	return agent(name).String()
}

func (s *scene) call(to, text string) *client.Answer {
	s.t.Helper()
	answer, err := s.ann.Call(s.ctx, to, text)
	s.check(err)
	return answer
}

func (s *scene) start(handler client.CallHandler, options ...client.ServeOption) *client.Answer {
	s.t.Helper()
	return s.call(s.serve("agent", handler, options...), "")
}

// startWithTwoAttempts is start for a caller who permits a second attempt.
func (s *scene) startWithTwoAttempts(handler client.CallHandler) *client.Answer {
	s.t.Helper()
	answer, err := s.ann.Call(s.ctx, s.serve("agent", handler), "", client.WithCallAttempts(2))
	s.check(err)
	return answer
}

func questionOf(err error) *client.Question {
	if e, ok := errors.AsType[*client.Error](err); ok {
		return e.Question
	}
	return nil
}

// reply expects one question for each reply.
func (s *scene) reply(answer *client.Answer, replies ...string) *client.Answer {
	s.t.Helper()
	for _, reply := range replies {
		text, err := answer.Text(s.ctx)
		if questionOf(err) == nil {
			s.t.Fatalf("got %q, %v; want a question", text, err)
		}
		s.check(answer.Reply(s.ctx, reply))
	}
	return answer
}

// want expects the end of a call, and compares its text and the side effects.
func (s *scene) want(answer *client.Answer, text, effects string) {
	s.t.Helper()
	got, err := answer.Text(s.ctx)
	if got != text || err != nil || s.done() != effects {
		s.t.Fatalf("got %q, %v and the effects %q; want %q and %q", got, err, s.done(), text, effects)
	}
}

func (s *scene) wantFailure(answer *client.Answer, reason, effects string) {
	s.t.Helper()
	_, err := answer.Text(s.ctx)
	if client.CodeOf(err) != client.CodeCallFailed || !strings.Contains(fmt.Sprint(err), reason) || s.done() != effects {
		s.t.Fatalf("got %v and the effects %q; want a failure with %q and %q", err, s.done(), reason, effects)
	}
}

func (s *scene) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *scene) note(effect string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.effects = append(s.effects, effect)
}

func (s *scene) done() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Join(s.effects, " ")
}

// step runs a step that takes some time, and then has its name as its side effect.
func (s *scene) step(ctx context.Context, call *client.Call, name string, takes time.Duration) error {
	_, err := client.RunStep(ctx, call, name, func(ctx context.Context, _ *client.Call) (bool, error) {
		if !delay.Sleep(ctx, max(takes, time.Millisecond)) {
			return false, ctx.Err()
		}
		s.note(name)
		return true, nil
	})
	return err
}
