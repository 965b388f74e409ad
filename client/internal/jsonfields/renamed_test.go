package jsonfields

import (
	"encoding/json"
	"testing"
)

type (
	price struct {
		Cents int `json:"cents"`
	}
	order struct {
		ID     string
		Price  *price
		Lines  []price
		ByName map[string]price
	}
	computed struct {
		Note string `json:",omitempty"`
	}
)

func (computed) MarshalJSON() ([]byte, error) { return json.Marshal(map[string]int{"Total": 1}) }

func TestARenameLosesAValueAndLeavesAFieldEmpty(t *testing.T) {
	const rest = `"Price":null,"Lines":null,"ByName":null`
	for stored, want := range map[string]Rename{
		`{"id":"a",` + rest + `}`:           {},
		`{"ID":"a","Fax":"1",` + rest + `}`: {},
		`{"Price":null}`:                    {},
		`{"Number":"","Count":0,"Paid":false,"Tags":null,` + rest + `}`:          {},
		`{"Number":"a",` + rest + `}`:                                            {"Number", "ID"},
		`{"ID":"a","Price":{"amount":5},"Lines":[],"ByName":{}}`:                 {"amount", "cents"},
		`{"ID":"a","Price":null,"Lines":[{"cents":1},{"amount":5}],"ByName":{}}`: {"amount", "cents"},
		`{"ID":"a","Price":null,"Lines":[],"ByName":{"tea":{"amount":5}}}`:       {"amount", "cents"},
		`{"Price":{"cents":5,"id":"a"},"Lines":[],"ByName":{}}`:                  {"id", "ID"},
	} {
		got, found := FindRename[order]([]byte(stored))
		if found != (want != Rename{}) || found && got != want {
			t.Errorf("%s: got %+v, %v; want %+v", stored, got, found, want)
		}
	}
}

func TestAnOmittedFieldCountsAsEmptyUnlessItsTypeEncodesItself(t *testing.T) {
	type plain computed
	stored := []byte(`{"Total":1}`)
	if got, found := FindRename[plain](stored); !found || got != (Rename{"Total", "Note"}) {
		t.Errorf("got %+v, %v", got, found)
	}
	if got, found := FindRename[computed](stored); found {
		t.Errorf("got %+v for a type with MarshalJSON", got)
	}
}
