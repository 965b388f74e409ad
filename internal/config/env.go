package config

import (
	"regexp"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// FileVariable names the configuration file of a command that has no --config.
const FileVariable = "AETHER_CONFIG"

// clientEnv are the variables that the client commands, the SDKs, the examples and launchers read
// or set. They configure no gateway.
var clientEnv = []string{
	"AETHER_ADDR", "AETHER_URL", "AETHER_CA", "AETHER_PLAINTEXT", "AETHER_CERT", "AETHER_KEY",
	"AETHER_TOKEN", "AETHER_TASK_TOKEN", "AETHER_USER_TOKEN", "AETHER_AGENT_TOKEN",
	"AETHER_IDENTITY", "AETHER_WORKSPACE", "AETHER_IMPLEMENTATION", "AETHER_SPECIFIER", "AETHER_PID_FILE",
}

// toolEnv matches the variables of docker-compose.yml and of the tests.
var toolEnv = regexp.MustCompile(`^AETHER_(VERSION|BROKER_SYNC|VECTORS|TEST_.+)$`)

// clusterEnv matches the variables that Kubernetes sets in every pod for a service named aether or
// aether-*.
var clusterEnv = regexp.MustCompile(`^AETHER_(.*_)?(SERVICE_HOST|SERVICE_PORT(_[A-Z0-9_]+)?|PORT(_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)?)$`)

func envLayer(o Options) (layer, Problems) {
	l, ps := layer{}, Problems(nil)
	for _, entry := range o.Environ { // the last duplicate wins, as in a shell
		name, value, ok := strings.Cut(entry, "=")
		// Any variable may matter, as a reference or to the clients of S3 and OpenTelemetry.
		if plain, marked := strings.CutPrefix(name, "\ufeff"); marked {
			ps = append(ps, Problem{Text: "the name of the variable " + printable(plain) + " begins with a byte order mark; save the environment file as UTF-8 without one"})
		}
		if !ok || !strings.HasPrefix(name, envPrefix) {
			continue
		}
		k := byEnv[name]
		switch {
		case k != nil && input.Unquote(value) == "":
			// Scripts pass an empty variable for "not set".
			if _, repeated := l[k.Name]; !repeated {
				l[k.Name] = sourced{source: Source{Kind: FromEnvironment, Name: name}}
			}
		case k != nil:
			l[k.Name] = sourced{value: value, source: Source{Kind: FromEnvironment, Name: name}}
		case name == FileVariable || slices.Contains(clientEnv, name) || toolEnv.MatchString(name) || clusterEnv.MatchString(name):
		default:
			ps = append(ps, unknownEnv(name))
		}
	}
	return l, ps
}

func unknownEnv(name string) Problem {
	all := slices.Clone(clientEnv)
	for i := range table {
		all = append(all, table[i].Env())
	}
	text := "unknown variable"
	if near := suggest(name, all); near != "" {
		text += "; did you mean " + near + "?"
	} else {
		text += "; `gateway config print` lists them all"
	}
	return Problem{Key: printable(name), Source: Source{Kind: FromEnvironment}, Text: text}
}
