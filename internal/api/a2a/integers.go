package a2a

import (
	"bytes"
	"encoding/json"
	"io"
	"math"
	"net/http"
	"strings"

	"github.com/a2aproject/a2a-go/v2/a2a"
)

// A float64 may round the integers from firstInexact on, which has inexactDigits digits.
const firstInexact, inexactDigits = 1 << 53, 16

// rawValues has the free-form JSON of a request to send a message. The library decodes its numbers
// as float64, which would turn one 64-bit id into another.
type rawValues struct {
	Metadata json.RawMessage `json:"metadata"`
	Message  struct {
		Metadata json.RawMessage `json:"metadata"`
		Parts    []struct {
			Data     json.RawMessage `json:"data"`
			Metadata json.RawMessage `json:"metadata"`
		} `json:"parts"`
	} `json:"message"`
}

// readRawValues returns nil if the request cannot have a large integer.
func readRawValues(r *http.Request, isREST bool) *rawValues {
	if r.ContentLength == 0 {
		return nil
	}
	body, _ := io.ReadAll(r.Body) // the frontend has read it into memory
	r.Body = &unread{body}
	switch {
	case !mayHaveLargeInteger(body):
		return nil
	case isREST:
		return decoded[*rawValues](body)
	}
	return decoded[struct{ Params *rawValues }](body).Params
}

func mayHaveLargeInteger(body []byte) bool {
	digits := 0
	for _, b := range body {
		if b < '0' || b > '9' {
			digits = 0
		} else if digits++; digits == inexactDigits {
			return true
		}
	}
	return false
}

// restore gives the large integers of a checked request their original digits.
func (v *rawValues) restore(r *a2a.SendMessageRequest) {
	if v == nil || len(v.Message.Parts) != len(r.Message.Parts) {
		return
	}
	exact := func(value any, raw json.RawMessage) any {
		source := json.NewDecoder(bytes.NewReader(raw))
		source.UseNumber()
		return restoreIntegers(value, source)
	}
	exact(r.Metadata, v.Metadata)
	exact(r.Message.Metadata, v.Message.Metadata)
	for i, p := range r.Message.Parts {
		exact(p.Metadata, v.Message.Parts[i].Metadata)
		if data, ok := p.Content.(a2a.Data); ok {
			p.Content = a2a.Data{Value: exact(data.Value, v.Message.Parts[i].Data)}
		}
	}
}

// restoreIntegers reads the valid JSON of a decoded value. It changes maps and slices in place, so
// that the request needs no second decoded form.
func restoreIntegers(value any, source *json.Decoder) any {
	token, _ := source.Token()
	switch token {
	case json.Delim('{'):
		members, _ := value.(map[string]any)
		for source.More() {
			key, _ := source.Token()
			name, _ := key.(string)
			if member := restoreIntegers(members[name], source); member != nil {
				members[name] = member
			}
		}
		_, _ = source.Token()
	case json.Delim('['):
		items, _ := value.([]any)
		for i := 0; source.More(); i++ {
			if i < len(items) {
				items[i] = restoreIntegers(items[i], source)
			} else { // a later member of the same name has replaced this array
				restoreIntegers(nil, source)
			}
		}
		_, _ = source.Token()
	}
	if number, ok := token.(json.Number); ok && !strings.ContainsAny(string(number), ".eE") {
		if rounded, _ := number.Float64(); math.Abs(rounded) >= firstInexact && value == rounded {
			return number
		}
	}
	return value
}
