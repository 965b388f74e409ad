package cli

import (
	"encoding/json"
	"fmt"
	"strings"
	"text/tabwriter"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// table prints messages as rows with a header, or as an array of JSON objects.
func table[M proto.Message](p *program, output string, rows []M, header []string, cells func(M) []string) error {
	if output == "json" {
		list := make([]map[string]any, len(rows))
		for i, row := range rows {
			list[i] = object(row)
		}
		return json.NewEncoder(p.stdout).Encode(list)
	}
	texts := make([][]string, len(rows))
	for i, row := range rows {
		texts[i] = cells(row)
	}
	return printRows(p, header, texts)
}

// printRows prints aligned columns with a header.
func printRows(p *program, header []string, rows [][]string) error {
	w := tabwriter.NewWriter(p.stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, strings.Join(header, "\t"))
	for _, texts := range rows {
		for i, text := range texts {
			texts[i] = printable(text)
			if texts[i] == "" {
				texts[i] = "-"
			}
		}
		fmt.Fprintln(w, strings.Join(texts, "\t"))
	}
	return w.Flush()
}

// object converts a message for JSON output. It keeps empty fields, uses the proto field names, and
// writes enums as lower-case short names.
func object(m proto.Message) map[string]any {
	fields := m.ProtoReflect().Descriptor().Fields()
	o := make(map[string]any, fields.Len())
	for i := range fields.Len() {
		f := fields.Get(i)
		if f.HasPresence() && !m.ProtoReflect().Has(f) {
			continue
		}
		o[string(f.Name())] = fieldValue(f, m.ProtoReflect().Get(f))
	}
	return o
}

func fieldValue(f protoreflect.FieldDescriptor, v protoreflect.Value) any {
	switch {
	case f.IsMap():
		m := map[string]any{}
		v.Map().Range(func(k protoreflect.MapKey, v protoreflect.Value) bool {
			m[k.String()] = single(f.MapValue(), v)
			return true
		})
		return m
	case f.IsList():
		list := make([]any, v.List().Len())
		for i := range list {
			list[i] = single(f, v.List().Get(i))
		}
		return list
	}
	return single(f, v)
}

func single(f protoreflect.FieldDescriptor, v protoreflect.Value) any {
	switch f.Kind() {
	case protoreflect.MessageKind, protoreflect.GroupKind:
		return object(v.Message().Interface())
	case protoreflect.EnumKind:
		if e := f.Enum().Values().ByNumber(v.Enum()); e != nil {
			return strings.ToLower(string(e.Name()))
		}
		return int32(v.Enum())
	}
	return v.Interface()
}

// ago formats a time relative to now.
func ago(unix int64) string {
	if unix == 0 {
		return ""
	}
	return age(time.Since(time.Unix(unix, 0))) + " ago"
}

// age formats a duration by its two largest units.
func age(d time.Duration) string {
	switch d = max(d, 0).Round(time.Second); {
	case d >= 48*time.Hour:
		return fmt.Sprintf("%dd%dh", d/(24*time.Hour), d%(24*time.Hour)/time.Hour)
	case d >= time.Hour:
		return fmt.Sprintf("%dh%dm", d/time.Hour, d%time.Hour/time.Minute)
	}
	return d.String()
}

// clock formats a time for a table.
func clock(ms int64) string {
	if ms == 0 {
		return ""
	}
	return time.UnixMilli(ms).UTC().Format("2006-01-02T15:04:05.000Z")
}
