//go:build release

package packages

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
)

// The shop serves two companies on two gateways that have only the settings without which it cannot run.
// Only the retention and the tokens are shorter than in production, so that a customer can stay away for longer than both.
func TestACustomerReturnsToHerChatOnDefaultSettings(t *testing.T) {
	t.Parallel()
	p := newSourceProject(t)
	must(t, os.CopyFS(p.dir, os.DirFS(root+"/examples/shop")))
	p.bundle(t, "web/main.tsx", "web/style.css", "web/index.html", "--loader:.html=copy", "--outdir=build")
	before, after, found := strings.Cut(contentOf(t, filepath.Join(p.dir, "backend.py")), "TOKEN_SECONDS = 15 * 60")
	if !found {
		t.Fatal("backend.py sets the lifetime of its tokens in another way")
	}
	p.write(t, "backend.py", before+"TOKEN_SECONDS = 10"+after)

	d := &appDeployment{url: "http://" + p.listen}
	key := testkey.File(t, testkey.Of(t))
	cluster := testgateway.Bare(t, testgateway.Servers(t)...).With(
		"AETHER_JWT_KEY_FILE="+key, "AETHER_HTTP_CORS_ORIGINS="+d.url, "AETHER_AUTH_USER_AGENTS=app::assistant",
		"AETHER_TASKS_RETENTION=1m",
		"AETHER_OPS_ADDR=off", // its default port would collide
	)
	d.gateways = cluster.NewCluster(t)
	testgateway.StartAll(t, d.gateways...)
	d.balancer = testgateway.StartHAProxy(t, contentOf(t, root+"/deploy/haproxy.cfg"), d.gateways[0], d.gateways[1])
	shell := []string{"AETHER_ADDR=" + d.balancer.GRPC, "AETHER_JWT_KEY_FILE=" + key}
	d.operator = testgateway.Bare(t, shell...)
	d.operator.Run(t, "workspace", "create", "app", "--timeout", "1m")

	p.write(t, "secrets/signing.hs256", contentOf(t, key))
	for _, name := range []string{"cookies", "hooks"} {
		p.write(t, "secrets/"+name, strings.Repeat("test", 16))
	}
	p.env = append(append(p.env, shell...), "APP_MODE=demo", "APP_GATEWAY_URL=http://"+d.balancer.HTTP)
	p.start(t, cluster.Program, "run", "--as", "tb::app::assistant", "--replicas=1..2", "--", p.python, "assistant.py")
	for company, manager := range map[string]string{"acme": "acme/maria", "globex": "globex/gus"} {
		join := []string{cluster.Program, "join", "--as", "ag::app::tools-" + company + "::1", "--mcp-stdio", "--approve=refund=" + manager}
		_, err := p.start(t, append(join, "--", p.python, "tools.py", company)...).FirstLine()
		must(t, err)
	}
	_, port, _ := strings.Cut(p.listen, ":")
	p.startBackend(t, "-m", "uvicorn", "backend:app", "--log-level=warning", "--port="+port)
	d.play(t, "scenarios/absence.mjs", "GATEWAY_URL=http://"+d.balancer.HTTP)
}
