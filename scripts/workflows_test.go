//go:build integration

package scripts

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
)

const setupAction = "./.github/actions/setup"

// installers names the GitHub action for each program that scripts/deps.sh does not install.
var installers = map[string]string{
	"go":         "actions/setup-go",
	"node":       "actions/setup-node",
	"npm":        "actions/setup-node",
	"micromamba": "mamba-org/setup-micromamba",
	// A script that does not find one of these fetches it with micromamba.
	"helm": "mamba-org/setup-micromamba",
	"syft": "mamba-org/setup-micromamba",
	"weed": "mamba-org/setup-micromamba",
}

// optional are the programs that a script looks for, and either installs or can do without.
var optional = []string{"sha256sum"}

type workflowStep struct {
	Uses string `yaml:"uses"`
	Run  string `yaml:"run"`
}

// Each program that a script looks for must come from scripts/deps.sh or from the setup action.
func TestSetupInstallsWhatTheScriptsNeed(t *testing.T) {
	t.Parallel()
	var action struct {
		Runs struct {
			Steps []workflowStep `yaml:"steps"`
		} `yaml:"runs"`
	}
	readYAML(t, filepath.Join("..", setupAction, "action.yml"), &action)
	fromDeps := soughtPrograms(t, "deps.sh")
	for _, script := range shellScripts(t) {
		for _, program := range soughtPrograms(t, script) {
			if slices.Contains(fromDeps, program) || slices.Contains(optional, program) {
				continue
			}
			installer, known := installers[program]
			if !known || !uses(action.Runs.Steps, installer) {
				t.Errorf("%s needs %s, which neither scripts/deps.sh nor %s installs", script, program, setupAction)
			}
		}
	}
}

// `make test` needs only Go. A job must use the setup action before any other target.
func TestJobsSetUpBeforeMake(t *testing.T) {
	t.Parallel()
	for _, file := range glob(t, "../.github/workflows/*.yml") {
		var workflow struct {
			Jobs map[string]struct {
				Steps []workflowStep `yaml:"steps"`
			} `yaml:"jobs"`
		}
		readYAML(t, file, &workflow)
		for name, job := range workflow.Jobs {
			for i, step := range job.Steps {
				needed := setupAction
				if step.Run == "make test" {
					needed = installers["go"]
				}
				runsOurs := strings.Contains(step.Run, "make ") || strings.Contains(step.Run, "scripts/")
				if runsOurs && !uses(job.Steps[:i], needed) {
					t.Errorf("%s: the job %s runs %q without %s", file, name, step.Run, needed)
				}
			}
		}
	}
}

func uses(steps []workflowStep, action string) bool {
	return slices.ContainsFunc(steps, func(step workflowStep) bool {
		name, _, _ := strings.Cut(step.Uses, "@")
		return name == action
	})
}

// soughtPrograms returns the programs that a script looks for on the PATH.
func soughtPrograms(t *testing.T, script string) []string {
	t.Helper()
	text, err := os.ReadFile(script)
	if err != nil {
		t.Fatal(err)
	}
	var programs []string
	for _, match := range regexp.MustCompile(`command -v ([\w-]+)`).FindAllStringSubmatch(string(text), -1) {
		programs = append(programs, match[1])
	}
	return programs
}

func glob(t *testing.T, pattern string) []string {
	t.Helper()
	files, err := filepath.Glob(pattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("no file matches %s: %v", pattern, err)
	}
	return files
}

func readYAML(t *testing.T, file string, into any) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	err = yaml.Unmarshal(text, into)
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
}
