//go:build release

package packages

import (
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// sourceProject is a directory whose Python and page use the SDKs of the checkout.
type sourceProject struct {
	dir, python, listen string
	env                 []string
}

func newSourceProject(t *testing.T) sourceProject {
	t.Helper()
	testservices.NeedNode(t)
	checkout, err := filepath.Abs(root)
	must(t, err)
	p := sourceProject{dir: t.TempDir(), listen: testservices.FreeAddr(t)}
	p.python, _ = run(t, root, nil, "scripts/python.sh", "install")
	p.env = []string{"PYTHONPATH=" + checkout + "/sdk/python/src", "MODEL=", "OPENAI_BASE_URL=", "OPENAI_API_KEY=", "ANTHROPIC_API_KEY="}
	must(t, os.Symlink(checkout+"/node_modules", filepath.Join(p.dir, "node_modules")))
	return p
}

func (p sourceProject) write(t *testing.T, name, content string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(filepath.Join(p.dir, name)), 0o700))
	must(t, os.WriteFile(filepath.Join(p.dir, name), []byte(content), 0o600))
}

func (p sourceProject) bundle(t *testing.T, args ...string) {
	t.Helper()
	run(t, p.dir, nil, append([]string{"node_modules/.bin/esbuild", "--bundle", "--format=esm", "--jsx=automatic", "--conditions=source"}, args...)...)
}

func (p sourceProject) start(t *testing.T, args ...string) *testservices.Child {
	t.Helper()
	return testservices.Background(t, testservices.Command(p.dir, p.env, args[0], args[1:]...))
}

// startBackend runs a Python program, and waits until it listens.
func (p sourceProject) startBackend(t *testing.T, args ...string) {
	t.Helper()
	must(t, p.start(t, append([]string{p.python}, args...)...).Await("its port", func() bool {
		conn, err := new(net.Dialer).DialContext(t.Context(), "tcp", p.listen)
		return err == nil && conn.Close() == nil
	}))
}

// The default template runs on two gateways. Its assistant scales to zero and both gateways restart while a reminder waits.
func TestAReminderReachesBothOfHerOpenWindows(t *testing.T) {
	t.Parallel()
	p, gateway := newSourceProject(t), testservices.Gateway(t)
	must(t, os.CopyFS(p.dir, os.DirFS(root+"/examples/shop")))
	p.bundle(t, "web/main.tsx", "web/style.css", "web/index.html", "--loader:.html=copy", "--outdir=build")

	d := &appDeployment{url: "http://" + p.listen}
	cluster := testgateway.New(t, testgateway.Servers(t)...).With("AETHER_HTTP_CORS_ORIGINS=" + d.url)
	d.gateways = cluster.NewCluster(t)
	testgateway.StartAll(t, d.gateways...)
	d.balancer = testgateway.StartHAProxy(t, contentOf(t, root+"/deploy/haproxy.cfg"), d.gateways[0], d.gateways[1])
	d.operator = d.gateways[0].Operator(t)
	p.write(t, "secrets/signing.hs256", contentOf(t, cluster.KeyFile()))
	for _, name := range []string{"cookies", "hooks"} {
		p.write(t, "secrets/"+name, strings.Repeat("test", 16))
	}
	p.env = append(p.env, "APP_MODE=demo", "APP_GATEWAY_URL=http://"+d.balancer.HTTP, "AETHER_ADDR="+d.balancer.GRPC, "AETHER_JWT_KEY_FILE="+cluster.KeyFile())

	_, err := p.start(t, gateway, "join", "--as", "ag::app::tools-acme::1", "--mcp-stdio", "--", p.python, "tools.py", "acme").FirstLine()
	must(t, err)
	p.start(t, gateway, "run", "--as", "tb::app::assistant", "--replicas=0..1", "--idle=1s", "--", p.python, "assistant.py")
	_, port, _ := strings.Cut(p.listen, ":")
	p.startBackend(t, "-m", "uvicorn", "backend:app", "--log-level=warning", "--port="+port)
	d.play(t, "scenarios/reminder.mjs", "PAGE=template", "GATEWAY_URL=http://"+d.balancer.HTTP)
}

// The Python SDK's tests follow this page of the manual too, but have no browser.
func TestTheManualsAssistantShowsAReminderInItsPage(t *testing.T) {
	t.Parallel()
	p := newSourceProject(t)
	deployment := testgateway.New(t)
	g := deployment.StartDev(t)
	_, port, _ := strings.Cut(p.listen, ":")
	page := strings.NewReplacer("127.0.0.1:8080", g.HTTP, "8000", port).Replace(contentOf(t, root+"/docs/build/assistant.md"))
	for _, listing := range regexp.MustCompile("(?s) as `(\\w+\\.\\w+)`[^\n]*\n\n```\\w+\n(.*?)```").FindAllStringSubmatch(page, -1) {
		p.write(t, listing[1], listing[2])
	}
	p.write(t, ".aether/aether-dev.hs256", contentOf(t, deployment.KeyFile()))
	p.bundle(t, "page.jsx", "--outfile=page.js")
	p.env = append(p.env, "AETHER_ADDR="+g.GRPC, "AETHER_JWT_KEY_FILE="+deployment.KeyFile())
	p.start(t, testservices.Gateway(t), "run", "--as", "tb::demo::assistant", "--", p.python, "assistant.py")
	p.startBackend(t, "backend.py")
	(&appDeployment{url: "http://" + p.listen}).play(t, "scenarios/reminder.mjs", "PAGE=manual", "GATEWAY_URL=http://"+g.HTTP)
}
