package metrics

import (
	"fmt"
	"strings"
)

// Markdown is the documentation page of all metrics.
func Markdown() string {
	var b strings.Builder
	b.WriteString("# Metrics\n\n" +
		"<!-- Generated from the table in internal/telemetry/metrics. Do not edit: run \"scripts/go.sh test ./internal/telemetry/metrics -run TestDocumentation -update\". -->\n\n" +
		"The gateway serves Prometheus metrics at `/metrics` on the ops port (`ops_addr`), and under `gateway dev` on the HTTP port.\n" +
		"The label `agent` has a [bounded number of values](../operate/monitoring.md#metrics-by-agent), `trigger` and `hook` have the configured names, and the other labels take only the values below.\n" +
		"The standard `go_*` and `process_*` metrics are included.\n\n" +
		"| metric | type | meaning | label |\n" +
		"| --- | --- | --- | --- |\n")
	for _, f := range Families() {
		label := ""
		if names := f.labels(); len(names) > 0 {
			label = "`" + strings.Join(names, "`, `") + "`"
		}
		if len(f.Values) > 0 {
			label += ": `" + strings.Join(f.Values, "`, `") + "`"
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s |\n", f.Name, f.Type, f.Help, label)
	}
	return b.String()
}
