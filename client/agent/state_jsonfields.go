package agent

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"unicode"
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

// jsonFieldsOf returns the fields of a struct, with those of its embedded structs.
func jsonFieldsOf(t reflect.Type) jsonFields {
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
		name, embedsStruct := nameInTag(tag), declared.Anonymous && target.Kind() == reflect.Struct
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

// nameInTag returns "" if the tag has no name that encoding/json accepts.
func nameInTag(tag string) string {
	name, _, _ := strings.Cut(tag, ",")
	for _, r := range name {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("!#$%&()*+-./:;<=>?@[]^_{|}~ ", r) {
			return ""
		}
	}
	return name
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
