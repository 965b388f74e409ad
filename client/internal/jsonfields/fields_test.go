package jsonfields

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"testing"
)

type (
	Left struct {
		Both, Hidden, OnlyLeft int
		Tagged                 bool
	}
	right struct {
		Both  int
		Other int `json:"Tagged"`
	}
	Loop struct {
		*Loop
		deep
	}
	deep     struct{ Deep int }
	flat     struct{ Lifted int }
	Number   int
	number   int
	Renamed  struct{ Inner int }
	everyTag struct {
		Left
		right
		*Loop
		Number
		number
		Renamed `json:"outer"`
		Named   Renamed
		Hidden  string
		Skipped int    `json:"-"`
		Dash    int    `json:"-,"` //nolint:staticcheck // a program may have this tag, and the SDK must read it as encoding/json does
		Option  int    `json:",omitempty"`
		Invalid int    `json:"a'b"` //nolint:staticcheck // the same
		Signs   int    `json:"é 1.$"`
		Lower   int    `json:"twin"`
		Upper   string `json:"TWIN"`
		Euros   int    `json:"€"` //nolint:staticcheck // Go 1.27 accepts this name, and 1.26 does not
		Zero    int    `json:"zero,omitzero"`
		Flat    flat   `json:",embed"` //nolint:staticcheck // Go 1.27 has this option, and 1.26 ignores it
		private int
	}
)

// encoding/json is the judge: it must know the same keys, and decode each into a field of the same type.
func TestTheFieldsOfAStructAreThoseOfTheDecoder(t *testing.T) {
	fields := Of(reflect.TypeOf(everyTag{number: 1, private: 1}))
	for _, key := range []string{
		"Both", "Hidden", "onlyleft", "Tagged", "Other", "Deep", "Loop", "Left", "right", "Number", "outer", "Renamed", "Named", "Inner", "Skipped",
		"-", "Dash", "Option", "a'b", "Invalid", "É 1.$", "Signs", "twin", "TWIN", "Twin", "private", "",
		"a", "€", "Euros", "zero", "Flat", "Lifted",
	} {
		field, known := fields.Find(key)
		value := json.RawMessage("null")
		if known {
			value, _ = json.Marshal(reflect.New(field.Type).Interface())
		}
		strict := json.NewDecoder(bytes.NewReader(fmt.Appendf(nil, `{%q:%s}`, key, value)))
		strict.DisallowUnknownFields()
		err := strict.Decode(&everyTag{})
		if known != (err == nil) || field.BehindPointer != (key == "Deep") {
			t.Errorf("the key %q has the field %+v, but the decoder's error is %v", key, field, err)
		}
	}
}
