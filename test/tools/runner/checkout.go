package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const module = "github.com/aether-gateway/gateway"

// serverless are the slow suites that need no server, and are quick without the race detector.
var serverless = []string{
	"./internal/store/sqlite", "./internal/store/feed", "./internal/streams/embedded", "./internal/acl/limits",
	"./internal/base/socket", "./internal/config",
}

// slowPatterns name the slow suites, longest first. Only the long tier runs them with the race detector.
var slowPatterns = slices.Concat([]string{
	"./test/browser", "./test/e2e/rawgrpc", "./internal/streams/rabbitmq", "./test/compat", "./test/conformance", "./internal/gateway",
	"./internal/cli", "./test/e2e/jobs", "./internal/store/postgres", "./internal/testutil/testservices", "./test/...", "./scripts",
	"./internal/store/migrate", "./internal/store/tables", "./internal/app", "./internal/cluster/presence/redis",
}, serverless, []string{"./docs"})

// withoutUnitTag marks a file whose tests start whole gateways. The tag unit leaves it out.
const withoutUnitTag = `(?m)^//go:build !unit$`

// packages are directories such as ./internal/router.
type packages []string

func (p packages) matching(pattern string) packages {
	wanted := regexp.MustCompile(pattern)
	return slices.DeleteFunc(slices.Clone(p), func(dir string) bool { return !wanted.MatchString(dir) })
}

func (p packages) except(pattern string) packages {
	return slices.DeleteFunc(slices.Clone(p), regexp.MustCompile(pattern).MatchString)
}

// checkout describes the tests in the working tree.
type checkout struct {
	root string
	// goTests has the sources of each package's test files.
	goTests map[string][]string
	// slow has the slow suites, and then the other packages with tests that start whole gateways.
	// Those are also in quick, if they have tests that the tag unit keeps.
	slow, quick packages
	// pythonTests are the files in the top directory of the Python tests, as tests/test_NAME.py.
	pythonTests []string
}

func readCheckout(root string) (*checkout, error) {
	list := exec.Command(filepath.Join(root, goScript), "list", "-find", "-f",
		"{{.ImportPath}}{{range .TestGoFiles}} {{.}}{{end}}{{range .XTestGoFiles}} {{.}}{{end}}", "./...")
	list.Dir, list.Stderr = root, os.Stderr
	listing, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("list the packages: %w", err)
	}
	c := &checkout{root: root, goTests: map[string][]string{}}
	var all packages
	for line := range strings.Lines(string(listing)) {
		words := strings.Fields(line)
		dir := "." + strings.TrimPrefix(words[0], module)
		for _, file := range words[1:] {
			source, err := os.ReadFile(filepath.Join(root, dir, file))
			if err != nil {
				return nil, err
			}
			c.goTests[dir] = append(c.goTests[dir], string(source))
		}
		if len(words) > 1 {
			all = append(all, dir)
		}
	}
	c.classify(all)

	files, err := filepath.Glob(filepath.Join(root, "sdk/python/tests/test_*.py"))
	for _, file := range files {
		c.pythonTests = append(c.pythonTests, "tests/"+filepath.Base(file))
	}
	return c, err
}

func (c *checkout) classify(all packages) {
	for _, pattern := range slowPatterns {
		prefix, isTree := strings.CutSuffix(pattern, "...")
		for _, dir := range all {
			if (dir == pattern || isTree && strings.HasPrefix(dir, prefix)) && !slices.Contains(c.slow, dir) {
				c.slow = append(c.slow, dir)
			}
		}
	}
	startsGateways := regexp.MustCompile(withoutUnitTag).MatchString
	for _, dir := range all {
		if slices.Contains(c.slow, dir) {
			continue
		}
		if slices.ContainsFunc(c.goTests[dir], startsGateways) {
			c.slow = append(c.slow, dir)
		}
		if slices.ContainsFunc(c.goTests[dir], func(source string) bool { return !startsGateways(source) }) {
			c.quick = append(c.quick, dir)
		}
	}
}

// mentioning returns the packages among some that have a test file which matches a regular expression.
func (c *checkout) mentioning(among packages, pattern string) packages {
	matches := regexp.MustCompile(pattern).MatchString
	return slices.DeleteFunc(slices.Clone(among), func(dir string) bool { return !slices.ContainsFunc(c.goTests[dir], matches) })
}

// testFunction matches a whole test function, as gofmt prints it.
var testFunction = regexp.MustCompile(`(?m)^func (Test\w*)\(t \*testing\.T\) \{(?:.*\}|(?s:.*?)\n\})$`)

// selectTests returns the packages and the pattern for -run of the tests whose file matches inFile and
// whose function matches inFunction.
func (c *checkout) selectTests(inFile, inFunction string) (dirs packages, pattern string) {
	fileMatches, functionMatches := regexp.MustCompile(inFile).MatchString, regexp.MustCompile(inFunction).MatchString
	var names []string
	for dir, sources := range c.goTests {
		for _, source := range sources {
			if !fileMatches(source) {
				continue
			}
			for _, function := range testFunction.FindAllStringSubmatch(source, -1) {
				if functionMatches(function[0]) {
					dirs, names = append(dirs, dir), append(names, function[1])
				}
			}
		}
	}
	slices.Sort(dirs)
	slices.Sort(names)
	return slices.Compact(dirs), "^(" + strings.Join(names, "|") + ")$"
}
