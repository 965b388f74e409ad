package jsonfields

import (
	"bytes"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
)

// Rename is the sign that a field of a type has another name or place than in some stored JSON.
type Rename struct {
	// Lost is a stored key that has a value, and that the type lacks.
	Lost string
	// Empty is a field of the type that the stored JSON lacks.
	Empty string
}

// FindRename reports whether decoding stored into a T both loses a value and leaves a field empty. Either alone is a
// removed or an added field. A field that the encoder has omitted cannot be told from a new one, so it counts too.
func FindRename[T any](stored []byte) (r Rename, found bool) {
	decoder := json.NewDecoder(bytes.NewReader(stored))
	decoder.DisallowUnknownFields()
	if decoder.Decode(new(T)) == nil {
		return r, false
	}
	var value any
	_ = json.Unmarshal(stored, &value) // invalid JSON has no keys
	r.search(reflect.TypeFor[T](), value)
	return r, r.Lost != "" && r.Empty != ""
}

func (r *Rename) search(t reflect.Type, stored any) {
	if p := reflect.PointerTo(t); p.Implements(reflect.TypeFor[json.Unmarshaler]()) || p.Implements(reflect.TypeFor[json.Marshaler]()) {
		return // its keys need not be its fields
	}
	object, isObject := stored.(map[string]any)
	list, _ := stored.([]any)
	switch kind := t.Kind(); {
	case kind == reflect.Pointer:
		r.search(t.Elem(), stored)
	case kind == reflect.Slice || kind == reflect.Array:
		for _, element := range list {
			r.search(t.Elem(), element)
		}
	case kind == reflect.Map:
		for _, key := range slices.Sorted(maps.Keys(object)) {
			r.search(t.Elem(), object[key])
		}
	case kind == reflect.Struct && isObject:
		r.searchStruct(Of(t), object)
	}
}

func (r *Rename) searchStruct(fields Fields, stored map[string]any) {
	filled := map[string]bool{}
	for _, key := range slices.Sorted(maps.Keys(stored)) {
		if field, known := fields.Find(key); known {
			filled[field.Name] = true
			r.search(field.Type, stored[key])
		} else if hasValue(stored[key]) {
			r.Lost = key
		}
	}
	for _, field := range fields {
		if !filled[field.Name] {
			r.Empty = field.Name
		}
	}
}

// hasValue reports whether decoded JSON differs from a zero value. An object or a list counts even if it is empty,
// because a pointer to it would not be nil.
func hasValue(decoded any) bool { return decoded != nil && !reflect.ValueOf(decoded).IsZero() }
