//go:build release

package infra

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// createKey returns a new API key for the workspace.
func (d *deployment) createKey(name string, flags ...string) string {
	d.t.Helper()
	return d.Run(d.t, slices.Concat([]string{"key", "create", "--name", name, "--workspace", workspace}, flags, d.flags)...)
}

// addUser gives a user an API key, a call, a key, and two each of grants, files and dead letters.
func (d *deployment) addUser(g *gateway, agent *client.Client, name string) (apiKey string) {
	t, ctx, operator := d.t, bounded(d.t), d.operator(g)
	apiKey = operator.createKey(name, "--kind", "user", "--user", name, "--ttl", "1d")
	user := d.connect(client.Options{Addr: g.GRPC, Identity: client.User(name, "1"), APIKey: apiKey})
	operator.run(0, "grant", "issue", "--workspace", workspace, "--subject", name, "--delegate", agent.Address())
	operator.run(0, "grant", "issue", "--workspace", workspace, "--subject", agent.Address(), "--delegate", name)
	_, err := user.Upload(ctx, client.Upload{Name: "unattached", Content: strings.NewReader(name)})
	must(t, err)
	attached, err := user.Upload(ctx, client.Upload{Name: "attached", Content: strings.NewReader(name)})
	must(t, err)
	_, err = user.Call(ctx, agent.Address(), name, client.WithFiles(attached))
	must(t, err)
	must(t, agent.Keys(client.KeySpace{Scope: client.ScopeUser, User: name}).Put(ctx, "k", []byte(name), 0))
	for from, to := range map[*client.Client]*client.Client{user: agent, agent: user} {
		_, err := from.Send(ctx, to.Address(), []byte(name))
		must(t, err)
		m, err := to.Receive(ctx)
		must(t, err)
		m.Nack("unreadable")
	}
	testwait.Eventually(t, "the dead letters", func() bool { return rowsWith(operator.run(0, "dead-letters", "list"), name) == 2 })
	return apiKey
}

func rowsWith(table, word string) int {
	return len(regexp.MustCompile(`(?m)^.*\b`+word+`\b.*$`).FindAllString(table, -1))
}

func TestErasureWithS3ContinuesAfterCrashes(t *testing.T) {
	t.Parallel()
	bucket, objects := seaweedBucket(t)
	database := testservices.Postgres(t).URL()
	d := deploy(t, "AETHER_POSTGRES_URL="+database, "AETHER_FILES_URL="+bucket, "AETHER_RETRY_MAX_ATTEMPTS=1")
	g := d.serve()
	agent := d.agent("worker", g.GRPC)
	annKey, annaKey := d.addUser(g, agent, "ann"), d.addUser(g, agent, "anna")
	db, err := pgx.Connect(bounded(t), database)
	must(t, err)
	defer db.Close(context.Background())
	rows := func(table string) (n int) {
		must(t, db.QueryRow(bounded(t), "select count(*) from "+table).Scan(&n))
		return n
	}

	// Locked rows hold the erasure, and the gateway dies after the step before them.
	for _, crash := range []struct{ locked, erased string }{
		{"files where name = 'unattached'", "tasks where root_caller = 'us::ann::'"},
		{"kv", "files where uploader = 'us::ann::'"},
	} {
		_, err := db.Exec(bounded(t), "begin; select from "+crash.locked+" for update")
		must(t, err)
		erase := testservices.Background(t, d.operator(g).Command("users", "erase", "ann", "--yes"))
		testwait.Eventually(t, "the erasure of "+crash.erased, func() bool { return rows(crash.erased) == 0 })
		g.Signal(syscall.SIGKILL)
		exit := erase.Wait()
		wantText(t, "the interrupted command", fmt.Sprint(exit, erase.Log()), "exit status 1", "not erased yet")
		_, err = db.Exec(bounded(t), "rollback")
		must(t, err)
		g = d.serve()
	}

	operator := d.operator(g)
	report := operator.run(0, "users", "erase", "ann", "--yes")
	wantText(t, "the report", report, "erased us::ann", "freed pages")
	if strings.Contains(report, "noncurrent versions") {
		t.Errorf("the bucket has no versions, but the report says:\n%s", report)
	}
	if got := [...]int{objects(), rows("files"), rows("tasks"), rows("kv")}; got != [...]int{2, 2, 1, 1} {
		t.Errorf("the objects, files, calls and keys number %v; want only the other user's", got)
	}
	for _, noun := range []string{"grant", "dead-letters"} {
		if list := operator.run(0, noun, "list"); rowsWith(list, "ann") != 0 || rowsWith(list, "anna") != 2 {
			t.Errorf("%s list must have only the other user's:\n%s", noun, list)
		}
	}
	if keys := rows("api_keys where revoked_at > 0"); keys != 1 {
		t.Errorf("%d API keys are revoked", keys)
	}
	_, err = client.Connect(bounded(t), client.Options{Addr: g.GRPC, Identity: client.User("ann", "2"), APIKey: annKey})
	wantText(t, "a connection with the erased user's key", fmt.Sprint(err), "ERR_UNAUTHENTICATED")
	d.connect(client.Options{Addr: g.GRPC, Identity: client.User("anna", "2"), APIKey: annaKey})

	_, server, _ := strings.Cut(bucket, "http://")
	must(t, seaweedClient(t, server).EnableVersioning(bounded(t), "files"))
	wantText(t, "the report for a versioned bucket", operator.run(0, "users", "erase", "anna", "--yes"), "noncurrent versions")
}
