package testpeer

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strconv"

	"google.golang.org/protobuf/proto"
)

// JSON is a message that is a T in JSON. Its sample has every field set. A T must decode each sample, and encode
// each of its members again. It may have further fields, which earlier gateways ignore.
func JSON[T any](kind, part string) Message {
	var full T
	fill(reflect.ValueOf(&full).Elem(), "text", map[reflect.Type]int{})
	return Message{sample{heading{kind, part, "json"}, string(must(json.Marshal(full)))}, func(payload string) error {
		var decoded T
		if err := json.Unmarshal([]byte(payload), &decoded); err != nil {
			return err
		}
		return covers("$", parseJSON(must(json.Marshal(decoded))), parseJSON([]byte(payload)))
	}}
}

// parseJSON decodes valid JSON without rounding its numbers.
func parseJSON(data []byte) (value any) {
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	err := decoder.Decode(&value)
	return must(value, err)
}

// covers checks that got equals want, except that its objects may have further members.
func covers(path string, got, want any) (err error) {
	switch want := want.(type) {
	case map[string]any:
		if object, ok := got.(map[string]any); ok {
			for name, member := range want {
				err = errors.Join(err, covers(path+"."+name, object[name], member))
			}
			return err
		}
	case []any:
		if list, ok := got.([]any); ok && len(list) == len(want) {
			for i := range want {
				err = errors.Join(err, covers(fmt.Sprintf("%s[%d]", path, i), list[i], want[i]))
			}
			return err
		}
	default:
		if got == want {
			return nil
		}
	}
	return fmt.Errorf("%s is %v in the sample, and %v after decoding and encoding it", path, want, got)
}

// Proto is like [JSON], for the type of a protobuf message.
func Proto(kind, part string, empty proto.Message) Message {
	encode := func(m proto.Message) []byte { return must(proto.MarshalOptions{Deterministic: true}.Marshal(m)) }
	full := empty.ProtoReflect().New()
	fillProto(full)
	return binary(heading{kind, part, "proto"}, encode(full.Interface()), func(recorded []byte) error {
		decoded := full.New().Interface()
		err := proto.UnmarshalOptions{DiscardUnknown: true}.Unmarshal(recorded, decoded)
		return errors.Join(err, sameBytes(encode(decoded), recorded))
	})
}

// Binary is a message with a codec of its own. encoded must equal the sample, and decode must return want for the sample.
func Binary(kind, part string, encoded []byte, decode func([]byte) []any, want ...any) Message {
	return binary(heading{kind, part, "binary"}, encoded, func(recorded []byte) error {
		if got := decode(recorded); !reflect.DeepEqual(got, want) {
			return fmt.Errorf("the sample decodes as %+v, want %+v", got, want)
		}
		return sameBytes(encoded, recorded)
	})
}

// Results collects the results of a decoder for [Binary].
func Results(values ...any) []any { return values }

func binary(h heading, encoded []byte, verify func(recorded []byte) error) Message {
	return Message{sample{h, strconv.QuoteToASCII(string(encoded))}, func(payload string) error {
		recorded, err := strconv.Unquote(payload)
		if err != nil {
			return err
		}
		return verify([]byte(recorded))
	}}
}

func sameBytes(encoded, recorded []byte) error {
	if !bytes.Equal(encoded, recorded) {
		return fmt.Errorf("the encoding is %q, and the sample %q", encoded, recorded)
	}
	return nil
}

// Constants are the values of an enumeration in a message. List a new one last.
func Constants(kind, part string, values ...any) Message {
	return Message{sample{heading{kind, part, "constants"}, string(must(json.Marshal(values)))}, func(payload string) error {
		recorded, _ := parseJSON([]byte(payload)).([]any)
		return sameBytes(must(json.Marshal(values[:min(len(values), len(recorded))])), []byte(payload))
	}}
}

// The formats of a request or notice that has no codec. TestEachKindHasASample checks that its senders keep to them.
const formatText, formatEmpty = "text", "empty"

// Text is a request or notice whose payload is one plain string, such as the example.
func Text(kind, example string) Message { return plain(kind, formatText, []byte(example)) }

// Empty is a request or notice without a payload.
func Empty(kind string) Message { return plain(kind, formatEmpty, nil) }

func plain(kind, format string, payload []byte) Message {
	return binary(heading{kind, "request", format}, payload, func(recorded []byte) error { return sameBytes(payload, recorded) })
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
