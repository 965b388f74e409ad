package packages

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// runApp runs the commands of docs/build/application.md.
func runApp(t *testing.T, p project) {
	t.Run("make run", func(t *testing.T) { useAppInBrowser(t, p, testservices.FreeAddr(t)) })
	t.Run("go test", func(t *testing.T) { run(t, p.dir, p.env, "go", "test", "-vet=off") })
}

func useAppInBrowser(t *testing.T, p project, listen string) {
	p.env = append(p.env, "LISTEN="+listen)
	url := p.serve(t, "run", appIsReady)
	env := []string{"APP=" + url, "GATEWAY_URL=http://" + p.httpAddr, "SHOTS=" + t.ArtifactDir(), "PATIENCE=120000"}
	run(t, root+"/test/browser", env, "node", "scenarios/application.mjs")

	for _, customer := range []string{"", "*", "bob::tab"} {
		response, err := http.Post(url+"/session?customer="+customer, "", nil)
		must(t, err)
		response.Body.Close()
		if response.StatusCode != http.StatusUnauthorized {
			t.Errorf("the customer %q gets %s", customer, response.Status)
		}
	}
}

// The project comes from a checkout's bin/gateway. The page and the other parts use different gateways.
func TestAppRunsOnACluster(t *testing.T) {
	testtier.OnlyLong(t, "TestInstalledPackagesRunACall")
	testservices.NeedNode(t)
	checkout := t.TempDir()
	for _, name := range []string{"go.mod", "client", "gen", "internal"} {
		source, err := filepath.Abs(filepath.Join(root, name))
		must(t, err)
		must(t, os.Symlink(source, filepath.Join(checkout, name)))
	}
	run(t, checkout, nil, "sh", "-c", `mkdir bin && cp "$0" bin/gateway`, testservices.Gateway(t))
	p, listen := newProject(t, filepath.Join(checkout, "bin/gateway"), checkout, "app"), testservices.FreeAddr(t)

	config := filepath.Join(p.dir, "gateway.yaml")
	must(t, os.WriteFile(config, []byte(strings.ReplaceAll(contentOf(t, config), "127.0.0.1:8000", listen)), 0o600))
	cluster := testgateway.New(t, testgateway.Servers(t)...).With("AETHER_CONFIG="+config, "AETHER_WORKSPACES_AUTO_CREATE=false")
	two := cluster.NewCluster(t)
	testgateway.StartAll(t, two...)

	p.httpAddr = two[1].HTTP
	p.env = []string{"MAKEFLAGS=", "AETHER_ADDR=" + two[0].GRPC, "AETHER_URL=http://" + p.httpAddr, "AETHER_JWT_KEY_FILE=" + cluster.KeyFile()}
	useAppInBrowser(t, p, listen)
}
