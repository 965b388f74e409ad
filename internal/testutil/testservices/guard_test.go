//go:build integration

package testservices

import (
	"strings"
	"syscall"
	"testing"
)

func TestGuardKillsItsGroupOnlyWhenTheTestsDie(t *testing.T) {
	t.Parallel()
	for want, end := range map[string]func(*guard, *Child){
		"signal: killed": func(g *guard, _ *Child) { g.lifeline.Close() },
		"signal: terminated": func(g *guard, c *Child) {
			g.dismiss()
			c.Signal(syscall.SIGTERM)
		},
	} {
		c := Background(t, Command(t.TempDir(), nil, "/bin/sleep", "600"))
		g, err := startGuard(c.PID())
		if err != nil {
			t.Fatal(err)
		}
		end(g, c)
		if err := c.Wait(); err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("the child ended with %v; want %s", err, want)
		}
		g.dismiss()
	}
}
