//go:build integration

package cli

import (
	"context"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestCommandAndDoctorWarnOfTheGapsOfABudget(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	run := func(line string) string {
		_, stdout, stderr := command(nil, "", append(strings.Fields(line), "--data-dir", dir)...)
		return stdout + stderr
	}
	const limit = "agents limit --timeout 1m "
	for _, step := range []struct{ ofPool, missing string }{
		{"--running 9", "--tokens-per-call 5 --tokens-per-caller-day 7"},
		{"--tokens-per-call 50", "--tokens-per-caller-day 7"},
		{"--tokens-per-caller-day 70", ""},
	} {
		if out := run(limit + "tb::demo::bot " + step.ofPool); strings.Contains(out, "does not cover") {
			t.Errorf("the pool's own budget has a warning:\n%s", out)
		}
		for _, out := range []string{run(limit + "ag::demo::bot::1 --tokens-per-call 5 --tokens-per-caller-day 7"), run("doctor")} {
			if strings.Contains(out, "agents limit tb::demo::bot "+step.missing) != (step.missing != "") {
				t.Errorf("after %s, the pool lacks %q:\n%s", step.ofPool, step.missing, out)
			}
		}
	}

	servePool(t, g, dir, "helper", func(_ context.Context, call *client.Call) error { return call.Usage("local", 0, 0) })
	servePool(t, g, dir, "bot", func(ctx context.Context, call *client.Call) error {
		child, err := call.Call(ctx, "tb::demo::helper", "go")
		if err == nil {
			_, err = child.Text(ctx)
		}
		return err
	})
	ann := connectTo(t, g, dir, client.User("ann", "tab"), "--kind", "user", "--user", "ann")
	for _, to := range []string{"tb::demo::helper", "tb::demo::bot"} {
		answer, err := ann.Call(t.Context(), to, "go")
		if err == nil {
			_, err = answer.Text(t.Context())
		}
		if out := run("doctor"); err != nil || strings.Contains(out, `"local" gave no token counts`) != (to == "tb::demo::bot") {
			t.Errorf("after a call to %s: %v\n%s", to, err, out)
		}
	}
}
