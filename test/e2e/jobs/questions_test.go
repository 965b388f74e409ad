//go:build integration

package jobs

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

// approvals asks twice. The first attempt fails after the second reply.
func approvals(_ context.Context, call *client.Call) error {
	fmt.Fprintf(call, "[%s]", call.Text)
	switch {
	case !call.Resumed:
		return call.NeedsInput("Read the logs?")
	case call.Text == "read":
		return call.NeedsInput("Drop the database?")
	case call.Attempt == 1:
		return errors.New("no luck")
	}
	return nil
}

func TestCallCommandNamesItsQuestion(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		agent, ann := d.connect(client.Options{Identity: d.agent("a")}).serve(t, approvals), d.user("ann")
		// run returns the arguments that the command suggests for a reply.
		run := func(says string, args ...string) []string {
			t.Helper()
			_, errs, exit := d.cliAs(d.token(ann), append([]string{"call", "--as", ann.String()}, args...)...)
			if exit == 0 || !strings.Contains(errs, says) {
				t.Fatalf("call %q: exit code %d, errors %q; want %q", args, exit, errs, says)
			}
			return strings.Fields(regexp.MustCompile(`--attach .* --text`).FindString(errs))
		}
		first := run("Read the logs?", "--to", agent.Address(), "--text", "go")
		id := first[1]
		second := run("Drop the database?", append(first, "read")...)
		run("ERR_STALE_QUESTION", append(first, "yes")...)
		run("--attach "+id+"` prints the open question", append(first, "yes")...)
		for _, bad := range []string{"0", "-1", "one", ""} {
			run("--question: ", "--attach", id, "--question="+bad, "--text", "yes")
		}
		run("--question requires", "--attach", id, "--question", "3")
		run("--question-token requires", "--attach", id, "--question-token", second[5], "--text", "yes")
		run("ERR_STALE_QUESTION", "--attach", id, "--question", second[3], "--question-token", first[5], "--text", "yes")
		run("no luck", append(second, "keep")...)

		// Without --question, the command answers the open question, also if that is not the first.
		other := run("Read the logs?", "--to", agent.Address(), "--text", "go")[1]
		run("Drop the database?", "--attach", other, "--text", "read")
		run("no luck", "--attach", other, "--text", "keep")

		d.cli("tasks", "retry", id)
		if out, errs, _ := d.cliAs(d.token(ann), "call", "--as", ann.String(), "--attach", id); out != "[go][read][keep]" {
			t.Errorf("after a retry the answer is %q: %s", out, errs)
		}
		if out := d.cli("tasks", "show", id); !strings.HasSuffix(strings.Join(strings.Fields(out), " "), "OUTPUT [go] INPUT read OUTPUT [read] INPUT keep OUTPUT [keep]") {
			t.Errorf("tasks show prints:\n%s", out)
		}
	})
}

func TestOperatorNamesAllWindowsOfAUser(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		agent, ann := d.connect(client.Options{Identity: d.agent("a")}).serve(t, echoCall), d.ws+"-ann"
		windows := []client.Identity{client.User(ann, "tab"), client.User(ann, "phone"), client.User(ann+"a", "tab")}
		want := func(args []string, parts ...string) {
			t.Helper()
			out := d.cli(args...)
			if !strings.Contains(out, parts[0]) || !strings.Contains(out, parts[1]) || strings.Contains(out, parts[2]) {
				t.Errorf("%q must print only the first two of %q:\n%s", args, parts, out)
			}
		}
		var calls, names, tokens []string
		for _, id := range windows {
			p := d.connect(client.Options{Identity: id})
			calls, names, tokens = append(calls, call(t, p, agent.Address(), "hi").ID), append(names, id.String()), append(tokens, d.token(id))
		}
		want([]string{"tasks", "list", "--identity", "us::" + ann}, calls...)
		want([]string{"tasks", "list", "--identity", "us::" + ann + "::*"}, calls...)
		want([]string{"sessions", "list", "--identity", "us::" + ann + "::*"}, names...)
		for _, args := range [][]string{
			{"tasks", "list", "--identity", ann},
			{"tasks", "list", "--identity", "us::*"},
			{"tasks", "list", "--identity", "ag::w::*::*"},
			{"sessions", "list", "--identity", ann},
			{"sessions", "list", "--identity", "ag::w::*"},
			{"audit", "list", "--actor", "ag::w::*::*"},
			{"grant", "list", "--delegate", "ag::w"},
			{"token", "revoke", "--identity", ann},
			{"token", "revoke", "--identity", "ag::w::*::*"},
		} {
			if _, errs, exit := d.cliAs(d.operatorToken(), args...); exit == 0 || !strings.Contains(errs, "an identity") {
				t.Errorf("%q: exit code %d, errors %q", args, exit, errs)
			}
		}
		want([]string{"sessions", "kick", "us::" + ann}, names...)
		waits.Await(t, "the audit records of both windows", func() bool {
			out := d.cli("audit", "list", "--actor", "us::"+ann)
			return strings.Contains(out, names[0]) && strings.Contains(out, names[1])
		})
		want([]string{"audit", "list", "--actor", "us::" + ann}, names...)

		d.cli("grant", "issue", "--subject", ann, "--delegate", agent.Address(), "--workspace", d.ws, "--operation", "send")
		if out := d.cli("grant", "list", "--subject", "us::"+ann+"::*"); !strings.Contains(out, agent.Address()) {
			t.Errorf("grant list prints:\n%s", out)
		}

		d.cli("token", "revoke", "--identity", "us::"+ann+"::*")
		for i, revoked := range []bool{true, false} {
			_, errs, _ := d.cliAs(tokens[2*i], "call", "--as", names[2*i]+"2", "--attach", calls[2*i])
			if strings.Contains(errs, "revoked") != revoked {
				t.Errorf("%s after the revocation: %q", names[2*i], errs)
			}
		}
	})
}
