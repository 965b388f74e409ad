//go:build release

package infra

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestRollingRestartLosesNothing(t *testing.T) {
	for _, name := range []string{"direct", "HAProxy", "nginx"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := deploy(t, "AETHER_REDIS_URL="+testservices.Redis(t).URL())
			a, b := d.pair()
			var traffic *load
			switch name {
			case "direct":
				traffic = d.startLoad(a.GRPC, b.GRPC)
			case "nginx":
				traffic = d.startLoad(nginx(t, shipped(t, "deploy/nginx.conf"), a, b).grpc)
			default: // Only this one checks the gateways' readiness, on which HTTP callers depend.
				balancer := haproxy(t, a, b)
				traffic = d.startLoad(balancer.grpc)
				traffic.addHTTPCaller(balancer.http, d.token(auth.Claims{Kind: auth.KindUser, User: "ann"}))
			}
			for _, g := range []*gateway{a, b, a, b} {
				g.stop()
				traffic.advance()
				must(t, g.Launch())
				g.awaitReady()
				traffic.advance()
			}
			traffic.finish()
		})
	}
}

// The records of the newest migrations are removed, so that the running gateway looks like one that lacks the baseline.
func TestNewerGatewayRefusesToStartBesideAnOlderOne(t *testing.T) {
	begin(t)
	db := testservices.Postgres(t)
	d := deploy(t, "AETHER_POSTGRES_URL="+db.URL(), "AETHER_REDIS_URL="+testservices.Redis(t).URL())
	g := d.serve()
	execute(t, db, "delete from gateway_schema_version where version_id >= 40")
	wantText(t, "the error of serve --migrate", d.start().awaitExit(false), "earlier release is running", "stop all gateways")
	wantText(t, "the error of migrate", d.run(1, "migrate", "up"), "stop all gateways")
	wantText(t, "the error of serve", d.with("AETHER_POSTGRES_MIGRATE=false").start().awaitExit(false), "gateway migrate up")
	wantText(t, "the report of doctor", d.run(0, "doctor"), "stop all gateways")
	exchange(t, d.agent("a", g.GRPC), d.agent("b", g.GRPC), "the older gateway still serves")
	if strings.Contains(g.Output(), `"ERROR"`) {
		t.Errorf("the older gateway was disturbed:\n%s", g.Output())
	}
}
