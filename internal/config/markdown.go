package config

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// headings has the title of each section of the page, by the section's first key.
var headings = map[string]string{
	"grpc_addr":              "Ports and directories",
	"postgres.url":           "PostgreSQL, RabbitMQ and Redis",
	"jwt.key_file":           "Credentials and TLS",
	"workspaces.auto_create": "Workspaces, rules and grants",
	"max_payload":            "Payloads and files",
	"rate.messages":          "Rate limits and quotas",
	"streams.partitions":     "Streams",
	"session.max_unacked":    "Sessions",
	"proxy.max_calls":        "HTTP proxy",
	"runtime.max_bytes":      "Buffers and retries",
	"topics":                 "Topics, routes, triggers and hooks",
	"tasks.start_deadline":   "Launches, tasks and calls",
	"search.enabled":         "Operations",
}

// Markdown returns the documentation page of all keys.
func Markdown() string {
	var b strings.Builder
	b.WriteString("# Configuration\n\n" +
		"<!-- Generated from the key table in internal/config. Do not edit: run \"scripts/go.sh test ./internal/config -run TestDocumentation -update\". -->\n\n" +
		"The order of precedence is: flag, environment variable, the YAML file given by `--config`, default.\n" +
		"The key `a.b.c` is `c` in section `b` of section `a` in the file, and `AETHER_A_B_C` in the environment.\n" +
		"A key has no default unless this page gives one. An empty variable counts as unset. A list in a variable is comma-separated.\n\n" +
		"Unknown keys and variables are errors, and the gateway reports all problems at once. `gateway config check` validates a configuration\n" +
		"without starting a gateway. `gateway config print` shows every value and its source, with passwords redacted.\n\n" +
		"Write durations as `250ms`, `20s`, `1h30m`, `7d`. Write sizes in bytes, or with `KB`, `MB`, `GB` (1000) or `KiB`, `MiB`, `GiB` (1024).\n\n" +
		"The gateway ignores the variables of clients and launched agents: `" + strings.Join(clientEnv, "`, `") + "`.\n")
	for i := range table {
		k := &table[i]
		if title, begins := headings[k.Name]; begins {
			fmt.Fprintf(&b, "\n## %s\n\n", title)
		}
		values := string(k.Type)
		if allowed := k.rangeText(); allowed != "" {
			values += ": " + allowed
		}
		fmt.Fprintf(&b, "- **`%s`** (%s%s)<br>%s\n", k.Name, values, k.defaultText(), k.docText())
	}
	b.WriteString(reading)
	b.WriteString("\n## Example file for `serve`\n\n" +
		"```yaml\n" + Example + "```\n")
	return b.String()
}

// reading is the page's section on how files and values are read.
var reading = strings.ReplaceAll(`
## Files and values

| input | reading |
| --- | --- |
| any text file: YAML, JSON, PEM, secrets, passwords, tokens | UTF-8 with or without a byte order mark, or UTF-16 with one, as PowerShell writes it; any line ends. Other bytes are an error: save the file as UTF-8. |
| a secret, password or token file | White space around the value is not part of it. A binary secret is taken byte for byte, without one final newline. |
| an unquoted YAML value | Text stays as written: ´007´ is ´007´. A number with a leading zero is decimal: ´010´ is 10. |
| a keyword, such as a log level, a mode, a kind, a boolean or a unit | Any letter case, also in a flag. The duration ´1M´ is rejected, because it may mean a month. Names and addresses are case-sensitive. |
| a boolean | ´true´, ´yes´, ´on´, ´1´, or ´false´, ´no´, ´off´, ´0´ |
| an environment value | White space and one pair of quotes around it, or around each item of a list, are removed. |
| ´${NAME}´, ´${NAME:-default}´; outside lists of entries also a leading ´$NAME/´ | The environment variable. ´${HOSTNAME}´ defaults to the machine's name. Write ´$${´ for a literal ´${´. Inside ´{ }´ or ´[ ]´, YAML needs quotes around the value. |
| a relative path in the file | From the working directory. If it does not exist there but beside the configuration file, the gateway uses that one. With paths_from_file, it always does. |
| a path that begins with ´~´ | The home directory. YAML reads a bare ´~´ as no value, so write ´"~"´; for ´data_dir´, the bare form is an error. A path that exists as it is written stays as it is. |

The gateway refuses to start, and ´gateway config check´ fails, for a key that the file sets twice (also once dotted and once nested), for a reference
to an unset variable, and for a variable whose name begins with the byte order mark of an environment file. ´${NAME:-}´ allows an unset variable.
`, "´", "`")

// Example is a complete file for serve, checked by a test.
const Example = `grpc_addr: 0.0.0.0:50051
http_addr: 0.0.0.0:8080
instance_id: gw-1

postgres:
  url: postgres://aether:secret@db.internal:5432/aether
redis:
  url: redis://:secret@redis.internal:6379
rabbitmq:
  stream_url:
    - rabbitmq-stream://aether:secret@mq-1.internal:5552/%2f
    - rabbitmq-stream://aether:secret@mq-2.internal:5552/%2f
jwt:
  key_file: [/etc/aether/signing.hs256]

streams:
  retention:
    max_age: 14d
    max_bytes: 50GiB
  placement:
    - {prefix: metric}
    - {prefix: ag, workspace: imports}
`

func (k *Key) defaultText() string {
	text := ""
	if k.Default != "" {
		text = "; default `" + k.Default + "`"
	}
	if k.DevDefault != "" {
		text += "; in `dev` `" + k.DevDefault + "`"
	}
	return text
}

func (k *Key) rangeText() string {
	var show func(int64) string
	switch k.Type {
	case TypeInt:
		show = func(n int64) string { return strconv.FormatInt(n, 10) }
	case TypeSize:
		show = func(n int64) string { return Size(n).String() }
	case TypeDuration:
		show = func(n int64) string { return FormatDuration(time.Duration(n)) }
	case TypeString:
		if len(k.Values) > 0 {
			return "`" + strings.Join(k.Values, "`, `") + "`"
		}
		return ""
	default:
		return ""
	}
	text := show(k.Min) + " – " + show(k.Max)
	if k.Forever {
		text += ", `forever`"
	}
	if k.Auto {
		text += ", or `auto`"
	}
	if k.ZeroOff {
		text = "0, " + text
	}
	return text
}

func (k *Key) docText() string {
	text := k.Doc
	if k.Remembered {
		text += " The store [remembers](../operate/operations.md#the-store-remembers-your-settings) it."
	}
	if k.Required != "" {
		text += " Required for `" + string(k.Required) + "`, except on [one server](../operate/one-server.md) with `data_dir`."
	}
	if k.Flag != "" {
		text += " Flag `" + k.Flag + "`."
	}
	if k.Only != "" {
		text += " Only for `" + string(k.Only) + "`."
	}
	return text
}
