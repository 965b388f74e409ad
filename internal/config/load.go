package config

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// SourceKind says which layer a value came from.
type SourceKind string

// The layers, each overriding the ones before it.
const (
	FromDefault     SourceKind = "default"
	FromFile        SourceKind = "file"
	FromEnvironment SourceKind = "environment"
	FromFlag        SourceKind = "flag"
)

// Source says where a value came from.
type Source struct {
	Kind SourceKind `json:"kind"`
	// Name is the file, variable or flag; "" for a default.
	Name string `json:"name,omitempty"`
}

// String names the layer and, if there is one, the file, variable or flag.
func (s Source) String() string {
	if s.Name == "" {
		return string(s.Kind)
	}
	return string(s.Kind) + " " + s.Name
}

// Options are the inputs of [Load].
type Options struct {
	Mode Mode
	// File is the path of a YAML file. With "", it is that of [FileVariable], if any.
	File string
	// Environ is the environment, as os.Environ returns it.
	Environ []string
	// Flags are values of keys that were given on the command line.
	Flags map[string]string
}

// Load reads and validates the configuration. The error is a [Problems] that lists every problem.
// With an error, Load also returns the partial configuration, so that it can be printed.
func Load(o Options) (*Config, error) {
	o.File = cmp.Or(o.File, input.Env(o.Environ).Get(FileVariable))
	r := reader{mode: o.Mode, file: input.Env(o.Environ).Path(o.File), env: o.Environ, settings: layer{}}
	blanks := layer{}
	// Each layer is checked alone, so that a problem names its source.
	for _, read := range []func(Options) (layer, Problems){fileLayer, envLayer, flagLayer} {
		l, ps := read(o)
		r.problems = append(r.problems, ps...)
		r.incomplete = r.incomplete || l == nil && len(ps) > 0
		for _, key := range slices.Sorted(maps.Keys(l)) {
			if l[key].value != nil {
				r.settings[key] = l[key]
			} else if !blanks[key].bare {
				blanks[key] = l[key]
			}
		}
	}
	c, problems := r.build(r.checkEmpty(blanks))
	if len(problems) > 0 {
		return c, problems.sorted()
	}
	return c, nil
}

// reader holds the merged settings of the layers, and their problems.
type reader struct {
	mode     Mode
	file     string
	env      input.Env
	settings layer
	problems Problems
	// incomplete says that a whole layer is unreadable.
	incomplete bool
}

// build makes the configuration, which begins with the given notes.
func (r *reader) build(notes Problems) (*Config, Problems) {
	c := &Config{Mode: r.mode, sources: map[string]Source{}, notes: notes}
	problems := r.problems
	for i := range table {
		k := &table[i]
		s, set := r.settings[k.Name]
		if !set {
			c.sources[k.Name] = Source{Kind: FromDefault}
			if err := assign(k, k.field(c), k.DefaultIn(r.mode)); err != nil {
				panic(fmt.Sprintf("config: default of %s: %v", k.Name, err))
			}
			continue
		}
		c.sources[k.Name] = s.source
		if err := c.set(k, s, r.env); err != nil {
			problems = append(problems, keyProblems(k.Name, s.source, err)...)
		}
	}
	for i := range table {
		if k := &table[i]; c.sources[k.Name].Kind == FromFile {
			c.lookBeside(k, r.file)
		}
	}
	c.applyListenHost()
	c.warnOfLiteralPlaceholders()
	c.warnOfLongCompletedRetention()
	problems = append(problems, c.readPasswords(problems)...)
	if r.incomplete { // the rules between keys would ask for keys that the file may well set
		return c, problems
	}
	return c, append(problems, c.check(problems)...)
}

// keyProblems converts a key's error to problems, one for each invalid option.
func keyProblems(key string, source Source, err error) (ps Problems) {
	var several faults
	if !errors.As(err, &several) {
		return Problems{{Key: key, Source: source, Text: oneLine(err)}}
	}
	for _, f := range several {
		ps = append(ps, Problem{Key: key + f.Path, Source: source, Text: oneLine(errors.New(f.Text))})
	}
	return ps
}

// oneLine joins the lines of several errors.
func oneLine(err error) string { return strings.ReplaceAll(err.Error(), "\n", "; ") }

// layer holds the settings of one source, by key. It contains only known keys.
type layer map[string]sourced

type sourced struct {
	value  any  // nil if the source names the key without a value
	bare   bool // a file has nothing after the key, not even null
	source Source
	line   int // in a file
}

func flagLayer(o Options) (layer, Problems) {
	l, ps := layer{}, Problems(nil)
	for _, name := range slices.Sorted(maps.Keys(o.Flags)) {
		k := byName[name]
		if k == nil {
			ps = append(ps, unknown(name, Source{Kind: FromFlag}))
			continue
		}
		source := Source{Kind: FromFlag, Name: k.Flag}
		l[name] = sourced{value: o.Flags[name], source: source}
	}
	return l, ps
}

// unknown returns the problem for an unknown key, with a suggestion if one is close.
func unknown(name string, source Source) Problem {
	text := "unknown key"
	if near := suggest(name, names); near != "" {
		text += "; did you mean " + near + "?"
	} else {
		text += "; `gateway config print` lists them all"
	}
	return Problem{Key: printable(name), Source: source, Text: text}
}

// Source returns the origin of a key's value.
func (c *Config) Source(key string) Source { return c.sources[key] }

// IsSet reports whether a file, variable or flag sets the key, even to its default.
func (c *Config) IsSet(key string) bool {
	s, ok := c.sources[key]
	return ok && s.Kind != FromDefault
}

// Warnings are likely mistakes in values that are valid. A gateway starts with them, but they fail `gateway config check`.
func (c *Config) Warnings() Problems { return c.warnings }

// Notes are keys that have no effect, whose empty value opens something, or whose value may not be the intended one.
func (c *Config) Notes() Problems {
	notes := slices.Clone(c.notes)
	for i := range table {
		k := &table[i]
		if !c.IsSet(k.Name) || k.hasEffect(c.Mode) {
			continue
		}
		notes = append(notes, Problem{Key: k.Name, Source: c.sources[k.Name], Text: "has no effect in " + string(c.Mode)})
	}
	if c.DataDir != "" && !c.EmbeddedLog() {
		notes = append(notes, Problem{Key: "data_dir", Source: c.sources["data_dir"], Text: "has no effect in serve beside rabbitmq.stream_url; only `gateway move` takes data from it"})
	}
	return slices.Concat(notes, filterNotes(c.Routes, c.sources["routes"]), c.triggerNotes())
}
