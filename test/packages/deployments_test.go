//go:build integration

package packages

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/access"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// The page shows this type and the next two functions.
const deploymentsPage = root + "/docs/operate/several-deployments.md"

type deployment struct {
	url    string
	issuer *access.Issuer
}

func newDeployment(url, audience, keyFile string) (deployment, error) {
	issuer, err := access.New(access.Options{KeyFile: keyFile, Audience: audience})
	return deployment{url, issuer}, err
}

// admit returns where a signed-in user connects, and her token. homes has the deployment of each workspace.
func admit(homes map[string]deployment, user, workspace string) (url, token string, err error) {
	home, found := homes[workspace]
	if !found {
		return "", "", fmt.Errorf("the workspace %q has no deployment", workspace)
	}
	claims := access.Claims{Kind: "user", User: user, Workspaces: []string{workspace}}
	token, err = home.issuer.Sign(claims, 15*time.Minute)
	return home.url, token, err
}

// serveDeployment starts a gateway with the page's settings and one workspace. Its url is the gRPC address.
func serveDeployment(t *testing.T, audience, workspace, keyFile string) deployment {
	dir, addr, gateway := t.TempDir(), testservices.FreeAddr(t), testservices.Gateway(t)
	settings := strings.Replace(codeBlocks(t, deploymentsPage, "yaml")[0], ": one\n", ": "+audience+"\n", 1)
	settings += fmt.Sprintf("data_dir: data\njwt.key_file: %s\ngrpc_addr: %s\nhttp_addr: 127.0.0.1:0\nops_addr: 'off'\n", keyFile, addr)
	must(t, os.WriteFile(filepath.Join(dir, "gateway.yaml"), []byte(settings), 0o600))
	_, err := start(t, dir, nil, gateway, "serve", "--migrate", "--config", "gateway.yaml").ReadString('\n')
	must(t, err)
	run(t, dir, nil, gateway, "workspace", "create", workspace, "--config", "gateway.yaml", "--timeout", "1m")
	home, err := newDeployment(addr, audience, keyFile)
	must(t, err)
	return home
}

func TestAUserReachesOnlyTheDeploymentOfHerWorkspace(t *testing.T) {
	t.Parallel()
	checkListingsAreIn(t, "deployments_test.go", codeBlocks(t, deploymentsPage, "go"))
	keyFile := filepath.Join(t.TempDir(), "signing.hs256")
	must(t, os.WriteFile(keyFile, []byte(testkey.Of(t)), 0o600))
	one, two := serveDeployment(t, "one", "acme", keyFile), serveDeployment(t, "two", "globex", keyFile)
	homes := map[string]deployment{"acme": one, "globex": two, "misplaced": two}
	connect := func(addr, token string) error {
		c, err := client.Connect(t.Context(), client.Options{Addr: addr, Token: token, Identity: client.User("alice", "tab")})
		if err != nil {
			return err
		}
		return c.Close(t.Context())
	}

	for workspace, want := range map[string]codes.Code{"acme": codes.OK, "globex": codes.OK, "misplaced": codes.FailedPrecondition} {
		url, token, err := admit(homes, "alice", workspace)
		must(t, err)
		if err := connect(url, token); status.Code(err) != want {
			t.Errorf("Alice connects to %s: %v, want %s", workspace, err, want)
		}
	}
	_, token, err := admit(homes, "alice", "acme")
	must(t, err)
	if err := connect(two.url, token); status.Code(err) != codes.Unauthenticated {
		t.Errorf("the second deployment gets a token for the first: %v", err)
	}
	if _, _, err := admit(homes, "alice", "unknown"); err == nil {
		t.Error("the backend admits Alice to an unknown workspace")
	}
}
