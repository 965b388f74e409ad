package jsonfields

import (
	"cmp"
	"encoding"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"
)

// checkedTypes holds the result of CheckStored for each reflect.Type.
var checkedTypes sync.Map

// CheckStored returns an error if T has a struct whose data is all in unexported fields, and so would be stored as {}.
// Below the outermost struct it checks only the types of that struct's package, because the responses of libraries
// often have such a member beside their data.
func CheckStored[T any]() error {
	t := reflect.TypeFor[T]()
	result, known := checkedTypes.Load(t)
	if !known {
		result = checkStored(t, "", map[reflect.Type]bool{})
		checkedTypes.Store(t, result)
	}
	err, _ := result.(error)
	return err
}

// checkStored skips the structs of other packages than pkg, unless that is empty.
func checkStored(t reflect.Type, pkg string, seen map[reflect.Type]bool) error {
	if seen[t] || choosesItsFields(t) {
		return nil
	}
	seen[t] = true
	if slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map}, t.Kind()) {
		return checkStored(t.Elem(), pkg, seen)
	}
	pkg = cmp.Or(pkg, t.PkgPath())
	if t.Kind() != reflect.Struct || t.PkgPath() != "" && t.PkgPath() != pkg {
		return nil
	}
	stored := Of(t)
	if len(stored) == 0 && hasUnexportedData(t) {
		return fmt.Errorf("%s has only unexported fields", t)
	}
	for _, field := range stored {
		if err := checkStored(field.Type, pkg, seen); err != nil {
			return err
		}
	}
	return nil
}

// choosesItsFields reports whether a type encodes itself, or is a protobuf message, whose unexported fields hold no data.
func choosesItsFields(t reflect.Type) bool {
	kinds := []reflect.Type{reflect.TypeFor[json.Marshaler](), reflect.TypeFor[encoding.TextMarshaler](), reflect.TypeFor[proto.Message]()}
	return slices.ContainsFunc(kinds, reflect.PointerTo(t).Implements)
}

func hasUnexportedData(t reflect.Type) bool {
	for field := range t.Fields() {
		if !field.IsExported() && field.Type.Size() > 0 && field.Tag.Get("json") != "-" {
			return true
		}
	}
	return false
}
