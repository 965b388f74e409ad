//go:build integration

package cli

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"
	"github.com/google/go-cmp/cmp"
)

var updatePage = flag.Bool("update", false, "write the page of commands instead of comparing it")

const (
	commandsPage   = "../../docs/reference/commands.md"
	updateCommands = "scripts/go.sh test -tags integration ./internal/cli -run TestCommandsPage -update"
	flagsHeader    = "\n| flag or argument | meaning |\n| --- | --- |\n"
	// sharedFrom is the number of commands with the same flag from which the page describes it once.
	sharedFrom = 5
	// namedUpTo is the largest number of commands that the row of a shared flag names.
	namedUpTo = 10
)

const commandsIntroduction = "# Commands\n\n" +
	"<!-- Generated from the help of the commands. Do not edit: run \"" + updateCommands + "\". -->\n\n" +
	"`gateway help COMMAND` prints the same. The exit code is 0 on success, 1 on failure and 2 for invalid usage.\n" +
	"[Operations](../operate/operations.md#the-cli) explains credentials and output.\n"

func TestCommandsPage(t *testing.T) {
	t.Parallel()
	want := commandsMarkdown(kong.Must(&commands{}, kong.Name("gateway"), kong.PostBuild(flagConventions)).Model.Node)
	if *updatePage {
		if err := os.WriteFile(commandsPage, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(commandsPage)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, string(got)); diff != "" {
		t.Errorf("%s is out of date; run: %s\n%s", commandsPage, updateCommands, diff)
	}
}

func commandsMarkdown(program *kong.Node) string {
	takers := map[string][]string{} // the commands that have a flag, by its row
	for _, leaf := range program.Leaves(true) {
		for _, f := range visibleFlags(leaf) {
			takers[flagRow(f)] = append(takers[flagRow(f)], "`"+commandName(leaf)+"`")
		}
	}
	var sections strings.Builder
	for _, leaf := range program.Leaves(true) {
		fmt.Fprintf(&sections, "\n## %s\n\n%s\n", commandName(leaf), leaf.Help)
		var rows []string
		for _, argument := range leaf.Positional {
			rows = append(rows, fmt.Sprintf("| `%s` | %s |\n", argument.Summary(), markdownCell(argument.Help)))
		}
		for _, f := range visibleFlags(leaf) {
			if row := flagRow(f); len(takers[row]) < sharedFrom {
				rows = append(rows, row)
			}
		}
		if len(rows) > 0 {
			sections.WriteString(flagsHeader + strings.Join(rows, ""))
		}
	}
	return commandsIntroduction + commandsIndex(program) + sharedFlagsSection(takers) + sections.String()
}

// commandsIndex has a row for each command of the program's own help, with links to its subcommands.
func commandsIndex(program *kong.Node) string {
	var index strings.Builder
	index.WriteString("\n| command | purpose |\n| --- | --- |\n")
	for _, command := range program.Children {
		if command.Hidden {
			continue
		}
		var links []string
		for _, leaf := range command.Leaves(true) {
			links = append(links, commandLink(leaf))
		}
		cell := commandLink(command)
		if len(links) > 0 {
			cell = "`" + command.Name + "` " + strings.Join(links, ", ")
		}
		fmt.Fprintf(&index, "| %s | %s |\n", cell, markdownCell(command.Help))
	}
	return index.String()
}

func sharedFlagsSection(takers map[string][]string) string {
	var section strings.Builder
	section.WriteString("\n## Shared flags\n\nThe sections below omit these flags, and `gateway help COMMAND` lists those of one command.\n" +
		"\n| flag | meaning | commands |\n| --- | --- | --- |\n")
	for _, row := range slices.Sorted(maps.Keys(takers)) {
		if len(takers[row]) < sharedFrom {
			continue
		}
		cell := "most"
		if len(takers[row]) <= namedUpTo {
			cell = strings.Join(takers[row], ", ")
		}
		fmt.Fprintf(&section, "%s %s |\n", strings.TrimSuffix(row, "\n"), cell)
	}
	return section.String()
}

func commandName(command *kong.Node) string {
	var path []string
	for n := command; n.Parent != nil; n = n.Parent {
		path = slices.Insert(path, 0, n.Name)
	}
	return strings.Join(path, " ")
}

func commandLink(command *kong.Node) string {
	return fmt.Sprintf("[`%s`](#%s)", command.Name, strings.ReplaceAll(commandName(command), " ", "-"))
}

// visibleFlags returns the flags of a command and its parents, without --help.
func visibleFlags(command *kong.Node) []*kong.Flag {
	return slices.DeleteFunc(slices.Concat(command.AllFlags(true)...), func(f *kong.Flag) bool { return f.Name == "help" })
}

func flagRow(f *kong.Flag) string {
	return fmt.Sprintf("| `%s` | %s |\n", markdownCell(f.String()), markdownCell(f.Help))
}

func markdownCell(text string) string {
	return strings.NewReplacer("|", `\|`, "*", `\*`, "\n", " ").Replace(text)
}
