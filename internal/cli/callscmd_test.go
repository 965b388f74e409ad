//go:build integration

package cli

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// connectTo connects a client to a gateway of dev, with a token of these flags.
func connectTo(t *testing.T, g *process, dir string, id client.Identity, flags ...string) *client.Client {
	t.Helper()
	token := strings.TrimSpace(succeed(t, nil, append([]string{"token", "create", "--data-dir", dir, "--workspace", "demo"}, flags...)...))
	c, err := client.Connect(t.Context(), client.Options{Addr: g.grpc, Token: token, Identity: id})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close(context.Background()) })
	return c
}

// servePool serves the pool tb::demo::IMPL until the test ends.
func servePool(t *testing.T, g *process, dir, impl string, handler client.CallHandler, options ...client.ServeOption) {
	t.Helper()
	c := connectTo(t, g, dir, client.AgentReplica("demo", impl), "--kind", "agent", "--impl", impl, "--spec", "*")
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = c.Serve(t.Context(), handler, options...)
	}()
	t.Cleanup(func() { <-done })
}

func mustCall(t *testing.T, c *client.Client, to string) string {
	t.Helper()
	answer, err := c.Call(t.Context(), to, "go")
	if err != nil {
		t.Fatal(err)
	}
	return answer.ID
}

func TestCallsAreListedAndCancelledByUserTargetAndState(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	ann := connectTo(t, g, dir, client.User("ann", "tab"), "--kind", "user", "--user", "ann")
	bob := connectTo(t, g, dir, client.User("bob", "tab"), "--kind", "user", "--user", "bob")
	for _, to := range []string{"tb::demo::typo", "tb::demo::typo", "ag::demo::typo::1"} {
		mustCall(t, ann, to)
	}
	bobs := mustCall(t, bob, "tb::demo::typo")
	mustCall(t, bob, "tb::demo::other")
	for filter, want := range map[string]int{
		"": 5, "--user ann": 3, "--user us::ann": 3, "--user us::ann::cli": 3, "--user an": 0, "--to tb::demo::typo": 3, "--to ag::demo::typo::1": 1,
		"--user bob --to tb::demo::typo --state queued": 1, "--state running": 0,
	} {
		if rows := rowsOf(t, dir, strings.Fields("calls list "+filter)...); len(rows) != want {
			t.Errorf("%q lists %d calls, want %d", filter, len(rows), want)
		}
	}
	if code, _, stderr := command(nil, "", "calls", "list", "--to", "tb::demo::typo", "--version", "0", "--data-dir", dir); code != 0 || strings.Contains(stderr, "is cut") {
		t.Errorf("the empty list of a version ends with %d, and says %q", code, stderr)
	}
	cancel := func(args ...string) []string { return append([]string{"calls", "cancel", "--data-dir", dir}, args...) }
	failing(t, 2, "this would cancel 2 calls; add --yes", cancel("--user", "ann", "--to", "tb::demo::typo")...)
	failing(t, 2, "--user is empty", cancel("--user", "", "--yes")...)
	failing(t, 2, "the id of the call is empty", cancel("", "--yes")...)
	failing(t, 2, "either the id of a call", cancel(bobs, "--user", "ann")...)
	failing(t, 2, "must be an agent", cancel("--to", "us::ann::tab", "--yes")...)
	failing(t, 2, `"lost"`, cancel("--state", "lost", "--yes")...)
	failing(t, 1, "no such call", cancel("none")...)
	for _, c := range [][2]string{{"--user ann --to tb::demo::typo --yes", "cancelled 2 calls\n"}, {bobs, "cancelled 1 call\n"}, {bobs, "cancelled 0 calls\n"}} {
		if out := succeed(t, nil, cancel(strings.Fields(c[0])...)...); out != c[1] {
			t.Errorf("cancel %s: %q", c[0], out)
		}
	}

	succeed(t, nil, "workspace", "members", "demo", "--remove", "bob", "--data-dir", dir)
	testwait.Eventually(t, "the calls of the removed user are cancelled", func() bool {
		rows := rowsOf(t, dir, "calls", "list", "--state", "queued")
		return len(rows) == 1 && rows[0]["caller"] == "us::ann"
	})
}

func TestATreeIsShownWithItsStepsAndCancelledAsAWhole(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	children := make(chan string, 2)
	servePool(t, g, dir, "planner", func(ctx context.Context, call *client.Call) error {
		if _, err := client.RunStep(ctx, call, "draft", func(context.Context, *client.Call) (string, error) { return "the text", nil }); err != nil {
			return err
		}
		child, err := call.Call(ctx, "tb::demo::typo", "facts")
		if err == nil {
			children <- child.ID
			_, err = child.Text(ctx)
		}
		return err
	}, client.ServeResumable())
	root := mustCall(t, connectTo(t, g, dir, client.User("ann", "tab"), "--kind", "user", "--user", "ann"), "tb::demo::planner")
	child := <-children
	want := regexp.MustCompile(fmt.Sprintf(`^CALL.*\n%s +running +tb::demo::planner.*\n├─ step draft +completed.*\n└─ %s +queued +tb::demo::typo +.*unknown.*\n$`, root, child))
	for _, which := range []string{root, child, "--user=ann"} {
		if out := succeed(t, nil, "calls", "tree", which, "--data-dir", dir); !want.MatchString(out) {
			t.Errorf("the tree of %s:\n%s", which, out)
		}
	}
	if out := succeed(t, nil, "calls", "steps", root, "--data-dir", dir); !strings.Contains(out, `"the text"`) {
		t.Errorf("the steps:\n%s", out)
	}
	succeed(t, nil, "calls", "cancel", root, "--data-dir", dir)
	testwait.Eventually(t, "the child is cancelled", func() bool { return len(rowsOf(t, dir, "calls", "list", "--state", "cancelled")) == 2 })
}

func TestATreeShowsTheStepThatHoldsItUp(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	fail := make(chan struct{}, 1)
	servePool(t, g, dir, "shop", func(ctx context.Context, call *client.Call) error {
		_, err := client.RunStepWith(ctx, call, client.StepOptions{Name: "charge", Attempts: 2}, func(ctx context.Context, _ *client.Call) (string, error) {
			select {
			case <-fail:
			case <-ctx.Done():
			}
			return "", io.EOF
		})
		return err
	}, client.ServeResumable())
	id := mustCall(t, connectTo(t, g, dir, client.User("ann", "tab"), "--kind", "user", "--user", "ann"), "tb::demo::shop")
	shows := func(reason string) bool {
		return regexp.MustCompile(`└─ step charge +unfinished .*` + reason).MatchString(succeed(t, nil, "calls", "tree", id, "--data-dir", dir))
	}
	testwait.Eventually(t, "the tree has the hanging step", func() bool { return shows("it has not returned") })
	fail <- struct{}{}
	testwait.Eventually(t, "the tree has the failed try", func() bool { return shows("try 1 has failed") })
	succeed(t, nil, "calls", "cancel", id, "--data-dir", dir)
	if shows("") {
		t.Error("the cancelled call has an unfinished step")
	}
}

func TestCallShowsAQuestionAndItsApproverReplies(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	connectTo(t, g, dir, client.User("boss", "tab"), "--kind", "user", "--user", "boss")
	servePool(t, g, dir, "bank", func(ctx context.Context, call *client.Call) error {
		reply, err := call.Ask(ctx, "Pay?", client.AskData(map[string]int{"sum": 5}), client.AskChoices("yes", "no"), client.AskApprovers("boss"))
		if err == nil {
			_, err = fmt.Fprint(call, reply.By, " said ", reply.Text)
		}
		return err
	}, client.ServeResumable())
	as := func(user string, args ...string) []string {
		return append([]string{"call", "--data-dir", dir, "--as", "us::" + user + "::cli"}, args...)
	}
	const question = "the agent asks: Pay?\ndata: {\"sum\":5}\nchoices: yes | no\napprovers: boss\n"
	failing(t, 1, question, as("ann", "--to", "tb::demo::bank", "--text", "pay")...)
	id := fmt.Sprint(rowsOf(t, dir, "calls", "list")[0]["call_id"])
	failing(t, 1, "ERR_PERMISSION_DENIED", as("ann", "--attach", id, "--text", "yes")...)
	failing(t, 1, "no such task", as("bob", "--attach", id, "--text", "yes")...)
	failing(t, 1, question, as("boss", "--attach", id)...)
	failing(t, 1, "ERR_INVALID_ARGUMENT", as("boss", "--attach", id, "--text", "maybe")...)
	succeed(t, nil, as("boss", "--attach", id, "--text", "yes")...)
	if out := succeed(t, nil, as("ann", "--attach", id)...); out != "boss said yes" {
		t.Errorf("the answer: %q", out)
	}

	offline := func(args ...string) []string {
		return as("ann", append([]string{"--to", "tb::demo::typo", "--text", "hi"}, args...)...)
	}
	failing(t, 1, "deadline", offline("--deadline", "1ms")...)
	failing(t, 2, "--deadline", offline("--deadline", "0s")...)
	failing(t, 2, "requires --conversation", offline("--when-busy", "reject")...)
	queued, err := connectTo(t, g, dir, client.User("ann", "tab"), "--kind", "user", "--user", "ann").Call(t.Context(), "tb::demo::typo", "first", client.InConversation("c"))
	if err != nil {
		t.Fatal(err)
	}
	failing(t, 1, "ERR_CONVERSATION_BUSY", offline("--conversation", "c", "--when-busy", "reject", "--timeout", "30s")...)
	succeed(t, nil, "calls", "cancel", "--data-dir", dir, queued.ID, "--reason", "wrong address")
	failing(t, 1, "wrong address", as("ann", "--attach", queued.ID)...)
}

func TestAnAnswerIsPrintedAgainOnlyIfOutputWasWithdrawn(t *testing.T) {
	t.Parallel()
	for pieces, want := range map[string]string{
		"a b / a b c": "abc", "ab / a bc": "abc", "a b / / ab": "ab", "a b / a c": "ab!ac", "a b / a": "ab!a", "a / b / b c": "a!bc",
	} {
		var out bytes.Buffer
		a := &answerPrinter{p: &program{stdout: &out, stderr: &out}}
		for piece := range strings.FieldsSeq(pieces) {
			if piece == "/" { // a reset
				a.valid = 0
			} else if err := a.add(piece); err != nil {
				t.Fatal(err)
			}
		}
		if err := a.withdraw(); err != nil {
			t.Fatal(err)
		}
		if got := regexp.MustCompile("\ngateway: .*\n").ReplaceAllString(out.String(), "!"); got != want {
			t.Errorf("%q printed %q, want %q", pieces, got, want)
		}
	}
}

func TestCallSaysThatTheCallIsHeld(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	servePool(t, launchDev(t, dir), dir, "shop", func(ctx context.Context, call *client.Call) error {
		if call.Turn() > 1 {
			return nil
		}
		return call.Sleep(ctx, time.Millisecond)
	}, client.ServeResumable())
	for _, flags := range [][]string{{"--as", "us::ann::cli"}, {"--as", "us::bob::cli", "--output", "json"}} {
		caller := begin(t, nil, append([]string{"call", "--data-dir", dir, "--to", "tb::demo::shop", "--text", "buy"}, flags...)...)
		caller.stderr.wait(t, "waits for a fix")
		succeed(t, nil, "calls", "cancel", "--data-dir", dir, "--to", "tb::demo::shop", "--yes")
		_, _ = io.Copy(io.Discard, caller.stdout) // until the command ends
	}
}

func TestCommandsTakeTheNamesOfTheConsole(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	servePool(t, g, dir, "refund", func(ctx context.Context, call *client.Call) error {
		_, err := call.Ask(ctx, "Sure?")
		return err
	}, client.ServeResumable())
	call := func(flags ...string) []string {
		return append([]string{"call", "--data-dir", dir, "--to", "refund", "--text", "x", "--timeout", "60s"}, flags...)
	}
	succeed(t, nil, "workspace", "create", "second", "--data-dir", dir, "--timeout", "60s")
	failing(t, 1, "Sure?", call("--as", "us::ann::cli", "--workspace", "demo")...)
	failing(t, 1, "Sure?", call("--as", "us::ann::cli")...)
	failing(t, 2, "--workspace W", call("--as", "us::ann::cli", "--to", "unknown")...)
	failing(t, 1, "Sure?", call("--as", "ag::demo::planner::1")...)
	token := succeed(t, nil, "token", "create", "--data-dir", dir, "--kind", "user", "--user", "globex/ben", "--workspace", "demo")
	failing(t, 1, "Sure?", call("--token", token)...)

	web := connectTo(t, g, dir, client.ServiceReplica("web"), "--kind", "service", "--impl", "web", "--spec", "*")
	_, err := web.Call(client.WithEndUser(t.Context(), "globex/ben"), "tb::demo::assistant", "x")
	noError(t, err)
	mustCall(t, web, "ag::demo::other::1")
	succeed(t, nil, "calls", "cancel", "--to", "other", "--yes", "--data-dir", dir, "--timeout", "60s")
	for filter, want := range map[string]int{
		"--user globex/ben": 2, "--user sv::web#globex/ben": 1, "--user ben": 0, "--to assistant": 1, "--to refund --workspace second": 0,
		"--state waiting": 4, "--state Waiting-Input": 4, "--state canceled": 1, "--state waiting,queued": 5, "--state open": 5, "--state held": 0,
	} {
		if rows := rowsOf(t, dir, strings.Fields("calls list "+filter)...); len(rows) != want {
			t.Errorf("%q lists %d calls, want %d", filter, len(rows), want)
		}
	}
	failing(t, 2, "cannot be combined", "calls", "list", "--state", "open,failed", "--data-dir", dir)
}

func TestCommandsListOnlyRoots(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	servePool(t, g, dir, "parent", func(ctx context.Context, call *client.Call) error {
		_, err := call.Call(ctx, "tb::demo::child", "x")
		return err
	})
	succeed(t, nil, "call", "--data-dir", dir, "--as", "us::ann::cli", "--to", "tb::demo::parent", "--text", "x", "--timeout", "60s")
	if all, roots := rowsOf(t, dir, "calls", "list"), rowsOf(t, dir, "calls", "list", "--roots"); len(all) != 2 || len(roots) != 1 {
		t.Errorf("listed %d calls and %d roots, want 2 and 1", len(all), len(roots))
	}
}

func TestCallsAreListedByConversation(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	servePool(t, launchDev(t, dir), dir, "chat", func(context.Context, *client.Call) error { return nil })
	for _, id := range []string{"monday", "Monday", "monday"} {
		succeed(t, nil, "call", "--data-dir", dir, "--as", "us::ann::cli", "--to", "tb::demo::chat", "--conversation", id, "--text", "hello")
	}
	if rows := rowsOf(t, dir, "calls", "list", "--conversation", "monday"); len(rows) != 2 {
		t.Errorf("the conversation has the calls %v", rows)
	}
	failing(t, 2, "--conversation is empty", "calls", "list", "--data-dir", dir, "--conversation", "")
}

func TestCallsOfThoseWhoLeaveAreReassignedOrEnded(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	servePool(t, g, dir, "bank", func(ctx context.Context, call *client.Call) error {
		_, err := call.Call(ctx, "tb::demo::typo", "facts", client.Detached())
		if err == nil {
			_, err = call.Ask(ctx, "Pay?", client.AskApprovers("maria"))
		}
		return err
	}, client.ServeResumable())
	mustCall(t, connectTo(t, g, dir, client.User("ann", "tab"), "--kind", "user", "--user", "ann"), "tb::demo::bank")
	mustCall(t, connectTo(t, g, dir, client.User("bob", "tab"), "--kind", "user", "--user", "bob"), "tb::demo::typo")
	testwait.Eventually(t, "the question", func() bool { return len(rowsOf(t, dir, "calls", "list", "--state", "waiting")) == 1 })
	reassign := func(flags string) []string {
		return append(strings.Fields("calls reassign --approver maria --new-approver "+flags), "--data-dir", dir)
	}
	failing(t, 2, "this would reassign 1 call; add --yes --at-most 1", reassign("gus")...)
	failing(t, 1, "1 match by now", reassign("gus --yes --at-most 0")...)
	failing(t, 2, "must differ", reassign("maria --yes")...)
	failing(t, 2, "is not a user id", reassign("us::gus --yes")...)
	failing(t, 2, "--to is empty", reassign("gus --yes --to=")...)
	for _, c := range [][2]string{{"--to typo", "0 calls"}, {"--workspace other", "0 calls"}, {"--to tb::demo::bank", "1 call"}, {"", "0 calls"}} {
		if out := succeed(t, nil, reassign("gus --yes "+c[0])...); out != "reassigned "+c[1]+"\n" {
			t.Errorf("reassign %s: %q", c[0], out)
		}
	}

	out := succeed(t, nil, "token", "revoke", "--user", "ann", "--data-dir", dir)
	hint := regexp.MustCompile("has 2 calls open.*`\\S+ (.*)`").FindStringSubmatch(out)
	if hint == nil {
		t.Fatalf("the revocation prints %q", out)
	}
	succeed(t, nil, strings.Fields(hint[1])...)
	if rows := rowsOf(t, dir, "calls", "list", "--state", "open"); len(rows) != 1 || rows[0]["caller"] != "us::bob" {
		t.Errorf("after %q, these calls are open: %v", hint[1], rows)
	}
}

func TestAChoiceIsStoredAsTextWhateverTheFormOfItsMediaType(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	servePool(t, g, dir, "bank", func(ctx context.Context, call *client.Call) error {
		reply, err := call.Ask(ctx, "Pay?", client.AskChoices("yes", "no"))
		if err == nil {
			_, err = fmt.Fprintf(call, "%q %q", reply.MediaType, reply.Text)
		}
		return err
	}, client.ServeResumable())
	ann := connectTo(t, g, dir, client.User("ann", "tab"), "--kind", "user", "--user", "ann")
	for _, mediaType := range []string{"Text/Plain", " text/plain"} {
		answer, err := ann.Call(t.Context(), "tb::demo::bank", "pay")
		if err != nil {
			t.Fatal(err)
		}
		_, _ = answer.Text(t.Context()) // it ends at the question
		err = answer.ReplyData(t.Context(), mediaType, []byte("no"))
		if err != nil {
			t.Fatal(err)
		}
		if got, err := answer.Text(t.Context()); got != `"" "no"` || err != nil {
			t.Errorf("with %q, the handler got %s: %v", mediaType, got, err)
		}
	}
}

func TestTheCommandsSayWhatACallWaitsFor(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	servePool(t, g, dir, "waiter", func(ctx context.Context, call *client.Call) (err error) {
		switch call.Text {
		case "sleep":
			err = call.Sleep(ctx, time.Hour)
		case "poll":
			_, err = client.RunStep(ctx, call, "poll", func(context.Context, *client.Call) (int, error) {
				return 0, client.RetryAfter(io.EOF, time.Hour)
			})
		case "ask":
			_, err = call.Ask(ctx, "Pay?", client.AskApprovers("Maria", "gus"))
		}
		return err
	}, client.ServeResumable())
	ann := connectTo(t, g, dir, client.User("ann", "tab"), "--kind", "user", "--user", "ann")
	for _, c := range []struct{ request, command, want string }{
		{"sleep", "calls tree", "it sleeps until 20"},
		{"poll", "calls tree", "a step has asked for a later try"},
		{"ask", "tasks show", "Approvers: Maria, gus"},
	} {
		answer, err := ann.Call(t.Context(), "tb::demo::waiter", c.request)
		if err != nil {
			t.Fatal(err)
		}
		for event, err := range answer.Events(t.Context()) {
			if err != nil || event.Status == "hibernated" {
				break
			}
		}
		if out := succeed(t, nil, append(strings.Fields(c.command), answer.ID, "--data-dir", dir)...); !strings.Contains(out, c.want) {
			t.Errorf("%s lacks %q:\n%s", c.command, c.want, out)
		}
	}
}

func TestRetryReportsAFailedCallThatAHandlerHasMadeForItself(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	servePool(t, g, dir, "successor", func(context.Context, *client.Call) error { return io.EOF }, client.ServeResumable())
	agent := connectTo(t, g, dir, client.AgentReplica("demo", "first"), "--kind", "agent", "--impl", "first", "--spec", "*")
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = agent.Serve(t.Context(), func(ctx context.Context, _ *client.Call) error {
			_, err := agent.Call(ctx, "tb::demo::successor", "go on")
			return err
		})
	}()
	t.Cleanup(func() { <-done })
	mustCall(t, connectTo(t, g, dir, client.User("ann", "tab"), "--kind", "user", "--user", "ann"), "tb::demo::first")
	testwait.Eventually(t, "the successor has failed", func() bool { return len(rowsOf(t, dir, "calls", "list", "--state", "failed")) == 1 })
	rows := rowsOf(t, dir, "calls", "retry", "--to", "tb::demo::successor", "--yes")
	if len(rows) != 1 || !strings.Contains(fmt.Sprint(rows[0]["skipped"]), "`tasks retry`") {
		t.Fatalf("the retry lists %v", rows)
	}
	succeed(t, nil, "tasks", "retry", fmt.Sprint(rows[0]["call_id"]), "--data-dir", dir)
}
