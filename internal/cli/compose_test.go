//go:build integration

package cli

import (
	"bytes"
	"fmt"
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

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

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
	others := map[string]string{"AETHER_VERSION": "1", "AETHER_BROKER_SYNC": "off", "AETHER_PORT": "1", "AETHER_HTTP_PORT": "2", "AETHER_TOKEN": "t", "COMPOSE_PROJECT_NAME": "p"}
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
	testservices.Need(t, "haproxy")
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

	if !strings.Contains(readFile(t, "scripts/local-stack.sh"), `AETHER_HTTP_PUBLIC_URL "http://127.0.0.1:$http"`) {
		t.Error("the local stack does not give launched replicas the URL of its balancer")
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

func TestComposeRunsASupportedBrokerUnlessATagIsSet(t *testing.T) {
	t.Parallel()
	for tag, want := range map[string]string{"": "rabbitmq:4.3", "4.2": "rabbitmq:4.2"} {
		if got := readComposeWith(t, map[string]string{"RABBITMQ_TAG": tag}).Services["rabbitmq"].Image; got != want {
			t.Errorf("RABBITMQ_TAG=%s selects %s, want %s", tag, got, want)
		}
	}
}
