package input

import (
	"fmt"
	"os"
	"os/user"
	"regexp"
	"slices"
	"strings"
)

// Env is an environment in the form of [os.Environ]. Of two entries with one
// name, the last counts.
type Env []string

// Raw returns a variable as it is set, or "".
func (e Env) Raw(name string) string {
	for _, entry := range slices.Backward(e) {
		if value, ok := strings.CutPrefix(entry, name+"="); ok {
			return value
		}
	}
	return ""
}

// Get returns a variable after [Unquote], or "".
func (e Env) Get(name string) string { return Unquote(e.Raw(name)) }

// Unquote removes surrounding white space and one pair of quotes. Both remain in
// a value from an environment file that no shell has read, as with
// `docker run --env-file`.
func Unquote(value string) string {
	value = trim(value)
	for _, quote := range []string{`"`, `'`} {
		if len(value) >= 2 && value[:1] == quote && strings.Index(value[1:], quote) == len(value)-2 {
			return value[1 : len(value)-1]
		}
	}
	return value
}

// reference matches $${, ${NAME}, ${NAME:-default}, and a leading $NAME that is
// the whole text or the first part of a path.
var reference = regexp.MustCompile(`\$\$\{|\$\{([A-Za-z_]\w*)(:-[^}]*)?\}|^\$([A-Z_][A-Z0-9_]*)(/|$)`)

// UnsetError reports a reference to a variable without a value.
type UnsetError struct{ Name string }

func (e *UnsetError) Error() string {
	return fmt.Sprintf("refers to the environment variable %.64s, which is not set", e.Name)
}

// Expand replaces ${NAME}, ${NAME:-default} and a leading $NAME with the
// variable. $${ stands for ${. HOSTNAME defaults to the machine's name, because
// shells do not export it. A reference to an unset variable stays as it is, and
// the first one is reported as an [UnsetError].
func (e Env) Expand(text string) (expanded string, err error) {
	var b strings.Builder
	done := 0
	for _, at := range reference.FindAllStringSubmatchIndex(text, -1) {
		group := func(n int) string { return text[max(at[2*n], 0):max(at[2*n+1], 0)] }
		name, value := group(1)+group(3), "${"
		if name != "" {
			if value = e.Get(name); value == "" && name == "HOSTNAME" {
				value, _ = os.Hostname()
			}
		}
		switch {
		case value != "":
			value += group(4)
		case group(2) != "":
			value = group(2)[len(":-"):]
		default:
			if value = group(0); err == nil {
				err = &UnsetError{name}
			}
		}
		b.WriteString(text[done:at[0]] + value)
		done = at[1]
	}
	return b.String() + text[done:], err
}

// Home replaces a leading ~ or ~user with the home directory. It leaves the path
// as it is if it finds no such directory.
func (e Env) Home(path string) string {
	rest, ok := strings.CutPrefix(path, "~")
	if !ok {
		return path
	}
	name, _, _ := strings.Cut(rest, "/")
	home := ""
	if name != "" {
		if u, err := user.Lookup(name); err == nil {
			home = u.HomeDir
		}
	} else if home = e.Get("HOME"); home == "" {
		if u, err := user.Current(); err == nil {
			home = u.HomeDir
		}
	}
	if home == "" {
		return path
	}
	return home + rest[len(name):]
}

// Path resolves a path from a flag or a variable with [Unquote], [Env.Expand] and
// [Env.Home]. A path that exists as it is written stays unchanged, so that data
// in a directory named ~ remains in use.
func (e Env) Path(written string) string {
	expanded, _ := e.Expand(Unquote(written)) // the error on opening it shows the reference
	if path := e.Home(expanded); path != written && !Exists(written) {
		return path
	}
	return written
}

// Path is [Env.Path] in the environment of the process.
func Path(written string) string { return Env(os.Environ()).Path(written) }

// Exists reports whether a file or directory has this path, taken literally.
func Exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}
