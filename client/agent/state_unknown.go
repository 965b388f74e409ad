package agent

import (
	"bytes"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client/internal/jsonfields"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
)

// KeepUnknownFields names the stored fields that the program has retired, so that the next write drops them. A [State]
// keeps all other fields that its type lacks, with or without this option.
//
// Join the JSON names of nested fields with dots, and leave out the indexes of lists and the keys of maps, as in
// "orders.coupon". KeepUnknownFields panics if a name is empty.
func KeepUnknownFields(retired ...string) StateOption {
	if slices.Contains(retired, "") {
		panic("agent: KeepUnknownFields needs the name of each retired field")
	}
	return func(config *stateConfig) { config.retired = append(config.retired, retired...) }
}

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

// withUnknownFields returns the state to store, and logs the lists in which it may have dropped fields.
func (cm *committer) withUnknownFields(t reflect.Type, v versions) json.RawMessage {
	m := newMerger(cm.config.retired)
	merged := m.merge(t, "", v)
	for _, path := range slices.Sorted(maps.Keys(m.ambiguous)) {
		_, first := fieldWarnings.Allow(onlyOnce, time.Now(), t.String(), path)
		if first {
			cm.client.Logger().Warn("the agent cannot tell which elements of a list a handler has changed or removed, so it drops their stored fields "+
				`that the state's type lacks; to keep them, give each element a unique member "id"`, "identity", cm.client.Address(), "type", t.String(), "field", path)
		}
	}
	if merged == nil {
		return v.after
	}
	return merged
}

// A merger adds the unknown fields of a stored state to a handler's result. Its paths have the form of a retired field.
type merger struct {
	retired []string
	// ambiguous has the paths of the lists whose elements it could not tell apart.
	ambiguous map[string]bool
}

func newMerger(retired []string) *merger {
	return &merger{retired: retired, ambiguous: map[string]bool{}}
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
		switch field, known := jsonfields.Of(t).Find(key); {
		case !known && before[key] == nil && after[key] == nil: // a MarshalJSON method can write keys that no field has
			added[key] = m.keep(join(path, key), value)
		case known && (key == field.Name || stored[field.Name] == nil):
			added[field.Name] = m.mergeField(field, path, versions{value, before[field.Name], after[field.Name]})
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
	return value
}

// mergeField treats a field that the encoder has omitted as its zero value. A struct with the option omitzero still
// exists then, unless the handler has removed the embedded pointer that leads to it.
func (m *merger) mergeField(field jsonfields.Field, path string, v versions) json.RawMessage {
	zero := func() json.RawMessage { return assemble(reflect.New(field.Type).Interface()) }
	if v.after == nil && (v.before == nil || !field.BehindPointer) {
		v.after = zero()
	}
	if v.before == nil {
		v.before = zero()
	}
	return m.merge(field.Type, join(path, field.Name), v)
}

// mergeList recognises an unchanged element by its encoding and a changed one by its id, wherever the handler has moved it.
func (m *merger) mergeList(element reflect.Type, path string, v versions) json.RawMessage {
	type list = []json.RawMessage
	stored, before, after := parts[list](v.stored), parts[list](v.before), parts[list](v.after)
	whole := make(list, len(before))
	for i := range min(len(stored), len(before)) { // they differ if an array has changed its length
		whole[i] = m.merge(element, path, versions{stored[i], before[i], before[i]})
	}
	origins, certain := originsOf(before, after, func(i, j int) bool { return bytes.Equal(whole[i], whole[j]) })
	changed, lost := changedOrigins(before, after, origins)
	if !certain || slices.ContainsFunc(lost, func(origin int) bool { return whole[origin] != nil }) {
		m.ambiguous[path] = true
	}
	added := false
	for at := range after {
		var merged json.RawMessage
		if origin, found := origins[at]; found {
			merged = whole[origin]
		} else if origin, found := changed[at]; found && whole[origin] != nil {
			merged = m.merge(element, path, versions{stored[origin], before[origin], after[at]})
		}
		if merged != nil {
			after[at], added = merged, true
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
