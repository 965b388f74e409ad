//go:build integration

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// The image holds only the program, and does not run it as root.
func TestDockerfile(t *testing.T) {
	t.Parallel()
	c := readCompose(t)
	text := strings.ReplaceAll(readFile(t, "Dockerfile"), "\\\n", " ")
	var stages []map[string][]string
	for line := range strings.Lines(text) {
		word, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		switch {
		case word == "" || strings.HasPrefix(word, "#"):
			continue
		case word == "FROM":
			stages = append(stages, map[string][]string{})
		case len(stages) == 0:
			t.Fatalf("%s before the first FROM", word)
		}
		last := stages[len(stages)-1]
		last[word] = append(last[word], rest)
	}
	if len(stages) != 5 {
		t.Fatalf("there are %d stages", len(stages))
	}
	build, image, ofCompose, last := stages[0], stages[2], stages[3], stages[4]
	if len(last) != 1 || last["FROM"][0] != "gateway" {
		t.Errorf("the default target is %v", last)
	}
	if ofCompose["FROM"][0] != "gateway AS "+c.Services["migrate"].Build.Target || !slices.Equal(ofCompose["ENV"], []string{config.FileVariable + "=" + configFile}) {
		t.Errorf("Compose builds the target %q, but its stage is %v", c.Services["migrate"].Build.Target, ofCompose)
	}
	goVersion := regexp.MustCompile(`(?m)^go (\d+\.\d+)`).FindStringSubmatch(readFile(t, "go.mod"))[1]
	if from := build["FROM"][0]; !strings.HasPrefix(from, "--platform=${BUILDPLATFORM:-linux} golang:"+goVersion+"-") || !strings.HasSuffix(from, " AS build") {
		t.Errorf("go.mod wants Go %s, and it is built with %s", goVersion, from)
	}
	command := build["RUN"][len(build["RUN"])-1]
	for _, want := range []string{"GOARCH=${TARGETARCH} CGO_ENABLED=0 go build", "-o /out/gateway ./cmd/gateway", "internal/base/version.version=${VERSION}", "internal/base/version.commit=${COMMIT}"} {
		if !strings.Contains(command, want) {
			t.Errorf("the build lacks %q: %s", want, command)
		}
	}
	for _, linked := range regexp.MustCompile(`-X (\S+)/(internal/base/version)\.(\w+)=`).FindAllStringSubmatch(command, -1) {
		if linked[1] != "github.com/aether-gateway/gateway" || !regexp.MustCompile(`(?m)^\t`+linked[3]+`\s+string$`).MatchString(readFile(t, "internal/base/version/version.go")) {
			t.Errorf("there is no variable %q", linked[0])
		}
	}
	for arg := range c.Services["migrate"].Build.Args {
		if !strings.Contains(strings.Join(build["ARG"], " "), arg+"=") {
			t.Errorf("the Dockerfile takes no argument %s", arg)
		}
	}
	if image["FROM"][0] != "scratch AS gateway" || !strings.Contains(strings.Join(image["COPY"], " "), "ca-certificates.crt") {
		t.Errorf("the image: %v", image)
	}
	if user := image["USER"]; len(user) != 1 || user[0] != c.Services["gateway-1"].User {
		t.Errorf("it runs as %v", user)
	}
	var entry, run []string
	if err := yaml.Unmarshal([]byte(image["ENTRYPOINT"][0]), &entry); err != nil || !slices.Equal(entry, []string{"/gateway"}) {
		t.Errorf("it begins with %v, %v", entry, err)
	}
	if err := yaml.Unmarshal([]byte(image["CMD"][0]), &run); err != nil || parses(run) != nil {
		t.Errorf("it runs %v, %v", run, err)
	}
	if exposed := strings.Fields(image["EXPOSE"][0]); !slices.Equal(exposed, c.Services["gateway-1"].Expose) {
		t.Errorf("it exposes %v", exposed)
	}
	options := config.Options{Mode: config.Serve, Environ: strings.Fields(strings.Join(image["ENV"], " "))}
	cfg, _ := config.Load(options) // the servers' URLs are missing
	if got, want := cfg.GRPCAddr+" "+cfg.HTTPAddr+" "+cfg.OpsAddr, "0.0.0.0:"+strings.ReplaceAll(image["EXPOSE"][0], " ", " 0.0.0.0:"); got != want {
		t.Errorf("the bare image listens on %s, want %s", got, want)
	}
	options.File = filepath.Join(t.TempDir(), "gateway.yaml")
	if err := os.WriteFile(options.File, []byte("grpc_addr: 127.0.0.1:6000\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if cfg, _ = config.Load(options); cfg.GRPCAddr != "127.0.0.1:6000" {
		t.Errorf("the image overrides the address in a mounted file with %s", cfg.GRPCAddr)
	}

	// .dockerignore lets the program's sources into the build.
	ignored := strings.Fields(readFile(t, ".dockerignore"))
	testservices.DependOn(t, "cmd/gateway")
	list := exec.Command("go", "list", "-deps", "-f", "{{if .Module}}{{if .Module.Main}}{{.Dir}}{{end}}{{end}}", "./cmd/gateway")
	list.Dir = root
	out, err := list.Output()
	if err != nil {
		t.Fatal(err)
	}
	top, err := filepath.Abs(root)
	if err != nil {
		t.Fatal(err)
	}
	for dir := range strings.Lines(string(out)) {
		dir, err := filepath.Rel(top, strings.TrimSpace(dir))
		first, _, _ := strings.Cut(filepath.ToSlash(dir), "/")
		needed := []string{first}
		if first == "." {
			needed = []string{"sdksource.go", "LICENSE"} // the first file embeds the second
		}
		if err != nil || slices.ContainsFunc(needed, func(name string) bool { return !slices.Contains(ignored, "!"+name) }) {
			t.Errorf("%s is excluded from the build", dir)
		}
	}
}
