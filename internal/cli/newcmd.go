package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/aether-gateway/gateway/examples"
	"github.com/aether-gateway/gateway/internal/base/input"
)

type newCmd struct {
	Dir      string `arg:"" help:"The project's directory, which must be missing or empty."`
	Template string `default:"python" enum:"app,python,go,typescript" help:"app is an application in Go, with a page, an agent for each customer and tasks. python is a shop with an assistant, a chat page and a manager's inbox. go and typescript are one agent with its test."`
	Packages string `placeholder:"DIR" help:"The directory with the files of make dist, from which the project gets its SDKs (default: for Go, the SDK in this program; otherwise dist, else the working directory)."`
}

// projectTemplate is a directory of [examples.Templates], and what a project needs beside it.
type projectTemplate struct {
	source string
	// packages are patterns for the files of make dist. No registry has them.
	packages []string
	// needsProgram is set if none of the packages has the gateway itself.
	needsProgram bool
	// inGo is set if the only package is the Go SDK, which this program has.
	inGo bool
}

var projectTemplates = map[string]projectTemplate{
	"app":        {source: "app", packages: []string{goSDKArchive}, needsProgram: true, inGo: true},
	"python":     {source: "shop", packages: []string{"aether_gateway-*.whl", "aether_gateway_server-*.whl", "aether-gateway-sdk-*.tgz"}},
	"go":         {source: "refund-go", packages: []string{goSDKArchive}, needsProgram: true, inGo: true},
	"typescript": {source: "refund-typescript", packages: []string{"aether-gateway-sdk-*.tgz"}, needsProgram: true},
}

// Run checks the directory and the packages before it writes anything.
func (c *newCmd) Run(p *program) error {
	if c.Dir == "" {
		return usagef("the directory's name is empty")
	}
	dir, template := input.Path(c.Dir), projectTemplates[c.Template]
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if len(entries) > 0 {
		return fmt.Errorf("%s is not empty, and new overwrites nothing: choose another directory", dir)
	}
	from, packages := template.choosePackages(input.Path(c.Packages))
	needed := strings.Join(template.packages, ", ")
	if packages == nil && c.Packages != "" {
		return fmt.Errorf("--packages: %s must have %s, which `make dist` builds", from, needed)
	}
	err = template.write(dir, os.DirFS(from), packages)
	if err == nil && packages == nil && template.inGo {
		err = writeGoSDK(dir)
	}
	if err != nil {
		return fmt.Errorf("the project in %s is incomplete: %w", dir, err)
	}
	if packages == nil && !template.inGo {
		fmt.Fprintf(p.stderr, "gateway: warning: found no packages; run `make dist` in the gateway's checkout, and copy %s from dist into %s\n",
			needed, filepath.Join(dir, "packages"))
	}
	_, err = fmt.Fprintf(p.stdout, "wrote %s; in that directory, `make run` runs the project, and `make test` tests it\n", dir)
	return err
}

// choosePackages returns a directory, and the template's packages if that has them. named is --packages.
func (t projectTemplate) choosePackages(named string) (dir string, names []string) {
	if named != "" {
		return named, t.findPackages(named)
	}
	if t.inGo { // an archive in dist may be older than the template
		return ".", nil
	}
	if names := t.findPackages("dist"); names != nil {
		return "dist", names
	}
	return ".", t.findPackages(".")
}

// findPackages returns the names of the template's packages in dir, or nil if one is missing.
func (t projectTemplate) findPackages(dir string) (names []string) {
	for _, pattern := range t.packages {
		matches, _ := fs.Glob(os.DirFS(dir), pattern) // the patterns are valid
		if len(matches) == 0 {
			return nil
		}
		names = append(names, matches...)
	}
	return names
}

func (t projectTemplate) write(dir string, dist fs.FS, packages []string) error {
	if err := os.MkdirAll(filepath.Join(dir, "packages"), 0o755); err != nil {
		return err
	}
	for _, name := range packages {
		if err := copyInto(filepath.Join(dir, "packages", name), 0o644, dist, name); err != nil {
			return err
		}
	}
	err := fs.WalkDir(examples.Templates, t.source, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		name := strings.TrimSuffix(strings.TrimPrefix(path, t.source), examples.TemplateSuffix)
		return copyInto(filepath.Join(dir, name), 0o644, examples.Templates, path)
	})
	if err != nil || !t.needsProgram {
		return err
	}
	self, err := os.Executable()
	if err != nil {
		return err
	}
	return copyInto(filepath.Join(dir, "bin", "gateway"), 0o755, os.DirFS(filepath.Dir(self)), filepath.Base(self))
}

// copyInto writes a file of source to path, and creates the directories above it.
func copyInto(path string, mode fs.FileMode, source fs.FS, name string) error {
	content, err := fs.ReadFile(source, name)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, content, mode)
}
