//go:build integration

package typed

import (
	"context"
	"errors"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/access"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/client/clienttest"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
)

// This file has the listings of docs/build/sdk-go.md and docs/build/tokens.md.

type Upload struct {
	Files []string `json:"files"`
}

func newImporter() *agent.Agent {
	a := agent.New()
	agent.OnMessage(a, "invoice.uploaded", startImport)
	agent.OnTask(a, "import", runImport)
	agent.OnRequest(a, "tax.rate", taxRate)
	return a
}

func startImport(ctx context.Context, m *client.Message, upload Upload) error {
	spec := client.TaskSpec{Pool: "importer", Type: "import", Viewer: agent.ParseAddress(m.Source).User}
	_, err := agent.CreateTask(ctx, m.Client(), spec, upload)
	return err
}

func runImport(ctx context.Context, task *client.TaskRun, upload Upload) error {
	for i, file := range upload.Files {
		progress := client.Progress{Summary: "Imported " + file, Completion: float64(i+1) / float64(len(upload.Files))}
		if err := task.Report(ctx, progress); err != nil {
			return err
		}
	}
	return nil
}

func taxRate(_ context.Context, _ *client.Message, country string) (int, error) {
	if country != "DE" {
		return 0, client.Drop(errors.New("unknown country"))
	}
	return 19, nil
}

func useImporter(ctx context.Context, user *client.Client) (rate int, err error) {
	_, err = agent.Send(ctx, user, "tb::demo::importer", "invoice.uploaded", Upload{Files: []string{"march.pdf"}})
	if err != nil {
		return 0, err
	}
	return agent.Request[int](ctx, user, "tb::demo::importer", "tax.rate", "DE")
}

func TestGoGuideImporter(t *testing.T) {
	g := start(t)
	g.Connect(t, client.Task("demo", "importer"), newImporter().Configure)
	alice := g.Connect(t, client.User("alice", "tab"))
	if rate, err := useImporter(t.Context(), alice); rate != 19 {
		t.Fatalf("the rate is %d: %v", rate, err)
	}
	tasks, _, err := alice.Tasks(t.Context(), client.TaskFilter{IncludeViewed: true})
	if len(tasks) != 1 || clienttest.AwaitTask(t, alice, tasks[0].ID).Status != client.TaskCompleted {
		t.Errorf("the tasks are %v: %v", tasks, err)
	}
}

func tokenFor(user string) (string, error) {
	issuer, err := access.FromEnvironment() // a server does this once, at its start
	if err != nil {
		return "", err
	}
	return issuer.Sign(access.Claims{Kind: "user", User: user, Workspaces: []string{"demo"}}, 15*time.Minute)
}

func TestTokensGuideSignsWithTheKeyOfTheEnvironment(t *testing.T) {
	g := testgateway.New(t, "AETHER_AUTH_ISSUER=shop").StartDev(t)
	t.Setenv("AETHER_JWT_KEY_FILE", g.KeyFile()+",old.hs256")
	t.Setenv("AETHER_AUTH_ISSUER", "shop")
	token, err := tokenFor("alice")
	must(t, err)
	c, err := client.Connect(t.Context(), client.Options{Addr: g.GRPC, Identity: client.User("alice", "tab"), Token: token, ConnectTimeout: time.Minute})
	must(t, err)
	must(t, c.Close(t.Context()))

	t.Chdir(t.TempDir())
	t.Setenv("AETHER_JWT_KEY_FILE", "key")
	for _, content := range []string{"short", fmt.Sprintf("-----BEGIN PUBLIC KEY-----\n%064d", 0)} {
		must(t, os.WriteFile("key", []byte(content), 0o600))
		_, err = tokenFor("alice")
		wantError(t, err, client.CodeInvalidArgument, "HS256 secret")
	}
}
