//go:build integration

package mcp

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func TestToolCallOnEachTransport(t *testing.T) {
	t.Parallel()
	for _, options := range [][]string{{"stdio"}, {"stateless"}, {"sessions", "legacy"}, {"modern"}, {"sse"}} {
		t.Run(options[0], func(t *testing.T) {
			t.Parallel()
			server := overHTTP(t, options...)
			if options[0] == "stdio" {
				server = serverKinds["stdio"](t)
			}
			s := openShop(startGateway(t), server, "--tools", "whoami,person,refund,crash", "--approve", "refund=maria")
			ann, maria := s.customer("ann"), s.customer("maria")
			wantPrefix(t, ann.use("whoami {}"), assistant)
			wantPrefix(t, ann.use(`person {"region":"Köln"}`), "ann")
			wantPrefix(t, s.service("web").endUser("ann").use("person null"), "sv::web#ann")
			wantPrefix(t, ann.use("purge {}"), "refused: The server has no tool")
			answer := ann.send(assistant, `refund {"cents":9007199254740993}`)
			wantPrefix(t, ann.asked(answer).Text, `Run the tool refund for ann? {"cents":9007199254740993}`)
			maria.decide("approve")
			wantPrefix(t, ann.read(answer), "refund")
			s.wantDirectRefusals(ann)
			wantPrefix(t, ann.use("crash {}"), "unknown")
			s.wantLedger(`person{"region":"Köln"}`, "person{}", `refund{"cents":9007199254740993}`)
			s.connector.stop(syscall.SIGTERM)
			s.wantVisibleTools() // from the card
		})
	}
}

func (s *shop) wantVisibleTools() *host {
	s.t.Helper()
	h := s.host(s.toolsURL, s.user("ann", "shop"), modern)
	if names := h.toolNames(); !slices.Equal(names, []string{"crash", "person", "refund", "whoami"}) {
		s.t.Errorf("a host sees %q", names)
	}
	return h
}

func (s *shop) wantDirectRefusals(ann customer) {
	h := s.wantVisibleTools()
	h.wantCaller("ann")
	h.Close()
	for body, want := range map[string]string{
		toolCall("purge"): "ERR_PERMISSION_DENIED", toolCall("refund"): "ERR_PERMISSION_DENIED", "[" + toolCall("refund") + "]": "ERR_INVALID_ARGUMENT",
	} {
		if r := s.do(s.user("ann", "shop"), s.request(s.toolsURL, body)); r.cause() != want {
			s.t.Errorf("the URL answers %s with %s", body, r.body)
		}
		proxied, err := (&http.Client{Transport: ann.HTTPTransport(crm)}).Do(s.request("http://crm/", body))
		must(s.t, err)
		if text, _ := io.ReadAll(proxied.Body); (response{body: string(text)}).cause() != want {
			s.t.Errorf("the proxy answers %s with %s", body, text)
		}
	}
}

func TestOnlyAnApproverDecides(t *testing.T) {
	t.Parallel()
	s := openShop(startGateway(t), serverKinds["stdio"](t), "--approve", "refund=maria", "--approve", "purge=user")
	ann, maria, web := s.customer("ann"), s.customer("maria"), s.service("web")
	wantPrefix(t, ann.use("Refund {}"), "refused")
	for _, caller := range []customer{ann, {s.agent, t, ann.ctx}, web.endUser("maria")} {
		answer := caller.send(crm, `{"name":"refund","arguments":{"cents":1,"cents":2,"to":"\u202eeve"}}`)
		if text := caller.asked(answer).Text; !strings.HasSuffix(text, `? {"cents":2,"to":"\u202eeve"}`) {
			t.Errorf("the question is %q", text)
		}
		if err := answer.Reply(caller.ctx, "approve"); client.CodeOf(err) != client.CodePermissionDenied {
			t.Fatalf("%s approves its own call: %v", caller.Address(), err)
		}
		maria.decide("deny")
		wantPrefix(t, caller.read(answer), "denied: The tool did not run: maria denied it.")
	}
	wantPrefix(t, web.use("purge {}"), "refused")
	for _, person := range []customer{ann, web.endUser("ann")} {
		answer := person.send(assistant, "purge {}")
		must(t, person.asked(answer).Reply(person.ctx, "approve"))
		wantPrefix(t, person.read(answer), "purge")
	}

	// Other flags neither undo a denial nor accept a former approver.
	denied, outdated := ann.send(assistant, "refund {}"), ann.send(assistant, "purge {}")
	ann.asked(denied)
	question := ann.asked(outdated)
	s.connector.stop(syscall.SIGTERM)
	maria.decide("deny")
	must(t, question.Reply(ann.ctx, "approve"))
	s.startConnector("--approve", "purge=maria", "--approval-timeout", "1ms")
	wantPrefix(t, ann.read(denied), "denied")
	testwait.Eventually(t, "the expiry of the second question", func() bool { _, err := outdated.Text(ann.ctx); return err == nil })
	wantPrefix(t, ann.read(outdated), "expired")

	late := ann.send(assistant, "purge {}")
	testwait.Eventually(t, "the expiry", func() bool { _, err := late.Text(ann.ctx); return err == nil })
	wantPrefix(t, ann.read(late), "expired")
	s.wantLedger("purge{}", "purge{}")
}

func TestToolRunsOnce(t *testing.T) {
	t.Parallel()
	s := openShop(startGateway(t), serverKinds["stdio"](t))
	ann := s.customer("ann")
	shipped := ann.send(assistant, "ship {}")
	s.connector.await(t, "ship hangs", 1)
	tracked := ann.send(assistant, "track {}")
	s.connector.await(t, "track hangs", 1)
	s.connector.stop(syscall.SIGKILL)
	s.startConnector()
	wantPrefix(t, ann.read(shipped), "unknown")
	wantPrefix(t, ann.read(tracked), "track")

	for i, begin := range [][2]string{{assistant, `ship {"n":1}`}, {crm, `{"name":"ship","arguments":{"n":2}}`}} {
		stopped := ann.send(begin[0], begin[1])
		s.connector.await(t, "ship hangs", i+1)
		must(t, stopped.Cancel(ann.ctx))
		s.connector.await(t, "ship was cancelled", i+1)
		_, err := ann.RetryTask(ann.ctx, stopped.ID)
		must(t, err)
		retried, err := ann.Attach(ann.ctx, stopped.ID)
		must(t, err)
		wantPrefix(t, ann.read(retried), "unknown")
	}
	s.wantLedger("ship{}", "track{}", "track{}", `ship{"n":1}`, `ship{"n":2}`)

	wantPrefix(t, ann.use("absent {}"), "error: The server returned the error -32602")
	if size := len(ann.use(`export {"size":2000000}`)); size != 2_000_000 {
		t.Errorf("a result above the payload limit has %d bytes", size)
	}
	wantPrefix(t, ann.use(`export {"size":5000000}`), "unknown: The outcome is unknown (tools/call: the response has more than")
}

func TestUnavailableServerLeavesNoMark(t *testing.T) {
	t.Parallel()
	g, args := startGateway(t), overHTTP(t, "sessions")
	s := &shop{gateway: g, server: args[:2]}
	server := start(t, nil, args[3:]...)
	g.awaitURL(args[1])
	s.startConnector()
	s.startAssistant()
	server.stop(syscall.SIGKILL)
	ann := s.customer("ann")
	answer := ann.send(assistant, "echo {}")
	if _, err := answer.Text(ann.ctx); !strings.Contains(fmt.Sprint(err), "the tool did not run") {
		t.Fatalf("without a server: %v", err)
	}
	start(t, nil, args[3:]...)
	g.awaitURL(args[1])
	g.operate("calls", "retry", answer.ID)
	answer, err := ann.Attach(ann.ctx, answer.ID)
	must(t, err)
	wantPrefix(t, ann.read(answer), "{}")
}

func TestEachPersonHasAProcess(t *testing.T) {
	t.Parallel()
	s := openShop(startGateway(t), serverKinds["stdio"](t), "--per-caller", "--max-callers", "5")
	web := s.service("web")
	var pids []string
	for _, person := range []customer{s.customer("ann"), s.customer("bob"), web.endUser("ann"), web.endUser("bob"), s.service("app").endUser("ann")} {
		pid := person.use("process {}")
		if slices.Contains(pids, pid) || person.use("process {}") != pid {
			t.Errorf("the process %s is not one person's; the others have %q", pid, pids)
		}
		pids = append(pids, pid)
	}
	direct := func(token, body, want string, headers ...string) {
		t.Helper()
		if r := s.do(token, s.request(s.toolsURL, body, headers...)); !strings.Contains(r.body, `"text":"`+want+`"`) {
			t.Errorf("want %q at the URL: %s", want, r.body)
		}
	}
	direct(s.user("bob", "shop"), toolCall("process"), pids[1])
	direct(s.serviceToken("web"), toolCall("process"), pids[2], "Aether-End-User", "ann")
	direct(s.serviceToken("web"), toolCall("process"), pids[3], "Aether-End-User", "bob")
	claim := `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"person","_meta":{"aether/user":"ann"}}}`
	direct(s.user("bob", "shop"), claim, "bob", "X-Aether-User", "ann")

	sixth := web.endUser("cy")
	waiting := sixth.send(assistant, "person {}")
	testwait.Eventually(t, "an operator sees why the tool call waits", func() bool {
		return strings.Contains(s.Operator(t).Run(t, "calls", "tree", waiting.ID, "--timeout", "60s"), "--max-callers")
	})
	web.endUser("bob").use("crash {}")
	wantPrefix(t, sixth.read(waiting), "sv::web#cy")
}

// testStockTools joins the file server of MCP's makers. Each edit adds a mark, so the file counts the runs.
func testStockTools(t *testing.T, project nodeProject) {
	file, bin := filepath.Join(t.TempDir(), "refunds"), filepath.Join(string(project), "node_modules/.bin")
	must(t, os.WriteFile(file, []byte("end"), 0o600))
	s := &shop{gateway: startGateway(t), server: []string{
		"--mcp-stdio", "--tools", "read_text_file,edit_file", "--approve", "edit_file=maria",
		"--", filepath.Join(bin, "node"), filepath.Join(bin, "mcp-server-filesystem"), filepath.Dir(file),
	}}
	s.startConnector()
	s.startAssistant()
	ann, web, read := s.customer("ann"), s.service("web"), fmt.Sprintf(`read_text_file {"path":%q}`, file)
	for _, person := range slices.Repeat([]customer{ann, s.customer("bob"), web.endUser("ann"), web.endUser("bob")}, 2) {
		wantPrefix(t, person.use(read), "end")
	}
	answer := ann.send(assistant, fmt.Sprintf(`edit_file {"path":%q,"edits":[{"oldText":"end","newText":"paid end"}]}`, file))
	ann.asked(answer)
	s.connector.stop(syscall.SIGKILL)
	if n := strings.Count(s.connector.Output(), "server started"); n != 5 {
		t.Errorf("%d processes, want one for the catalog and one for each of four people", n)
	}
	s.agent.Close(context.Background())
	must(t, s.Restart(syscall.SIGKILL))
	s.startConnector()
	s.startAssistant()
	s.customer("maria").decide("approve")
	ann.read(answer)
	wantPrefix(t, ann.use(read), "paid end")
}
