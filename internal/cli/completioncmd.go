package cli

import (
	"io"
	"slices"
	"strings"

	"github.com/alecthomas/kong"
)

// completeCommand is the hidden command that the completion scripts call. Its arguments are the words
// after the program's name, up to the cursor. It prints one candidate per line.
const completeCommand = "__complete"

type completionCmd struct {
	Shell string `arg:"" enum:"bash,zsh,fish" help:"bash, zsh or fish."`
}

// Help says how to install a script.
func (*completionCmd) Help() string {
	return "Add one line to your shell's startup file:\n\n" +
		"\tbash: eval \"$(gateway completion bash)\"\n" +
		"\tzsh:  eval \"$(gateway completion zsh)\"    (after compinit)\n" +
		"\tfish: gateway completion fish | source"
}

// completionScripts fall back to file names where the program has no candidate.
var completionScripts = map[string]string{
	"bash": `_gateway() {
	local IFS=$'\n'
	COMPREPLY=($("${1/#\~/$HOME}" __complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
}
complete -o default -F _gateway gateway
`,
	"zsh": `#compdef gateway
_gateway() {
	local -a found
	found=(${(f)"$(${~words[1]} __complete "${(@)words[2,CURRENT]}" 2>/dev/null)"})
	if (( $#found )); then compadd -a found; else _files; fi
}
if [[ $funcstack[1] == _gateway ]]; then _gateway; else compdef _gateway gateway; fi
`,
	"fish": `function __gateway_complete
	set -l words (commandline -opc)
	set -l last (commandline -ct)
	set -l found ($words[1] __complete $words[2..] "$last" 2>/dev/null)
	if set -q found[1]
		printf '%s\n' $found
	else
		__fish_complete_path "$last"
	end
end
complete -c gateway -f -a '(__gateway_complete)'
`,
}

func (c *completionCmd) Run(p *program) error {
	_, err := io.WriteString(p.stdout, completionScripts[c.Shell])
	return err
}

// candidates returns the commands, flags or values that complete the last word, which may be empty.
func candidates(root *kong.Node, words []string) []string {
	if len(words) == 0 {
		return nil
	}
	last := words[len(words)-1]
	node := root
	var pending *kong.Flag // its value is the next word
	for i, word := range words[:len(words)-1] {
		switch {
		case word == "=" || i == 0 && word == "help": // bash splits --flag=value into three words
		case pending != nil:
			pending = nil
		case strings.HasPrefix(word, "-"):
			pending = valueFlag(node, word)
		default:
			if at := slices.IndexFunc(node.Children, func(n *kong.Node) bool { return n.Name == word }); at >= 0 {
				node = node.Children[at]
			}
		}
	}
	var all []string
	switch name, _, assigned := strings.Cut(last, "="); {
	case pending != nil:
		all, last = pending.EnumSlice(), strings.TrimPrefix(last, "=")
	case assigned:
		if flag := valueFlag(node, name); flag != nil {
			for _, value := range flag.EnumSlice() {
				all = append(all, name+"="+value)
			}
		}
	case strings.HasPrefix(last, "-"):
		for _, flag := range slices.Concat(node.AllFlags(true)...) {
			all = append(all, "--"+flag.Name)
		}
	default:
		all = operands(node)
	}
	return slices.DeleteFunc(all, func(word string) bool { return word == "" || !strings.HasPrefix(word, last) })
}

// operands returns a command's subcommands, and the values that its arguments enumerate.
func operands(node *kong.Node) (all []string) {
	for _, child := range node.Children {
		if !child.Hidden {
			all = append(all, child.Name)
		}
	}
	for _, argument := range node.Positional {
		all = append(all, argument.EnumSlice()...)
	}
	return all
}

// valueFlag returns the flag that word names if that flag takes a value, else nil.
func valueFlag(node *kong.Node, word string) *kong.Flag {
	for _, flag := range slices.Concat(node.AllFlags(false)...) {
		if !flag.IsBool() && (word == "--"+flag.Name || word == "-"+string(flag.Short)) {
			return flag
		}
	}
	return nil
}
