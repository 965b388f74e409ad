package agent

import (
	"cmp"
	"encoding/json"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// jsonField is a field that encoding/json reads and writes. That package does not export its list of them.
type jsonField struct {
	name string
	typ  reflect.Type
	// rank is lower for the field that hides the others of its name: the least deeply embedded, and then the tagged one.
	rank int
	// behindPointer means that the field belongs to a struct that is embedded as a pointer.
	behindPointer bool
}

// jsonFields are in the order of their declaration.
type jsonFields []jsonField

// fieldsByType holds the jsonFields of each reflect.Type that a state has contained.
var fieldsByType sync.Map

// jsonFieldsOf returns the fields of a struct, with those of its embedded structs.
func jsonFieldsOf(t reflect.Type) jsonFields {
	cached, _ := fieldsByType.Load(t)
	if fields, found := cached.(jsonFields); found {
		return fields
	}
	all := declaredFields([]reflect.Type{t}, false)
	visible := jsonFields{}
	for _, field := range all {
		rivals := 0 // with the field itself
		for _, other := range all {
			if other.name == field.name && other.rank <= field.rank {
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
func declaredFields(chain []reflect.Type, behindPointer bool) (fields jsonFields) {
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
			fields = append(fields, jsonField{name: cmp.Or(name, declared.Name), typ: declared.Type, rank: rank, behindPointer: behindPointer})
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
	for key := range parts[map[string]json.RawMessage](assemble(probe.Interface())) {
		if key == inner {
			return "", true
		}
		if key != outer {
			return key, false
		}
	}
	return "", false
}

// find returns the field into which a key is decoded.
func (fields jsonFields) find(key string) (field jsonField, known bool) {
	i := slices.IndexFunc(fields, func(f jsonField) bool { return f.name == key })
	if i < 0 {
		i = slices.IndexFunc(fields, func(f jsonField) bool { return strings.EqualFold(f.name, key) })
	}
	if i < 0 {
		return jsonField{}, false
	}
	return fields[i], true
}
