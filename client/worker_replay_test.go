package client

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

// work runs a step that writes text, takes some time and returns its name.
func work(ctx context.Context, call *Call, name, text string, takes time.Duration) (string, error) {
	return RunStep(ctx, call, name, func(ctx context.Context, call *Call) (string, error) {
		if call.WriteString(text); !delay.Sleep(ctx, takes) {
			return "", errors.New("interrupted") // it does not wrap the context's error
		}
		return name, nil
	})
}

func stepsOf(names ...string) (steps []*aetherv1.CallStep) {
	for _, name := range names {
		steps = append(steps, &aetherv1.CallStep{Name: name, MediaType: mediaJSON, Data: fmt.Appendf(nil, "%q", name)})
	}
	return steps
}

func waits(all ...*aetherv1.EndedWait) *aetherv1.CallJournal {
	return &aetherv1.CallJournal{Waits: all}
}

func TestAReplaySkipsStoredStepsAndOutput(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		s.serve(func(ctx context.Context, call *Call) error {
			for _, b := range []byte("für ") {
				call.Write([]byte{b})
			}
			call.WriteData("", mediaJSON, []byte("1"))
			a, _ := work(ctx, call, "a", "A", time.Second)
			fmt.Fprint(call.Output("log"), "one two")
			call.WriteData("", mediaJSON, []byte("2"))
			b, err := work(ctx, call, "b", "B", 0)
			call.WriteString(a + b)
			return err
		}, ServeResumable())
		s.run()
		s.want("/:für ", "data /:1", "a/:A", `save a="a"`, "/log:one two", "data /:2", "b/:B", `save b="b"`, "/:ab", "complete")

		s.run(
			&aetherv1.CallJournal{Written: []*aetherv1.WrittenOutput{{TextBytes: 6, Parts: 1}}},
			&aetherv1.CallJournal{Written: []*aetherv1.WrittenOutput{{Name: "log", TextBytes: 4}}, Steps: stepsOf("a")},
		)
		s.want("/log:two", "data /:2", "b/:B", `save b="b"`, "/:b", "complete")

		// The stored text of another version ends inside a character of this one's.
		s.run(&aetherv1.CallJournal{Written: []*aetherv1.WrittenOutput{{TextBytes: 2, Parts: 2}, {Name: "log", TextBytes: 9}}, Steps: stepsOf("a", "b")})
		s.want("/:r ab", "complete")
	})
}

func TestAQuestionWaitsForRunningStepsAndIgnoresTheHandlersResult(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		s.serve(func(ctx context.Context, call *Call) error {
			var others sync.WaitGroup
			others.Go(func() { work(ctx, call, "running", "", 3*time.Second) })
			others.Go(func() { pass(2 * time.Second); work(ctx, call, "late", "", 0) })
			others.Go(func() { pass(2 * time.Second); call.Ask(ctx, "second?") })
			pass(time.Second)
			_, err := call.Ask(ctx, "first?")
			if others.Wait(); CodeOf(err) != CodeReleased || CodeOf(context.Cause(ctx)) != CodeReleased || !errors.Is(err, context.Canceled) {
				t.Errorf("Ask returned %v, and the context has %v", err, context.Cause(ctx))
			}
			// A careless handler goes on.
			fmt.Fprint(call, "error: ", err)
			work(context.Background(), call, "mail", "", 0)
			call.Call(context.Background(), "tb::demo::x", "child")
			if err := call.State().Put(context.Background(), "k", nil); CodeOf(err) != CodeReleased {
				t.Errorf("Put returned %v", err)
			}
			return nil
		}, ServeResumable())
		s.run()
		s.want(`save running="running"`, "ask first?")
	})
}

func TestAReplyBelongsToItsQuestion(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		var question []AskOption
		s.serve(func(ctx context.Context, call *Call) error {
			for range 2 {
				reply, err := call.Ask(ctx, "pay?", question...)
				fmt.Fprint(call, reply.Text, reply.By, CodeOf(err), " ")
			}
			return nil
		}, ServeResumable())
		type payment struct{ To, Amount int }
		first := []AskOption{AskData(payment{1, 5}), AskChoices("yes", "no"), AskApprovers("ann", "bob")}
		question = first
		s.run()
		s.want("ask pay?")
		yes, expired := s.ended("yes"), s.ended("")
		s.run(waits(yes))
		s.want("/:yesann ", "ask pay?")

		question = append(slices.Clip(first), AskData(map[string]int{"Amount": 5, "To": 1}), AskApprovers("bob", "ann"), AskTimeout(time.Hour))
		s.run(waits(yes, expired))
		s.want("/:yesann CLIENT_QUESTION_EXPIRED ", "complete")

		for _, change := range []AskOption{AskData(payment{1, 500}), AskChoices("yes"), AskApprovers("ann")} {
			question = append(slices.Clip(first), change)
			s.run(waits(yes, yes))
			s.want("ask pay?")
		}
	})
}

// A call that waits across an upgrade of the SDK must find its replies, and a step its key.
func TestDigestsAreStable(t *testing.T) {
	t.Parallel()
	if got, want := digest([]byte("call"), []byte("charge")), "30KyyF56xCGjUcgsA5MQOXLLSQcAxDAnaodE-auQSLU"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestSleepsReleaseTheWorkerOnceEach(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		s.serve(func(ctx context.Context, call *Call) error {
			return errors.Join(call.Sleep(ctx, 0), call.Sleep(ctx, time.Hour), call.Sleep(ctx, time.Hour), call.Sleep(ctx, time.Nanosecond))
		}, ServeResumable())
		var ended []*aetherv1.EndedWait
		for _, want := range []string{"sleep 3600000", "sleep 3600000", "sleep 1", "complete"} {
			s.run(waits(ended...))
			s.want(want)
			ended = append(ended, s.ended(""))
		}
	})
}

func TestAWithdrawnQuestionHoldsUpNoStep(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		s.serve(func(ctx context.Context, call *Call) error {
			go work(ctx, call, "abandoned", "half", time.Hour)
			pass(time.Second)
			short, cancel := context.WithTimeout(ctx, time.Second)
			defer cancel()
			if _, err := call.Ask(short, "sure?"); !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("Ask returned %v", err)
			}
			_, err := work(ctx, call, "next", "", 0)
			return err
		}, ServeResumable())
		s.run()
		s.want("abandoned/:half", `save next="next"`, "void abandoned", "complete")
	})
}

func TestHowAStepEnds(t *testing.T) {
	down := errors.New("down")
	for name, c := range map[string]struct {
		fn   func(call *Call) (any, error)
		want []string
	}{
		"a value is decoded":  {func(*Call) (any, error) { return struct{ N int }{1}, nil }, []string{`save s={"N":1}`, "/:map[N:1]", "complete"}},
		"an error is stored":  {func(*Call) (any, error) { return 1, down }, []string{"save s failed: down", "fail down"}},
		"RetryAfter passes":   {func(*Call) (any, error) { return 1, RetryAfter(down, time.Second) }, []string{"void s", "fail down"}},
		"Drop passes":         {func(*Call) (any, error) { return 1, Drop(down) }, []string{"void s", "fail " + Drop(down).Error()}},
		"Reject passes":       {func(call *Call) (any, error) { return 1, call.Reject("no") }, []string{"void s", "reject no"}},
		"a panic passes":      {func(*Call) (any, error) { panic("x") }, []string{"void s", "fail the handler panicked"}},
		"a rejected save":     {func(*Call) (any, error) { return "full", nil }, []string{`save s="full"`, "void s", "fail finally client: ERR_QUOTA_EXCEEDED: because"}},
		"no JSON":             {func(*Call) (any, error) { return func() {}, nil }, failedWith("the step's result cannot be stored as JSON: json: unsupported type: func()")},
		"half of a character": {func(call *Call) (any, error) { return call.Write([]byte{0xc3}) }, failedWith("the step's output ends inside a UTF-8 character")},
	} {
		t.Run(name, func(t *testing.T) {
			staged(t, func(t *testing.T, s *stage) {
				s.locked(func() { s.reject[`save s="full"`] = CodeQuotaExceeded })
				s.serve(func(ctx context.Context, call *Call) error {
					value, err := RunStep(ctx, call, "s", func(_ context.Context, call *Call) (any, error) {
						call.WriteString("text")
						return c.fn(call)
					})
					if err == nil {
						fmt.Fprint(call, value)
					}
					return err
				}, ServeResumable())
				s.run()
				s.want(append([]string{"s/:text"}, c.want...)...)
			})
		})
	}
}

func TestAStepDoesNotRunIfItsResultWouldBeEmpty(t *testing.T) {
	type bill struct{ total int }
	staged(t, func(t *testing.T, s *stage) {
		s.serve(func(ctx context.Context, call *Call) error {
			_, err := RunStep(ctx, call, "s", func(context.Context, *Call) (bill, error) {
				t.Error("the step has run")
				return bill{total: 7}, nil
			})
			return err
		}, ServeResumable())
		s.run()
		s.want(failedWith("the step's result cannot be stored as JSON: client.bill has only unexported fields")...)
	})
}

func TestAFailedTryIsLoggedBeforeTheNext(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		var logged strings.Builder
		s.serve(func(ctx context.Context, call *Call) error {
			_, err := RunStepWith(ctx, call, StepOptions{Name: "s", Attempts: 2}, func(context.Context, *Call) (int, error) { return 0, errors.New("down") })
			return err
		}, ServeResumable())
		s.c.opts.Logger = slog.New(slog.NewTextHandler(&logged, nil))
		s.run()
		if want := "step=s try=1 error=down"; !strings.Contains(logged.String(), want) {
			t.Errorf("the log lacks %q: %s", want, &logged)
		}
	})
}

func TestTextFollowsItsCharsetUnlessItIsUTF8(t *testing.T) {
	for _, c := range []struct{ charset, data, want string }{
		{"iso-8859-1", "M\xfcller", "Müller"},
		{"iso-8859-1", "Müller", "Müller"},
		{"ISO-8859-1", "20 \x80", "20 €"},
		{"Shift_JIS", "\xfb\xfc\x8b\xb4\x87\x40", "髙橋①"},
		{"UTF-16LE", "n\x00o\x00", "no"},
		{"utf-16", "\xfe\xff\x00\xfc", "ü"},
		{"utf-8", "\xfc", ""},
		{"unknown", "\xfc", ""},
	} {
		if got := textOf("text/plain; charset="+c.charset, []byte(c.data)); got != c.want {
			t.Errorf("%q in %s is %q, want %q", c.data, c.charset, got, c.want)
		}
	}
}

func TestTheMediaTypeOfTextHasAnyLetterCase(t *testing.T) {
	t.Parallel()
	if got := textOf("Text/Plain; charset=UTF-8", []byte("no")); got != "no" {
		t.Errorf("the text is %q", got)
	}
}

func failedWith(reason string) []string {
	return []string{"save s failed: " + reason, "fail " + reason}
}

func TestStoredResultsAreReplayed(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		keys := map[string]bool{}
		s.serve(func(ctx context.Context, call *Call) error {
			for _, name := range []string{"a", "b", "c"} {
				data, err := RunStep(ctx, call, name, func(_ context.Context, call *Call) ([]byte, error) {
					keys[call.StepKey] = true
					return []byte("new"), nil
				})
				fmt.Fprint(call.Output(name), string(data), CodeOf(err))
			}
			return nil
		}, ServeResumable())
		for range 2 {
			s.run(&aetherv1.CallJournal{Steps: append(stepsOf("c"), &aetherv1.CallStep{Name: "b", Failed: true})})
			s.want("save a=new", "/a:new", "/b:CLIENT_STEP_FAILED", "/c:ERR_INVALID_ARGUMENT", "complete")
		}
		if len(keys) != 1 || keys[""] {
			t.Errorf("the step had the keys %v", keys)
		}
	})
}

func TestMisuseGetsATypedError(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		rejects := func(code Code, part string) func(any, error) {
			return func(_ any, err error) {
				if CodeOf(err) != code || !strings.Contains(err.Error(), part) {
					t.Errorf("got %v, want %s with %q", err, code, part)
				}
			}
		}
		invalid := func(part string) func(any, error) { return rejects(CodeInvalidArgument, part) }
		s.serve(func(ctx context.Context, call *Call) error {
			if call.ID == "begun" {
				invalid("without ServeResumable began")(call.Ask(ctx, "?"))
				return call.NeedsInput("as before?")
			}
			var leaked *Call
			RunStep(ctx, call, "outer", func(inStep context.Context, inner *Call) (int, error) {
				invalid("inside a step")(work(inStep, call, "nested", "", 0))
				invalid("inside a step")(inner.Ask(ctx, "?"))
				invalid("inside a step")(inner.Call(ctx, "tb::demo::x", ""))
				invalid("inside a step")(nil, call.Sleep(inStep, time.Second))
				leaked = inner
				return 0, nil
			})
			invalid("has returned")(leaked.WriteString("late"))
			invalid("already has a step")(work(ctx, call, "outer", "", 0))
			invalid("needs a name")(work(ctx, call, "", "", 0))
			rejects(CodeCallLimit, "1000 steps")(work(ctx, call, "one too many", "", 0))
			invalid("Call.Ask")(nil, call.NeedsInput("?"))
			invalid("approvers")(call.Ask(ctx, "?", AskApprovers()))
			invalid("timeout")(call.Ask(ctx, "?", AskTimeout(0)))
			invalid("the limit is")(call.Ask(ctx, strings.Repeat("?", 1<<15)))
			invalid("Detached")(s.c.Call(ctx, "tb::demo::x", "", Detached()))
			invalid("deadline")(s.c.Call(ctx, "tb::demo::x", "", WithCallDeadline(0)))
			invalid("WhenBusy")(s.c.Call(ctx, "tb::demo::x", "", WithWhenBusy("later")))
			invalid("priority")(s.c.Call(ctx, "tb::demo::x", "", WithCallPriority("first")))
			invalid("end user")(s.c.Call(WithEndUser(ctx, ""), "tb::demo::x", ""))
			return nil
		}, ServeResumable())
		var names []string
		for i := range maxSteps - 1 {
			names = append(names, fmt.Sprint(i))
		}
		s.run(&aetherv1.CallJournal{Steps: stepsOf(names...)})
		s.want("save outer=0", "complete")
		s.assign("begun", &aetherv1.CallAssignment{})
		s.want("ask as before?")

		s.stopServe()
		s.want()
		s.serve(func(ctx context.Context, call *Call) error { return call.Sleep(ctx, time.Second) })
		s.assign("plain", &aetherv1.CallAssignment{})
		s.want("fail client: ERR_INVALID_ARGUMENT: Sleep needs the option ServeResumable")
		s.run()
		s.want("return")
	})
}

func TestAStoppingWorkerReturnsItsResumableCalls(t *testing.T) {
	closeWithin := func(d time.Duration) func(*stage) {
		return func(s *stage) {
			ctx, cancel := context.WithTimeout(context.Background(), d)
			defer cancel()
			s.c.Close(ctx)
		}
	}
	for name, c := range map[string]struct {
		stop func(*stage)
		want []string
	}{
		"Close waits for the step": {closeWithin(time.Hour), []string{`save first="first"`, "return"}},
		"the end of Serve":         {func(s *stage) { s.stopServe() }, []string{"return"}},
		"Close times out":          {closeWithin(time.Second), nil},
	} {
		t.Run(name, func(t *testing.T) {
			staged(t, func(t *testing.T, s *stage) {
				s.serve(func(ctx context.Context, call *Call) error {
					work(ctx, call, "first", "", 10*time.Second)
					work(ctx, call, "second", "", 0)
					return nil
				}, ServeResumable(), ServeWhenBusy(BusyReject))
				s.run()
				if c.stop(s); c.want != nil {
					s.want(c.want...)
				}
				s.locked(func() {
					if c.want == nil && !slices.Equal(slices.Compact(s.log), []string{"return"}) { // Close and the handler may both report
						t.Errorf("the gateway got %q", s.log)
					}
					if a := s.announced; a.GetConcurrency() != 0 || !a.GetResumable() || a.GetWhenBusy() != aetherv1.WhenBusy_WHEN_BUSY_REJECT {
						t.Errorf("the last announcement is %v", a)
					}
				})
			})
		})
	}
}
