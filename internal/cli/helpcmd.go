package cli

import (
	"io"

	"github.com/alecthomas/kong"
)

// overview is the program's own help. It names every command, and fits a terminal of 80 by 24.
const overview = `Usage: gateway <command> [flags]

Aether Gateway carries messages, tasks and calls between agents and users.

Everyday commands:
  new         Write a project that is ready to run.
  dev         Run a gateway for development, without any configuration.
  run         Run an agent's command on demand.
  join        Give an existing MCP, A2A or HTTP server an address.
  call        Call an agent and stream its answer.
  send        Send one message.
  console     Print a link that signs in to the web console.
  status      Show backlogs, queued tasks, dead letters and failures.

More commands:
  Work        calls, tasks, agents, triggers, schedules, pools, impl, usage
  Messages    connect, tail, topics, backlog, dead-letters, message-status
  Access      token, key, rule, grant, workspace, users, sessions, audit
  Production  init, serve, config, doctor, health, backup, restore, move,
              migrate, bench
  Other       version, help, completion

"gateway help COMMAND" explains a command, and "gateway help --all" lists all.
`

// printHelp prints the help of the selected command, or else the overview.
func printHelp(options kong.HelpOptions, parsed *kong.Context) error {
	if parsed.Selected() != nil {
		return kong.DefaultHelpPrinter(options, parsed)
	}
	_, err := io.WriteString(parsed.Stdout, overview)
	return err
}

type helpCmd struct {
	Command []string `arg:"" optional:"" help:"The command, such as tasks show."`
	All     bool     `help:"List every command and subcommand with its purpose."`
}

func (c *helpCmd) Run(parsed *kong.Context) error {
	command, err := kong.Trace(parsed.Kong, c.Command)
	if err != nil {
		return err
	}
	if command.Error != nil {
		return usagef("%v", command.Error)
	}
	if c.All {
		return kong.DefaultHelpPrinter(kong.HelpOptions{Compact: true, ValueFormatter: kong.DefaultHelpValueFormatter}, command)
	}
	return command.PrintUsage(false)
}
