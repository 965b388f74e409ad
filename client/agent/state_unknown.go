package agent

import (
	"bytes"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/base/loglimit"
)

// KeepUnknownFields keeps the stored fields that the state's type lacks. Without it, the next write drops them. So it
// lets an older release run beside a newer one that has added a field, or after a rollback.
//
// It keeps them in structs at every depth, also behind pointers and in the values of maps, and in each element of a
// list that the handler has not changed. They go with the pointer, the map's entry or the element that the handler
// removes, and [Tx.Delete] drops all of them. It keeps nothing inside a type that has an UnmarshalJSON method.
// A key that differs from a field's name only in its case is known. docs/build/state.md has the details.
//
// retired names the fields that the program has given up, so that the next write drops them. Join the JSON names
// of nested fields with dots, and leave out the indexes of lists and the keys of maps, as in "orders.coupon".
// KeepUnknownFields panics if a name is empty.
func KeepUnknownFields(retired ...string) StateOption {
	if slices.Contains(retired, "") {
		panic("agent: KeepUnknownFields needs the name of each retired field")
	}
	return func(config *stateConfig) {
		config.keepsUnknown, config.retired = true, append(config.retired, retired...)
	}
}

// maxReportedFields bounds the warnings of one write.
const maxReportedFields = 16

var (
	// fieldWarnings belongs to the process, because a host creates a State for each launch of each agent.
	fieldWarnings loglimit.Limiter
	onlyOnce      = loglimit.Rate{Every: 100 * 365 * 24 * time.Hour}
)

// versions are three encodings of one value. Each is nil where its encoding omits the value.
type versions struct {
	stored json.RawMessage
	// before and after are what the state's type has of the value before and after the handler.
	before, after json.RawMessage
}

// withUnknownFields returns the state to store, and logs the fields that it drops against the program's will.
func (cm *committer) withUnknownFields(t reflect.Type, v versions) json.RawMessage {
	warn := func(text string, paths map[string]bool) {
		for _, path := range slices.Sorted(maps.Keys(paths))[:min(len(paths), maxReportedFields)] {
			_, first := fieldWarnings.Allow(onlyOnce, time.Now(), text, t.String(), path)
			if first {
				cm.client.Logger().Warn(text, "identity", cm.client.Address(), "type", t.String(), "field", path)
			}
		}
	}
	m := newMerger(cm.config.retired)
	if !cm.config.keepsUnknown {
		m.merge(t, "", versions{v.stored, v.before, v.before})
		warn("the state's type lacks a stored field, so the agent drops it; to keep such fields, pass agent.KeepUnknownFields to NewState", m.unknown)
		return v.after
	}
	merged := m.merge(t, "", v)
	warn("a handler has removed or changed one of several equal elements of a list, so the agent drops the unknown fields of the others; "+
		"to tell them apart, give each element an id", m.ambiguous)
	if merged == nil {
		return v.after
	}
	return merged
}

// A merger adds the unknown fields of a stored state to a handler's result. Its paths have the form of a retired field.
type merger struct {
	retired []string
	// unknown has the paths of the unknown fields that it has met, and ambiguous those of the lists whose
	// elements it could not tell apart.
	unknown, ambiguous map[string]bool
}

func newMerger(retired []string) *merger {
	return &merger{retired: retired, unknown: map[string]bool{}, ambiguous: map[string]bool{}}
}

// merge returns v.after with the unknown fields of v.stored, or nil if it has none to add. t is the value's type.
func (m *merger) merge(t reflect.Type, path string, v versions) json.RawMessage {
	if reflect.PointerTo(t).Implements(reflect.TypeFor[json.Unmarshaler]()) {
		return nil // such a type may be moving a field's value to another field
	}
	switch t.Kind() {
	case reflect.Pointer:
		return m.merge(t.Elem(), path, v)
	case reflect.Struct, reflect.Map:
		return m.mergeObject(t, path, v)
	case reflect.Slice, reflect.Array:
		return m.mergeList(t.Elem(), path, v)
	default:
		return nil
	}
}

func (m *merger) mergeObject(t reflect.Type, path string, v versions) json.RawMessage {
	type object = map[string]json.RawMessage
	stored, before, after := parts[object](v.stored), parts[object](v.before), parts[object](v.after)
	if after == nil {
		return nil // the handler has removed the object
	}
	added := object{}
	for key, value := range stored {
		if t.Kind() == reflect.Map {
			added[key] = m.merge(t.Elem(), path, versions{value, before[key], after[key]})
			continue
		}
		switch field, known := jsonFieldsOf(t).find(key); {
		case !known && before[key] == nil && after[key] == nil: // a MarshalJSON method can write keys that no field has
			added[key] = m.keep(join(path, key), value)
		case known && (key == field.name || stored[field.name] == nil):
			added[field.name] = m.mergeField(field, path, versions{value, before[field.name], after[field.name]})
		}
	}
	maps.DeleteFunc(added, func(_ string, value json.RawMessage) bool { return value == nil })
	if len(added) == 0 {
		return nil
	}
	maps.Copy(after, added)
	return assemble(after)
}

// keep returns the value of an unknown field, or nil if the field is retired.
func (m *merger) keep(path string, value json.RawMessage) json.RawMessage {
	if slices.ContainsFunc(m.retired, func(retired string) bool { return strings.EqualFold(retired, path) }) {
		return nil
	}
	m.unknown[path] = true
	return value
}

// mergeField treats a field that the encoder has omitted as its zero value. A struct with the option omitzero still
// exists then, unless the handler has removed the embedded pointer that leads to it.
func (m *merger) mergeField(field jsonField, path string, v versions) json.RawMessage {
	zero := func() json.RawMessage { return assemble(reflect.New(field.typ).Interface()) }
	if v.after == nil && (v.before == nil || !field.behindPointer) {
		v.after = zero()
	}
	if v.before == nil {
		v.before = zero()
	}
	return m.merge(field.typ, join(path, field.name), v)
}

// mergeList recognises an unchanged element by its encoding, wherever the handler has moved it.
func (m *merger) mergeList(element reflect.Type, path string, v versions) json.RawMessage {
	type list = []json.RawMessage
	stored, before, after := parts[list](v.stored), parts[list](v.before), parts[list](v.after)
	whole := make(list, len(before))
	for i := range min(len(stored), len(before)) { // they differ if an array has changed its length
		whole[i] = m.merge(element, path, versions{stored[i], before[i], before[i]})
	}
	origins, certain := originsOf(before, after, func(i, j int) bool { return bytes.Equal(whole[i], whole[j]) })
	if !certain {
		m.ambiguous[path] = true
	}
	added := false
	for at, origin := range origins {
		if whole[origin] != nil {
			after[at], added = whole[origin], true
		}
	}
	if !added {
		return nil
	}
	return assemble(after)
}

// parts splits an object or a list. It returns nil for any other value.
func parts[P any](value json.RawMessage) (split P) {
	_ = json.Unmarshal(value, &split)
	return split
}

// assemble returns nil if the value cannot be encoded. The result of parts always can.
func assemble(value any) json.RawMessage {
	encoded, _ := json.Marshal(value)
	return encoded
}

func join(path, name string) string {
	if path == "" {
		return name
	}
	return path + "." + name
}
