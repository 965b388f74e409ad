// Package keyorder describes the order of the keys in a JSON text, and restores it after they were sorted.
// A description has no values, so it is short, and it cannot change what a person has approved.
//
// It has a number for each key, in the order of the text: the key's rank among the sorted keys of its object, minus
// that of the object's previous key. These numbers are a JSON array, compressed with zlib, in base64.
// The Python SDK writes this form too.
package keyorder

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"encoding/json"
	"io"
	"maps"
	"slices"
	"strings"
)

// MetadataKey is where a call for a tool has the order of its arguments.
const MetadataKey = "aether/argument-order"

// Of describes the order of valid JSON. It returns "" if all keys are sorted.
func Of(text []byte) string {
	steps := appendSteps(nil, decoderOf(text))
	if len(steps) == 0 || slices.Min(steps) >= 0 {
		return ""
	}
	var packed bytes.Buffer
	w := zlib.NewWriter(&packed)
	_ = json.NewEncoder(w).Encode(steps) // a buffer takes every write
	_ = w.Close()
	return base64.StdEncoding.EncodeToString(packed.Bytes())
}

// appendSteps reads one value, and appends the numbers of its keys.
func appendSteps(steps []int, d *json.Decoder) []int {
	open, _ := d.Token() // the text is valid
	if _, nests := open.(json.Delim); !nests {
		return steps
	}
	var keys []string
	var places []int
	for d.More() {
		if open == json.Delim('{') {
			key, _ := d.Token()
			keys, places, steps = append(keys, key.(string)), append(places, len(steps)), append(steps, 0)
		}
		steps = appendSteps(steps, d)
	}
	_, _ = d.Token()
	sorted, previous := slices.Sorted(slices.Values(keys)), 0
	for i, key := range keys {
		rank, _ := slices.BinarySearch(sorted, key)
		steps[places[i]], previous = rank-previous, rank
	}
	return steps
}

// Apply returns JSON with its keys in the described order, or unchanged if the description does not fit it.
func Apply(text []byte, order string) []byte {
	var w writer
	var value any
	unpacked, err := zlib.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(order)))
	if err != nil || json.NewDecoder(io.LimitReader(unpacked, 2*int64(len(text)))).Decode(&w.steps) != nil {
		return text
	}
	if decoderOf(text).Decode(&value) != nil || !w.write(value) || len(w.steps) > 0 {
		return text
	}
	return w.text.Bytes()
}

type writer struct {
	text  bytes.Buffer
	steps []int // those that remain
}

// write encodes a value, and reports whether the steps have named each of its keys once.
func (w *writer) write(value any) bool {
	switch value := value.(type) {
	case map[string]any:
		w.text.WriteByte('{')
		keys, rank := slices.Sorted(maps.Keys(value)), 0
		written := make([]bool, len(keys))
		for i := range keys {
			if len(w.steps) == 0 {
				return false
			}
			rank, w.steps = rank+w.steps[0], w.steps[1:]
			if rank < 0 || rank >= len(keys) || written[rank] {
				return false
			}
			written[rank] = true
			w.writeItem(i, keys[rank])
			w.text.WriteByte(':')
			if !w.write(value[keys[rank]]) {
				return false
			}
		}
		w.text.WriteByte('}')
	case []any:
		w.text.WriteByte('[')
		for i, item := range value {
			if !w.writeItem(i, item) {
				return false
			}
		}
		w.text.WriteByte(']')
	default:
		e := json.NewEncoder(&w.text)
		e.SetEscapeHTML(false)
		_ = e.Encode(value)               // it was decoded
		w.text.Truncate(w.text.Len() - 1) // the encoder's newline
	}
	return true
}

func (w *writer) writeItem(index int, value any) bool {
	if index > 0 {
		w.text.WriteByte(',')
	}
	return w.write(value)
}

func decoderOf(text []byte) *json.Decoder {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	return d
}
