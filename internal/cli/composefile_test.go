//go:build integration

package cli

import (
	"cmp"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/alecthomas/kong"
	"go.yaml.in/yaml/v3"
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
