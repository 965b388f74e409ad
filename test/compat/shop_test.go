//go:build integration

package compat

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// This file builds and runs the programs in testdata/shop, depot and market with the SDKs of any version.

// The agents of the shop are named for their SDK or adapter.
var (
	sdks     = []string{"go", "python", "typescript"}
	adapters = []string{"langgraph", "pydantic"}
)

// frameworkPython returns an interpreter that has the frameworks of the adapters. It imports them
// once, so that parallel tests do not each compile them.
var frameworkPython = sync.OnceValues(func() (string, error) {
	path, err := output(root, "scripts/python.sh", "installed")
	if err != nil {
		return "", err
	}
	python := strings.TrimSpace(path)
	_, err = run(testservices.Command(os.TempDir(), nil, python, "-P", "-c", "import agents, langgraph.prebuilt, pydantic_ai"))
	return python, err
})

// shopCommands are the command lines of an application, by SDK.
type shopCommands map[string][]string

// buildApplication builds a directory of testdata with the SDKs of a tree. pkg is its Go package in that
// tree, and versionName distinguishes the programs from those of other trees.
func buildApplication(application, tree, pkg, versionName string) (shopCommands, error) {
	name, source := application+"-"+versionName, filepath.Join("testdata", application, application)
	program, err := build(tree, pkg, name)
	if err != nil {
		return nil, err
	}
	node, err := exec.LookPath("node")
	if err != nil {
		return nil, err
	}
	script, err := filepath.Abs(source + ".py")
	if err != nil {
		return nil, err
	}
	bundled, err := bundle(tree, source+".ts", filepath.Join(scratch, name+".mjs"))
	return shopCommands{"go": {program}, "python": {python, script}, "typescript": {node, bundled}}, err
}

// bundle writes a program with the TypeScript SDK of a tree to the file target, and returns that path.
func bundle(tree, source, target string) (string, error) {
	here, err := os.Getwd()
	if err != nil {
		return "", err
	}
	// A dependency of the AI SDK loads Node's modules with require.
	const banner = `import { createRequire as requireFrom } from "node:module"; const require = requireFrom(import.meta.url);`
	modules := filepath.Join(here, root, "node_modules")
	esbuild := exec.Command(filepath.Join(modules, ".bin/esbuild"), filepath.Join(here, source), "--outfile="+target,
		"--bundle", "--format=esm", "--platform=node", "--banner:js="+banner,
		"--alias:@aether-gateway/sdk=./web/sdk/src/index.ts", "--alias:@aether-gateway/sdk/agent=./web/sdk/src/agent/index.ts")
	esbuild.Dir, esbuild.Env = tree, append(os.Environ(), "NODE_PATH="+modules)
	_, err = run(esbuild)
	return target, err
}

// shop is the running agents of one version, and their user.
type shop struct {
	gateway  *gateway
	user     *peer
	commands shopCommands
	env      []string
	// effectsFile has a line for each side effect of an agent.
	effectsFile string
}

// newShop prepares the environment of agents that use the SDKs of a version.
func (g *gateway) newShop(t *testing.T, v version) *shop {
	t.Helper()
	s := &shop{gateway: g, effectsFile: filepath.Join(t.TempDir(), "effects")}
	check(t, os.WriteFile(s.effectsFile, nil, 0o600))
	s.env = []string{pythonPath(t, v), "AETHER_ADDR=" + g.grpc, "AETHER_URL=http://" + g.http, "EFFECTS=" + s.effectsFile}
	return s
}

// startShop starts the agents. sleep is how long their handlers sleep.
func (g *gateway) startShop(t *testing.T, v version, sleep time.Duration) *shop {
	t.Helper()
	s := g.newShop(t, v)
	s.commands = try(v.shop()).or(t)
	s.env = append(s.env, fmt.Sprint("SLEEP_SECONDS=", sleep.Seconds()))
	for sdk, line := range s.commands {
		start(t, line[0], s.envWithToken(t, agentClaims(sdk)), slices.Concat(line[1:], []string{"serve"})...)
	}
	start(t, try(frameworkPython()).or(t), s.env, try(filepath.Abs("testdata/shop/adapters.py")).or(t),
		g.token(t, agentClaims("langgraph")), g.token(t, agentClaims("pydantic")))
	s.user = try(g.user(t, caller)).or(t)
	return s
}

func (s *shop) envWithToken(t *testing.T, c claims) []string {
	t.Helper()
	return append(slices.Clone(s.env), "AETHER_TOKEN="+s.gateway.token(t, c))
}

// order runs the user's program of an SDK, and returns the lines that it prints.
func (s *shop) order(t *testing.T, sdk string) []string {
	t.Helper()
	line := s.commands[sdk]
	return lines(try(command(t, line[0], s.envWithToken(t, userClaims(caller)), slices.Concat(line[1:], []string{"call"})...)).or(t))
}

func (s *shop) effects(t *testing.T) []string {
	t.Helper()
	return lines(string(try(os.ReadFile(s.effectsFile)).or(t)))
}
