//go:build integration

package cli

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// suggestedReply returns the arguments of the printed command, as a real shell splits them.
func suggestedReply(t *testing.T, output string) []string {
	t.Helper()
	match := regexp.MustCompile("reply with `gateway (.*)`").FindStringSubmatch(output)
	if match == nil {
		t.Fatalf("no command in %q", output)
	}
	words, err := exec.CommandContext(t.Context(), "sh", "-c", `printf '%s\n' `+match[1]).Output()
	if err != nil {
		t.Fatalf("a shell cannot read %s: %v", match[1], err)
	}
	return strings.Split(strings.TrimSpace(string(words)), "\n")
}

func TestThePrintedReplyWorksAsPrinted(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "Ann's data")
	g, key := launchDev(t, dir), filepath.Join(dir, app.DevKeyFile)
	servePool(t, g, dir, "bank", func(ctx context.Context, call *client.Call) error {
		reply, err := call.Ask(ctx, "Pay?")
		if err == nil {
			_, err = fmt.Fprint(call, "got ", reply.Text)
		}
		return err
	}, client.ServeResumable())
	token := strings.TrimSpace(succeed(t, nil, "token", "create", "--data-dir", dir, "--kind", "user", "--user", "ann", "--workspace", "demo"))
	call := []string{"call", "--to", "tb::demo::bank", "--text", "pay", "--as"}
	addr, keyVariable := "AETHER_ADDR="+g.grpc, "AETHER_JWT_KEY_FILE="+key
	for name, c := range map[string]struct{ environ, args []string }{
		"a key in the environment": {[]string{addr, keyVariable}, []string{"us::ann::1"}},
		"a key file":               {[]string{addr}, []string{"us::ann::2", "--key-file", key}},
		"a data directory":         {[]string{addr}, []string{"us::o'brien::3", "--data-dir", dir}},
		"a token file":             {[]string{addr}, []string{"us::ann::4", "--token-file", write(t, filepath.Join(t.TempDir(), "token"), token)}},
	} {
		t.Run(name, func(t *testing.T) {
			_, _, asked := command(c.environ, "", append(call, c.args...)...)
			if answer := succeed(t, c.environ, suggestedReply(t, asked)...); answer != "got REPLY" {
				t.Errorf("the answer is %q", answer)
			}
		})
	}
	_, _, asked := command(nil, "", append(call, "us::ann::5", "--addr", g.grpc, "--token", token)...)
	if strings.Contains(asked, token) || !strings.Contains(asked, "--addr "+g.grpc+" --token TOKEN`") {
		t.Errorf("the command must repeat the address, and hide the token: %s", asked)
	}
	succeed(t, []string{addr, keyVariable}, "calls", "list")
}

func TestThePrintedReplyWorksForTheApproverOfAChild(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	servePool(t, g, dir, "bank", func(ctx context.Context, call *client.Call) error {
		approval := map[string]any{"tool_call": map[string]string{"name": "pay"}}
		_, err := call.Ask(ctx, "Pay?", client.AskData(approval), client.AskChoices("REPLY"), client.AskApprovers("APPROVER"))
		return err
	}, client.ServeResumable())
	servePool(t, g, dir, "desk", func(ctx context.Context, call *client.Call) error {
		child, err := call.Call(ctx, "tb::demo::bank", "pay")
		if err == nil {
			_, err = child.Text(ctx)
		}
		return err
	}, client.ServeResumable())
	environ := []string{"AETHER_ADDR=" + g.grpc, "AETHER_JWT_KEY_FILE=" + filepath.Join(dir, app.DevKeyFile)}
	_, _, asked := command(environ, "", "call", "--to", "tb::demo::desk", "--text", "pay", "--as", "us::ann::1")
	succeed(t, environ, suggestedReply(t, asked)...)
	record := regexp.MustCompile(`us::APPROVER::cli +reply .*the tool "pay" for "ann".*the choice "REPLY"`)
	testwait.Eventually(t, "the audit log has the choice", func() bool { return record.MatchString(succeed(t, environ, "audit", "list")) })
}
