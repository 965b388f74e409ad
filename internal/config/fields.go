package config

import (
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/router/topology"
)

// maxEntries bounds the entries of a list of topics or routes.
const maxEntries = 10_000

// faults is an error that lists every invalid option of a value.
type faults []topology.Fault

func (fs faults) Error() string {
	lines := make([]string, len(fs))
	for i, f := range fs {
		lines[i] = f.String()
	}
	return strings.Join(lines, "\n")
}

// fields reads the options of one entry, or of a section in it, and records each fault with its
// path.
type fields struct {
	path   string
	values map[string]any
	known  []string
	faults *faults
	// given collects the options that are set, by their path within the entry. below is this
	// section's prefix in such a path.
	given map[string]bool
	below string
}

// entries calls take for each entry of a YAML list, or of text in YAML's flow form. Errors quote
// example as a valid list.
func entries(raw any, example string, take func(*fields)) faults {
	var fs faults
	fault := func(path string, format string, args ...any) {
		fs = append(fs, topology.Fault{Path: path, Code: topology.WrongType, Text: fmt.Sprintf(format, args...)})
	}
	raw, err := flowValue(raw)
	if err != nil {
		fault("", "%v", err)
	}
	if raw == nil {
		return fs
	}
	items, ok := raw.([]any)
	switch {
	case !ok:
		fault("", "is %s; expected a list such as %s", describe(raw), example)
		return fs
	case len(items) > maxEntries:
		fault("", "has %d entries; the limit is %d", len(items), maxEntries)
		return fs
	}
	for i, item := range items {
		path := "[" + strconv.Itoa(i) + "]"
		values, ok := item.(map[string]any)
		if !ok {
			fault(path, "is %s; expected a mapping of options, such as %s", describe(item), example)
			continue
		}
		f := &fields{path: path, values: values, faults: &fs, given: map[string]bool{}}
		take(f)
		f.end()
	}
	return fs
}

// describe formats a value for an error message.
func describe(v any) string {
	switch v := v.(type) {
	case string:
		return strconv.Quote(printable(v))
	case []any:
		return "a list"
	case map[string]any:
		return "a mapping"
	case nil:
		return "nothing"
	}
	return printable(fmt.Sprint(v))
}

func (f *fields) fault(name string, code topology.Code, format string, args ...any) {
	*f.faults = append(*f.faults, topology.Fault{Path: f.path + "." + name, Code: code, Text: fmt.Sprintf(format, args...)})
}

// get returns the value of an option; ok is false if it is not set.
func (f *fields) get(name string) (v any, ok bool) {
	f.known = append(f.known, name)
	v = f.values[name]
	if v == nil {
		return nil, false
	}
	f.given[f.below+name] = true
	return v, true
}

// mayBeSecret matches the names of the unknown options whose values an error must not repeat.
var mayBeSecret = regexp.MustCompile(`(?i)secret|token|pass|key|auth|credential`)

// end records a fault for each option that was not read, and so is unknown.
func (f *fields) end() {
	for _, name := range slices.Sorted(maps.Keys(f.values)) {
		if slices.Contains(f.known, name) {
			continue
		}
		text := "unknown option"
		if near := suggest(name, f.known); near != "" {
			text += "; did you mean " + near + "?"
		}
		set := "is set to " + describe(f.values[name])
		if mayBeSecret.MatchString(name) {
			set = "is set"
		}
		f.fault(printable(name), topology.UnknownField, "%s, but %s; expected one of %s", set, text, strings.Join(f.known, ", "))
	}
}

func (f *fields) text(name, accepted string) (string, bool) {
	v, ok := f.get(name)
	if !ok {
		return "", false
	}
	s, ok := written(v)
	if !ok {
		f.fault(name, topology.WrongType, "is %s; expected %s", describe(v), accepted)
	}
	return s, ok
}

// written returns a scalar as it is written.
func written(v any) (string, bool) {
	s, err := scalar(v)
	return s, err == nil
}

// oneOf stores a keyword option in to, if it is set and is one of the accepted values.
func oneOf[T ~string](f *fields, name string, to *T, accepted ...T) {
	words := make([]string, len(accepted))
	for i, a := range accepted {
		words[i] = string(a)
	}
	list := strings.Join(words, ", ")
	s, ok := f.text(name, list)
	switch _, isLiteral := f.values[name].(literal); {
	case !ok:
	case isLiteral:
		f.fault(name, topology.WrongType, "is %s; expected %s", s, list)
	case !slices.Contains(accepted, T(Keyword(s))):
		f.fault(name, topology.UnknownValue, "is %s; expected one of %s", describe(s), list)
	default:
		*to = T(Keyword(s))
	}
}

// whole converts a value to an integer, if it is one.
func whole(v any) (int64, bool) {
	switch v := typed(v).(type) {
	case string: // quoted, or from a variable
		n, err := parseInt(v)
		return n, err == nil
	case int:
		return int64(v), true
	case int64:
		return v, true
	case uint64:
		return int64(min(v, math.MaxInt64)), true
	case float64:
		if v == math.Trunc(v) && math.Abs(v) < 1<<53 {
			return int64(v), true
		}
	}
	return 0, false
}

func (f *fields) count(name string, to *int) {
	v, ok := f.get(name)
	if !ok {
		return
	}
	n, ok := whole(v)
	if !ok {
		f.fault(name, topology.WrongType, "is %s; expected a number of messages", describe(v))
		return
	}
	*to = int(n)
}

func (f *fields) duration(name string, to *time.Duration) {
	s, ok := f.text(name, "a duration such as 30s")
	if !ok {
		return
	}
	d, err := ParseDuration(s)
	if err != nil {
		f.fault(name, topology.WrongType, "is %s; expected a duration such as 30s", describe(f.values[name]))
		return
	}
	*to = d
}

func (f *fields) size(name string, to *int64) {
	v, ok := f.get(name)
	if !ok {
		return
	}
	if n, ok := whole(v); ok {
		*to = n
		return
	}
	s, _ := v.(string)
	size, err := ParseSize(s)
	if err != nil {
		f.fault(name, topology.WrongType, "is %s; expected a size such as 4MiB", describe(v))
		return
	}
	*to = int64(size)
}

func (f *fields) flag(name string, to *bool) {
	v, ok := f.get(name)
	if !ok {
		return
	}
	s, _ := written(v)
	b, err := parseBool(s)
	if err != nil {
		f.fault(name, topology.WrongType, "is %s; expected true or false", describe(v))
		return
	}
	*to = b
}

// section returns a reader for nested options. It returns nil if the option is not set or is not a
// mapping.
func (f *fields) section(name, accepted string) *fields {
	v, ok := f.get(name)
	if !ok {
		return nil
	}
	values, ok := v.(map[string]any)
	if !ok {
		f.fault(name, topology.WrongType, "is %s; expected nested options: %s", describe(v), accepted)
		return nil
	}
	return &fields{path: f.path + "." + name, values: values, faults: f.faults, given: f.given, below: f.below + name + "."}
}

// list reads a list of strings, or a single string.
func (f *fields) list(name, accepted string) []string {
	v, ok := f.get(name)
	if !ok {
		return nil
	}
	if s, ok := written(v); ok {
		return []string{s}
	}
	items, ok := v.([]any)
	texts := make([]string, 0, len(items))
	for _, item := range items {
		s, isText := written(item)
		ok = ok && isText
		texts = append(texts, s)
	}
	if !ok {
		f.fault(name, topology.WrongType, "is %s; expected %s", describe(v), accepted)
		return nil
	}
	return texts
}
