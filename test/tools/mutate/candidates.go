package main

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// notProduct matches the files of tools, examples and the tests' support packages.
var notProduct = regexp.MustCompile(`^(docs|examples|scripts|tools)/|test(util)?/`)

// A region is a range of lines in a file, or in all files below a directory.
type region struct {
	path        string
	first, last int
}

func wholePath(name string) region { return region{path.Clean(name), 1, math.MaxInt} }

func (r region) hasFile(name string) bool {
	return r.path == "." || r.path == name || strings.HasPrefix(name, r.path+"/")
}

type regions []region

func (rs regions) ofFile(name string) regions {
	return slices.DeleteFunc(slices.Clone(rs), func(r region) bool { return !r.hasFile(name) })
}

func (rs regions) haveLine(line int) bool {
	return slices.ContainsFunc(rs, func(r region) bool { return r.first <= line && line <= r.last })
}

// candidates returns the faults in the selected lines, in an order that the seed decides.
func (m *module) candidates(ctx context.Context, o options) ([]*fault, error) {
	files, err := m.list(ctx, `{{range .GoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}`, "./...")
	if err != nil {
		return nil, err
	}
	files = slices.DeleteFunc(files, notProduct.MatchString)
	named, err := namedRegions(o.paths, files)
	if err != nil {
		return nil, err
	}
	changed, err := m.changedRegions(ctx, o.since)
	if err != nil {
		return nil, err
	}
	var selected []*fault
	for _, file := range files {
		namedHere, changedHere := named.ofFile(file), changed.ofFile(file)
		if len(namedHere) == 0 || len(changedHere) == 0 {
			continue
		}
		text, err := os.ReadFile(filepath.Join(m.root, file))
		if err != nil {
			return nil, err
		}
		faults, err := findFaults(file, string(text))
		if err != nil {
			return nil, err
		}
		for _, f := range faults {
			if namedHere.haveLine(f.line) && changedHere.haveLine(f.line) {
				selected = append(selected, f)
			}
		}
	}
	random := rand.New(rand.NewPCG(o.seed, 0))
	random.Shuffle(len(selected), func(i, j int) { selected[i], selected[j] = selected[j], selected[i] })
	return selected, nil
}

// namedRegions parses arguments of the forms DIRECTORY, FILE and FILE:LINE. No arguments select everything.
func namedRegions(arguments, files []string) (regions, error) {
	if len(arguments) == 0 {
		return regions{wholePath(".")}, nil
	}
	var named regions
	for _, argument := range arguments {
		name, number, hasLine := strings.Cut(argument, ":")
		r := wholePath(strings.TrimSuffix(name, "/..."))
		if !slices.ContainsFunc(files, r.hasFile) {
			return nil, fmt.Errorf("%s has no Go code of the product; give a path from the module's root", name)
		}
		if hasLine {
			line, err := strconv.Atoi(number)
			if err != nil || line < 1 {
				return nil, fmt.Errorf("%s: %q is not a line number", argument, number)
			}
			r.first, r.last = line, line
		}
		named = append(named, r)
	}
	return named, nil
}

var hunkHeader = regexp.MustCompile(`^@@ \S+ \+(\d+)(?:,(\d+))? @@`)

// changedRegions returns the lines of the working tree that are new since a commit, or all lines if since is empty.
func (m *module) changedRegions(ctx context.Context, since string) (regions, error) {
	if since == "" {
		return regions{wholePath(".")}, nil
	}
	diff, err := m.output(ctx, "git", "diff-index", "--unified=0", "--find-renames", "--end-of-options", since, "--", "*.go")
	if err != nil {
		return nil, err
	}
	var changed regions
	var file string
	for line := range strings.Lines(diff) {
		if name, ok := strings.CutPrefix(line, "+++ "); ok {
			file = strings.TrimPrefix(strings.TrimSpace(name), "b/")
		}
		if hunk := hunkHeader.FindStringSubmatch(line); hunk != nil {
			first, _ := strconv.Atoi(hunk[1])
			length, _ := strconv.Atoi(cmp.Or(hunk[2], "1"))
			changed = append(changed, region{file, first, first + length - 1})
		}
	}
	untracked, err := m.output(ctx, "git", "ls-files", "--others", "--exclude-standard", "*.go")
	for name := range strings.Lines(untracked) {
		changed = append(changed, wholePath(strings.TrimSpace(name)))
	}
	return changed, err
}
