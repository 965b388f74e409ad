//go:build integration

package handlers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/aether-gateway/gateway/client"
)

// shuffled returns words in an order that alternates between the runs of a call.
func shuffled(call *client.Call, words string) []string {
	all := strings.Fields(words)
	if call.Turn()%2 == 0 {
		slices.Reverse(all)
	}
	return all
}

// inGoroutines starts a goroutine for each name, a millisecond apart.
func inGoroutines(names []string, body func(name string) error) error {
	var all errgroup.Group
	for _, name := range names {
		all.Go(func() error { return body(name) })
		time.Sleep(time.Millisecond)
	}
	return all.Wait()
}

// confirm asks a question and writes the reply, unless the operations before it have failed.
func confirm(ctx context.Context, call *client.Call, err error) error {
	if err != nil {
		return err
	}
	reply, err := call.Ask(ctx, "Go ahead?")
	call.WriteString(reply.Text)
	return err
}

// napper sleeps for the duration in its request.
func napper(ctx context.Context, call *client.Call) error {
	d, _ := time.ParseDuration(call.Text)
	return call.Sleep(ctx, d)
}

func callAndRead(ctx context.Context, call *client.Call, to, text string) (string, error) {
	child, err := call.Call(ctx, to, text)
	if err != nil {
		return "", err
	}
	return child.Text(ctx)
}

func TestStepsInAnotherOrderCostNoReply(t *testing.T) {
	for name, work := range map[string]func(context.Context, *scene, *client.Call) error{
		"a loop over a map": func(ctx context.Context, s *scene, call *client.Call) (err error) {
			for _, name := range shuffled(call, "a b c") {
				err = errors.Join(err, s.step(ctx, call, name, 0))
			}
			return err
		},
		"a semaphore": func(ctx context.Context, s *scene, call *client.Call) error {
			slots := make(chan bool, 1)
			return inGoroutines(shuffled(call, "a b c"), func(name string) error {
				slots <- true
				defer func() { <-slots }()
				return s.step(ctx, call, name, time.Second)
			})
		},
		"sleeps without keys": func(ctx context.Context, s *scene, call *client.Call) error {
			return inGoroutines(shuffled(call, "a b c"), func(name string) error {
				return errors.Join(call.Sleep(ctx, time.Duration(name[0]-'a'+1)*time.Second), s.step(ctx, call, name, 0))
			})
		},
		"slow work outside steps": func(ctx context.Context, s *scene, call *client.Call) error {
			return inGoroutines(shuffled(call, "a b c"), func(name string) error {
				time.Sleep(time.Duration(name[0]-'a'+1) * 5 * time.Second)
				return s.step(ctx, call, name, 4*time.Second)
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			inScene(t, func(s *scene) {
				answer := s.start(func(ctx context.Context, call *client.Call) error {
					return confirm(ctx, call, confirm(ctx, call, work(ctx, s, call)))
				})
				s.want(s.reply(answer, "1", "2"), "12", "a b c")
			})
		})
	}
}

func TestQuestionsInALoopOverAMapAreAskedOnce(t *testing.T) {
	inScene(t, func(s *scene) {
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			for name, needsApproval := range map[string]bool{"a": true, "b": false, "c": true, "d": true, "e": false, "f": true, "g": true} {
				reply, err := client.Reply{Text: "yes"}, error(nil)
				if needsApproval {
					reply, err = call.Ask(ctx, name)
				}
				if reply.Text == "yes" {
					err = s.step(ctx, call, name, 0)
				}
				if err != nil {
					return err
				}
			}
			return nil
		})
		replies := map[string]string{"a": "yes", "c": "no", "d": "yes", "f": "no", "g": "yes"}
		for range len(replies) {
			_, err := answer.Text(s.ctx)
			question := questionOf(err)
			if question == nil || replies[question.Text] == "" {
				t.Fatalf("got %v; want one of the questions %v", err, replies)
			}
			s.check(answer.Reply(s.ctx, replies[question.Text]))
			delete(replies, question.Text)
		}
		_, err := answer.Text(s.ctx)
		s.check(err)
		if got := strings.Join(slices.Sorted(strings.FieldsSeq(s.done())), " "); got != "a b d e g" {
			t.Errorf("the effects are %q", got)
		}
	})
}

func TestGoroutineThatIsSlowerInAReplayCostsNoReply(t *testing.T) {
	inScene(t, func(s *scene) {
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			return inGoroutines([]string{"work", "ask"}, func(name string) error {
				if name == "ask" {
					return confirm(ctx, call, nil)
				}
				time.Sleep(time.Duration(call.Turn()-1) * 10 * time.Second)
				return s.step(ctx, call, name, 0)
			})
		})
		s.want(s.reply(answer, "yes"), "yes", "work")
	})
}

// Nothing identifies these goroutines, so a replay gives the approval to the other one.
// A strict call is run again until the order fits, and one of version 0 asks both questions again.
func TestOneApprovalNeverServesTwoGoroutines(t *testing.T) {
	for isVersionZero, replies := range map[bool][]string{false: {"yes", "no"}, true: {"yes", "no", "no", "no"}} {
		inScene(t, func(s *scene) {
			s.beginsVersionZero = isVersionZero
			answer := s.start(func(ctx context.Context, call *client.Call) error {
				return inGoroutines(shuffled(call, "a b"), func(name string) error {
					reply, err := call.Ask(ctx, "Go ahead?")
					if reply.Text == "yes" {
						return s.step(ctx, call, name, 0)
					}
					return err
				})
			})
			s.want(s.reply(answer, replies...), "", "b")
		})
	}
}

func TestRaceOverAChannelKeepsItsWinner(t *testing.T) {
	inScene(t, func(s *scene) {
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			ended := make(chan string, 2)
			err := inGoroutines([]string{"2s", "1s"}, func(name string) error {
				defer func() { ended <- name }()
				takes, _ := time.ParseDuration(name)
				return s.step(ctx, call, name, takes)
			})
			return confirm(ctx, call, errors.Join(err, s.step(ctx, call, "book-"+<-ended, 0)))
		})
		s.want(s.reply(answer, "yes"), "yes", "1s 2s book-1s")
	})
}

func TestDeadlineThatHasPassedStaysPassed(t *testing.T) {
	inScene(t, func(s *scene) {
		nap := s.serve("nap", napper)
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			limited, cancel := context.WithTimeout(ctx, 5*time.Second)
			defer cancel()
			action := "ship"
			if _, err := callAndRead(limited, call, nap, "6s"); errors.Is(err, context.DeadlineExceeded) {
				action = "refund"
			}
			return confirm(ctx, call, s.step(ctx, call, action, 2*time.Second))
		})
		s.want(s.reply(answer, "yes"), "yes", "refund")
	})
}

// Another call wants the parent's only slot, and then holds it until both children have ended.
func TestRequestForTheSlotChangesNoWinner(t *testing.T) {
	type race func(ctx context.Context, call *client.Call, nap string) string
	overChannel := func(limit time.Duration) race {
		return func(ctx context.Context, call *client.Call, nap string) string {
			ended := make(chan string, 2)
			for _, takes := range []string{"30s", "20s"} {
				go func() {
					callAndRead(ctx, call, nap, takes)
					ended <- takes
				}()
				time.Sleep(100 * time.Millisecond)
			}
			select {
			case winner := <-ended:
				return winner
			case <-time.After(limit):
				return "nobody"
			}
		}
	}
	withFirst := func(ctx context.Context, call *client.Call, nap string) string {
		winner, _, _ := client.First(ctx, call, client.Branches[string]{
			"0m30s": func(ctx context.Context) (string, error) { return callAndRead(ctx, call, nap, "30s") },
			"20s":   func(ctx context.Context) (string, error) { return callAndRead(ctx, call, nap, "20s") },
			"1m":    func(ctx context.Context) (string, error) { return "", call.Sleep(ctx, 25*time.Second) },
		})
		return winner
	}
	for name, c := range map[string]struct {
		race    race
		effects string
	}{
		"a channel": {overChannel(time.Minute), "20s other"},
		"a timer":   {overChannel(15 * time.Second), "nobody other"},
		"First":     {withFirst, "other 20s"},
	} {
		t.Run(name, func(t *testing.T) {
			inScene(t, func(s *scene) {
				nap := s.serve("nap", napper)
				parent := s.serve("agent", func(ctx context.Context, call *client.Call) error {
					if call.Text != "" {
						return s.step(ctx, call, call.Text, 30*time.Second)
					}
					return s.step(ctx, call, c.race(ctx, call, nap), 0)
				}, client.ServeConcurrency(1))
				racing := s.call(parent, "")
				time.Sleep(time.Second)
				_, err := s.call(parent, "other").Text(s.ctx)
				s.check(err)
				s.want(racing, "", c.effects)
			})
		})
	}
}

func TestNewAttemptRepeatsTheFailureOfAGoroutineUnlessItWasHandled(t *testing.T) {
	for name, c := range map[string]struct {
		cancels, compensates, isVersionZero bool
		effects                             string
	}{
		"the others go on in version 0": {isVersionZero: true, effects: "a b charge"},
		"the others are cancelled":      {cancels: true, effects: "charge a b"},
		"it has compensated":            {compensates: true, effects: "undo a b"},
	} {
		t.Run(name, func(t *testing.T) {
			inScene(t, func(s *scene) {
				s.beginsVersionZero = c.isVersionZero
				answer := s.startWithTwoAttempts(func(ctx context.Context, call *client.Call) error {
					all := &errgroup.Group{}
					if c.cancels {
						all, ctx = errgroup.WithContext(ctx)
					}
					all.Go(func() error { return errors.Join(s.step(ctx, call, "a", time.Second), s.step(ctx, call, "b", 0)) })
					all.Go(func() error {
						_, err := client.RunStep(ctx, call, "charge", func(context.Context, *client.Call) (bool, error) {
							if call.Attempt == 1 {
								return false, errFlaky
							}
							s.note("charge")
							return true, nil
						})
						if err != nil && c.compensates {
							s.step(ctx, call, "undo", 0)
						}
						return err
					})
					return all.Wait()
				})
				if c.compensates {
					s.wantFailure(answer, "flaky; the step was not run again", c.effects)
				} else {
					s.want(answer, "", c.effects)
				}
			})
		})
	}
}

func TestGoroutinesSleepTogether(t *testing.T) {
	inScene(t, func(s *scene) {
		began := time.Now()
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			var all sync.WaitGroup
			for range 8 {
				all.Go(func() { call.Sleep(ctx, 3*time.Second) })
			}
			all.Wait()
			s.note(fmt.Sprint(call.Released()))
			return nil
		})
		s.want(answer, "", "true false")
		if took := time.Since(began); took < 3*time.Second || took > 5*time.Second {
			t.Errorf("eight sleeps of 3 s took %v", took)
		}
	})
}
