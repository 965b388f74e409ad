package metrics

import (
	"fmt"
	"strings"
)

// Markdown is the documentation page of all metrics.
func Markdown() string {
	var b strings.Builder
	b.WriteString("# Metrics\n\n" +
		"<!-- Generated from the table in internal/telemetry/metrics. Do not edit: run \"go test ./internal/telemetry/metrics -run TestDocumentation -update\". -->\n\n" +
		"The gateway serves Prometheus metrics at `/metrics` on the ops port (`ops_addr`), and under `gateway dev` on the HTTP port.\n" +
		"Labels take only the values below, so clients cannot increase the number of series. The standard `go_*` and `process_*` metrics are included.\n\n" +
		"| metric | type | meaning | label |\n" +
		"| --- | --- | --- | --- |\n")
	for _, f := range Families() {
		label := ""
		if f.Label != "" {
			label = "`" + f.Label + "`"
		}
		if len(f.Values) > 0 {
			label += ": `" + strings.Join(f.Values, "`, `") + "`"
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s |\n", f.Name, f.Type, f.Help, label)
	}
	return b.String()
}
