//go:build integration

package compat

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// An interface may lose a name if the newest section of the changelog has that name in backticks.

var codeSpan = regexp.MustCompile("`([^`\n]+)`")

// changelogNames returns what the newest section of the working tree's changelog has in backticks.
func changelogNames(t *testing.T) []string {
	t.Helper()
	return namesInNewestSection(string(try(os.ReadFile(filepath.Join(root, "CHANGELOG.md"))).or(t)), newest().name)
}

// namesInNewestSection returns nothing if that section is the release's own, which cannot announce a later removal.
func namesInNewestSection(changelog, release string) (names []string) {
	_, section, _ := strings.Cut(changelog, "\n## ")
	section, _, _ = strings.Cut(section, "\n## ")
	if words := strings.Fields(section); len(words) == 0 || words[0] == release {
		return nil
	}
	for _, span := range codeSpan.FindAllStringSubmatch(section, -1) {
		names = append(names, span[1])
	}
	return names
}

// covers reports whether name is whole itself, or one of its members, parameters, subcommands, flags or labels.
func covers(whole, name string) bool {
	rest, found := strings.CutPrefix(name, whole)
	return found && (rest == "" || strings.ContainsAny(rest[:1], ". ({"))
}

// A namer returns the name under which the changelog lists the subject of a line in a list of interfaces.
type namer func(line string) string

// unannounced returns the wanted lines that are missing, except those that an announced name covers. Such a name
// counts only if nothing of it is left, so a mention of `gateway` excuses no command, and no changed signature passes.
func unannounced(wanted, have, announced []string, nameOf namer) []string {
	var left []string
	for _, line := range have {
		left = append(left, nameOf(line))
	}
	removed := slices.DeleteFunc(slices.Clone(announced), func(whole string) bool {
		return slices.ContainsFunc(left, func(name string) bool { return covers(whole, name) })
	})
	return slices.DeleteFunc(missing(wanted, have), func(line string) bool {
		return slices.ContainsFunc(removed, func(whole string) bool { return covers(whole, nameOf(line)) })
	})
}

// outermostNames returns the fewest names that cover the lines.
func outermostNames(lines []string, nameOf namer) (names []string) {
	for _, line := range lines {
		names = append(names, nameOf(line))
	}
	all := distinct(names)
	return slices.DeleteFunc(slices.Clone(all), func(name string) bool {
		return slices.ContainsFunc(all, func(whole string) bool { return whole != name && covers(whole, name) })
	})
}

func wholeLine(line string) string { return line }

func firstWord(line string) string {
	word, _, _ := strings.Cut(line, " ")
	return word
}

func commandName(line string) string { return "gateway " + strings.TrimSuffix(line, "=") }

// pythonName names a parameter as in aether.Client.send(subject), and a value of a Literal as in aether.Track 'all'.
func pythonName(line string) string {
	words := strings.Fields(line)
	switch {
	case len(words) > 2 && (words[1] == "keyword" || words[1] == "argument"):
		return words[0] + "(" + words[len(words)-1] + ")"
	case len(words) > 2 && words[1] == "value":
		return strings.Replace(line, " value ", " ", 1)
	}
	return words[0]
}

// typeScriptName puts the subpath of the package before a name, as in agent/Call.write.
func typeScriptName(line string) string {
	file, name, _ := strings.Cut(line, " ")
	name = strings.TrimSuffix(strings.TrimSuffix(name, " (value)"), " (type)")
	if dir := path.Dir(file); dir != "." {
		return dir + "/" + name
	}
	return name
}

var goRemoval = regexp.MustCompile(`^- \./(?:\S+/)?(\w+\.\S+): removed$`)

// goName returns a name such as client.Client.Send if a line of apidiff reports a removal, and otherwise nothing.
func goName(line string) string {
	found := goRemoval.FindStringSubmatch(line)
	if found == nil {
		return ""
	}
	return strings.NewReplacer("(", "", "*", "", ")", "").Replace(found[1])
}

func TestOnlyTheNewestSectionAnnouncesRemovals(t *testing.T) {
	t.Parallel()
	const released = "\n## 1.0.0 (commit 1)\n\n`released`\n"
	const changelog = "# Changelog\n\n`preface`\n\n## 1.1.0\n\n### Removed\n\n- `gateway old` and `client.Old`; Plain\n" + released
	equal(t, "names", namesInNewestSection(changelog, "1.0.0"), []string{"gateway old", "client.Old"})
	equal(t, "names without a newer section", namesInNewestSection("# Changelog\n"+released, "1.0.0"), nil)
}

func TestAnAnnouncedNameExcusesOnlyItsOwnRemoval(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		nameOf                        namer
		left, announced, gone, broken []string
	}{
		"commands": {
			commandName,
			[]string{"send", "send --to="},
			[]string{"gateway", "gateway send", "gateway old", "gateway send --old", "older"},
			[]string{"old list", "old list <1>", "send --old="},
			[]string{"older", "send --oldest"},
		},
		"Python": {
			pythonName,
			[]string{"aether.Client.send", "aether.Client.send is plain"},
			[]string{"aether.Client.send", "aether.Client.send(old)", "aether.Old", "aether.Track 'old'"},
			[]string{"aether.Old.member", "aether.Old extends Exception", "aether.Client.send argument 2 old", "aether.Client.send keyword old", "aether.Track value 'old'"},
			[]string{"aether.Client.send is async", "aether.Client.send keyword other", "aether.blocking.Old"},
		},
		"TypeScript": {
			typeScriptName,
			[]string{"index.ts Receipt (type)"},
			[]string{"Receipt", "Old", "agent/Call.old"},
			[]string{"index.ts Old (type)", "index.ts Old.member", "agent/index.ts Call.old"},
			[]string{"index.ts Receipt (value)", "agent/index.ts Old (value)"},
		},
	} {
		equal(t, name, unannounced(slices.Concat(c.left, c.gone, c.broken), c.left, c.announced, c.nameOf), c.broken)
	}
	for line, want := range map[string]string{
		"- ./client.(*Client).Old: removed":                "client.Client.Old",
		"- ./client/agent.Old: removed":                    "agent.Old",
		"- ./client.Old: changed from func() to func(int)": "",
	} {
		equal(t, line, goName(line), want)
	}
}
