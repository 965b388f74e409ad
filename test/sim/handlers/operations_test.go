//go:build integration

package handlers

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/stats"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestStepIsRetriedWithOneKeyAndLeavesNoTrace(t *testing.T) {
	inScene(t, func(s *scene) {
		keys := map[string]int{}
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			options := client.StepOptions{Name: "model", Attempts: 3, Timeout: time.Second}
			_, err := client.RunStepWith(ctx, call, options, func(ctx context.Context, call *client.Call) (bool, error) {
				keys[call.StepKey]++
				try := keys[call.StepKey]
				fmt.Fprint(call, "try ", try)
				call.State().Put(ctx, fmt.Sprint(try), nil)
				if try == 1 {
					<-ctx.Done()
				}
				return true, []error{ctx.Err(), errFlaky, nil}[try-1]
			})
			for item := range call.State().Items(ctx, "") {
				s.note(item.Key)
			}
			return err
		})
		s.want(answer, "try 3", "3")
	})
}

func TestRetryAfterInAStepCostsAnAttemptAfterTenRepeats(t *testing.T) {
	inVersionZero(t, func(s *scene) {
		began := time.Now()
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			_, err := client.RunStep(ctx, call, "limited", func(context.Context, *client.Call) (bool, error) {
				s.note("x")
				return false, client.RetryAfter(errFlaky, 2*time.Second)
			})
			return fmt.Errorf("asking the model: %w", err)
		})
		s.wantFailure(answer, "flaky", "x"+strings.Repeat(" x", 10))
		if took := time.Since(began); took < 20*time.Second {
			t.Errorf("ten delays of 2 s took %v", took)
		}
	})
}

func TestStepMayUseTheHandlersOwnCallAndContext(t *testing.T) {
	inScene(t, func(s *scene) {
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			_, err := client.RunStep(ctx, call, "draft", func(context.Context, *client.Call) (bool, error) {
				call.WriteString("draft ")
				return true, call.State().Put(ctx, "draft", nil)
			})
			return confirm(ctx, call, err)
		})
		s.want(s.reply(answer, "yes"), "draft yes", "")
	})
}

func TestPanicsFailOnlyTheAttempt(t *testing.T) {
	inScene(t, func(s *scene) {
		answer := s.startWithTwoAttempts(func(ctx context.Context, call *client.Call) error {
			_, err := client.All(ctx, call, client.Branches[int]{"only": func(ctx context.Context) (int, error) {
				return client.RunStep(ctx, call, "divide", func(_ context.Context, call *client.Call) (int, error) {
					fmt.Fprint(call, "attempt ", call.Attempt)
					return 1 / (call.Attempt - 1), nil
				})
			}})
			return err
		})
		s.want(answer, "attempt 2", "")
	})
}

func TestTimeLimitSpansReleasesAndWithdrawsItsQuestion(t *testing.T) {
	inScene(t, func(s *scene) {
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			err := call.Timeout(ctx, "", 10*time.Second, func(ctx context.Context) error {
				return confirm(ctx, call, call.Sleep(ctx, 6*time.Second))
			})
			if errors.Is(err, context.DeadlineExceeded) {
				return s.step(ctx, call, "expire", 5*time.Second)
			}
			return err
		})
		time.Sleep(12 * time.Second)
		if err := answer.Reply(s.ctx, "late"); client.CodeOf(err) != client.CodeInvalidArgument {
			t.Errorf("a late reply got %v", err)
		}
		s.want(answer, "", "expire")
	})
}

func TestCleanUpRunsAfterStopAndNotAtARelease(t *testing.T) {
	inScene(t, func(s *scene) {
		nap := s.serve("nap", napper)
		rooms := s.serve("rooms", func(ctx context.Context, call *client.Call) error {
			return s.step(ctx, call, string(call.ParentStatus), 0)
		})
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			cleanUp, _ := call.Call(ctx, rooms, "", client.AfterEnd())
			if _, err := cleanUp.Text(ctx); client.CodeOf(err) != client.CodeInvalidArgument {
				t.Errorf("reading the clean-up gave %v", err)
			}
			child, _ := call.Call(ctx, nap, "2s")
			defer child.Cancel(context.Background())
			call.Sleep(ctx, time.Second)
			_, err := child.Text(ctx)
			return confirm(ctx, call, errors.Join(err, s.step(ctx, call, "book", 0)))
		})
		time.Sleep(5 * time.Second)
		s.check(answer.Cancel(s.ctx))
		time.Sleep(5 * time.Second)
		if s.done() != "book cancelled" {
			t.Errorf("the effects are %q", s.done())
		}
	})
}

func TestReplayReadsALargeAnswerFromItsChild(t *testing.T) {
	inScene(t, func(s *scene) {
		source := s.serve("source", func(_ context.Context, call *client.Call) error {
			call.WriteData("", "application/json", []byte(`"draft"`))
			return call.WriteData("", "application/json", fmt.Appendf(nil, "%q", strings.Repeat("x", 100_000)))
		})
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			var value string
			child, _ := call.Call(ctx, source, "")
			err := child.JSON(ctx, &value)
			s.note(fmt.Sprint(len(value)))
			return confirm(ctx, call, err)
		})
		s.want(s.reply(answer, "yes"), "yes", "100000 100000")
	})
}

func TestRepairedOutputKeepsItsFile(t *testing.T) {
	inScene(t, func(s *scene) {
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			call.WriteFile(ctx, client.Upload{Name: "offer.txt", Content: strings.NewReader("5 EUR")})
			fmt.Fprint(call, "version ", min(call.Turn(), 2))
			_, err := call.Ask(ctx, "Go ahead?", client.AskKey("offer"))
			return err
		})
		s.want(s.reply(answer, "yes"), "version 2", "")
		if files := answer.Files(); len(files) != 1 || files[0].Size != 5 {
			t.Errorf("the files are %v", files)
		}
	})
}

func TestHandlerThatAlwaysDiffersFailsAndNamesItsQuestion(t *testing.T) {
	inVersionZero(t, func(s *scene) {
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			fmt.Fprint(call, call.Turn())
			return confirm(ctx, call, nil)
		}, client.ServeAttempts(3))
		s.wantFailure(s.reply(answer, "1", "2", "3"), `CLIENT_DIVERGED: the handler differs in each run before the question "Go ahead?"`, "")
	})
}

func TestDeployCannotUseWhatAnEarlierRunGaveUp(t *testing.T) {
	inVersionZero(t, func(s *scene) {
		answer := s.start(func(ctx context.Context, call *client.Call) error {
			limited, cancel := context.WithTimeout(ctx, time.Second+time.Duration(call.Turn()-1)*time.Hour)
			defer cancel()
			if s.step(limited, call, "ship", 2*time.Second) != nil {
				s.step(ctx, call, "refund", 0)
			}
			return confirm(ctx, call, nil)
		})
		s.wantFailure(s.reply(answer, "yes"), `gave up "step:ship#0"`, "refund")
	})
}

// traffic counts the bytes that a client receives.
type traffic struct{ atomic.Int64 }

func (*traffic) TagRPC(ctx context.Context, _ *stats.RPCTagInfo) context.Context   { return ctx }
func (*traffic) TagConn(ctx context.Context, _ *stats.ConnTagInfo) context.Context { return ctx }
func (*traffic) HandleConn(context.Context, stats.ConnStats)                       {}

func (tr *traffic) HandleRPC(_ context.Context, event stats.RPCStats) {
	if in, ok := event.(*stats.InPayload); ok {
		tr.Add(int64(in.Length))
	}
}

func (s *scene) serveCounted(received *traffic, handler client.CallHandler) string {
	h := s.Host("agent")
	c := h.MustConnect(client.Options{Identity: agent("agent"), DialOptions: []grpc.DialOption{grpc.WithStatsHandler(received)}})
	go func() { _ = c.Serve(h.Context(), handler, client.ServeResumable()) }()
	return agent("agent").String()
}

func bytesStep(ctx context.Context, call *client.Call, number, size int) error {
	data, err := client.RunStep(ctx, call, fmt.Sprint(number), func(context.Context, *client.Call) ([]byte, error) { return make([]byte, size), nil })
	if err == nil && len(data) != size {
		return fmt.Errorf("step %d has %d bytes", number, len(data))
	}
	return err
}

func TestReplaysReadOnlyWhatIsNew(t *testing.T) {
	inScene(t, func(s *scene) {
		var received traffic
		to := s.serveCounted(&received, func(ctx context.Context, call *client.Call) (err error) {
			rounds, _ := strconv.Atoi(call.Text)
			for round := 0; round < rounds && err == nil; round++ {
				err = errors.Join(bytesStep(ctx, call, round, 20_000), call.Sleep(ctx, time.Millisecond))
			}
			return err
		})
		read := func(rounds int) int64 {
			received.Store(0)
			s.want(s.call(to, strconv.Itoa(rounds)), "", "")
			return received.Load()
		}
		few, many := read(10), read(100)
		t.Logf("10 rounds read %d bytes, and 100 read %d", few, many)
		if many > 12*few {
			t.Error("that is more than 12 times as much")
		}
	})
}

func TestLargeResultsLoadWhenTheHandlerReachesThem(t *testing.T) {
	inScene(t, func(s *scene) {
		const size = 900_000
		var received traffic
		to := s.serveCounted(&received, func(ctx context.Context, call *client.Call) (err error) {
			for i := range 8 {
				err = errors.Join(err, bytesStep(ctx, call, i, size))
				if call.Turn() > 1 {
					s.note(fmt.Sprint(received.Load() / size))
				}
			}
			return errors.Join(err, call.Sleep(ctx, time.Millisecond))
		})
		s.want(s.call(to, ""), "", "0 0 0 0 2 2 4 4") // the worker has cached the first four
	})
}

// firstWorker serves until a test ends its process.
func (s *scene) firstWorker(handler client.CallHandler) (*world.Host, *client.Client) {
	h := s.Host("first")
	c := h.MustConnect(client.Options{Identity: agent("agent")})
	go c.Serve(s.serving(h), handler, client.ServeResumable())
	return h, c
}

func TestNoStepStartsAfterItsTimeLimit(t *testing.T) {
	inScene(t, func(s *scene) {
		nap := s.serve("nap", napper)
		handler := func(ctx context.Context, call *client.Call) error {
			err := call.Timeout(ctx, "", 5*time.Second, func(ctx context.Context) error {
				_, err := client.All(ctx, call, client.Branches[string]{
					"read": func(ctx context.Context) (string, error) { return callAndRead(ctx, call, nap, "1h") },
					"charge": func(ctx context.Context) (string, error) {
						call.Sleep(ctx, time.Second)
						return client.RunStep(ctx, call, "charge", func(ctx context.Context, _ *client.Call) (string, error) {
							s.note("start")
							<-ctx.Done()
							return "", ctx.Err()
						})
					},
				})
				return err
			})
			_, err = fmt.Fprint(call, errors.Is(err, context.DeadlineExceeded))
			return err
		}
		host, _ := s.firstWorker(handler)
		answer := s.call(agent("agent").String(), "")
		time.Sleep(3 * time.Second)
		host.Crash()
		time.Sleep(10 * time.Second)
		s.serve("agent", handler)
		s.want(answer, "true", "start")
	})
}

func TestCloseDoesNotWaitForABackoff(t *testing.T) {
	inScene(t, func(s *scene) {
		handler := func(ctx context.Context, call *client.Call) error {
			options := client.StepOptions{Name: "model", Attempts: 2, Backoff: time.Minute}
			_, err := client.RunStepWith(ctx, call, options, func(context.Context, *client.Call) (bool, error) {
				s.note(fmt.Sprint("turn", call.Turn()))
				return true, []error{errFlaky, nil}[call.Turn()-1]
			})
			return err
		}
		_, worker := s.firstWorker(handler)
		answer := s.call(agent("agent").String(), "")
		time.Sleep(time.Second)
		s.check(worker.Close(s.ctx))
		s.serve("agent", handler)
		s.want(answer, "", "turn1 turn2")
	})
}
