//go:build integration

package packages

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// reader follows the pages of docs/guide, and treats each code block by the first rule that applies:
//
//   - If its paragraph says "Save ... as `FILE`", it becomes that file.
//   - A diff changes the first file of the project that its paragraph names.
//   - The command gateway dev or make run replaces what runs in the first terminal.
//   - The command gateway run starts in the third terminal.
//   - Another sh block must succeed in the second terminal, which keeps its directory and variables.
//   - The $ lines of a console block run there too, and must print the other lines.
//   - Any other listing must be an excerpt of a file of the project.
//
// A temporary directory stands for the root of the server, free ports for the default ones, and startModel for a model.
type reader struct {
	project
	backend string   // its URL
	ports   []string // the variables that move all programs to the free ports
	here    func(string) string
	// afterSection has what the reader does at the end of "PAGE: HEADING". follow deletes the entries that it has run.
	afterSection map[string]func()

	terminals []*testservices.Child // what runs in the first terminal, and then in the third
	units     map[string]*unit
	realIDs   map[string]string // by the ids that the guide shows
}

var (
	codeBlock       = regexp.MustCompile("(?ms)([^\n]*)\n\n^```(\\w+)\n(.*?)^```$")
	savedAs         = regexp.MustCompile("Save \\w+ as `(\\S+)`")
	quoted          = regexp.MustCompile("`([^`]+)`")
	anyID           = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)
	launcherIsReady = regexp.MustCompile(`running (tb|ag)::`)
	// The output of such a command may lag behind the command before it.
	onlyReads = regexp.MustCompile(`gateway (status|\S+ list)$`)
	// Whether a command prints these lines depends on how fast it connects, and on how fast the agent starts.
	waitingLines = regexp.MustCompile(`(?m)^(waiting for the gateway at |gateway: the call is queued;).*\n`)
)

func newReader(t *testing.T) *reader {
	listen, programs, checkout, server := testservices.FreeAddr(t), t.TempDir(), t.TempDir(), shortTempDir(t)
	r := &reader{backend: "http://" + listen, units: map[string]*unit{}, realIDs: map[string]string{}}
	r.project = project{dir: shortTempDir(t), grpcAddr: testservices.FreeAddr(t), httpAddr: testservices.FreeAddr(t)}
	r.ports = []string{"AETHER_GRPC_ADDR=" + r.grpcAddr, "AETHER_HTTP_ADDR=" + r.httpAddr, "AETHER_OPS_ADDR=off", "LISTEN=" + listen}
	r.env = append(slices.Clone(r.ports), "MAKEFLAGS=", "MAKELEVEL=0", "PATH="+programs+string(filepath.ListSeparator)+os.Getenv("PATH"))
	if !testtier.Long() {
		r.env = append(r.env, "GOPROXY=off", "GOSUMDB=off", cheapGoFlags())
	}
	must(t, os.CopyFS(checkout+"/deploy/gateway", os.DirFS(root+"/deploy/gateway")))
	must(t, os.CopyFS(checkout+"/deploy/systemd", os.DirFS(root+"/deploy/systemd")))
	for _, name := range []string{"go.mod", "go.sum", "client", "gen", "internal"} { // the first agent's SDK
		source, err := filepath.Abs(filepath.Join(root, name))
		must(t, err)
		must(t, os.Symlink(source, filepath.Join(checkout, name)))
	}
	must(t, os.MkdirAll(server+"/etc/systemd/system", 0o700))
	r.here = strings.NewReplacer(
		// The long form of TestInstalledPackagesRunACall runs go install.
		"go install ./cmd/gateway", "cp "+testservices.Gateway(t)+" "+programs+"/gateway",
		"/path/to/checkout", checkout, "127.0.0.1:50051", r.grpcAddr, "127.0.0.1:8080", r.httpAddr, "127.0.0.1:11434", startModel(t),
		server+"/var/", server+"/var/", // a unit can have a path that a command has put there
		"/etc/", server+"/etc/", "/opt/", server+"/opt/", "/var/", server+"/var/", "/usr/local/", server+"/usr/local/",
	).Replace
	return r
}

func (r *reader) follow(t *testing.T, page string) {
	for section := range strings.SplitSeq(read(t, root+"/docs/guide/"+page), "\n## ") {
		heading, _, _ := strings.Cut(section, "\n")
		name := page + ": " + heading
		t.Log(name)
		blocks := codeBlock.FindAllStringSubmatch(section, -1)
		if fences := strings.Count(section, "```"); fences != 2*len(blocks) {
			t.Fatalf("found %d blocks for %d fences", len(blocks), fences)
		}
		for _, block := range blocks {
			r.followBlock(t, block[1], block[2], block[3])
		}
		if act := r.afterSection[name]; act != nil {
			act()
			delete(r.afterSection, name)
		}
	}
}

func (r *reader) followBlock(t *testing.T, paragraph, language, code string) {
	switch saved := savedAs.FindStringSubmatch(paragraph); {
	case language == "mermaid":
	case saved != nil:
		must(t, os.WriteFile(filepath.Join(r.dir, saved[1]), []byte(code), 0o600))
	case language == "diff":
		r.edit(t, paragraph, code)
	case language == "sh" && code == "make run\n":
		r.restart(t)
	case language == "sh" && code == "gateway dev\n":
		r.pressCtrlC(t)
		r.startInTerminal(t, code, func(printed string) bool { return strings.Contains(printed, "ready grpc=") })
	case language == "sh" && strings.HasPrefix(code, "gateway run "):
		r.startInTerminal(t, code, launcherIsReady.MatchString)
	case language == "sh":
		r.runScript(t, code)
	case language == "console":
		for _, exchange := range strings.Split("\n"+code, "\n$ ")[1:] {
			command, shown, _ := strings.Cut(r.here(exchange), "\n")
			r.check(t, command, shown)
		}
	default:
		r.findExcerpt(t, code)
	}
}

func (r *reader) edit(t *testing.T, paragraph, diff string) {
	var before, after strings.Builder
	for line := range strings.Lines(diff) {
		if line[0] != '+' {
			before.WriteString(line[1:])
		}
		if line[0] != '-' {
			after.WriteString(line[1:])
		}
	}
	for _, name := range quoted.FindAllStringSubmatch(paragraph, -1) {
		file := filepath.Join(r.dir, name[1])
		text, err := os.ReadFile(file)
		if err != nil {
			continue
		}
		if count := strings.Count(string(text), before.String()); count != 1 {
			t.Fatalf("%s has %d places for this change:\n%s", name[1], count, diff)
		}
		must(t, os.WriteFile(file, []byte(strings.Replace(string(text), before.String(), after.String(), 1)), 0o600))
		return
	}
	t.Fatalf("this paragraph names no file of the project: %s", paragraph)
}

func (r *reader) findExcerpt(t *testing.T, code string) {
	files, err := filepath.Glob(r.dir + "/*.go")
	must(t, err)
	files = append(files, r.dir+"/Makefile")
	if !slices.ContainsFunc(files, func(file string) bool { return strings.Contains(words(read(t, file)), words(code)) }) {
		t.Errorf("no file has this listing:\n%s", code)
	}
}

// restart returns when the backend and the launchers of both workspaces are ready.
func (r *reader) restart(t *testing.T) {
	r.pressCtrlC(t)
	launchers := 2 * strings.Count(read(t, r.dir+"/Makefile"), "gateway run")
	if _, err := os.Stat(r.dir + "/bin/app"); err != nil {
		run(t, r.dir, r.env, "make", "build") // the first build can take longer than Await waits
	}
	r.startInTerminal(t, "make run", func(printed string) bool {
		return strings.Contains(printed, appIsReady) && len(launcherIsReady.FindAllString(printed, -1)) == launchers
	})
}

// startInTerminal starts a command that runs until Ctrl-C, and waits until its output says that it is ready.
func (r *reader) startInTerminal(t *testing.T, line string, ready func(printed string) bool) {
	child := testservices.Background(t, command(context.WithoutCancel(t.Context()), r.dir, r.env, "bash", "-c", "exec "+line))
	r.terminals = append(r.terminals, child)
	t.Cleanup(func() { r.pressCtrlC(t) })
	must(t, child.Await("the start of "+line, func() bool { return ready(child.Stdout()) }))
}

// pressCtrlC ends what runs in the third terminal, and then what runs in the first.
func (r *reader) pressCtrlC(t *testing.T) {
	running := r.terminals
	r.terminals = nil
	for _, child := range slices.Backward(running) {
		must(t, syscall.Kill(-child.PID(), syscall.SIGINT))
		must(t, child.Await("the end", child.Ended))
	}
}

// runScript runs a block without root, so it creates no system user, and starts the units itself.
func (r *reader) runScript(t *testing.T, script string) {
	const stubs = `useradd() { :; }; chown() { :; }; runuser() { "${@:4}"; }` + "\n"
	var pending string
	flush := func() {
		if printed, err := r.shell(t, "set -e\n"+stubs+r.here(pending)); err != nil {
			t.Fatalf("%s%v\n%s", pending, err, printed)
		}
		pending = ""
	}
	for line := range strings.Lines(script) {
		if args, ok := strings.CutPrefix(line, "systemctl "); ok {
			flush()
			r.systemctl(t, strings.Fields(args))
		} else {
			pending += line
		}
	}
	flush()
	if strings.HasPrefix(script, "gateway new") {
		replaceWithAClone(t, r.dir)
	}
}

// shell runs a script in the second terminal.
func (r *reader) shell(t *testing.T, script string) (string, error) {
	ctx, cancel := context.WithTimeout(t.Context(), 5*testtier.HangGuard)
	defer cancel()
	state := filepath.Join(t.TempDir(), "variables")
	cmd := command(ctx, r.dir, r.env, "bash", "-ac", script+"\nenv -0 >\"$0\"", state)
	cmd.WaitDelay = time.Second
	printed, err := cmd.CombinedOutput()
	if err == nil {
		r.env = strings.Split(strings.TrimSuffix(read(t, state), "\x00"), "\x00")
		for _, variable := range r.env {
			if dir, ok := strings.CutPrefix(variable, "PWD="); ok {
				r.dir = dir
			}
		}
	}
	return string(printed), err
}

// check compares a command's output with the one that the guide shows. There, … stands for any text within a line, or
// alone for any lines. An id stands for the real one, also in later commands. Columns may have other widths.
func (r *reader) check(t *testing.T, command, shown string) {
	withRealIDs := func(text string) string {
		return anyID.ReplaceAllStringFunc(text, func(id string) string { return r.realIDs[id] })
	}
	for deadline := time.Now().Add(testtier.HangGuard); ; time.Sleep(200 * time.Millisecond) {
		printed, err := r.shell(t, withRealIDs(command))
		must(t, err)
		printed = strings.TrimSpace(waitingLines.ReplaceAllString(printed, ""))
		if id := anyID.FindString(shown); id != "" && r.realIDs[id] == "" {
			r.realIDs[id] = anyID.FindString(printed)
		}
		pattern := regexp.QuoteMeta(withRealIDs(strings.TrimSpace(shown)))
		pattern = regexp.MustCompile(`(?m)^…$`).ReplaceAllString(pattern, "(?s:.*)")
		pattern = regexp.MustCompile(`  +`).ReplaceAllString(strings.ReplaceAll(pattern, "…", ".*"), "  +")
		if regexp.MustCompile("^" + pattern + "$").MatchString(printed) {
			return
		}
		if !onlyReads.MatchString(command) || time.Now().After(deadline) {
			t.Errorf("$ %s\n%s\nbut it printed:\n%s", command, strings.TrimSpace(shown), printed)
			return
		}
	}
}
