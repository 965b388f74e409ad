package main

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

//go:embed planted/planted.go
var switches string

// withFaults returns a file's text with some of its faults. Every line keeps its number.
func (s *sourceFile) withFaults(faults []*fault) string {
	slices.SortFunc(faults, func(a, b *fault) int { return a.index - b.index })
	inserted := map[int]string{}
	for _, f := range faults {
		inserted[f.start] += fmt.Sprintf(f.prefix, f.id())
		inserted[f.end] = f.suffix + inserted[f.end]
		if f.operator != "" {
			inserted[f.operatorAt] += `, "`
			inserted[f.operatorAt+len(f.operator)] += `",`
		}
	}
	var text strings.Builder
	for i := range len(s.text) {
		text.WriteByte(s.text[i])
		text.WriteString(inserted[i+1])
	}
	return text.String()
}

// writeOverlay makes all later go commands see these faults, and no others. The working tree does not change.
func (m *module) writeOverlay(faults []*fault) error {
	byFile := map[*sourceFile][]*fault{}
	for _, f := range faults {
		byFile[f.file] = append(byFile[f.file], f)
	}
	texts := map[string]string{}
	for file, own := range byFile {
		texts[file.path] = file.withFaults(own)
		adapt := strings.NewReplacer("\npackage planted\n", "\npackage "+file.packageName+"\n", `"SCRATCH"`, strconv.Quote(m.scratch))
		texts[path.Dir(file.path)+"/planted_faults.go"] = adapt.Replace(switches)
	}
	replacements := map[string]string{}
	for name, text := range texts {
		replacement := filepath.Join(m.scratch, strconv.Itoa(len(replacements))+".go")
		replacements[filepath.Join(m.root, name)] = replacement
		err := os.WriteFile(replacement, []byte(text), 0o600)
		if err != nil {
			return err
		}
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replacements})
	if err != nil {
		return err
	}
	return os.WriteFile(m.overlayPath(), overlay, 0o600)
}

// switchOn sets the one fault of the programs that start from now on. With allOff, they record the faults that they reach.
func (m *module) switchOn(id string) error {
	return errors.Join(os.RemoveAll(m.reachedPath()), os.Mkdir(m.reachedPath(), 0o700), os.WriteFile(filepath.Join(m.scratch, "active"), []byte(id), 0o600))
}

const allOff = ""

// plant puts the first count candidates that compile into the overlay, and returns them.
func (m *module) plant(ctx context.Context, candidates []*fault, count int) ([]*fault, error) {
	var planted []*fault
	for len(planted) < count && len(candidates) > 0 {
		n := min(count-len(planted), len(candidates))
		valid, err := m.compiling(ctx, candidates[:n])
		if err != nil {
			return nil, err
		}
		planted, candidates = append(planted, valid...), candidates[n:]
	}
	return planted, m.writeOverlay(planted)
}

// compiling returns those of the faults that compile. Nearly all do, so it tries them together, and bisects.
func (m *module) compiling(ctx context.Context, faults []*fault) ([]*fault, error) {
	arguments := []string{"build", "-o", os.DevNull}
	for _, f := range faults {
		arguments = append(arguments, "./"+path.Dir(f.file.path))
	}
	buildWith := func(faults []*fault) error {
		err := m.writeOverlay(faults)
		if err == nil {
			_, err = m.output(ctx, "go", arguments...)
		}
		return err
	}
	err := buildWith(faults)
	if err == nil {
		return faults, nil
	}
	if len(faults) == 1 {
		return nil, buildWith(nil) // an error if the fault is not the cause
	}
	first, err := m.compiling(ctx, faults[:len(faults)/2])
	if err != nil {
		return nil, err
	}
	second, err := m.compiling(ctx, faults[len(faults)/2:])
	return slices.Concat(first, second), err
}
