package cli

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/alecthomas/kong"
	"go.yaml.in/yaml/v3"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// compose is the part of the Compose format that docker-compose.yml uses. An unknown field fails
// the test, because it is either a typo or needs a check here.
type compose struct {
	Name     string
	Services map[string]*service
	Volumes  map[string]any
	Others   map[string]any `yaml:",inline"`
}

type service struct {
	Image       string
	PullPolicy  string `yaml:"pull_policy"`
	Hostname    string
	Command     []string
	Environment map[string]string
	EnvFile     []envFile `yaml:"env_file"`
	Restart     string
	User        string
	ReadOnly    bool     `yaml:"read_only"`
	CapDrop     []string `yaml:"cap_drop"`
	SecurityOpt []string `yaml:"security_opt"`
	Ports       []string
	Expose      []string
	Volumes     []string
	Tmpfs       []string
	NetworkMode string        `yaml:"network_mode"`
	WorkingDir  string        `yaml:"working_dir"`
	DependsOn   dependsOn     `yaml:"depends_on"`
	StopGrace   time.Duration `yaml:"stop_grace_period"`
	Profiles    []string
	Logging     struct {
		Driver  string
		Options map[string]string
	}
	Build struct {
		Context, Target string
		Args            map[string]string
	}
	Healthcheck struct {
		Test              []string
		Interval, Timeout time.Duration
		StartPeriod       time.Duration `yaml:"start_period"`
		Retries           int
	}
}

type envFile struct {
	Path     string
	Required *bool
}

const passwordCheck = "check-postgres-password"

const configFile = "/etc/aether/gateway.yaml"

var (
	// preparations are the services that only containers need.
	preparations = []string{"setup", passwordCheck}
	// demoServices are those of the profile demo.
	demoServices = []string{"demo-workspace", "demo-launcher"}
)

// runSetup runs the script of the service setup in a new checkout. It returns the files of each volume.
func runSetup(t *testing.T, setup *service) map[string][]os.DirEntry {
	t.Helper()
	dir := t.TempDir()
	for _, part := range []string{"scripts", "deploy/rabbitmq", "deploy/gateway"} {
		if err := os.CopyFS(filepath.Join(dir, part), os.DirFS(root+part)); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.Command(setup.Command[0], setup.Command[1], dir+setup.Command[2])
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", setup.Command, err, out)
	}
	files := map[string][]os.DirEntry{}
	for _, v := range setup.Volumes {
		name, path, _ := strings.Cut(v, ":")
		files[name], _ = os.ReadDir(dir + path) // only the volumes of secrets exist
	}
	return files
}

// dependsOn maps each awaited service to its condition.
type dependsOn map[string]string

func (d *dependsOn) UnmarshalYAML(n *yaml.Node) error {
	*d = dependsOn{}
	if n.Kind == yaml.SequenceNode {
		var names []string
		err := n.Decode(&names)
		for _, name := range names {
			(*d)[name] = "service_started"
		}
		return err
	}
	var conditions map[string]struct{ Condition string }
	err := n.Decode(&conditions)
	for name, c := range conditions {
		(*d)[name] = c.Condition
	}
	return err
}

const root = "../../"

func readFile(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(root + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

var variable = regexp.MustCompile(`\$\{([A-Z_]+):-([^{}]*)\}`)

// readCompose reads the file as Compose does in a checkout without .env.
func readCompose(t *testing.T) *compose {
	t.Helper()
	return readComposeWith(t, nil)
}

// readComposeWith reads the file with the variables of .env. Each service's Environment includes its files.
func readComposeWith(t *testing.T, dotenv map[string]string) *compose {
	t.Helper()
	text := readFile(t, "docker-compose.yml")
	if bare := regexp.MustCompile(`\$\{[A-Za-z_]+\}`).FindString(text); bare != "" {
		t.Errorf("%s has no default", bare)
	}
	for variable.MatchString(text) {
		text = variable.ReplaceAllStringFunc(text, func(reference string) string {
			m := variable.FindStringSubmatch(reference)
			return cmp.Or(dotenv[m[1]], m[2])
		})
	}
	dec := yaml.NewDecoder(strings.NewReader(text))
	dec.KnownFields(true)
	c := &compose{}
	if err := dec.Decode(c); err != nil {
		t.Fatal(err)
	}
	for name := range c.Others {
		if !strings.HasPrefix(name, "x-") {
			t.Errorf("%s is not defined in the Compose file", name)
		}
	}
	for name, s := range c.Services {
		merged := map[string]string{}
		for _, file := range s.EnvFile {
			if file.Path == ".env" {
				if file.Required == nil || *file.Required {
					t.Errorf("%s does not start without .env", name)
				}
				maps.Copy(merged, dotenv)
				continue
			}
			for line := range strings.Lines(readFile(t, file.Path)) {
				if key, value, ok := strings.Cut(strings.TrimSpace(line), "="); ok && !strings.HasPrefix(line, "#") {
					merged[key] = value
				}
			}
		}
		maps.Copy(merged, s.Environment)
		s.Environment = merged
	}
	return c
}

// gateways returns the services that run the gateway's image.
func (c *compose) gateways() map[string]*service {
	found := map[string]*service{}
	for name, s := range c.Services {
		if strings.HasPrefix(s.Image, "aether-gateway:") {
			found[name] = s
		}
	}
	return found
}

// serving returns the gateways that run serve.
func (c *compose) serving() map[string]*service {
	found := c.gateways()
	for name, s := range found {
		if s.Command[0] != "serve" {
			delete(found, name)
		}
	}
	return found
}

// parses returns the parser's error for a command line of the gateway.
func parses(args []string) error {
	parser, err := kong.New(&commands{}, kong.Name("gateway"), kong.Exit(func(int) {}))
	if err != nil {
		return err
	}
	_, err = parser.Parse(args)
	return err
}

func port(t *testing.T, addr string) string {
	t.Helper()
	_, port, err := net.SplitHostPort(addr)
	if err != nil {
		t.Fatal(err)
	}
	return port
}

// The gateway accepts every command, flag and variable in the Compose file, and the resulting
// configuration.
func TestComposeIsUnderstood(t *testing.T) {
	t.Parallel()
	c := readCompose(t)
	dir := t.TempDir()
	testservices.DependOn(t, "scripts/secrets.sh")
	if out, err := exec.Command(root+"scripts/secrets.sh", dir).CombinedOutput(); err != nil || len(out) > 0 {
		t.Fatalf("secrets.sh: %v\n%s", err, out)
	}
	variables := map[string]bool{}
	for _, k := range config.Keys() {
		variables[k.Env()] = true
	}
	if len(c.serving()) != 2 || len(c.gateways()) != 3+len(demoServices) {
		t.Errorf("there are %d gateways of %d services with its image", len(c.serving()), len(c.gateways()))
	}
	ids := map[string]bool{}
	for name, s := range c.gateways() {
		if err := parses(s.Command); err != nil {
			t.Errorf("%s: gateway %q: %v", name, s.Command, err)
		}
		var environ []string
		for variable, value := range s.Environment {
			if !variables[variable] {
				t.Errorf("%s: %s is not a key's variable, so it may keep an earlier image from starting", name, variable)
			}
			environ = append(environ, variable+"="+strings.ReplaceAll(value, "/run/secrets/", dir+"/"))
		}
		if s.Command[0] != "serve" {
			continue
		}
		ids[s.Environment["AETHER_INSTANCE_ID"]] = true
		if out := succeed(t, environ, "config", "check"); !strings.Contains(out, "ok: ") || strings.Contains(out, "note: ") {
			t.Errorf("%s: %s", name, out)
		}
		if check := s.Healthcheck.Test; len(check) < 3 || check[0] != "CMD" || check[1] != "/gateway" || parses(check[2:]) != nil {
			t.Errorf("%s: the health check is %q", name, check)
		}
		cfg, err := config.Load(config.Options{Mode: config.Serve, Environ: environ})
		if err != nil {
			t.Fatal(err)
		}
		if s.StopGrace < cfg.Shutdown.Timeout+5*time.Second {
			t.Errorf("%s: is killed after %s, and a shutdown may take %s", name, s.StopGrace, cfg.Shutdown.Timeout)
		}
		for key, addr := range map[string]string{"grpc_addr": cfg.GRPCAddr, "http_addr": cfg.HTTPAddr, "ops_addr": cfg.OpsAddr} {
			if !slices.Contains(s.Expose, port(t, addr)) {
				t.Errorf("%s: the port of %s, %s, is not exposed", name, key, addr)
			}
		}
		for _, text := range append([]string{cfg.Postgres.URL, cfg.Redis.URL}, cfg.RabbitMQ.StreamURLs...) {
			u, err := url.Parse(text)
			if err != nil {
				t.Fatal(err)
			}
			to := c.Services[u.Hostname()]
			if to == nil || !slices.Contains(to.Expose, u.Port()) {
				t.Errorf("%s: there is no service %s with the port %s", name, u.Hostname(), u.Port())
			}
			if _, has := u.User.Password(); !has {
				t.Errorf("%s: no service needs a password at %s", name, u.Hostname())
			}
		}
	}
	if len(ids) != 2 {
		t.Errorf("instance ids: %v", ids)
	}
}

// scripts/compose-check.sh checks with Compose itself that it reads .env in this way.
func TestComposePassesOnTheSettings(t *testing.T) {
	t.Parallel()
	dotenv := map[string]string{}
	for _, k := range config.Keys() {
		dotenv[k.Env()] = "mine"
	}
	fixed := []string{"AETHER_GRPC_ADDR", "AETHER_HTTP_ADDR", "AETHER_INSTANCE_ID"}
	c := readComposeWith(t, dotenv)
	for name, s := range c.Services {
		var wrong []string
		for key := range dotenv {
			want := c.gateways()[name] != nil && (c.serving()[name] == nil || !slices.Contains(fixed, key))
			if (s.Environment[key] == "mine") != want {
				wrong = append(wrong, key)
			}
		}
		if len(wrong) > 0 {
			t.Errorf("%s wrongly has or lacks %d settings of .env, such as %s", name, len(wrong), wrong[0])
		}
	}

	for name, s := range c.gateways() {
		if !slices.Contains(s.Volumes, "./deploy/gateway:"+filepath.Dir(configFile)+":ro") {
			t.Errorf("%s lacks the configuration file: %q", name, s.Volumes)
		}
	}

	// The gateways accept the variables that .env has for Compose, for clients and for other programs.
	others := map[string]string{"AETHER_VERSION": "1", "AETHER_PORT": "1", "AETHER_HTTP_PORT": "2", "AETHER_TOKEN": "t", "COMPOSE_PROJECT_NAME": "p"}
	for name, s := range readComposeWith(t, others).serving() {
		if !slices.Equal(s.Command, []string{"serve", "--config", configFile}) {
			t.Errorf("%s reads no configuration file: %q", name, s.Command)
		}
		var environ []string
		for key, value := range s.Environment {
			if !strings.HasSuffix(key, "_PASSWORD_FILE") { // these files exist only in the container
				environ = append(environ, key+"="+value)
			}
		}
		if _, err := config.Load(config.Options{Mode: config.Serve, File: root + "deploy/gateway/gateway.yaml", Environ: environ}); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// The services start in order, and each container has only the privileges and secrets that it
// needs.
func TestComposeIsSafe(t *testing.T) {
	t.Parallel()
	c := readCompose(t)
	made := runSetup(t, c.Services["setup"])
	for name, s := range c.Services {
		for to := range s.DependsOn {
			if c.Services[to] == nil {
				t.Errorf("%s waits for %s, which does not exist", name, to)
			} else if s.DependsOn[to] == "service_healthy" && len(c.Services[to].Healthcheck.Test) == 0 {
				t.Errorf("%s waits for the health of %s, which has no health check", name, to)
			}
		}
		if _, tag, _ := strings.Cut(s.Image, ":"); tag == "" || tag == "latest" {
			t.Errorf("%s: the image %s has no version", name, s.Image)
		}
		if want := map[bool]string{true: "no", false: "unless-stopped"}[name == "migrate" || name == "demo-workspace" || slices.Contains(preparations, name)]; s.Restart != want {
			t.Errorf("%s: restart is %q, not %s", name, s.Restart, want)
		}
		if l := s.Logging; l.Driver != "json-file" || l.Options["max-size"] == "" || l.Options["max-file"] == "" {
			t.Errorf("%s: its log has no limit: %v", name, l)
		}
		for _, p := range s.Ports {
			if name != "balancer" || !strings.HasPrefix(p, "127.0.0.1:") {
				t.Errorf("%s: publishes %s", name, p)
			}
		}
		for _, v := range s.Volumes {
			from, _, _ := strings.Cut(v, ":")
			if _, err := os.Stat(root + from); strings.HasPrefix(from, "./") && (err != nil || !strings.HasSuffix(v, ":ro") && name+from != "setup./deploy") {
				t.Errorf("%s: mounts %s: %v", name, v, err)
			} else if _, declared := c.Volumes[from]; !strings.HasPrefix(from, "./") && !declared {
				t.Errorf("%s: there is no volume %s", name, from)
			}
		}
		has := map[string]bool{}
		for _, v := range s.Volumes {
			for _, file := range made[strings.TrimSuffix(v, ":/run/secrets")] {
				has["/run/secrets/"+file.Name()] = true
			}
		}
		said := strings.Join(append(append(s.Command, s.Healthcheck.Test...), values(s.Environment)...), " ")
		for path := range has {
			if !strings.Contains(said, path) {
				t.Errorf("%s: it does not need %s", name, path)
			}
		}
		for _, path := range regexp.MustCompile(`/run/secrets/[A-Za-z0-9_.]+`).FindAllString(said, -1) {
			if !has[path] {
				t.Errorf("%s: it does not have %s", name, path)
			}
		}
		for variable, value := range s.Environment {
			if u, err := url.Parse(value); err == nil && u.User != nil {
				if _, shown := u.User.Password(); shown {
					t.Errorf("%s: %s holds a password", name, variable)
				}
			}
			if secret := regexp.MustCompile(`PASS|SECRET|KEY|TOKEN`).MatchString(variable); secret && !strings.HasSuffix(variable, "_FILE") {
				t.Errorf("%s: %s is not a file", name, variable)
			}
		}
	}
	for name, s := range c.gateways() {
		uid, _, _ := strings.Cut(s.User, ":")
		if uid == "" || uid == "0" || uid == "root" || !s.ReadOnly || !slices.Equal(s.CapDrop, []string{"ALL"}) || !slices.Contains(s.SecurityOpt, "no-new-privileges:true") {
			t.Errorf("%s: has more privileges than it needs: user %q, read only %v, without %v, %v", name, s.User, s.ReadOnly, s.CapDrop, s.SecurityOpt)
		}
		if builds := name == "migrate"; builds != (s.Build.Context == ".") || s.PullPolicy != "never" {
			t.Errorf("%s: build context %q, pull policy %q; only migrate builds, and none may pull", name, s.Build.Context, s.PullPolicy)
		}
	}
	for name, s := range c.serving() {
		if s.DependsOn["migrate"] != "service_completed_successfully" {
			t.Errorf("%s does not wait for the migration: %v", name, s.DependsOn)
		}
	}
	if m := c.Services["migrate"]; !slices.Equal(m.Command, []string{"migrate", "up", "--config", configFile}) || m.DependsOn[passwordCheck] != "service_completed_successfully" ||
		c.Services[passwordCheck].DependsOn["postgres"] != "service_healthy" {
		t.Errorf("the migration: %q, after %v", m.Command, m.DependsOn)
	}
}

// Only the profile starts the demo, in order and through the balancer.
func TestComposeDemo(t *testing.T) {
	t.Parallel()
	c := readCompose(t)
	for name, s := range c.Services {
		inDemo := slices.Contains(demoServices, name)
		if inDemo != slices.Equal(s.Profiles, []string{"demo"}) {
			t.Errorf("%s: the profiles are %q", name, s.Profiles)
		}
		if check := s.Healthcheck.Test; inDemo && (len(check) < 3 || parses(check[2:]) != nil) {
			t.Errorf("%s: the health check is %q", name, check)
		}
		if addr := "balancer:" + port(t, c.Services["balancer"].Environment["BALANCER_GRPC"]); inDemo && !slices.Contains(s.Command, addr) {
			t.Errorf("%s does not connect to %s: %q", name, addr, s.Command)
		}
	}
	workspace, launcher := c.Services["demo-workspace"], c.Services["demo-launcher"]
	if workspace.DependsOn["balancer"] != "service_healthy" || launcher.DependsOn["demo-workspace"] != "service_completed_successfully" {
		t.Errorf("the workspace waits for %v, and the launcher for %v", workspace.DependsOn, launcher.DependsOn)
	}
	agent := launcher.Command[len(launcher.Command)-1]
	if build := "-o /compose" + agent + " ./examples" + agent + "\n"; !strings.Contains(readFile(t, "Dockerfile"), build) {
		t.Errorf("the Dockerfile lacks %q", build)
	}
	readFile(t, "examples"+agent+"/main.go")
}

// The gateway accepts each command that the manual runs in the stack.
func TestComposeCommandsOfTheManual(t *testing.T) {
	t.Parallel()
	command, word := regexp.MustCompile(`docker compose exec (?:-T )?(\S+) /gateway ([^)\n#]+)`), regexp.MustCompile(`'[^']*'|\S+`)
	gateways := readCompose(t).serving()
	for _, page := range []string{"README.md", "docs/tutorial.md", "docs/operate/deployment.md", "docs/operate/upgrading.md"} {
		found := command.FindAllStringSubmatch(readFile(t, page), -1)
		if len(found) == 0 {
			t.Errorf("%s has no command for the stack", page)
		}
		for _, m := range found {
			if err := parses(word.FindAllString(m[2], -1)); err != nil || gateways[m[1]] == nil {
				t.Errorf("%s: %s: %v", page, m[0], err)
			}
		}
	}
}

func values(m map[string]string) (list []string) {
	for _, v := range m {
		list = append(list, v)
	}
	return list
}

// The services' own configuration files use the ports and names of the Compose file.
func TestComposeServicesAgree(t *testing.T) {
	t.Parallel()
	c := readCompose(t)
	settings := map[string]string{}
	for line := range strings.Lines(readFile(t, "deploy/rabbitmq/rabbitmq.conf")) {
		if key, value, ok := strings.Cut(line, "="); ok && !strings.HasPrefix(line, "#") {
			settings[strings.TrimSpace(key)] = strings.TrimSpace(value)
		}
	}
	mq := c.Services["rabbitmq"]
	if settings["stream.advertised_host"] != "rabbitmq" || mq.Hostname != "rabbitmq" {
		t.Errorf("RabbitMQ advertises %s and is called %s", settings["stream.advertised_host"], mq.Hostname)
	}
	stream := settings["stream.listeners.tcp.1"]
	number, err := strconv.Atoi(stream)
	if err != nil || settings["stream.advertised_port"] != stream || !slices.Contains(mq.Expose, stream) || !strings.Contains(strings.Join(mq.Healthcheck.Test, " "), fmt.Sprintf(":%04X ", number)) {
		t.Errorf("RabbitMQ listens at %q, advertises %q, exposes %v and is checked by %q", stream, settings["stream.advertised_port"], mq.Expose, mq.Healthcheck.Test)
	}
	if plugins := readFile(t, "deploy/rabbitmq/enabled_plugins"); strings.TrimSpace(plugins) != "[rabbitmq_stream]." {
		t.Errorf("plugins: %s", plugins)
	}
	if _, tag, _ := strings.Cut(mq.Image, ":"); !strings.HasPrefix(tag, "4") {
		t.Errorf("RabbitMQ is %s", mq.Image)
	}
	if !slices.Contains(c.Services["redis"].Command, "noeviction") {
		t.Errorf("Redis: %q", c.Services["redis"].Command)
	}

	// The balancer gets every variable that its file uses, and they point to the gateways.
	balancer := c.Services["balancer"]
	asked := map[string]bool{}
	for _, m := range regexp.MustCompile(`\$\{([A-Z0-9_]+)\}`).FindAllStringSubmatch(readFile(t, "deploy/haproxy.cfg"), -1) {
		asked[m[1]] = true
		if balancer.Environment[m[1]] == "" {
			t.Errorf("haproxy.cfg asks for %s", m[1])
		}
	}
	for name := range balancer.Environment {
		if !asked[name] {
			t.Errorf("haproxy.cfg does not ask for %s", name)
		}
	}
	for number, name := range map[string]string{"1": "gateway-1", "2": "gateway-2"} {
		g, prefix := c.Services[name], "GATEWAY_"+number+"_"
		if balancer.Environment[prefix+"HOST"] != name || g == nil ||
			balancer.Environment[prefix+"GRPC_PORT"] != port(t, g.Environment["AETHER_GRPC_ADDR"]) ||
			balancer.Environment[prefix+"HTTP_PORT"] != port(t, g.Environment["AETHER_HTTP_ADDR"]) {
			t.Errorf("the balancer does not lead to %s: %v", name, balancer.Environment)
		}
	}
	for variable, published := range map[string]string{"BALANCER_GRPC": balancer.Ports[0], "BALANCER_HTTP": balancer.Ports[1]} {
		if !strings.HasSuffix(published, ":"+port(t, balancer.Environment[variable])) {
			t.Errorf("%s is %s and %s is published", variable, balancer.Environment[variable], published)
		}
	}
	testservices.DependOn(t, "deploy/haproxy.cfg")
	check := exec.Command("haproxy", "-c", "-f", root+"deploy/haproxy.cfg")
	check.Env = []string{"PATH=" + os.Getenv("PATH")}
	for name, value := range balancer.Environment {
		if strings.HasSuffix(name, "_HOST") {
			value = "127.0.0.1" // the service names do not resolve here
		}
		check.Env = append(check.Env, name+"="+value)
	}
	if out, err := check.CombinedOutput(); err != nil || bytes.Contains(out, []byte("WARNING")) {
		t.Errorf("haproxy: %v\n%s", err, out)
	}

	// The local stack has the same parts.
	parts := regexp.MustCompile(`(?m)^all="(.*)"$`).FindStringSubmatch(readFile(t, "scripts/local-stack.sh"))
	if parts == nil || len(strings.Fields(parts[1])) != len(c.Services)-len(preparations)-len(demoServices) {
		t.Fatalf("local-stack.sh has %q", parts)
	}
	for _, part := range strings.Fields(parts[1]) {
		if c.Services[part] == nil {
			t.Errorf("compose has no %s", part)
		}
	}
}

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
		if err != nil || !slices.Contains(ignored, "!"+first) {
			t.Errorf("%s is excluded from the build", dir)
		}
	}
}
