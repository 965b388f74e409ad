package catalog

import "testing"

func TestFormsOfAToolRequest(t *testing.T) {
	t.Parallel()
	type form struct{ valid, explicit bool }
	for want, payloads := range map[form][]string{
		{valid: true, explicit: true}: {`{"name":"a","arguments":{}}`, ` { "arguments": null, "name": "a" } `, `{"list":true}`},
		{valid: true}:                 {`{"name":"a"}`, `{"\u006eame":"a"}`, `{"Name":"a","Arguments":{}}`, `{"list":false,"name":"a"}`, `{"list":true,"name":""}`},
		{explicit: true}:              {`{"name":"a","arguments":[]}`, `{"name":"a\n","arguments":{}}`},
		{}: {
			"", "Hello", "null", "{}", `{"name":"a"}{}`, `{"name":"a","list":true}`, `{"name":"a","args":{}}`, `{"name":"a\n"}`,
			"{\"name\":\"\xff\"}", `{"name":1,"arguments":{}}`, `{"name":"a","Explicit":true}`,
		},
	} {
		for _, payload := range payloads {
			r, err := ParseToolRequest([]byte(payload))
			if got := (form{err == nil, r.Explicit}); got != want || err == nil && (string(r.Arguments) != "{}" || r.List == (r.Name == "a")) {
				t.Errorf("%q: got %+v, %v; want %+v", payload, r, err, want)
			}
		}
	}
}
