//go:build integration

package jobs

import (
	"archive/zip"
	"context"
	"errors"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// spread copies a request to every place in which a handler can store it, and asks a question.
func spread(agent *peer, helper, offline string) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		text := call.Text
		_, stepErr := client.RunStep(ctx, call, "step", func(context.Context, *client.Call) (string, error) { return text + "-step", nil })
		_, writeErr := call.WriteString(text + "-output")
		fileErr := call.WriteFile(ctx, client.Upload{Name: "answer.txt", Content: strings.NewReader(text + "-output")})
		_, detachedErr := call.Call(ctx, offline, text+"-detached", client.Detached())
		_, plainErr := agent.Call(ctx, offline, text+"-plain", client.InConversation("shared"))
		child, err := call.Relay(ctx, helper, text+"-child")
		if err = errors.Join(err, stepErr, writeErr, fileErr, detachedErr, plainErr, call.State().Put(ctx, "k", []byte(text+"-state")), call.Usage("m", 100, 10)); err != nil {
			return err
		}
		_, _ = child.Text(ctx) // it always fails
		_, err = call.Ask(ctx, text+"-question")
		return err
	}
}

// callWithFiles uploads two files as a user, and attaches one of them to a call.
func (d *deployment) callWithFiles(name, to, content string) {
	t, init := d.t, gatewaytest.UserInit(d.ws+"-"+name, "uploads")
	for _, uri := range []string{"urn:aether:tasks", "urn:aether:calls", "urn:aether:files"} {
		init.Extensions = append(init.Extensions, &aetherv1.ExtensionDeclaration{Uri: uri})
	}
	p := gatewaytest.MustDial(t, d.gateways[0].GRPC, d.token(d.user(name)), init)
	var upload *aetherv1.FileResponse
	for _, text := range []string{content + "-upload", content + "-file"} {
		p.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_FileRequest{FileRequest: &aetherv1.FileRequest{
			RequestId: text, Op: aetherv1.FileRequest_OP_TYPE_UPLOAD, File: &aetherv1.FileRef{Name: "../" + content, MediaType: "text/plain", Size: uint64(len(text))},
		}}})
		upload = p.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetFile() != nil }).GetFile()
		request, err := http.NewRequestWithContext(bounded(t), http.MethodPut, "http://"+d.gateways[0].HTTP+"/files/"+upload.GetTicket(), strings.NewReader(text))
		must(t, err)
		request.Close = true
		response, err := http.DefaultClient.Do(request)
		must(t, err)
		must(t, response.Body.Close())
	}
	p.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: &aetherv1.CreateTaskRequest{
		RequestId: "call", AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: to,
		Call: &aetherv1.CallRequest{Files: []*aetherv1.FileRef{upload.GetFile()}},
	}}})
	if r := p.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetCreateTask() != nil }).GetCreateTask(); !r.GetSuccess() {
		t.Fatalf("the call with a file: %v", r)
	}
}

// failReplica reports the exit of a replica with some standard error.
func (d *deployment) failReplica(output string) {
	launcher, pool := d.connect(client.Options{Identity: client.Orchestrator("broken", "1")}), "tb::"+d.ws+"::broken"
	status, err := launcher.ReportReplicas(bounded(d.t), &aetherv1.LauncherReport{Address: pool, Start: true})
	must(d.t, err)
	exit := &aetherv1.LauncherReport_Exit{Id: status.GetStart().GetId(), Failure: "killed\n" + output}
	_, err = launcher.ReportReplicas(bounded(d.t), &aetherv1.LauncherReport{Address: pool, Exits: []*aetherv1.LauncherReport_Exit{exit}})
	must(d.t, err)
}

// wantScrubbed checks that the bytes of dev's database lack a marker.
func (d *deployment) wantScrubbed(marker string) {
	if d.kind != dev {
		return
	}
	for _, name := range []string{"aether.db", "aether.db-wal"} {
		if content, err := os.ReadFile(filepath.Join(d.dataDir(), name)); err != nil || strings.Contains(string(content), marker) {
			d.t.Errorf("%s is in %s, or: %v", marker, name, err)
		}
	}
}

// exportMarker names the places, because a letter or a digit can follow a marker: a journal's entry is a protobuf
// message, which the export writes as text if its times happen to be valid UTF-8.
var exportMarker = regexp.MustCompile(`MARK([a-z]-(?:child|detached|file|key|output|plain|question|state|step|upload))`)

// wantExport checks which markers the archive of a user has.
func (d *deployment) wantExport(want string, args ...string) {
	d.t.Helper()
	path := filepath.Join(d.t.TempDir(), "user.zip")
	d.cli(slices.Concat([]string{"users", "export"}, args, []string{path})...)
	archive, err := zip.OpenReader(path)
	must(d.t, err)
	defer archive.Close()
	found := map[string]bool{}
	for _, f := range archive.File {
		content, err := fs.ReadFile(archive, f.Name) // this rejects a path with ".."
		must(d.t, err)
		for _, marker := range exportMarker.FindAllSubmatch(content, -1) {
			found[string(marker[1])] = true
		}
	}
	if got := strings.Join(slices.Sorted(maps.Keys(found)), " "); got != want {
		d.t.Errorf("the export of %q has %q, want %q", args, got, want)
	}
}

// wantUsage checks the rows of the CSV without their bytes.
func (d *deployment) wantUsage(by string, want ...string) {
	d.t.Helper()
	out := d.cli("usage", "--by", by, "--since", "2d", "--output", "csv")
	if got := strings.Fields(regexp.MustCompile(`(?m),[1-9]\d+(,\d+,\d+)$`).ReplaceAllString(out, "$1"))[1:]; !slices.Equal(got, want) {
		d.t.Errorf("the usage by %s is %q, want %q", by, got, want)
	}
}

// wantWarning checks that a command succeeds with a warning, or with none if want is empty.
func (d *deployment) wantWarning(want string, args ...string) {
	d.t.Helper()
	if _, errs, code := d.cliAs(d.operatorToken(), args...); code != 0 || !strings.Contains(errs, want) || strings.Contains(errs, "warning") != (want != "") {
		d.t.Errorf("%q: exit code %d and %q, want the warning %q", args, code, errs, want)
	}
}

func TestCallListsFilesOnANewLine(t *testing.T) {
	t.Parallel()
	own(t, dev, func(t *testing.T, d *deployment) {
		agent := d.connect(client.Options{Identity: d.agent("a")}).serve(t, func(ctx context.Context, call *client.Call) error {
			_, err := call.WriteString("hi")
			return errors.Join(err, call.WriteFile(ctx, client.Upload{Name: "हिंदी.txt", Content: strings.NewReader("a")}))
		})
		out, errs, _ := d.cliAs(d.token(d.agent("b")), "call", "--to", agent.Address(), "--text", "x", "--save-files", "out")
		if out != "hi" || !strings.Contains(errs, "\n\nfile ") || !strings.Contains(errs, "1-हिंदी.txt") { // the first newline ends the call's id
			t.Errorf("standard output is %q, and standard error %q", out, errs)
		}
	}, nil)
}

func TestUserIsExportedAndErased(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{dev, cluster} {
		files := t.TempDir()
		own(t, kind, func(t *testing.T, d *deployment) {
			if kind == dev {
				files = filepath.Join(d.dataDir(), "files")
			}
			exportAndErase(t, d, files)
		}, []string{"AETHER_FILES_URL=" + files})
	}
}

func exportAndErase(t *testing.T, d *deployment, files string) {
	helper := d.connect(client.Options{Identity: client.Agent(d.ws, "=helper", "1")}).serve(t, func(_ context.Context, call *client.Call) error {
		return errors.Join(call.Usage("m", 5, 1), errors.New(call.Text))
	})
	agent, offline := d.connect(client.Options{Identity: d.agent("a")}), d.agent("offline").String()
	agent.serve(t, spread(agent, helper.Address(), offline), client.ServeResumable())
	annID, annToken := d.ws+"-ann", d.token(d.user("ann"))
	ann, anna := d.connect(client.Options{Identity: d.user("ann")}), d.connect(client.Options{Identity: d.user("anna")})
	web := d.connect(client.Options{Identity: client.Service("web", "1")})
	ask := func(ctx context.Context, caller *peer, text string) {
		a, err := caller.Call(ctx, agent.Address(), text, client.InConversation("chat"))
		must(t, err)
		if _, err = a.Text(ctx); err == nil || !strings.Contains(err.Error(), text+"-question") {
			t.Fatalf("the call ended with %v, want its question", err)
		}
	}
	ask(bounded(t), ann, "MARKa")
	ask(bounded(t), anna, "MARKb")
	ask(client.WithEndUser(bounded(t), annID), web, "MARKc")
	ask(client.WithEndUser(bounded(t), "x;=1"), web, "MARKd")
	d.failReplica("MARKa MARKc")
	d.callWithFiles("ann", offline, "MARKa")
	d.callWithFiles("anna", offline, "MARKb")
	must(t, agent.Keys(client.KeySpace{Scope: client.ScopeUser, User: annID}).Put(bounded(t), "k", []byte("MARKa-key"), 0))
	for _, sender := range []*peer{ann, anna} {
		_, err := sender.Send(bounded(t), offline, []byte("pending"))
		must(t, err)
	}
	_, err := agent.Send(bounded(t), "us::"+annID+"::closed", []byte("pending"))
	must(t, err)

	d.wantExport("a-file a-key a-output a-question a-upload", annID)
	d.wantExport("c-child c-detached c-output c-plain c-question c-state c-step", "--internal", "sv::web::1#"+annID)
	d.wantUsage("user", "sv::web::1#"+annID+",4,105,11", "sv::web::1#x;'=1,4,105,11", "us::"+annID+",5,105,11", "us::"+annID+"a,5,105,11")
	for _, bad := range [][]string{{annID}, {"", "--yes"}, {"sv::web::1", "--yes"}, {"*", "--yes"}} {
		if _, errs, code := d.cliAs(d.operatorToken(), append([]string{"users", "erase"}, bad...)...); code != 2 {
			t.Errorf("erase %q: exit code %d: %s", bad, code, errs)
		}
	}
	everywhere := []string{"call_failures", "call_journal", "call_state", "call_steps", "conversations", "task_events", "tasks", fileStore}
	d.wantStored(files, "MARKa", append(everywhere, "files", "kv")...)

	messagesUntil := map[string]string{dev: "about 2", cluster: ".*within twice streams.retention.max_age"}[d.kind]
	messages := regexp.MustCompile("broker's log, undeliverable +" + messagesUntil)
	if out := d.cli("users", "erase", annID, "--yes"); !strings.Contains(out, "calls: 5, files: 3, keys: 1, memberships: 1") || !messages.MatchString(out) {
		t.Errorf("erase prints:\n%s", out)
	}
	d.wantStored(files, "MARKa")
	d.wantScrubbed("MARKa")
	d.wantStored(files, "MARKc", everywhere...)
	d.cli("users", "erase", "sv::web::1#"+annID, "--yes")
	d.restart(syscall.SIGKILL)
	if _, err := d.dial(client.Options{Identity: d.user("ann"), Token: annToken}); err == nil || !strings.Contains(err.Error(), "revoked") {
		t.Errorf("the erased user connects with %v", err)
	}
	if out := d.cli("backlog", "peek", offline) + d.cli("backlog", "peek", "us::"+annID+"::closed"); strings.Count(out, "pending") != 1 || !strings.Contains(out, anna.Address()) {
		t.Errorf("only the other user's message must be pending:\n%s", out)
	}
	d.wantWarning("no data was found", "users", "erase", annID, "--yes")
	d.wantWarning("no data was found", "users", "export", "mistyped")
	d.wantWarning("", "users", "export", annID+"a")
	d.wantWarning(`"mistyped" does not exist`, "usage", "--workspace", "mistyped")
	d.wantWarning("", "usage", "--workspace", d.ws, "--until", "7d")
	d.wantStored(files, "MARKa")
	d.wantStored(files, "MARKc")
	d.wantStored(files, "MARKb", append(everywhere, "files")...)
	d.wantStored(files, "MARKd", everywhere...)
	d.wantUsage("user", "(erased),9,210,22", "sv::web::1#x;'=1,4,105,11", "us::"+annID+"a,5,105,11")
	d.wantUsage("agent", d.ws+"/=helper,4,20,4", d.ws+"/agent,14,400,40")
	d.wantUsage("workspace", d.ws+",18,420,44")
}
