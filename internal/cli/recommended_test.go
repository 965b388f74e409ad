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
)

// settingsOf returns the values of a configuration file by the names of their variables.
func settingsOf(section map[string]any, prefix string, settings map[string]string) map[string]string {
	for key, value := range section {
		name := prefix + "_" + strings.ToUpper(strings.ReplaceAll(key, ".", "_"))
		if inner, ok := value.(map[string]any); ok {
			settingsOf(inner, name, settings)
			continue
		}
		text, _ := yaml.Marshal(value) // it was YAML before
		settings[name] = strings.TrimSpace(string(text))
	}
	return settings
}

// safeSettingsOfInit returns what init writes, without paths, URLs, agents, sizes and conveniences.
func safeSettingsOfInit(t *testing.T) map[string]string {
	t.Helper()
	text, err := os.ReadFile(initSite(t).config())
	noError(t, err)
	var file map[string]any
	noError(t, yaml.Unmarshal(text, &file))
	settings := settingsOf(file, "AETHER", map[string]string{})
	for _, name := range []string{
		"PATHS_FROM_FILE", "DATA_DIR", "JWT_KEY_FILE", "HTTP_PUBLIC_URL", "HTTP_CORS_ORIGINS", "AUTH_USER_AGENTS",
		"STREAMS_RETENTION_MAX_BYTES", "LIMITS_STORED_BYTES_PER_WORKSPACE", "SEARCH_ENABLED", "WORKSPACES_AUTO_CREATE",
	} {
		delete(settings, "AETHER_"+name)
	}
	if len(settings) == 0 {
		t.Fatal("init writes no safe setting")
	}
	return settings
}

// followGuides runs the commands that append to a file in the Compose guide and in the template's guide.
// It returns the stack's configuration file, and the variables of .env.
func followGuides(t *testing.T) (file string, dotenv map[string]string) {
	t.Helper()
	checkout := t.TempDir()
	for _, name := range []string{"deploy/recommended.env", "deploy/gateway/gateway.yaml", "examples/app/gateway.yaml"} {
		noError(t, os.MkdirAll(filepath.Dir(filepath.Join(checkout, name)), 0o700))
		write(t, filepath.Join(checkout, name), readFile(t, name))
	}
	write(t, filepath.Join(checkout, ".env"), "COMPOSE_PROJECT_NAME=shop") // an editor has left out the last line break
	appends := regexp.MustCompile(`(?m)^(echo|cat) .* >> (\.env|\S*deploy/gateway/gateway\.yaml)$`)
	for _, guide := range []struct{ page, dir string }{{"docs/operate/deployment.md", "."}, {"docs/guide/deploy.md", "examples/app"}} {
		commands := appends.FindAllString(readFile(t, guide.page), -1)
		cmd := exec.Command("sh", "-ec", strings.ReplaceAll(strings.Join(commands, "\n"), "/path/to/checkout", checkout))
		cmd.Dir = filepath.Join(checkout, guide.dir)
		if out, err := cmd.CombinedOutput(); err != nil || len(commands) == 0 {
			t.Fatalf("%s: %q: %v\n%s", guide.page, commands, err, out)
		}
	}
	text, err := os.ReadFile(filepath.Join(checkout, ".env"))
	noError(t, err)
	dotenv = map[string]string{}
	for _, m := range regexp.MustCompile(`(?m)^(\w+)=(.*)$`).FindAllStringSubmatch(string(text), -1) {
		dotenv[m[1]] = m[2]
	}
	if name := dotenv["COMPOSE_PROJECT_NAME"]; name != "shop" {
		t.Errorf("the earlier last line of .env now has the value %q", name)
	}
	delete(dotenv, "COMPOSE_PROJECT_NAME")
	return filepath.Join(checkout, "deploy/gateway/gateway.yaml"), dotenv
}

func TestComposeStartsAfterBothGuides(t *testing.T) {
	t.Parallel()
	file, dotenv := followGuides(t)
	var environ []string
	for name, value := range readComposeWith(t, dotenv).Services["gateway-1"].Environment {
		if !strings.HasSuffix(name, "_PASSWORD_FILE") { // these files exist only in the container
			environ = append(environ, name+"="+value)
		}
	}
	cfg, err := config.Load(config.Options{Mode: config.Serve, File: file, Environ: environ})
	noError(t, err)
	if !slices.Contains(cfg.HTTP.Origins, "http://127.0.0.1:8000") {
		t.Errorf("the stack lacks the template's origin: %q", cfg.HTTP.Origins)
	}
}

func TestNewDeploymentsHaveTheSafeSettingsOfInit(t *testing.T) {
	t.Parallel()
	_, dotenv := followGuides(t)
	guided, plain := readComposeWith(t, dotenv).Services["gateway-1"].Environment, readCompose(t).Services["gateway-1"].Environment
	var values struct{ Config map[string]any }
	noError(t, yaml.Unmarshal([]byte(readFile(t, "deploy/helm/example-values.yaml")), &values))
	helm := settingsOf(values.Config, "AETHER", map[string]string{})

	settings := safeSettingsOfInit(t)
	if settings["AETHER_TASKS_COMPLETED_RETENTION"] != "1d" || settings["AETHER_AUDIT_COMPLETED_TASKS"] != "false" {
		t.Errorf("init does not prepare a new directory for many tasks: %v", settings)
	}
	for name, want := range settings {
		// Running deployments read that file too, and these two keys would make them keep less data.
		if name == "AETHER_TASKS_COMPLETED_RETENTION" || name == "AETHER_AUDIT_COMPLETED_TASKS" {
			if !strings.Contains(readFile(t, "deploy/recommended.env"), "\n# "+name+"="+want+"\n") || dotenv[name] != "" {
				t.Errorf("deploy/recommended.env must name %s=%s, but only in a comment", name, want)
			}
			continue
		}
		if guided[name] != want || helm[name] != want || plain[name] != "" {
			t.Errorf("init sets %s to %q, the Compose guide to %q, Helm's example to %q, and a plain stack to %q", name, want, guided[name], helm[name], plain[name])
		}
	}
}
