//go:build integration

package handlers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/task/journal"
)

// crashAfter begins a call, and lets another worker continue it ten seconds after the first has crashed.
func (s *scene) crashAfter(d time.Duration, handler client.CallHandler) *client.Answer {
	host, _ := s.firstWorker(handler)
	answer := s.call(agent("agent").String(), "")
	time.Sleep(d)
	host.Crash()
	time.Sleep(10 * time.Second)
	s.serve("agent", handler)
	return answer
}

func TestCrashKeepsTheTriesAndTheBackoffOfAStep(t *testing.T) {
	inVersionZero(t, func(s *scene) {
		began := time.Now()
		answer := s.crashAfter(time.Second, func(ctx context.Context, call *client.Call) error {
			_, err := client.RunStepWith(ctx, call, client.StepOptions{Name: "card", Attempts: 2}, func(context.Context, *client.Call) (bool, error) {
				s.note(fmt.Sprint("minute-", int(time.Since(began).Minutes()+0.1)))
				return false, client.RetryAfter(errFlaky, time.Minute)
			})
			if err != nil {
				return s.step(ctx, call, "wallet", 0)
			}
			return nil
		})
		s.want(answer, "", "minute-0 minute-1 wallet")
	})
}

func TestNoStepStartsAfterItHasLostToASleep(t *testing.T) {
	inScene(t, func(s *scene) {
		answer := s.crashAfter(time.Second, func(ctx context.Context, call *client.Call) error {
			winner, _, err := client.First(ctx, call, client.Branches[bool]{
				"charge": func(ctx context.Context) (bool, error) {
					return client.RunStep(ctx, call, "charge", func(ctx context.Context, _ *client.Call) (bool, error) {
						s.note("start")
						<-ctx.Done()
						return false, ctx.Err()
					})
				},
				"expiry": func(ctx context.Context) (bool, error) {
					defer time.Sleep(20 * time.Millisecond)
					return false, call.Sleep(ctx, 5*time.Second)
				},
			})
			call.WriteString(winner)
			return err
		})
		s.want(answer, "expiry", "start")
	})
}

// The crash loses the END of "charge", on which the first run has acted.
func TestDeadlineOfAReplayCannotUndoAStoredStep(t *testing.T) {
	inScene(t, func(s *scene) {
		due := time.Now().Add(5 * time.Second)
		answer := s.crashAfter(time.Second, func(ctx context.Context, call *client.Call) error {
			limited, cancel := context.WithDeadline(ctx, due)
			defer cancel()
			err := s.step(limited, call, "charge", 0)
			if err != nil {
				return s.step(ctx, call, "refund", 0)
			}
			return s.step(ctx, call, "ship", time.Minute)
		})
		s.want(answer, "", "charge ship")
	})
}

func TestRetryKeepsAStepThatEndedAfterStop(t *testing.T) {
	receipt := strings.Repeat("r", 2<<20)
	for name, pause := range map[string]time.Duration{"at once": 0, "later": 10 * time.Second} {
		t.Run(name, func(t *testing.T) {
			inScene(t, func(s *scene) {
				answer := s.start(func(ctx context.Context, call *client.Call) error {
					call.WriteString("Hello. ")
					result, err := client.RunStep(ctx, call, "charge", func(ctx context.Context, step *client.Call) (string, error) {
						step.WriteString("Charging. ")
						time.Sleep(5 * time.Second)
						s.note("charge")
						step.WriteString("Charged. ")
						step.State().Put(ctx, "receipt", []byte(receipt))
						return receipt, nil
					})
					stored, _, _ := call.State().Get(ctx, "receipt")
					fmt.Fprint(call, result == receipt, string(stored) == receipt)
					return errors.Join(err, s.step(ctx, call, "ship", 0))
				})
				time.Sleep(time.Second)
				s.check(answer.Cancel(s.ctx))
				time.Sleep(pause)
				_, err := s.ann.RetryTask(s.ctx, answer.ID)
				s.check(err)
				answer, err = s.ann.Attach(s.ctx, answer.ID)
				s.check(err)
				s.want(answer, "Hello. Charging. Charged. true true", "charge ship")
			})
		})
	}
}

func TestDeployRunsEachCleanUpOnce(t *testing.T) {
	for name, c := range map[string]struct{ deployed, effects string }{
		"reworded":       {"undo-2 room", "room undo-2"},
		"dropped":        {"room", "room undo-1"},
		"one is added":   {"undo-2 car undo-1 room", "car room undo-1 undo-2"},
		"for other work": {"undo-2 car", "car room undo-1 undo-2"},
	} {
		t.Run(name, func(t *testing.T) {
			inVersionZero(t, func(s *scene) {
				janitor := s.serve("janitor", func(ctx context.Context, call *client.Call) error { return s.step(ctx, call, call.Text, 0) })
				answer := s.start(func(ctx context.Context, call *client.Call) error {
					code := c.deployed
					if call.Turn() == 1 {
						code = "undo-1 room"
					}
					for word := range strings.FieldsSeq(code) {
						if strings.HasPrefix(word, "undo") {
							call.Call(ctx, janitor, word, client.AfterEnd())
						} else {
							s.step(ctx, call, word, 0)
						}
					}
					return call.Sleep(ctx, time.Second)
				})
				_, err := answer.Text(s.ctx)
				s.check(err)
				time.Sleep(10 * time.Second)
				if got := strings.Join(slices.Sorted(strings.FieldsSeq(s.done())), " "); got != c.effects {
					t.Errorf("the effects are %q, want %q", got, c.effects)
				}
			})
		})
	}
}

// The connector of a joined tool begins calls of version 0.
func TestHangingStepIsVisibleInVersionZero(t *testing.T) {
	inVersionZero(t, func(s *scene) {
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			return errors.Join(s.step(ctx, call, "check", 0), s.step(ctx, call, "tool", time.Minute))
		})
		time.Sleep(31 * time.Second)
		steps, err := journal.UnfinishedSteps(s.ctx, s.Database.Store(), answer.ID)
		if len(steps) != 1 || steps[0].Name != "tool" {
			t.Errorf("the unfinished steps: %v, %v", steps, err)
		}
		s.want(answer, "", "check tool")
	})
}
