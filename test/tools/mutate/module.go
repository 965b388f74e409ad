package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// A module is the Go module under test.
type module struct {
	root string
	// scratch is a temporary directory for the overlay and the test programs.
	scratch string
}

func (m *module) overlayPath() string { return filepath.Join(m.scratch, "overlay.json") }
func (m *module) reachedPath() string { return filepath.Join(m.scratch, "reached") }

// command prepares a command in the module's root. The overlay is in GOFLAGS, so that a program which a test
// builds has the faults too.
func (m *module) command(ctx context.Context, name string, arguments ...string) *exec.Cmd {
	command := exec.CommandContext(ctx, name, arguments...)
	command.Dir = m.root
	command.Env = append(command.Environ(), "GOFLAGS="+os.Getenv("GOFLAGS")+" -overlay="+m.overlayPath())
	return command
}

func (m *module) output(ctx context.Context, name string, arguments ...string) (string, error) {
	command := m.command(ctx, name, arguments...)
	var diagnostics strings.Builder
	command.Stderr = &diagnostics
	output, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w\n%s", name, strings.Join(arguments, " "), err, &diagnostics)
	}
	return string(output), nil
}

// list runs go list with a template that prints one path per line, and makes the paths relative to the root.
func (m *module) list(ctx context.Context, template string, patterns ...string) ([]string, error) {
	if len(patterns) == 0 {
		return nil, nil
	}
	listing, err := m.output(ctx, "go", append([]string{"list", "-find", "-f", template}, patterns...)...)
	if err != nil {
		return nil, err
	}
	var paths []string
	for line := range strings.Lines(listing) {
		relative, err := filepath.Rel(m.root, strings.TrimSpace(line))
		if err != nil {
			return nil, err
		}
		paths = append(paths, relative)
	}
	return paths, nil
}

// testedPackages returns the directories of the packages that match a pattern and have tests.
func (m *module) testedPackages(ctx context.Context, patterns ...string) ([]string, error) {
	return m.list(ctx, "{{if or .TestGoFiles .XTestGoFiles}}{{.Dir}}{{end}}", patterns...)
}
