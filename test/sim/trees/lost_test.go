//go:build integration

package trees

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// failOver restores the database. If the gateways restart, they remember nothing of the lost writes.
func (s *scene) failOver(restore func(), restart bool) {
	if !restart {
		restore()
		return
	}
	for _, g := range s.Gateways {
		g.Kill()
	}
	restore()
	for _, g := range s.Gateways {
		g.Start()
	}
}

// slowStep writes a text in a step, which then takes some time.
func slowStep(ctx context.Context, call *client.Call, name, text string, d time.Duration) error {
	_, err := client.RunStep(ctx, call, name, func(ctx context.Context, call *client.Call) (bool, error) {
		err := say(call, text, nil)
		world.Sleep(ctx, d)
		return true, cmp.Or(err, ctx.Err())
	})
	return err
}

func TestReplyToALostQuestionAnswersNoOther(t *testing.T) {
	for _, target := range []string{"pay", "front"} {
		for _, restart := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, restart %t", target, restart), func(t *testing.T) {
				inScene(t, func(s *scene) { replyToLostQuestion(s, target, restart) })
			})
		}
	}
}

func replyToLostQuestion(s *scene, target string, restart bool) {
	var price atomic.Int64
	price.Store(10)
	answer := s.call(target)
	restore := s.Database.Backup()
	s.serve("front", relayTo("pay"))
	s.serve("pay", func(ctx context.Context, call *client.Call) error {
		amount, err := client.RunStep(ctx, call, "quote", func(context.Context, *client.Call) (int64, error) { return price.Load(), nil })
		if err != nil {
			return err
		}
		reply, err := call.Ask(ctx, fmt.Sprintf("Pay %d?", amount))
		return say(call, fmt.Sprint(reply.Text, " to ", amount), err)
	})
	lost := s.question(answer)
	price.Store(9000)
	s.failOver(restore, restart)
	time.Sleep(15 * time.Second)

	if open := s.question(s.attach(answer.ID)); restart && open.ID != lost.ID {
		s.t.Fatalf("the questions have the ids %d and %d, so the test does not need the token", lost.ID, open.ID)
	}
	s.wantCode(lost.Reply(s.ctx, "yes"), client.CodeStaleQuestion)
	s.wantCode(answer.Reply(s.ctx, "yes"), client.CodeStaleQuestion)
	s.wantCode(answer.ReplyTo(s.ctx, lost.ID, "yes"), client.CodeStaleQuestion)
	s.wantCode(s.attach(answer.ID, client.AtQuestion(lost.ID, lost.Token)).Reply(s.ctx, "yes"), client.CodeStaleQuestion)
	if got := s.question(answer).Text; got != "Pay 9000?" {
		s.t.Fatalf("the reader of the lost question got %q next", got)
	}
	s.check(answer.Reply(s.ctx, "no"))
	s.wantText(answer, "no to 9000")
}

// The worker takes the restored assignment for a duplicate of the turn that it runs. The gateway then
// rejects that turn's output, because the claim is lost.
func TestCallToAnAgentContinuesAfterItsClaimIsLost(t *testing.T) {
	inScene(t, func(s *scene) {
		h := s.Host("solo")
		c := h.MustConnect(client.Options{Identity: client.Agent(world.Workspace, "solo", "1")}, s.Gateways[1])
		go func() {
			_ = c.Serve(h.Context(), func(ctx context.Context, call *client.Call) error {
				world.Sleep(ctx, 2*time.Second)
				err := say(call, "done", nil)
				world.Sleep(h.Context(), 10*time.Second)
				return err
			})
		}()
		time.Sleep(time.Second)
		h.Stall(true)
		answer, err := s.ann.Call(s.ctx, c.Address(), "")
		s.check(err)
		time.Sleep(time.Second)
		restore := s.Database.Backup()
		h.Stall(false)
		time.Sleep(time.Second)
		s.failOver(func() {
			time.Sleep(3 * time.Second) // the handler writes meanwhile
			restore()
		}, true)
		s.wantText(s.attach(answer.ID), "done")
	})
}

// inRounds returns a handler that runs the rounds "0" to "3".
func inRounds(round func(ctx context.Context, call *client.Call, n string) error) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		for n := range 4 {
			if err := round(ctx, call, fmt.Sprint(n)); err != nil {
				return err
			}
		}
		return nil
	}
}

const roundTime = 2 * time.Second

// countingHandlers take roundTime for each character of their answer "0123".
var countingHandlers = map[string]client.CallHandler{
	"steps": inRounds(func(ctx context.Context, call *client.Call, n string) error {
		return slowStep(ctx, call, n, n, roundTime)
	}),
	"text": inRounds(func(ctx context.Context, call *client.Call, n string) error {
		defer world.Sleep(ctx, roundTime)
		return say(call, n, nil)
	}),
	"stream": inRounds(func(ctx context.Context, call *client.Call, n string) error {
		_, err := client.RunStep(ctx, call, n, func(ctx context.Context, call *client.Call) (bool, error) {
			world.Sleep(ctx, roundTime/2)
			defer world.Sleep(ctx, roundTime/2)
			return true, say(call, n, nil)
		})
		return err
	}),
	"sleeps": inRounds(func(ctx context.Context, call *client.Call, n string) error {
		return say(call, n, call.Sleep(ctx, roundTime))
	}),
	"children": inRounds(func(ctx context.Context, call *client.Call, n string) error {
		child, err := call.Call(ctx, pool("echo"), n)
		if err != nil {
			return err
		}
		text, err := child.Text(ctx)
		return say(call, text, err)
	}),
	"relay": relayTo("steps"),
}

func TestResumableCallsContinueAfterLostCommits(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct{ from, lost time.Duration }{{500 * ms, 3000 * ms}, {2500 * ms, 1200 * ms}, {4700 * ms, 3000 * ms}, {6500 * ms, 3000 * ms}} {
		for _, restart := range []bool{false, true} {
			t.Run(fmt.Sprintf("%v from %v, restart %t", c.lost, c.from, restart), func(t *testing.T) {
				inScene(t, func(s *scene) { countAcrossFailover(s, c.from, c.lost, restart) })
			})
		}
	}
}

func countAcrossFailover(s *scene, from, lost time.Duration, restart bool) {
	s.serve("echo", func(ctx context.Context, call *client.Call) error {
		return slowStep(ctx, call, "echo", call.Text, roundTime)
	})
	for name, handler := range countingHandlers {
		s.serve(name, handler)
	}
	var readers sync.WaitGroup
	read := func(name string, answer *client.Answer) {
		readers.Go(func() {
			got, err := answer.Text(s.ctx)
			if got != "0123" || err != nil {
				s.t.Errorf("%s: got %q, %v", name, got, err)
			}
		})
	}
	ids := map[string]string{}
	for name := range countingHandlers {
		answer := s.call(name)
		read(name, answer)
		read(name+", live", s.attach(answer.ID, client.AttachLive()))
		ids[name], ids[name+", unread"] = answer.ID, s.call(name).ID
	}
	time.Sleep(from)
	restore := s.Database.Backup()
	time.Sleep(lost)
	s.failOver(restore, restart)
	failedOver := time.Now()
	readers.Wait()
	for name, id := range ids {
		read(name+", from the start", s.attach(id))
	}
	readers.Wait()
	if took := time.Since(failedOver); !restart && took > 20*time.Second {
		s.t.Errorf("the calls ended %v after the failover", took)
	}
}

// A model says something else when its step runs again. Released SDKs drop an event unless its seq rises.
func TestReaderOfLostOutputGetsAResetWithoutAHole(t *testing.T) {
	inScene(t, func(s *scene) {
		var word atomic.Value
		word.Store("old ")
		s.serve("model", inRounds(func(ctx context.Context, call *client.Call, n string) error {
			return slowStep(ctx, call, n, fmt.Sprint(word.Load()), roundTime)
		}))
		answer := s.call("model")
		time.AfterFunc(roundTime*3/2, func() {
			restore := s.Database.Backup()
			time.Sleep(2 * roundTime)
			word.Store("new ")
			restore()
		})
		var seq uint64
		for e, err := range answer.Events(s.ctx) {
			s.check(err)
			seq++
			if e.Seq != seq {
				s.t.Fatalf("got event %d, want %d", e.Seq, seq)
			}
		}
		s.wantText(answer, "old new new new ")
	})
}

// Neither write has output, and the handler reads neither again.
func TestLostStateAndDetachedChildAreMadeAgain(t *testing.T) {
	inScene(t, func(s *scene) {
		var archived atomic.Int32
		inTheMiddle := func(write client.CallHandler) client.CallHandler {
			return func(ctx context.Context, call *client.Call) error {
				if call.Text == "read" {
					value, _, err := call.State().Get(ctx, "cart")
					return say(call, string(value), err)
				}
				world.Sleep(ctx, roundTime)
				defer world.Sleep(ctx, roundTime)
				return write(ctx, call)
			}
		}
		s.serve("cart", inTheMiddle(func(ctx context.Context, call *client.Call) error {
			return call.State().Put(ctx, "cart", []byte("a desk"))
		}))
		s.serve("order", inTheMiddle(func(ctx context.Context, call *client.Call) error {
			_, err := call.Call(ctx, pool("archive"), "", client.Detached())
			return err
		}))
		cart, order := s.call("cart", client.InConversation("chat")), s.call("order")
		time.Sleep(roundTime / 2)
		restore := s.Database.Backup()
		time.Sleep(roundTime)
		restore()
		s.wantText(cart, "")
		s.wantText(order, "")

		next, err := s.ann.Call(s.ctx, pool("cart"), "read", client.InConversation("chat"))
		s.check(err)
		s.wantText(next, "a desk")
		s.serve("archive", func(context.Context, *client.Call) error {
			archived.Add(1)
			return nil
		})
		if n := archived.Load(); n != 1 {
			s.t.Errorf("the detached child ran %d times", n)
		}
	})
}
