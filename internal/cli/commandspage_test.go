package cli

import (
	"flag"
	"fmt"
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
	updateCommands = "scripts/go.sh test ./internal/cli -run TestCommandsPage -update"
	flagsHeader    = "\n| flag or argument | meaning |\n| --- | --- |\n"
	// sharedFrom is the number of commands with the same flag from which the page describes it once.
	sharedFrom = 5
)

const commandsIntroduction = "# Commands\n\n" +
	"<!-- Generated from the help of the commands. Do not edit: run \"" + updateCommands + "\". -->\n\n" +
	"`gateway help COMMAND` prints the same. The exit code is 0 on success, 1 on failure and 2 for invalid usage.\n" +
	"[Operations](../operate/operations.md#the-cli) explains credentials and output.\n"

func TestCommandsPage(t *testing.T) {
	t.Parallel()
	want := commandsMarkdown(kong.Must(&commands{}, kong.Name("gateway"), kong.PostBuild(flagConventions)).Model.Leaves(true))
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

func commandsMarkdown(leaves []*kong.Node) string {
	uses := map[string]int{}
	for _, leaf := range leaves {
		for _, f := range visibleFlags(leaf) {
			uses[flagRow(f)]++
		}
	}
	var index, sections strings.Builder
	var sharedRows []string
	for _, leaf := range leaves {
		var path []string
		for n := leaf; n.Parent != nil; n = n.Parent {
			path = slices.Insert(path, 0, n.Name)
		}
		name := strings.Join(path, " ")
		fmt.Fprintf(&index, "| [`%s`](#%s) | %s |\n", name, strings.Join(path, "-"), markdownCell(leaf.Help))
		fmt.Fprintf(&sections, "\n## %s\n\n%s\n", name, leaf.Help)
		var rows, shared []string
		for _, argument := range leaf.Positional {
			rows = append(rows, fmt.Sprintf("| `%s` | %s |\n", argument.Summary(), markdownCell(argument.Help)))
		}
		for _, f := range visibleFlags(leaf) {
			if row := flagRow(f); uses[row] < sharedFrom {
				rows = append(rows, row)
			} else {
				shared = append(shared, "`--"+f.Name+"`")
				sharedRows = append(sharedRows, row)
			}
		}
		if len(rows) > 0 {
			sections.WriteString(flagsHeader + strings.Join(rows, ""))
		}
		if len(shared) > 0 {
			fmt.Fprintf(&sections, "\n[Shared flags](#shared-flags): %s.\n", strings.Join(shared, ", "))
		}
	}
	slices.Sort(sharedRows)
	return commandsIntroduction + "\n| command | purpose |\n| --- | --- |\n" + index.String() +
		"\n## Shared flags\n\nA flag with several rows has a meaning for each kind of command.\n" +
		flagsHeader + strings.Join(slices.Compact(sharedRows), "") + sections.String()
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
