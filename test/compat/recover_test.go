package compat

import (
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
)

// Releases before 0.8.0 cannot recover broadcasts, so the SDK reports the gaps.
func TestRecoverReportsGapsOnAnEarlierRelease(t *testing.T) {
	slow(t)
	eachProgramWithout(t, recovery, expectGapsAfterAReconnect)
}

func expectGapsAfterAReconnect(t *testing.T, r *release) {
	g := startDev(t, try(r.gateway()).or(t), t.TempDir())
	link := faultproxy.New(t, g.grpc)
	g.grpc = link.Addr()
	o := client.Options{Identity: client.User("ann", "main"), Workspace: workspace, Token: g.token(t, userClaims("ann")), Recover: true}
	user := try(g.connect(t, o)).or(t)
	link.Cut()
	var gaps []client.Gap
	for sessions := 0; len(gaps) < 2; {
		select {
		case n := <-user.notices:
			switch n := n.(type) {
			case client.Connected:
				sessions++
			case client.Gap:
				equal(t, "the sessions before a gap", sessions, 2)
				gaps = append(gaps, n)
			}
		case <-user.ctx.Done():
			t.Fatalf("got only the gaps %v", gaps)
		}
	}
	equal(t, "the gaps", gaps, []client.Gap{{Topic: "gu::" + workspace, Reason: "reconnected"}, {Topic: "uw::ann::" + workspace, Reason: "reconnected"}})
}
