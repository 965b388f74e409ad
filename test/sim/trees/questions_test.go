//go:build integration

package trees

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// askBriefly answers with the reply to its question, or with "-" if none comes in 8 s.
func askBriefly(ctx context.Context, call *client.Call) error {
	reply, err := call.Ask(ctx, "Go ahead?", client.AskTimeout(8*time.Second))
	if client.CodeOf(err) == client.CodeQuestionExpired {
		return say(call, "-", nil)
	}
	return say(call, reply.Text, err)
}

func TestTimeOfAQuestionStartsWhenItCanBeSeen(t *testing.T) {
	for _, child := range []string{"asker", "middle"} {
		t.Run(child, func(t *testing.T) {
			inScene(t, func(s *scene) {
				s.serve("asker", askBriefly)
				s.serve("middle", relayTo("asker"))
				s.serve("front", gather(child, 3))
				answer := s.call("front")
				for range 3 {
					question := s.question(answer)
					time.Sleep(5 * time.Second)
					s.check(question.Reply(s.ctx, "y"))
				}
				s.wantText(answer, "yyy")

				ignored := s.call("front")
				time.Sleep(3 * 10 * time.Second)
				s.wantText(ignored, "---")
			})
		})
	}
}

func (s *scene) wantListed(ctx context.Context, c *client.Client, want int) (questions []*client.Question) {
	s.t.Helper()
	time.Sleep(time.Second)
	for question, err := range c.Questions(ctx, "") {
		s.check(err)
		questions = append(questions, question)
	}
	if len(questions) != want {
		s.t.Fatalf("%d questions are listed, want %d", len(questions), want)
	}
	return questions
}

func TestRootCallerAnswersADetachedChild(t *testing.T) {
	for name, c := range map[string]struct {
		child string
		reads bool
	}{"it asks": {"asker", false}, "its child asks": {"middle", false}, "its parent reads it": {"middle", true}} {
		t.Run(name, func(t *testing.T) {
			inScene(t, func(s *scene) {
				replies := make(chan string, 2)
				s.serve("asker", func(ctx context.Context, call *client.Call) error {
					reply, err := call.Ask(ctx, "Archive it?")
					if err == nil {
						replies <- reply.Text
					}
					return err
				})
				s.serve("middle", relayTo("asker"))
				s.serve("front", func(ctx context.Context, call *client.Call) error {
					child, err := call.Call(ctx, pool(c.child), "", client.Detached())
					if err == nil && c.reads {
						_, err = child.Text(ctx)
					}
					return err
				})
				backend := s.Host("web").MustConnect(client.Options{Identity: client.Service("web", "1")}, s.Gateways[0])
				for _, caller := range []struct {
					*client.Client
					ctx context.Context
				}{{s.ann, s.ctx}, {backend, client.WithEndUser(s.ctx, "eve")}} {
					_, err := caller.Call(caller.ctx, pool("front"), "")
					s.check(err)
					question := s.wantListed(caller.ctx, caller.Client, 1)[0]
					s.wantListed(client.WithEndUser(s.ctx, "bob"), backend, 0)
					if !c.reads {
						_, err := caller.Attach(caller.ctx, question.CallID)
						s.wantCode(err, client.CodeNotFound)
					}
					s.check(question.Reply(s.ctx, "yes"))
					s.wantListed(caller.ctx, caller.Client, 0)
					if len(replies) != 1 || <-replies != "yes" {
						s.t.Fatal("the child did not get the reply once")
					}
				}
			})
		})
	}
}
