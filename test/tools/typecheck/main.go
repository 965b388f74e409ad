// Command typecheck reports the compile errors that the packages and tests of a module have on another platform.
//
//	go run ./test/tools/typecheck darwin/arm64 . bench
//
// It runs the compiler's first phases, which find those errors, and generates no code. A cross-compilation
// or `go vet` would first compile every dependency for that platform, which takes ten times as long.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	if len(os.Args) < 3 {
		fmt.Fprintln(os.Stderr, "usage: typecheck OS/ARCH MODULE_DIRECTORY...")
		os.Exit(2)
	}
	var problems []error
	for _, dir := range os.Args[2:] {
		problems = append(problems, checkModule(os.Args[1], dir))
	}
	err := errors.Join(problems...)
	if err != nil {
		fmt.Fprintf(os.Stderr, "on %s:\n%v\n", os.Args[1], err)
		os.Exit(1)
	}
}

// listed is a package as `go list` prints it.
type listed struct {
	// ImportPath has the form "a [b.test]" if the package a is compiled again for the tests of b.
	ImportPath string
	ForTest    string
	Dir        string
	GoFiles    []string
	ImportMap  map[string]string
	Module     *struct{ Main bool }
}

// isOwn reports whether the package belongs to the module, and is not a mere copy for the tests of another.
func (p listed) isOwn() bool {
	path, _, _ := strings.Cut(p.ImportPath, " ")
	return p.Module != nil && p.Module.Main && (p.ForTest == "" || p.ForTest == strings.TrimSuffix(path, "_test"))
}

func checkModule(platform, dir string) error {
	goos, goarch, _ := strings.Cut(platform, "/")
	list := exec.Command("go", "list", "-test", "-deps", "-tags=integration,release", "-json=ImportPath,ForTest,Dir,GoFiles,ImportMap,Module", "./...")
	list.Dir, list.Stderr = dir, os.Stderr
	list.Env = append(os.Environ(), "GOOS="+goos, "GOARCH="+goarch, "CGO_ENABLED=0")
	listing, err := list.Output()
	if err != nil {
		return fmt.Errorf("list the packages in %s: %w", dir, err)
	}
	c := &checker{
		sizes: types.SizesFor("gc", goarch), positions: token.NewFileSet(),
		files: map[string]*ast.File{}, checked: map[string]*types.Package{"unsafe": types.Unsafe},
	}
	// A package comes after those that it imports.
	for decoder := json.NewDecoder(bytes.NewReader(listing)); decoder.More(); {
		var p listed
		err := decoder.Decode(&p)
		if err != nil {
			return err
		}
		isGeneratedMain := strings.HasSuffix(p.ImportPath, ".test")
		if p.ImportPath != "unsafe" && !isGeneratedMain {
			c.check(p)
		}
	}
	return errors.Join(c.problems...)
}

type checker struct {
	sizes     types.Sizes
	positions *token.FileSet
	files     map[string]*ast.File
	checked   map[string]*types.Package
	problems  []error
}

// note keeps each problem once, although a package is checked both alone and with its tests.
func (c *checker) note(problem error) {
	if !slices.ContainsFunc(c.problems, func(known error) bool { return known.Error() == problem.Error() }) {
		c.problems = append(c.problems, problem)
	}
}

func (c *checker) check(p listed) {
	var files []*ast.File
	for _, name := range p.GoFiles {
		path := filepath.Join(p.Dir, name)
		if c.files[path] == nil {
			file, err := parser.ParseFile(c.positions, path, nil, parser.SkipObjectResolution)
			if err != nil {
				c.note(err)
				continue
			}
			c.files[path] = file
		}
		files = append(files, c.files[path])
	}
	config := types.Config{
		Sizes:            c.sizes,
		IgnoreFuncBodies: !p.isOwn(),
		Importer:         importer{c.checked, p.ImportMap},
		Error:            c.note,
	}
	path, _, _ := strings.Cut(p.ImportPath, " ")
	c.checked[p.ImportPath], _ = config.Check(path, c.positions, files, nil) // config.Error gets the errors
}

// importer resolves the imports of one package.
type importer struct {
	checked map[string]*types.Package
	renamed map[string]string
}

func (i importer) Import(path string) (*types.Package, error) {
	if other, isRenamed := i.renamed[path]; isRenamed {
		path = other
	}
	if i.checked[path] == nil {
		return nil, fmt.Errorf("go list has not printed %s", path)
	}
	return i.checked[path], nil
}
