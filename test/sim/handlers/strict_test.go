//go:build integration

package handlers

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// release is one process of the agent. Its log may be read once it is closed.
type release struct {
	*client.Client
	host *world.Host
	log  strings.Builder
}

// deploy replaces a release, which may be nil.
func (s *scene) deploy(old *release, handler client.CallHandler, options ...client.ServeOption) *release {
	if old != nil {
		s.check(old.Close(s.ctx))
	}
	r := &release{host: s.Host("agent")}
	r.Client = r.host.MustConnect(client.Options{Identity: agent("agent"), WaitForIdentity: time.Minute, Logger: slog.New(slog.NewTextHandler(&r.log, nil))})
	options = append([]client.ServeOption{client.ServeResumable()}, options...)
	go r.Serve(s.serving(r.host), handler, options...)
	return r
}

// replyAfterDeploy lets one release ask, and gives the reply to the next.
func (s *scene) replyAfterDeploy(old *release, changed client.CallHandler, options ...client.ServeOption) (*client.Answer, *release) {
	s.t.Helper()
	answer := s.call(agent("agent").String(), "")
	if _, err := answer.Text(s.ctx); questionOf(err) == nil {
		s.t.Fatalf("got %v, want a question", err)
	}
	next := s.deploy(old, changed, options...)
	s.check(answer.Reply(s.ctx, "yes"))
	return answer, next
}

// wantHeld expects a hold before any output.
func (s *scene) wantHeld(answer *client.Answer) {
	s.t.Helper()
	for e, err := range answer.Events(s.ctx) {
		if err != nil || e.Text != "" || e.Kind == client.EventReset && e.Attempt == 1 {
			s.t.Fatalf("got %+v, %v before the hold", e, err)
		}
		if e.Held {
			break
		}
	}
	task, err := answer.Task(s.ctx)
	if err != nil || !task.Held || !strings.Contains(answer.QueueReason(), "waits for a fix") {
		s.t.Fatalf("got %+v, %v and the reason %q; want a held call", task, err, answer.QueueReason())
	}
}

// script returns a handler that ignores all errors. It runs a step for each word, but asks at a "?".
func (s *scene) script(words string) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		for word := range strings.FieldsSeq(words) {
			if word == "?" {
				_, _ = call.Ask(ctx, "Ship?", client.AskKey("ship"))
			} else {
				fmt.Fprint(call, word, " ")
				_ = s.step(ctx, call, word, 0)
			}
		}
		return nil
	}
}

func TestAHoldLeavesNoTrace(t *testing.T) {
	for cause, changed := range map[string]func(context.Context, *scene, *client.Call) error{
		`needs the step \"pay\"`: func(ctx context.Context, s *scene, call *client.Call) error { return s.script("pay ? ship")(ctx, call) },
		"and returns":            func(ctx context.Context, s *scene, call *client.Call) error { return s.script("charge")(ctx, call) },
		"and fails":              func(context.Context, *scene, *client.Call) error { panic("a typo") },
		`needs the step \"refund\"`: func(ctx context.Context, s *scene, call *client.Call) error {
			defer s.step(ctx, call, "refund", 0)
			return cmp.Or(s.script("charge")(ctx, call), errTypo)
		},
		"the replay fails": func(ctx context.Context, _ *scene, call *client.Call) error {
			_, err := client.All(ctx, call, client.Branches[int]{"a": func(context.Context) (int, error) { panic("a typo") }})
			return err
		},
		"is no int": func(ctx context.Context, s *scene, call *client.Call) error {
			_, _ = client.RunStep(ctx, call, "charge", func(context.Context, *client.Call) (int, error) { return 1, nil })
			return s.script("? refund")(ctx, call)
		},
		"needs a change of the state": func(ctx context.Context, _ *scene, call *client.Call) error {
			for ctx.Err() == nil {
				limited, cancel := context.WithTimeout(ctx, time.Second)
				_ = call.State().Put(limited, "key", nil)
				cancel()
			}
			return nil
		},
	} {
		t.Run(cause, func(t *testing.T) {
			inScene(t, func(s *scene) {
				old := s.script("charge ? ship")
				answer, broken := s.replyAfterDeploy(s.deploy(nil, old), func(ctx context.Context, call *client.Call) error { return changed(ctx, s, call) })
				s.wantHeld(answer)
				s.deploy(broken, old)
				s.want(answer, "charge ship ", "charge ship")
				if !strings.Contains(broken.log.String(), cause) || answer.QueueReason() != "" {
					s.t.Errorf("got the reason %q, and the log %s", answer.QueueReason(), &broken.log)
				}
			})
		})
	}
}

func TestAChosenFailureIsNotHeld(t *testing.T) {
	inScene(t, func(s *scene) {
		answer, _ := s.replyAfterDeploy(s.deploy(nil, s.script("charge ?")), func(_ context.Context, call *client.Call) error { return call.Fail("closed") })
		s.wantFailure(answer, "closed", "charge")
	})
}

func TestACallKeepsItsVersion(t *testing.T) {
	for _, c := range []struct {
		first, second int
		want          string
	}{{0, 2, "0"}, {1, 0, "1"}, {2, 3, "2"}, {2, 1, "held"}} {
		inScene(t, func(s *scene) {
			s.beginsVersionZero = c.first == 0
			old := s.deploy(nil, s.script("?"), client.ServeVersion(max(c.first, 1)))
			s.beginsVersionZero = c.second == 0
			answer, _ := s.replyAfterDeploy(old, func(ctx context.Context, call *client.Call) error {
				fmt.Fprint(call, call.Version())
				return s.script("?")(ctx, call)
			}, client.ServeVersion(max(c.second, 1)))
			if c.want == "held" {
				s.wantHeld(answer)
			} else {
				s.want(answer, c.want, "")
			}
		})
	}
}

// The call keeps its three attempts, in each of which the step has one try. Its last error is not held.
func TestACallOfVersionZeroKeepsItsAttempts(t *testing.T) {
	inVersionZero(t, func(s *scene) {
		old := s.deploy(nil, s.script("charge ?"), client.ServeAttempts(3))
		s.beginsVersionZero = false
		answer, _ := s.replyAfterDeploy(old, func(ctx context.Context, call *client.Call) error {
			_ = s.script("charge ?")(ctx, call)
			_, err := client.RunStep(ctx, call, "mail", func(context.Context, *client.Call) (bool, error) {
				s.note(fmt.Sprint("mail-", call.Attempt))
				return false, errFlaky
			})
			return err
		}, client.ServeAttempts(3), client.ServeOnError(client.HoldOnError))
		s.wantFailure(answer, "flaky", "charge mail-1 mail-2 mail-3")
	})
}

func TestARewordedQuestionIsAskedAgain(t *testing.T) {
	inScene(t, func(s *scene) {
		answer, _ := s.replyAfterDeploy(s.deploy(nil, s.script("charge ?")), func(ctx context.Context, call *client.Call) error {
			_ = s.script("charge")(ctx, call)
			reply, err := call.Ask(ctx, "Ship today?", client.AskKey("ship"))
			fmt.Fprint(call, reply.Text)
			return err
		})
		s.want(s.reply(answer, "no"), "charge no", "charge")
	})
}

func TestACallFitsAfterAQuestionWasAskedAgain(t *testing.T) {
	for _, place := range []string{"handler", "goroutine"} {
		t.Run(place, func(t *testing.T) {
			inScene(t, func(s *scene) {
				asksTwice := func(text string) client.CallHandler {
					return func(ctx context.Context, call *client.Call) error {
						converse := func() {
							fmt.Fprint(call, text)
							for _, name := range []string{"reserve", "charge"} {
								_ = s.step(ctx, call, name, 0)
								reply, _ := call.Ask(ctx, "Go?")
								fmt.Fprint(call, " ", reply.Text)
							}
						}
						var own sync.WaitGroup
						if place == "goroutine" {
							own.Go(converse)
						} else {
							converse()
						}
						own.Wait()
						return nil
					}
				}
				answer, _ := s.replyAfterDeploy(s.deploy(nil, asksTwice("Hello")), asksTwice("Other"))
				s.want(s.reply(answer, "again", "second"), "Other again second", "reserve charge")
			})
		})
	}
}

func TestAHoldOfTheSameBuildSaysToSortAMap(t *testing.T) {
	inScene(t, func(s *scene) {
		// The second release stands for a large map, whose first key no rerun meets again.
		answer, r := s.replyAfterDeploy(s.deploy(nil, s.script("a ? b")), s.script("b ? a"))
		s.wantHeld(answer)
		s.check(r.Close(s.ctx))
		if !strings.Contains(r.log.String(), "sort the keys") {
			s.t.Errorf("the log is %q", r.log.String())
		}
	})
}

func TestAStepThatACrashHasInterruptedIsRequired(t *testing.T) {
	inScene(t, func(s *scene) {
		old := s.deploy(nil, func(ctx context.Context, call *client.Call) error { return s.step(ctx, call, "charge", time.Hour) })
		answer := s.call(agent("agent").String(), "")
		time.Sleep(5 * time.Second)
		old.host.Crash()
		s.deploy(nil, s.script("pay"))
		s.wantHeld(answer)
	})
}

func TestAStrictLoopOverASmallMapIsNotHeld(t *testing.T) {
	inScene(t, func(s *scene) {
		r := s.deploy(nil, func(ctx context.Context, call *client.Call) error {
			for item := range map[string]bool{"a": true, "b": true, "c": true, "d": true} {
				_, _ = client.RunStep(ctx, call, item, func(context.Context, *client.Call) (bool, error) {
					s.note("step")
					return true, nil
				})
				_ = call.SleepWithKey(ctx, item, time.Second)
			}
			return nil
		})
		s.want(s.call(agent("agent").String(), ""), "", "step step step step")
		s.check(r.Close(s.ctx))
		if strings.Count(r.log.String(), "is held") > 1 { // one in 2,000 calls uses up its reruns
			s.t.Error(r.log.String())
		}
	})
}

func TestStrictRetriesHappenInsideTheStep(t *testing.T) {
	inScene(t, func(s *scene) {
		errs := []error{errFlaky, client.RetryAfter(errFlaky, 0), client.RetryAfter(errFlaky, 2*time.Minute), errFlaky, errTypo}
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			defer s.step(ctx, call, "unlock", 0)
			_, err := client.RunStep(ctx, call, "charge", func(_ context.Context, call *client.Call) (_ bool, err error) {
				s.note(fmt.Sprint("turn", call.Turn()))
				err, errs = errs[0], errs[1:]
				return false, err
			})
			return err
		}, client.ServeAttempts(3))
		s.wantFailure(answer, "a typo", "turn1 turn1 turn1 turn2 turn2 unlock")
		if task, err := answer.Task(s.ctx); err != nil || task.Attempt != 1 {
			s.t.Errorf("got %+v, %v; want one attempt", task, err)
		}
	})
}

func TestATimeLimitEndsTheRepeatsOfAStrictStep(t *testing.T) {
	inScene(t, func(s *scene) {
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			err := call.Timeout(ctx, "poll", 125*time.Second, func(ctx context.Context) error {
				_, err := client.RunStep(ctx, call, "poll", func(context.Context, *client.Call) (bool, error) {
					s.note("poll")
					return false, client.RetryAfter(errFlaky, 10*time.Second)
				})
				return err
			})
			fmt.Fprint(call, errors.Is(err, context.DeadlineExceeded))
			return s.script("?")(ctx, call)
		})
		s.want(s.reply(answer, "yes"), "true", strings.Repeat("poll ", 12)+"poll")
	})
}

func TestAKeyBelongsToTheStepThatHasChangedIt(t *testing.T) {
	inScene(t, func(s *scene) {
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			put := func(name string) (bool, error) {
				return client.RunStep(ctx, call, name, func(ctx context.Context, call *client.Call) (bool, error) {
					s.note(name)
					err := call.State().Put(ctx, "key", []byte(name))
					return err == nil && delay.Sleep(ctx, time.Minute), err
				})
			}
			_ = call.State().Put(ctx, "key", []byte("stored"))
			_, _ = client.All(ctx, call, client.Branches[bool]{
				"a": func(context.Context) (bool, error) { return put("owner") },
				"b": func(ctx context.Context) (bool, error) {
					_ = call.Sleep(ctx, time.Second)
					_, _, inGet := call.State().Get(ctx, "key")
					_, inStep := put("other")
					for _, err := range []error{inGet, inStep, call.State().Delete(ctx, "key")} {
						fmt.Fprint(call, strings.Contains(fmt.Sprint(err), "change the key in the handler"), " ")
					}
					for item := range call.State().Items(ctx, "") {
						fmt.Fprintf(call, "%s ", item.Value)
					}
					return true, nil
				},
			})
			value, _, err := call.State().Get(ctx, "key")
			_, _ = call.Write(value)
			return err
		}, client.ServeAttempts(3))
		s.want(answer, "true true true stored owner", "owner other")
	})
}

func TestAHeldRetryRestartsNoChild(t *testing.T) {
	inScene(t, func(s *scene) {
		to := s.serve("child", func(_ context.Context, call *client.Call) error {
			s.note("child")
			if call.Attempt == 1 {
				time.Sleep(time.Second)
				return errFlaky
			}
			return nil
		})
		parent := func(failsInAttempt int) client.CallHandler {
			return func(ctx context.Context, call *client.Call) error {
				child, err := call.Call(ctx, to, "")
				if err != nil || call.Attempt == failsInAttempt {
					return errTypo
				}
				_, err = child.Text(ctx)
				return err
			}
		}
		broken := s.deploy(nil, parent(2))
		answer, err := s.ann.Call(s.ctx, agent("agent").String(), "", client.WithCallAttempts(2))
		s.check(err)
		s.wantHeld(answer)
		time.Sleep(time.Minute)
		s.note("rollback")
		s.deploy(broken, parent(0))
		s.want(answer, "", "child rollback child")
	})
}

func TestARenamedFieldHoldsTheCall(t *testing.T) {
	type old struct{ ID, Currency string }
	inScene(t, func(s *scene) {
		answer, renamed := s.replyAfterDeploy(s.deploy(nil, returning[old]), returning[struct{ ID, Unit string }])
		s.wantHeld(answer)
		s.deploy(renamed, returning[struct{ ID, Currency, Unit string }])
		s.want(answer, "{7 EUR }", "")
	})
	inScene(t, func(s *scene) {
		answer, _ := s.replyAfterDeploy(s.deploy(nil, returning[old]), returning[struct{ ID string }])
		s.want(answer, "{7}", "")
	})
}

func returning[T any](ctx context.Context, call *client.Call) error {
	charge, _ := client.RunStep(ctx, call, "charge", func(context.Context, *client.Call) (result T, _ error) {
		err := json.Unmarshal([]byte(`{"ID":"7","Currency":"EUR"}`), &result)
		return result, err
	})
	_, err := call.Ask(ctx, "Ship?")
	if err == nil {
		fmt.Fprint(call, charge)
	}
	return err
}

func TestAnotherWorkerReplaysMoreThanAThousandSteps(t *testing.T) {
	inScene(t, func(s *scene) {
		count, runs := testtier.Size(1010, 10_000), 0
		handler := func(ctx context.Context, call *client.Call) error {
			for i := range count {
				_, _ = client.RunStep(ctx, call, fmt.Sprint(i), func(context.Context, *client.Call) (int, error) {
					runs++
					return i, nil
				})
			}
			fmt.Fprint(call, runs)
			return s.script("?")(ctx, call)
		}
		answer, _ := s.replyAfterDeploy(s.deploy(nil, handler), handler)
		s.want(answer, fmt.Sprint(count), "")
	})
}

func TestAPanicAfterAWaitHoldsTheCall(t *testing.T) {
	for want, faulty := range map[string]func(context.Context, *client.Call){
		"until a handler fits it": func(ctx context.Context, call *client.Call) {
			_, _ = client.All(ctx, call, client.Branches[int]{"a": func(context.Context) (int, error) { panic("a typo") }})
		},
		"until `gateway calls retry`": func(ctx context.Context, call *client.Call) {
			_, _ = client.RunStep(ctx, call, "ship", func(context.Context, *client.Call) (int, error) { panic("a typo") })
		},
	} {
		inScene(t, func(s *scene) {
			answer, next := s.replyAfterDeploy(s.deploy(nil, s.script("?")), func(ctx context.Context, call *client.Call) error {
				_ = s.script("?")(ctx, call)
				faulty(ctx, call)
				return nil
			}, client.ServeOnError(client.HoldOnError))
			s.wantHeld(answer)
			s.check(next.Close(s.ctx))
			if log := next.log.String(); !strings.Contains(log, want) || !strings.Contains(log, "; panic: a typo") {
				s.t.Errorf("the call is not held %s, or without the cause:\n%s", want, log)
			}
		})
	}
}
