//go:build integration

package cli

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/grpc"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cli/demo"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// playDemo runs the demo against a gateway. tamper, if not nil, intercepts the demo's streams: it
// may change outgoing frames and withhold incoming ones.
func playDemo(t *testing.T, g *process, dir string, tamper *tamperer) ([]demo.Event, error) {
	t.Helper()
	keys, err := auth.LoadKeyFiles(filepath.Join(dir, app.DevKeyFile))
	if err != nil {
		t.Fatal(err)
	}
	mint := func(c auth.Claims) (string, error) {
		c.ExpiresAt = time.Now().Add(time.Hour)
		return auth.Mint(keys.First(), c)
	}
	o := demo.Options{
		Addr: g.grpc, Out: io.Discard, Timeout: testtier.HangGuard,
		AgentToken: func(w, i, s string) (string, error) {
			return mint(auth.Claims{Kind: auth.KindAgent, Workspaces: []string{w}, Impl: i, Spec: s})
		},
		LauncherToken: func(w, i string) (string, error) {
			return mint(auth.Claims{Kind: auth.KindOrchestrator, Workspaces: []string{w}, Impl: i, Spec: "*"})
		},
		UserToken: func(u, w string) (string, error) {
			return mint(auth.Claims{Kind: auth.KindUser, Workspaces: []string{w}, User: u})
		},
	}
	if tamper != nil {
		if tamper.timeout > 0 {
			o.Timeout = tamper.timeout
		}
		o.DialOptions = []grpc.DialOption{grpc.WithStreamInterceptor(tamper.intercept)}
	}
	return demo.Run(t.Context(), o)
}

type tamperer struct {
	send   func(*aetherv1.SendMessage)
	keep   func(*aetherv1.IncomingMessage) bool
	report func(*aetherv1.ProgressReport)
	// timeout is for a case in which the demo waits for a withheld message.
	timeout time.Duration
}

func (tp *tamperer) intercept(
	ctx context.Context, desc *grpc.StreamDesc, cc *grpc.ClientConn, method string, next grpc.Streamer, opts ...grpc.CallOption,
) (grpc.ClientStream, error) {
	st, err := next(ctx, desc, cc, method, opts...)
	return &tampered{st, tp}, err
}

type tampered struct {
	grpc.ClientStream
	tp *tamperer
}

func (s *tampered) SendMsg(m any) error {
	if up, ok := m.(*aetherv1.UpstreamMessage); ok {
		// A send may follow an acknowledgement in one frame.
		for _, frame := range append([]*aetherv1.UpstreamMessage{up}, up.GetBatch()...) {
			if frame.GetSend() != nil && s.tp.send != nil {
				s.tp.send(frame.GetSend())
			}
			if frame.GetProgress() != nil && s.tp.report != nil {
				s.tp.report(frame.GetProgress())
			}
		}
	}
	return s.ClientStream.SendMsg(m)
}

func (s *tampered) RecvMsg(m any) error {
	for {
		err := s.ClientStream.RecvMsg(m)
		down, ok := m.(*aetherv1.DownstreamMessage)
		if err != nil || !ok || s.tp.keep == nil {
			return err
		}
		kept := func(frame *aetherv1.DownstreamMessage) bool {
			return frame.GetMsg() != nil && s.tp.keep(frame.GetMsg())
		}
		had := len(down.GetBatch())
		down.Batch = slices.DeleteFunc(down.GetBatch(), kept)
		if !kept(down) && (had == 0 || len(down.GetBatch()) > 0) {
			return nil
		}
	}
}

// eventLines formats the observed events, without the parts that differ between runs.
func eventLines(events []demo.Event) []string {
	var lines []string
	for _, e := range events {
		if e.Kind == demo.Good && strings.HasPrefix(e.Text, "replied after ") {
			e.Text = "replied"
		}
		e.Who, _, _ = strings.Cut(e.Who, "::agent-") // the id of a replica
		line := string(e.Kind)
		for _, part := range []string{e.Who, e.From, e.To, e.Text} {
			if part != "" {
				line += " | " + part
			}
		}
		lines = append(lines, line)
	}
	return lines
}

func TestDemo(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	first, err := playDemo(t, g, dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	want := []string{
		"scene | A user sends a message to an agent, and gets a reply",
		"connected | us::alice::demo",
		"connected | ag::demo::greeter::1",
		"stored | us::alice::demo | ag::demo::greeter::1 | Good morning!",
		"received | ag::demo::greeter::1 | us::alice::demo | Good morning!",
		"stored | ag::demo::greeter::1 | us::alice::demo | Good morning, us::alice::demo!",
		"received | us::alice::demo | ag::demo::greeter::1 | Good morning, us::alice::demo!",
		"good | replied",
		"scene | A send without permission is denied",
		"refused | us::alice::demo | event::demo | ERR_PERMISSION_DENIED: users may not send to event addresses (event)",
		"stored | us::alice::demo | ag::demo::greeter::1 | Still here.",
		"received | ag::demo::greeter::1 | us::alice::demo | Still here.",
		"good | only that message was denied: us::alice::demo stays connected",
		"scene | The agent goes offline, and its messages are queued",
		"left | ag::demo::greeter::1",
		"stored | us::alice::demo | ag::demo::greeter::1 | First, the news.",
		"stored | us::alice::demo | ag::demo::greeter::1 | Second, the weather.",
		"stored | us::alice::demo | ag::demo::greeter::1 | Third, goodbye.",
		"good | 3 messages stored while ag::demo::greeter::1 was offline",
		"scene | It reconnects and receives them in order",
		"connected | ag::demo::greeter::1",
		"waited | ag::demo::greeter::1 | us::alice::demo | First, the news.",
		"waited | ag::demo::greeter::1 | us::alice::demo | Second, the weather.",
		"waited | ag::demo::greeter::1 | us::alice::demo | Third, goodbye.",
		"good | all 3 arrived once, in the order in which they were sent",
		"scene | A message launches an offline agent, whose task reports its progress",
		"stored | us::alice::demo | ag::demo::printer::1 | Print the annual report.",
		"launched | ag::demo::printer::1",
		"progress | us::alice::demo | 33%, printed page 1 of 3",
		"progress | us::alice::demo | 67%, printed page 2 of 3",
		"progress | us::alice::demo | 100%, printed page 3 of 3",
		"good | the task has completed; `gateway tasks list` shows it",
		"scene | A call waits for the user's approval, while its agent is replaced",
		"connected | ta::demo::mailer",
		"connected | ta::demo::planner",
		"called | us::alice::demo | tb::demo::planner | Announce the sale.",
		`asked | us::alice::demo | tb::demo::planner | Mail all customers? {"text":"The spring sale starts today."} ["yes" "no"]`,
		"left | ta::demo::planner",
		"connected | ta::demo::planner",
		"replied | us::alice::demo | yes",
		"read | us::alice::demo | Drafted. Mailed, as approved by alice.",
		"good | one draft and one mail, although the planner was replaced; `gateway calls tree` shows the calls and their steps",
		"left | ta::demo::planner",
		"left | ta::demo::mailer",
		"scene | A backlog also survives a restart of the gateway",
		"connected | ag::demo::archivist::1",
		"good | no backlog from an earlier run for ag::demo::archivist::1",
		"left | ag::demo::archivist::1",
		"stored | us::alice::demo | ag::demo::archivist::1 | Please keep this.",
		"stored | us::alice::demo | ag::demo::archivist::1 | And this.",
		"good | 2 messages stored for ag::demo::archivist::1, which is offline; the next run on this data directory receives them",
		"left | ag::demo::greeter::1",
		"left | us::alice::demo",
	}
	if diff := cmp.Diff(want, eventLines(first)); diff != "" {
		t.Error(diff)
	}

	// A second run, on another gateway, finds the backlog of the first.
	g.stop(t)
	g = launchDev(t, dir, "--demo")
	g.stderr.wait(t, `ag::demo::archivist::1 got "Please keep this." from us::alice::demo, from its backlog`)
	g.stderr.wait(t, `ag::demo::archivist::1 got "And this." from us::alice::demo, from its backlog`)
	g.stderr.wait(t, "✓ 2 messages in the backlog of ag::demo::archivist::1")
	g.stderr.wait(t, "   └─ step mail")
	g.stderr.wait(t, "<-c.Done()")
	if strings.Contains(g.stderr.String(), "✗") {
		t.Errorf("the second run:\n%s", g.stderr)
	}

	// The greeter stays connected and replies.
	out := succeed(t, nil, "send", "--addr", g.grpc, "--data-dir", dir, "--as", "us::bob::cli", "--to", demo.Greeter, "--text", "how are you?", "--wait")
	if !strings.Contains(out, "Hello, us::bob::cli! You wrote: how are you?") {
		t.Errorf("the greeter's reply: %q", out)
	}
}

// A user who asks the greeter to work sees a task make progress and end.
func TestDemoAgentWorks(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	keys, err := auth.LoadKeyFiles(filepath.Join(dir, app.DevKeyFile))
	if err != nil {
		t.Fatal(err)
	}
	ctx, leave := context.WithCancel(t.Context())
	left := make(chan error, 1)
	go func() {
		left <- demo.Stay(ctx, demo.Options{Addr: g.grpc, Pace: time.Millisecond, AgentToken: func(w, i, s string) (string, error) {
			return auth.Mint(keys.First(), auth.Claims{Kind: auth.KindAgent, Workspaces: []string{w}, Impl: i, Spec: s, ExpiresAt: time.Now().Add(time.Hour)})
		}})
	}()
	send := func(text string) string {
		return succeed(t, nil, "send", "--data-dir", dir, "--as", "us::bob::cli", "--to", demo.Greeter, "--text", text, "--wait")
	}
	if out := send("please work"); !strings.Contains(out, "Working on it. The task is ") {
		t.Fatalf("%q", out)
	}
	if out := succeed(t, nil, "connect", "--data-dir", dir, "--as", "us::bob::cli", "--workspace", demo.Workspace, "--count", "1"); !strings.Contains(out, "Done: I have counted to 12.") {
		t.Errorf("%q", out)
	}
	if out := succeed(t, nil, "tasks", "list", "--data-dir", dir); !strings.Contains(out, "completed") || !strings.Contains(out, demo.Greeter) {
		t.Errorf("%s", out)
	}
	call := func(args ...string) string {
		return succeed(t, nil, append([]string{"call", "--data-dir", dir, "--as", "us::bob::cli", "--timeout", "60s"}, args...)...)
	}
	if out := call("--to", demo.Greeter, "--text", "please work"); !strings.HasPrefix(out, "1. counted\n") || !strings.Contains(out, "12. counted\n") {
		t.Errorf("a call that works: %q", out)
	}
	if out := call("--to", demo.Greeter, "--text", "how are\nyou?"); !strings.Contains(out, "Hello, **bob**! You wrote:\n\n> how are you?\n") {
		t.Errorf("another call: %q", out)
	}
	var result map[string]string
	out := call("--to", demo.Greeter, "--text", "hi", "-o", "json")
	if err := json.Unmarshal([]byte(out), &result); err != nil || result["task_id"] == "" || result["status"] != "completed" || !strings.Contains(result["text"], "> hi") {
		t.Errorf("a call with -o json: %v: %s", err, out)
	}
	leave()
	if err := <-left; err != nil {
		t.Error(err)
	}
}

// The demo reports what it observes: if the gateway behaves differently, its verdict changes.
func TestDemoReportsWhatItObserves(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	tests := []struct {
		name   string
		tamper tamperer
		want   string
		not    string
	}{
		{
			name: "a rule lets the forbidden send pass",
			tamper: tamperer{send: func(m *aetherv1.SendMessage) {
				if m.GetTargetTopic() == demo.Forbidden {
					m.TargetTopic, m.MessageType = "uw::alice::demo", aetherv1.MessageType_MESSAGE_TYPE_CHAT
				}
			}},
			want: "bad | the gateway allowed the send",
			not:  "refused | ",
		},
		{
			name: "it is refused for another reason",
			tamper: tamperer{send: func(m *aetherv1.SendMessage) {
				if m.GetTargetTopic() == demo.Forbidden {
					m.TargetTopic = "nowhere"
				}
			}},
			want: "bad | the send failed, but not with a permission error",
		},
		{
			name:   "a message is lost on the way",
			tamper: tamperer{keep: func(m *aetherv1.IncomingMessage) bool { return string(m.GetPayload()) == "Second, the weather." }},
			want:   "bad | 3 were sent and 2 arrived",
			not:    "good | all 3",
		},
		{
			name:   "a report is changed on the way",
			tamper: tamperer{report: func(r *aetherv1.ProgressReport) { r.Summary = "something else" }},
			want:   "progress | us::alice::demo | 100%, something else",
			not:    "progress | us::alice::demo | 100%, printed",
		},
		{
			name: "messages change places",
			tamper: tamperer{send: func(m *aetherv1.SendMessage) {
				switch string(m.GetPayload()) {
				case "First, the news.":
					m.Payload = []byte("Second, the weather.")
				case "Second, the weather.":
					m.Payload = []byte("First, the news.")
				}
			}},
			want: "bad | all arrived, but not in the order in which they were sent",
			not:  "good | all 3",
		},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) { // sequential, because they share the demo's identities
			events, err := playDemo(t, g, dir, &tt.tamper)
			if err != nil {
				t.Fatal(err)
			}
			lines := eventLines(events)
			if !slices.Contains(lines, tt.want) {
				t.Errorf("missing %q in\n%s", tt.want, strings.Join(lines, "\n"))
			}
			if tt.not != "" && slices.ContainsFunc(lines, func(l string) bool { return strings.HasPrefix(l, tt.not) }) {
				t.Errorf("%q was reported:\n%s", tt.not, strings.Join(lines, "\n"))
			}
		})
	}
	t.Run("no client gets an answer", func(t *testing.T) {
		events, err := playDemo(t, g, dir, &tamperer{timeout: 20 * time.Second, keep: func(m *aetherv1.IncomingMessage) bool {
			return strings.HasPrefix(string(m.GetPayload()), "Good morning, ")
		}})
		if !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v", err)
		}
		if last := events[len(events)-1]; last.Kind != demo.Bad || !strings.Contains(last.Text, "us::alice::demo received no message") {
			t.Errorf("the last event is %q", last.Line())
		}
	})
}
