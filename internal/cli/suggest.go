package cli

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/alecthomas/kong"
)

// A command that the program suggests must work as it is printed. So it repeats the flags with which the user
// has reached the gateway. The environment needs no repeating.
var (
	// gatewayFlags select a gateway, in all commands that connect to one.
	gatewayFlags = []string{"config", "addr", "data-dir", "ca", "plaintext"}
	// operatorFlags add a credential, for a suggestion from one operator's command to another.
	operatorFlags = slices.Concat(gatewayFlags, []string{"token", "token-file", "cert", "key"})
	// participantFlags do the same for the commands that connect as a participant.
	participantFlags = slices.Concat(operatorFlags, []string{"key-file", "issuer", "audience", "workspace"})
)

// givenFlags returns the flags of a command line that a suggestion may repeat, as text for a shell, by name.
func givenFlags(parsed *kong.Context) map[string]string {
	given := map[string]string{}
	for _, element := range parsed.Path {
		if flag := element.Flag; flag != nil && slices.Contains(participantFlags, flag.Name) {
			given[flag.Name] = flagText(flag.Name, flag.Target.Interface())
		}
	}
	return given
}

func flagText(name string, value any) (text string) {
	switch value := value.(type) {
	case string:
		if name == "token" {
			value = "TOKEN" // the output may go to a log
		}
		text = " --" + name + " " + shellWord(value)
	case []string:
		for _, one := range value {
			text += flagText(name, one)
		}
	case bool:
		if value {
			text = " --" + name
		}
	}
	return text
}

// suggest returns a command in backquotes, followed by those of the flags that the user has given. Each of the
// values becomes one word for a shell.
func (p *program) suggest(flags []string, format string, values ...string) string {
	words := make([]any, len(values))
	for i, value := range values {
		words[i] = shellWord(value)
	}
	command := shellWord(p.name()) + " " + fmt.Sprintf(format, words...)
	for _, name := range flags {
		command += p.given[name]
	}
	return "`" + printable(command) + "`"
}

var plainWord = regexp.MustCompile(`^[\pL\pN_@%+:,./-]+$`)

// shellWord quotes a text if a shell would interpret it.
func shellWord(text string) string {
	if plainWord.MatchString(text) {
		return text
	}
	return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
}
