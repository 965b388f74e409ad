package tracing

import (
	"strings"
	"testing"
)

func TestFromEnvironment(t *testing.T) {
	t.Parallel()
	for environ, want := range map[string]struct {
		to      Destination
		problem string
	}{
		"":                         {},
		"ENDPOINT=http://c:4317":   {to: Destination{Endpoint: "http://c:4317"}},
		"ENDPOINT=http://c:4318":   {to: Destination{"http://c:4318/v1/traces", true}},
		"ENDPOINT=https://c/otlp/": {to: Destination{"https://c/otlp/v1/traces", true}},
		"ENDPOINT=http://c:1 PROTOCOL=http/protobuf":          {to: Destination{"http://c:1/v1/traces", true}},
		"ENDPOINT=http://c:4318 TRACES_PROTOCOL=grpc":         {to: Destination{Endpoint: "http://c:4318"}},
		"ENDPOINT=http://c:1 TRACES_ENDPOINT=http://d:2/mine": {to: Destination{"http://d:2/mine", true}},
		"ENDPOINT=c:4317 INSECURE=true":                       {to: Destination{Endpoint: "http://c:4317"}},
		"ENDPOINT=c:4317":                                     {to: Destination{Endpoint: "https://c:4317"}},
		"ENDPOINT=http://c:1 OTEL_SDK_DISABLED=TRUE":          {},
		"ENDPOINT=http://c:1 OTEL_TRACES_EXPORTER=none":       {},
		"ENDPOINT=ftp://c":                                    {problem: "must be http://"},
		"ENDPOINT=http://c:1 PROTOCOL=http/json":              {problem: "expected grpc or http/protobuf"},
	} {
		values := map[string]string{}
		for entry := range strings.FieldsSeq(environ) {
			name, value, _ := strings.Cut(entry, "=")
			values[name] = value
		}
		got, err := FromEnvironment(func(name string) string { return values[strings.TrimPrefix(name, "OTEL_EXPORTER_OTLP_")] })
		if got != want.to || (err != nil) != (want.problem != "") || err != nil && !strings.Contains(err.Error(), want.problem) {
			t.Errorf("%s: %+v, %v; want %+v", environ, got, err, want)
		}
	}
}
