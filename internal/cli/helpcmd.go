package cli

import "github.com/alecthomas/kong"

type helpCmd struct {
	Command []string `arg:"" optional:"" help:"The command, such as tasks show."`
}

func (c *helpCmd) Run(parsed *kong.Context) error {
	command, err := kong.Trace(parsed.Kong, c.Command)
	if err != nil {
		return err
	}
	if command.Error != nil {
		return usagef("%v", command.Error)
	}
	return command.PrintUsage(false)
}
