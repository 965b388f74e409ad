//go:build integration

package packages

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// A reader who has only the program gateway follows all pages of docs/guide, in the order of the manual's index.
func TestTheGuideLeadsToProduction(t *testing.T) {
	testservices.Need(t, "make", "git", "pgrep")
	t.Parallel()
	r := newReader(t)
	inBrowser := func(scenario string) {
		env := []string{"APP=" + r.backend, "GATEWAY_URL=http://" + r.httpAddr, "SHOTS=" + t.ArtifactDir(), "PATIENCE=120000"}
		run(t, root+"/test/browser", env, "node", "scenarios/"+scenario)
	}
	r.afterSection = map[string]func(){
		"first.md: Be denied":         func() { r.pressCtrlC(t) },
		"install.md: Run the project": func() { completeAnImport(t, r.backend, r.grpcAddr) },
		"tasks.md: Several people watch a task": func() {
			r.checkImportWithAnAbsentMember(t)
			testOutbox(t, r.dir, r.grpcAddr)
		},
		"page.md: Watch an import together": func() { inBrowser("folder.mjs") },
		"approval.md: Ask for a refund":     func() { inBrowser("desk.mjs") },
		"model.md: Cap the bill":            func() { r.checkTheBudgetApplies(t) },
		"test.md: Make it yours":            func() { r.pressCtrlC(t) },
		"deploy.md: Start the gateway": func() {
			completeAnImport(t, r.backend, r.grpcAddr)
			checkHostLacksTheKey(t, r.project)
			r.pressCtrlC(t)
		},
	}
	for _, page := range regexp.MustCompile(`(?m)^- \[.*?\]\(guide/(\w+\.md)\)`).FindAllStringSubmatch(read(t, root+"/docs/README.md"), -1) {
		r.follow(t, page[1])
	}
	for section := range r.afterSection {
		t.Fatalf("the guide lacks the section %q", section)
	}

	must(t, os.RemoveAll(r.dir)) // the server has all that it needs
	for _, name := range []string{"app-agents", "app-workers", "app-backend"} {
		r.units[name].stop(t)
		r.units[name].start(t)
	}
	_, err := r.units["app-backend"].FirstLine()
	must(t, err)
	testDrain(t, r.units["app-workers"], r.backend, r.grpcAddr)
	testDeathOfALauncher(t, r.units["app-workers"])
}

// checkImportWithAnAbsentMember shares a folder with a user who has never connected, and who becomes a watcher all the same.
func (r *reader) checkImportWithAnAbsentMember(t *testing.T) {
	const send = "bin/gateway send --as us::carol::cli --to ag::live::folder::travel --wait --subject "
	r.check(t, send+`folder.share --text '"erin"'`, `…"members":["carol","erin"]}`)
	r.check(t, send+`folder.import --text '{"invoices": 1}'`, `…"task":"…"}`)
}

// checkTheBudgetApplies lowers the guide's budget, so that one more chat message uses it up.
func (r *reader) checkTheBudgetApplies(t *testing.T) {
	r.runScript(t, "bin/gateway agents limit tb::live::account --tokens-per-caller-day 1\n")
	const ask = "bin/gateway call --as us::alice::cli --to ag::live::account::alice --text Again 2>&1 | tail -1"
	r.check(t, ask, "That was May.")
	r.check(t, ask, "…ERR_BUDGET_EXCEEDED…")
}

// replaceWithAClone leaves only what a colleague gets from git.
func replaceWithAClone(t *testing.T, dir string) {
	original := filepath.Join(t.TempDir(), "original")
	must(t, os.Rename(dir, original))
	run(t, original, []string{"GIT_CONFIG_GLOBAL=" + os.DevNull}, "sh", "-ec",
		`git init && git add --all && git -c user.name=test -c user.email=test@example.invalid commit --message first && git clone . "$0"`, dir)
	must(t, os.RemoveAll(original))
}

// startAnImport returns a signed-in customer whom the guide does not mention, and the id of her new task.
func startAnImport(t *testing.T, backend, addr string, invoices int) (context.Context, *customer, string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*testtier.HangGuard)
	t.Cleanup(cancel)
	carol, err := signIn(ctx, backend, addr, "carol")
	must(t, err)
	t.Cleanup(func() { carol.Close(context.WithoutCancel(ctx)) })
	id, err := carol.order(ctx, t.Name(), invoices)
	must(t, err)
	return ctx, carol, id
}

func completeAnImport(t *testing.T, backend, addr string) {
	t.Helper()
	ctx, carol, id := startAnImport(t, backend, addr, 1)
	defer carol.Close(ctx) // her next client has the same address
	_, err := carol.await(ctx, id, client.TaskCompleted)
	must(t, err)
}

// checkHostLacksTheKey reads the environment of the project's process `app agents`.
func checkHostLacksTheKey(t *testing.T, p project) {
	hosts, _ := run(t, root, nil, "pgrep", "-x", "-f", "bin/app agents")
	for pid := range strings.FieldsSeq(hosts) {
		if dir, _ := os.Readlink("/proc/" + pid + "/cwd"); dir != p.dir { // another test runs it
			continue
		}
		if environment := read(t, "/proc/"+pid+"/environ"); strings.Contains(environment, "AETHER_JWT_KEY_FILE=") {
			t.Error("the host's environment names the signing key")
		}
		return
	}
	t.Error("the project runs no host")
}
