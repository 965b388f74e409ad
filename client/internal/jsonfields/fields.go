// Package jsonfields knows which fields of a Go type encoding/json reads and writes.
package jsonfields

import (
	"cmp"
	"encoding/json"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// Field is a field that encoding/json reads and writes. That package does not export its list of them.
type Field struct {
	Name string
	Type reflect.Type
	// rank is lower for the field that hides the others of its name: the least deeply embedded, and then the tagged one.
	rank int
	// BehindPointer means that the field belongs to a struct that is embedded as a pointer.
	BehindPointer bool
}

// Fields are in the order of their declaration.
type Fields []Field

// fieldsByType holds the Fields of each reflect.Type that has been asked for.
var fieldsByType sync.Map

// Of returns the fields of a struct, with those of its embedded structs.
func Of(t reflect.Type) Fields {
	cached, _ := fieldsByType.Load(t)
	if fields, found := cached.(Fields); found {
		return fields
	}
	all := declaredFields([]reflect.Type{t}, false)
	visible := Fields{}
	for _, field := range all {
		rivals := 0 // with the field itself
		for _, other := range all {
			if other.Name == field.Name && other.rank <= field.rank {
				rivals++
			}
		}
		if rivals == 1 {
			visible = append(visible, field)
		}
	}
	fieldsByType.Store(t, visible)
	return visible
}

// declaredFields also returns hidden fields. Each struct of chain embeds the next one, and the fields are the last one's.
func declaredFields(chain []reflect.Type, behindPointer bool) (fields Fields) {
	for declared := range chain[len(chain)-1].Fields() {
		target, isPointer := declared.Type, declared.Type.Kind() == reflect.Pointer
		if isPointer {
			target = target.Elem()
		}
		tag := declared.Tag.Get("json")
		name, embeds := readTag(tag)
		embedsStruct := (declared.Anonymous || embeds && declared.IsExported()) && target.Kind() == reflect.Struct
		switch {
		case tag == "-", !declared.IsExported() && !embedsStruct:
		case name != "" || !embedsStruct:
			rank := 2 * len(chain)
			if name == "" {
				rank++
			}
			fields = append(fields, Field{Name: cmp.Or(name, declared.Name), Type: declared.Type, rank: rank, BehindPointer: behindPointer})
		case !slices.Contains(chain, target):
			fields = append(fields, declaredFields(append(chain, target), behindPointer || isPointer)...)
		}
	}
	return fields
}

// readTag lets encoding/json encode a field with the tag, because its rules depend on the Go release: since 1.27, it
// accepts more names, and has the option embed. name is "" if the tag has no name that it accepts.
func readTag(tag string) (name string, embeds bool) {
	// These names are longer than the tag, so they differ from any name in it.
	outer, inner := "Outer"+strings.Repeat("X", len(tag)), "Inner"+strings.Repeat("X", len(tag))
	content := reflect.StructOf([]reflect.StructField{{Name: inner, Type: reflect.TypeFor[bool]()}})
	probe := reflect.New(reflect.StructOf([]reflect.StructField{{Name: outer, Type: content, Tag: reflect.StructTag("json:" + strconv.Quote(tag))}}))
	probe.Elem().Field(0).Field(0).SetBool(true) // the tag may omit a zero value
	var object map[string]json.RawMessage
	encoded, _ := json.Marshal(probe.Interface()) // without an encoding, the tag has no name
	_ = json.Unmarshal(encoded, &object)
	for key := range object {
		if key == inner {
			return "", true
		}
		if key != outer {
			return key, false
		}
	}
	return "", false
}

// Find returns the field into which a key is decoded.
func (fields Fields) Find(key string) (field Field, known bool) {
	i := slices.IndexFunc(fields, func(f Field) bool { return f.Name == key })
	if i < 0 {
		i = slices.IndexFunc(fields, func(f Field) bool { return strings.EqualFold(f.Name, key) })
	}
	if i < 0 {
		return Field{}, false
	}
	return fields[i], true
}
