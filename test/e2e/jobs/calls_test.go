//go:build integration

package jobs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

// serve runs Serve until the client ends.
func (p *peer) serve(t *testing.T, handler client.CallHandler, opts ...client.ServeOption) *peer {
	go func() {
		if err := p.Serve(context.Background(), handler, opts...); err != nil {
			t.Log("Serve:", err)
		}
	}()
	return p
}

func call(t *testing.T, caller *peer, to, text string, opts ...client.CallOption) *client.Answer {
	t.Helper()
	a, err := caller.Call(bounded(t), to, text, opts...)
	must(t, err)
	return a
}

func attach(t *testing.T, reader *peer, id string) *client.Answer {
	t.Helper()
	a, err := reader.Attach(bounded(t), id)
	must(t, err)
	return a
}

// wantAnswer reads an answer to its end. reason is part of the error's text.
func wantAnswer(t *testing.T, a *client.Answer, text string, code client.Code, reason string) {
	t.Helper()
	got, err := a.Text(bounded(t))
	if got != text || client.CodeOf(err) != code || err != nil && !strings.Contains(err.Error(), reason) {
		t.Fatalf("the answer has %d bytes, %.80q, and error %v; want %d bytes, %.80q, %q and %q", len(got), got, err, len(text), text, code, reason)
	}
}

// awaitText reads an answer until its first text.
func awaitText(t *testing.T, a *client.Answer) {
	t.Helper()
	for e, err := range a.Events(bounded(t)) {
		if must(t, err); e.Text != "" {
			return
		}
	}
	t.Fatal("the answer has no text")
}

func wantCode(t *testing.T, what string, err error, code client.Code) {
	t.Helper()
	if client.CodeOf(err) != code {
		t.Errorf("%s: %v, want %s", what, err, code)
	}
}

func echoCall(_ context.Context, call *client.Call) error {
	_, err := call.WriteString(call.Text)
	return err
}

// untilCancelled writes the request and then reports why its context ended.
func untilCancelled(causes chan<- error) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		if err := echoCall(ctx, call); err != nil {
			return err
		}
		<-ctx.Done()
		causes <- context.Cause(ctx)
		return ctx.Err()
	}
}

func TestCancelReachesTheHandlerAndKeepsTheOutput(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		causes := make(chan error, 1)
		agent := d.connect(client.Options{Identity: d.agent("slow")}).serve(t, untilCancelled(causes), client.ServeConcurrency(1))
		caller := d.connect(client.Options{Identity: d.user("ann")})
		for _, offline := range []bool{false, true, false} {
			answer := call(t, caller, agent.Address(), "so far")
			awaitText(t, answer)
			if offline {
				agent.offline()
			}
			must(t, answer.Cancel(bounded(t)))
			agent.online()
			wantCode(t, "the handler's cause", await(t, "the cancellation", causes), client.CodeTurnEnded)
			wantAnswer(t, answer, "so far", client.CodeCallCancelled, "the call was cancelled")
			must(t, answer.Cancel(bounded(t)))
		}
	})
}

func transcript(messages []client.ChatMessage) string {
	var lines []string
	for _, m := range messages {
		lines = append(lines, fmt.Sprintf("%s:%s", m.Role, m.Text))
	}
	return strings.Join(lines, "|")
}

func TestQuestionIsContinuedByANewlyLaunchedWorker(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		handler := func(ctx context.Context, call *client.Call) error {
			if !call.Resumed {
				fmt.Fprint(call, "One moment. ")
				return call.NeedsInput("Which account?")
			}
			history, err := call.History(ctx)
			fmt.Fprintf(call, "%s in attempt %d after %s", call.Text, call.Attempt, transcript(history))
			return err
		}
		caller, l := d.connect(client.Options{Identity: d.user("ann")}), newLauncher(d, "lazy")
		for _, to := range []string{client.Agent(d.ws, "lazy", "1").Address(), "tb::" + d.ws + "::lazy"} {
			answer := call(t, caller, to, "What do I owe?")
			first, _ := l.launch()
			first.serve(t, handler)
			wantAnswer(t, answer, "One moment. ", client.CodeNeedsInput, "Which account?")
			must(t, first.Close(bounded(t)))
			wantAnswer(t, attach(t, caller, answer.ID), "One moment. ", client.CodeNeedsInput, "Which account?")

			must(t, answer.Reply(bounded(t), "Savings"))
			wantCode(t, "a second reply", answer.Reply(bounded(t), "Checking"), client.CodeInvalidArgument)
			second, _ := l.launch()
			second.serve(t, handler)
			wantAnswer(t, answer, "One moment. Savings in attempt 1 after caller:What do I owe?|agent:One moment. |agent:Which account?", "", "")
			must(t, second.Close(bounded(t)))
		}
	})
}

func TestConversationBelongsToOneUserInAllWindows(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		agent := d.connect(client.Options{Identity: d.agent("chat")}).serve(t, func(ctx context.Context, call *client.Call) error {
			history, err := call.History(ctx)
			fmt.Fprintf(call, "%s after %d", call.Text, len(history))
			return err
		})
		ann, bob := d.connect(client.Options{Identity: d.user("ann")}), d.connect(client.Options{Identity: d.user("bob")})
		phone := d.connect(client.Options{Identity: client.User(d.ws+"-ann", "phone")})
		chat := client.InConversation("chat")
		first := call(t, ann, agent.Address(), "a", chat, client.WithCallKey("k"))
		wantAnswer(t, first, "a after 0", "", "")
		wantAnswer(t, call(t, bob, agent.Address(), "x", chat, client.WithCallKey("k")), "x after 0", "", "")
		wantAnswer(t, call(t, phone, agent.Address(), "b", chat), "b after 2", "", "")
		wantAnswer(t, call(t, ann, agent.Address(), "alone"), "alone after 0", "", "")
		wantAnswer(t, call(t, ann, agent.Address(), "c", chat), "c after 4", "", "")

		var pages []string
		for f := (client.ConversationFilter{ContextID: "chat", Limit: 2}); len(pages) == 0 || f.Page != ""; {
			calls, next, err := phone.Conversation(bounded(t), f)
			must(t, err)
			page := ""
			for _, c := range calls {
				page += "[" + transcript(c.Messages) + "]"
			}
			pages, f.Page = append(pages, page), next
		}
		if want := []string{"[caller:c|agent:c after 4][caller:b|agent:b after 2]", "[caller:a|agent:a after 0]"}; !slices.Equal(pages, want) {
			t.Errorf("the pages are %q, want %q", pages, want)
		}

		if again := call(t, phone, agent.Address(), "a", chat, client.WithCallKey("k")); again.ID != first.ID {
			t.Error("the key made a second call in another window")
		}
		_, err := phone.Call(bounded(t), agent.Address(), "other", chat, client.WithCallKey("k"))
		wantCode(t, "the key with another payload", err, client.CodeKeyReused)
		_, err = ann.Call(bounded(t), d.pool(), "a", chat, client.WithCallKey("k"))
		wantCode(t, "the key with another target", err, client.CodeKeyReused)
		_, err = bob.Attach(bounded(t), first.ID)
		wantCode(t, "another user's call", err, client.CodeNotFound)
	})
}

func TestRetryVoidsTheOutputOfTheFailedAttempt(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		agent := d.connect(client.Options{Identity: d.agent("flaky")}).serve(t, func(_ context.Context, call *client.Call) error {
			if fmt.Fprint(call, "attempt ", call.Attempt); call.Attempt == 1 {
				return errors.New("the model is down")
			}
			return call.WriteData("usage", "application/json", []byte(`{"tokens":2}`))
		}, client.ServeAttempts(2))
		caller := d.connect(client.Options{Identity: d.user("ann")})
		wantAnswer(t, call(t, caller, agent.Address(), "", client.WithCallAttempts(1)), "attempt 1", client.CodeCallFailed, "the model is down")
		answer := call(t, caller, agent.Address(), "")
		wantAnswer(t, answer, "attempt 2", "", "")

		shown := d.cli("tasks", "show", answer.ID)
		for _, want := range []string{"the model is down", "attempt 2", `{"tokens":2}`} {
			if !strings.Contains(shown, want) || strings.Contains(shown, "attempt 1") {
				t.Errorf("tasks show lacks %q, or has void output:\n%s", want, shown)
			}
		}
	})
}

func TestCallsWaitForServeAndDoNotBlockOtherTasks(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		worker, caller := d.connect(client.Options{Identity: d.worker()}), d.connect(client.Options{Identity: d.agent("boss")})
		var answers []*client.Answer
		for i := range 10 {
			answers = append(answers, call(t, caller, d.pool(), fmt.Sprint(i)))
		}
		awaitAssigned(t, worker, createTask(t, caller, client.TaskSpec{Pool: "worker"}), 1)
		if info, err := caller.Task(bounded(t), answers[0].ID); err != nil || info.Worker != "" {
			t.Fatalf("before Serve the call is %+v, %v", info, err)
		}
		worker.serve(t, echoCall, client.ServeConcurrency(2))
		for i, a := range answers {
			wantAnswer(t, a, fmt.Sprint(i), "", "")
		}
	})
}

func TestCloseFinishesRunningCallsAndLeavesTheOthersQueued(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		release := make(chan struct{})
		old := d.connect(client.Options{Identity: d.agent("a")}).serve(t, func(ctx context.Context, call *client.Call) error {
			fmt.Fprint(call, "old")
			<-release
			return ctx.Err()
		}, client.ServeConcurrency(1))
		caller := d.connect(client.Options{Identity: d.user("ann")})
		running := call(t, caller, old.Address(), "")
		awaitText(t, running)
		queued := call(t, caller, old.Address(), "new")
		closed := make(chan error, 1)
		go func() { closed <- old.Close(bounded(t)) }()
		waits.Await(t, "Close to begin", func() bool { return client.CodeOf(old.Serve(bounded(t), echoCall)) == client.CodeClosed })
		close(release)
		must(t, await(t, "Close", closed))
		wantAnswer(t, running, "old", "", "")
		d.connect(client.Options{Identity: d.agent("a")}).serve(t, echoCall)
		wantAnswer(t, queued, "new", "", "")
	})
}

func TestTimedOutCloseFailsRunningCalls(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		agent := d.connect(client.Options{Identity: d.agent("a")}).serve(t, func(_ context.Context, call *client.Call) error {
			fmt.Fprint(call, "so far")
			<-t.Context().Done() // the handler ignores its own context
			return nil
		})
		answer := call(t, d.connect(client.Options{Identity: d.user("ann")}), agent.Address(), "")
		awaitText(t, answer)
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		wantCode(t, "Close", agent.Close(ended), client.CodeGaveUp)
		wantAnswer(t, answer, "so far", client.CodeCallFailed, "the worker stopped")
	})
}

func TestAttachContinuesAfterAnEvent(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		agent, caller := d.connect(client.Options{Identity: d.agent("a")}).serve(t, echoCall), d.connect(client.Options{Identity: d.user("ann")})
		first := call(t, caller, agent.Address(), "text")
		wantAnswer(t, first, "text", "", "") // the events are queued, running, the text, and completed
		for seq, want := range map[uint64]struct {
			text string
			code client.Code
		}{2: {"text", ""}, 3: {}, 4: {}, 5: {"", client.CodeOutOfRange}} {
			again, err := caller.Attach(bounded(t), first.ID, client.AfterEvent(seq))
			must(t, err)
			wantAnswer(t, again, want.text, want.code, "")
		}
	})
}

func TestCallWaitsForAnOfflineAgent(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		caller := d.connect(client.Options{Identity: d.user("ann")})
		var answers []*client.Answer
		for i := range 20 {
			answers = append(answers, call(t, caller, d.agent("late").Address(), fmt.Sprint(i)))
		}
		var started atomic.Int32
		d.connect(client.Options{Identity: d.agent("late")}).serve(t, func(_ context.Context, call *client.Call) error {
			return errorOf(fmt.Fprint(call, started.Add(1)-1))
		}, client.ServeConcurrency(1))
		for i, a := range answers {
			wantAnswer(t, a, fmt.Sprint(i), "", "")
		}
	})
}

func TestStoppedOrReplacedWorkerFailsItsCalls(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		agent, caller := d.connect(client.Options{Identity: d.agent("a")}), d.connect(client.Options{Identity: d.user("ann")})
		ctx, stop := context.WithCancel(bounded(t))
		served := make(chan error, 1)
		go func() { served <- agent.Serve(ctx, untilCancelled(make(chan error, 1))) }()
		answer := call(t, caller, agent.Address(), "first")
		awaitText(t, answer)
		stop()
		must(t, await(t, "the end of Serve", served))
		wantAnswer(t, answer, "first", client.CodeCallFailed, "the worker stopped")

		agent.serve(t, untilCancelled(make(chan error, 1)))
		answer = call(t, caller, agent.Address(), "second")
		awaitText(t, answer)
		agent.crash()
		d.connect(client.Options{Identity: d.agent("a"), WaitForIdentity: timeout})
		wantAnswer(t, answer, "second", client.CodeCallFailed, "a new process")
	})
}

func TestBadOutputGetsAnErrorAndBreaksNoSession(t *testing.T) {
	onOwnDev(t, func(t *testing.T, d *deployment) {
		large := strings.Repeat("€", 1<<20) // three events, each cut inside a character
		handlers := map[string]func(*client.Call) error{
			"split": func(call *client.Call) error {
				for _, b := range []byte("a€𝄞") {
					if _, err := call.Write([]byte{b}); err != nil {
						return err
					}
				}
				return nil
			},
			"large":      func(call *client.Call) error { return errorOf(call.WriteString(large)) },
			"invalid":    func(call *client.Call) error { return errorOf(call.WriteString("a\xffb")) },
			"incomplete": func(call *client.Call) error { return errorOf(call.WriteString("a\xe2\x82")) },
			"json":       func(call *client.Call) error { return call.WriteData("", "application/json", []byte("{")) },
			"part":       func(call *client.Call) error { return call.WriteData("", "image/png", []byte(large)) },
			"panic":      func(*client.Call) error { panic("secret") },
			"endless": func(call *client.Call) error {
				for {
					if _, err := io.WriteString(call.Output("log"), large); err != nil {
						return nil //nolint:nilerr // the attempt must fail even so
					}
				}
			},
		}
		agent := d.connect(client.Options{Identity: d.agent("a")}).serve(t, func(_ context.Context, call *client.Call) error { return handlers[call.Text](call) })
		caller := d.connect(client.Options{Identity: d.user("ann")})
		for _, c := range []struct{ request, text, failure string }{
			{"split", "a€𝄞", ""},
			{"large", large, ""},
			{"invalid", "", "ERR_INVALID_ARGUMENT"},
			{"incomplete", "a", "inside a UTF-8 character"},
			{"json", "", "ERR_INVALID_ARGUMENT"},
			{"part", "", "ERR_PAYLOAD_TOO_LARGE"},
			{"panic", "", "the handler panicked"},
			{"endless", "", "ERR_OUTPUT_TOO_LARGE"},
		} {
			code := client.CodeCallFailed
			if c.failure == "" {
				code = ""
			}
			wantAnswer(t, call(t, caller, agent.Address(), c.request), c.text, code, c.failure)
		}
		wantCode(t, "invalid text", errorOf(caller.Call(bounded(t), agent.Address(), "\xff")), client.CodeInvalidArgument)
		wantCode(t, "a large request", errorOf(caller.Call(bounded(t), agent.Address(), large)), client.CodePayloadTooLarge)
		wantCode(t, "a call to a user", errorOf(caller.Call(bounded(t), caller.Address(), "")), client.CodeInvalidArgument)
		wantCode(t, "another workspace", errorOf(caller.Call(bounded(t), "ag::other::agent::a", "")), client.CodePermissionDenied)
		wantCode(t, "an unknown call", errorOf(caller.Attach(bounded(t), "none")), client.CodeNotFound)
		wantCode(t, "a user that serves", caller.Serve(bounded(t), echoCall), client.CodeInvalidPrincipal)
		for _, p := range []*peer{agent, caller} {
			if n := len(noticesOf[client.Disconnected](p)); n > 0 {
				t.Errorf("%s lost %d sessions", p.Address(), n)
			}
		}
	}, "AETHER_FILES_MAX_SIZE=1000000") // a larger part would travel as a file
}

func TestCallCommandPrintsTheAnswerAndExitsWithItsOutcome(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		agent := d.connect(client.Options{Identity: d.agent("a")}).serve(t, func(ctx context.Context, call *client.Call) error {
			switch err := echoCall(ctx, call); call.Text {
			case "fail":
				return errors.New("no luck")
			case "ask":
				return call.NeedsInput("Which?")
			default:
				return err
			}
		})
		run := func(stdout string, code int, says string, args ...string) (id string) {
			t.Helper()
			out, errs, exit := d.cliAs(d.token(d.user("ann")), append([]string{"call", "--as", d.user("ann").String()}, args...)...)
			if out != stdout || exit != code || !strings.Contains(errs, says) {
				t.Fatalf("call %q: exit code %d, output %q, errors %q", args, exit, out, errs)
			}
			return regexp.MustCompile(`(?m)^\S+$`).FindString(errs) // a note about a slow connection may precede it
		}
		id := run("hello", 0, "", "--to", agent.Address(), "--text", "hello")
		run("hello", 0, "", "--attach", id)
		run("fail", 1, "no luck", "--to", agent.Address(), "--text", "fail")
		id = run("ask", 1, "Which?", "--to", agent.Address(), "--text", "ask")
		run("askthis", 0, "", "--attach", id, "--text", "this")
		run("", 1, "no such task", "--attach", "none")
		run("", 2, "--to", "--text", "hello")
	})
}
