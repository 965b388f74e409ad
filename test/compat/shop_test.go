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

// This file builds and runs the programs in testdata/shop with the SDKs of any version.

// The agents of the shop are named for their SDK or adapter.
var (
	sdks     = []string{"go", "python", "typescript"}
	adapters = []string{"langgraph", "pydantic"}
)

// frameworkPython returns an interpreter that has the frameworks of the adapters. It imports them
// once, so that parallel tests do not each compile them.
var frameworkPython = sync.OnceValues(func() (string, error) {
	path, err := output(root, "scripts/python.sh", "install")
	if err != nil {
		return "", err
	}
	python := strings.TrimSpace(path)
	_, err = run(testservices.Command(os.TempDir(), nil, python, "-c", "import langgraph.prebuilt, pydantic_ai"))
	return python, err
})

// shopCommands are the command lines of the shop, by SDK.
type shopCommands map[string][]string

// buildShop builds the shop with the SDKs of a tree. pkg is the shop's Go package in that tree.
func buildShop(tree, pkg, name string) (shopCommands, error) {
	program, err := build(tree, pkg, "shop-"+name)
	if err != nil {
		return nil, err
	}
	if err := nodeModules(); err != nil {
		return nil, err
	}
	workingTree, err := filepath.Abs(root)
	if err != nil {
		return nil, err
	}
	node, err := exec.LookPath("node")
	if err != nil {
		return nil, err
	}
	source, modules := filepath.Join(workingTree, "test/compat/testdata/shop"), filepath.Join(workingTree, "node_modules")
	bundle := filepath.Join(scratch, "shop-"+name+".mjs")
	esbuild := exec.Command(filepath.Join(modules, ".bin/esbuild"), filepath.Join(source, "shop.ts"), "--outfile="+bundle,
		"--bundle", "--format=esm", "--platform=node", "--alias:@aether-gateway/sdk=./web/sdk/src/index.ts")
	esbuild.Dir, esbuild.Env = tree, append(os.Environ(), "NODE_PATH="+modules)
	_, err = run(esbuild)
	return shopCommands{"go": {program}, "python": {python, filepath.Join(source, "shop.py")}, "typescript": {node, bundle}}, err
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

// startShop starts the agents. sleep is how long their handlers sleep.
func (g *gateway) startShop(t *testing.T, v version, sleep time.Duration) *shop {
	t.Helper()
	s := &shop{gateway: g, commands: try(v.shop()).or(t), effectsFile: filepath.Join(t.TempDir(), "effects")}
	check(t, os.WriteFile(s.effectsFile, nil, 0o600))
	s.env = []string{
		pythonPath(t, v), "AETHER_ADDR=" + g.grpc, "AETHER_URL=http://" + g.http,
		"EFFECTS=" + s.effectsFile, fmt.Sprint("SLEEP_SECONDS=", sleep.Seconds()),
	}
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
