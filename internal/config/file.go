package config

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	yamlv3 "go.yaml.in/yaml/v3"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// maxFile bounds a configuration file. A larger file is probably the wrong one.
const maxFile = 1 << 20

func fileLayer(o Options) (layer, Problems) {
	if o.File == "" {
		return nil, nil
	}
	// The limit is for the text, which is smaller than a file in UTF-16 or with CRLF.
	raw, err := input.ReadFile(input.Env(o.Environ).Path(o.File), 4*maxFile)
	switch _, large := errors.AsType[*input.TooLargeError](err); {
	case large:
		return nil, Problems{{Text: fmt.Sprintf("%s: is larger than %s", o.File, Size(maxFile))}}
	case errors.Is(err, fs.ErrNotExist):
		return nil, Problems{{Text: fmt.Sprintf("the configuration file %s does not exist", o.File)}}
	case err != nil:
		return nil, Problems{{Text: err.Error()}}
	}
	return parseFile(o.File, raw)
}

// parseFile reads the content of a configuration file.
func parseFile(name string, raw []byte) (layer, Problems) {
	reject := func(format string, args ...any) (layer, Problems) {
		return nil, Problems{{Text: name + ": " + fmt.Sprintf(format, args...)}}
	}
	text, err := input.Text(raw)
	if err != nil {
		return reject("%v", err)
	}
	if len(text) > maxFile {
		return reject("is larger than %s", Size(maxFile))
	}
	top, err := parseYAML(text)
	switch {
	case err != nil:
		return reject("%v", err)
	case top == nil:
		return nil, nil
	case top.Kind != yamlv3.MappingNode:
		return reject("must contain a mapping (`key: value`)")
	}
	f := fileKeys{source: Source{Kind: FromFile, Name: name}, layer: layer{}}
	f.section("", top)
	return f.layer, f.problems
}

// fileKeys collects the keys of a file by their dotted names.
type fileKeys struct {
	source   Source
	layer    layer
	problems Problems
}

func (f *fileKeys) section(prefix string, mapping *yamlv3.Node) {
	for _, p := range pairs(mapping) {
		if name := prefix + p.key.Value; p.value.Kind == yamlv3.MappingNode && len(p.value.Content) > 0 && len(name) <= maxName {
			f.section(name+".", p.value)
		} else {
			f.key(name, p)
		}
	}
}

func (f *fileKeys) key(key string, p pair) {
	problem := func(key, text string) {
		f.problems = append(f.problems, Problem{Key: key, Source: f.source, Text: text})
	}
	switch earlier, repeated := f.layer[key]; {
	case byName[key] == nil && isSection(key) && (isNull(p.value) || p.value.Kind == yamlv3.MappingNode):
		// A section whose keys are all commented out sets nothing.
	case byName[key] == nil && isSection(key):
		problem(key, "is a section; set the keys below it")
	case byName[key] == nil && enclosingKey(key) != nil && enclosingKey(key).example() != "":
		if k := enclosingKey(key); !f.problems.about(k.Name) {
			problem(k.Name, "has nested keys; expected a list such as "+k.example())
		}
	case byName[key] == nil && byName[parent(key)] != nil:
		problem(printable(key), parent(key)+" is a single value and has no nested keys")
	case byName[key] == nil && strings.ContainsRune(key, '\u00a0'):
		problem(printable(key), fmt.Sprintf("line %d contains a no-break space; use plain spaces", p.key.Line))
	case byName[key] == nil:
		f.problems = append(f.problems, unknown(key, f.source))
	case isNull(p.value) && p.value.Value == "~" && byName[key].Type == TypeDirectory:
		problem(key, fmt.Sprintf(`line %d: YAML reads a bare ~ as no value; write "~" in quotes for the home directory, or remove the line for the default`, p.key.Line))
	case isNull(p.value) && repeated:
	case isNull(p.value):
		f.layer[key] = sourced{source: f.source, bare: p.value.Value == ""} // it leaves the default
	case repeated && earlier.value != nil:
		problem(key, fmt.Sprintf("is set on line %d and again on line %d; remove one of them", earlier.line, p.key.Line))
	default:
		f.layer[key] = sourced{value: valueOf(p.value), source: f.source, line: p.key.Line}
	}
}

func parent(key string) string {
	if i := strings.LastIndexByte(key, '.'); i >= 0 {
		return key[:i]
	}
	return ""
}

// enclosingKey returns the nearest known key that is a parent of the unknown key, or nil.
func enclosingKey(key string) *Key {
	for p := parent(key); p != ""; p = parent(p) {
		if k := byName[p]; k != nil {
			return k
		}
	}
	return nil
}

func isSection(name string) bool {
	return slices.ContainsFunc(names, func(n string) bool { return strings.HasPrefix(n, name+".") })
}

// printable keeps control characters of a key out of terminals and logs.
func printable(s string) string {
	if len(s) > 80 {
		s = s[:80] + "…"
	}
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return '?'
		}
		return r
	}, s)
}

// lookBeside replaces each relative path of a key that exists only beside the configuration file.
// With PathsFromFile, it replaces all of them.
func (c *Config) lookBeside(k *Key, file string) {
	list := paths(k, c)
	switch entries := k.field(c).(type) {
	case *[]Hook:
		for _, h := range *entries {
			for i := range h.SecretFiles {
				list = append(list, &h.SecretFiles[i])
			}
		}
	case *[]Webhook:
		for i := range *entries {
			list = append(list, &(*entries)[i].SecretFile)
		}
	case *[]Provider:
		for i := range *entries {
			p := &(*entries)[i]
			list = append(list, &p.CAFile, &p.TokenFile, &p.ClientSecretFile)
		}
	}
	if c.PathsFromFile {
		target, _ := filepath.EvalSymlinks(file) // a pipe has none
		file = cmp.Or(throughDataLink(target), file)
	}
	for _, path := range list {
		beside := filepath.Join(filepath.Dir(file), *path)
		if *path != "" && !filepath.IsAbs(*path) && (c.PathsFromFile || !input.Exists(*path) && input.Exists(beside)) {
			*path = beside
		}
	}
}

// volumeVersion matches the dated directory in which Kubernetes keeps one version of a volume's files.
var volumeVersion = regexp.MustCompile(`(^|/)\.\.\d{4}_[\d_.]+/`)

// throughDataLink replaces such a directory in a path with the link ..data beside it. An update of the volume
// removes the directory, and points the link at a new one.
func throughDataLink(path string) string {
	if stable := volumeVersion.ReplaceAllString(path, "${1}..data/"); input.Exists(stable) {
		return stable
	}
	return path
}
