package testpeer

import (
	"encoding/json"
	"reflect"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"
)

// fill sets every exported field, at any depth. A string gets the name of its field, and a number a value that no
// narrower type can hold. enclosing counts the types around v, so that a recursive type ends.
func fill(v reflect.Value, name string, enclosing map[reflect.Type]int) {
	typ := v.Type()
	if enclosing[typ] > 0 && v.Kind() != reflect.Struct {
		return
	}
	enclosing[typ]++
	defer func() { enclosing[typ]-- }()
	filled := func(typ reflect.Type) reflect.Value {
		element := reflect.New(typ).Elem()
		fill(element, name, enclosing)
		return element
	}
	switch kind := v.Kind(); {
	case typ == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(time.Date(2026, 1, 2, 3, 4, 5, 6, time.UTC)))
	case typ == reflect.TypeFor[json.RawMessage]():
		v.SetBytes([]byte(`"` + name + `"`))
	case kind == reflect.Bool:
		v.SetBool(true)
	case kind == reflect.String:
		v.SetString(name)
	case v.CanInt():
		v.SetInt(1<<(typ.Bits()-2) + 1)
	case v.CanUint():
		v.SetUint(1<<(typ.Bits()-1) + 1)
	case v.CanFloat():
		v.SetFloat(0.1)
	case kind == reflect.Pointer:
		v.Set(filled(typ.Elem()).Addr())
	case kind == reflect.Slice:
		v.Set(reflect.Append(v, filled(typ.Elem())))
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(typ))
		v.SetMapIndex(filled(typ.Key()), filled(typ.Elem()))
	case kind == reflect.Struct:
		for i := range typ.NumField() {
			if field := typ.Field(i); field.IsExported() || field.Anonymous {
				fill(v.Field(i), field.Name, enclosing)
			}
		}
	default:
		panic("testpeer: cannot fill the field " + name + " of type " + typ.String())
	}
}

// fillProto is fill for a protobuf message, which must not be recursive.
func fillProto(m protoreflect.Message) {
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		switch field := fields.Get(i); {
		case field.IsList():
			list := m.Mutable(field).List()
			list.Append(filledProto(field, list.NewElement()))
		case field.IsMap():
			entries := m.Mutable(field).Map()
			entries.Set(filledProto(field, field.MapKey().Default()).MapKey(), filledProto(field, entries.NewValue()))
		default:
			m.Set(field, filledProto(field, m.NewField(field)))
		}
	}
}

func filledProto(field protoreflect.FieldDescriptor, zero protoreflect.Value) protoreflect.Value {
	if m, ok := zero.Interface().(protoreflect.Message); ok {
		fillProto(m)
		return zero
	}
	scalar := reflect.New(reflect.TypeOf(zero.Interface())).Elem()
	fill(scalar, string(field.Name()), map[reflect.Type]int{})
	return protoreflect.ValueOf(scalar.Interface())
}
