package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"reflect"
	"strings"
	"time"

	"github.com/alecthomas/kong"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
)

// The exit codes.
const (
	exitOK     = 0
	exitFailed = 1
	exitUsage  = 2
)

// program holds a process's inputs and outputs, so that tests can replace them.
type program struct {
	stdin          io.Reader
	stdout, stderr io.Writer
	environ        []string
	signals        <-chan os.Signal
	// path is how the program was called, for hints.
	path string
	// given has the flags that [program.suggest] may repeat.
	given map[string]string
	// timesGiven counts each flag of the command line by its name.
	timesGiven map[string]int
	// config is what [configFlag] has loaded. Without a file, all its settings are empty.
	config config.Config
	// defaultTimeout replaces reachTimeout in tests.
	defaultTimeout time.Duration
}

// name returns the command by which the user calls the program.
func (p *program) name() string {
	if strings.ContainsRune(p.path, os.PathSeparator) {
		return p.path
	}
	return "gateway"
}

// commands is the command line.
type commands struct {
	New     newCmd     `cmd:"" help:"Write a project that is ready to run, with its tests."`
	Dev     devCmd     `cmd:"" help:"Run a standalone gateway that keeps all data in one directory and needs no configuration."`
	Init    initCmd    `cmd:"" help:"Write the configuration and the signing key for production on one server."`
	Serve   serveCmd   `cmd:"" help:"Run a production gateway: on a data directory, with PostgreSQL, or on PostgreSQL and RabbitMQ."`
	Move    moveCmd    `cmd:"" help:"Move the data of a stopped gateway from its directory to PostgreSQL, or on to RabbitMQ."`
	Migrate migrateCmd `cmd:"" help:"Apply or roll back database migrations."`
	Backup  backupCmd  `cmd:"" help:"Save a data directory in one file, also while its gateway runs."`
	Restore restoreCmd `cmd:"" help:"Create a data directory from a backup."`
	Token   tokenCmd   `cmd:"" help:"Create, inspect and revoke tokens."`
	Config  configCmd  `cmd:"" help:"Validate or print a configuration without starting a gateway."`
	Doctor  doctorCmd  `cmd:"" help:"Check a deployment's servers, proxies and settings, and say what to change. Exits 0 without problems."`
	Health  healthCmd  `cmd:"" help:"Check whether a local gateway is ready. Exits 0 if it is."`
	Send    sendCmd    `cmd:"" help:"Send one message."`
	Call    callCmd    `cmd:"" help:"Call an agent and stream its answer. Exits 0 only if the call completes."`
	Connect connectCmd `cmd:"" help:"Connect as a principal, then print and acknowledge each message that arrives."`
	Launch  runCmd     `cmd:"" name:"run" help:"Run an agent's command on demand, with replicas that follow its queue."`
	Join    joinCmd    `cmd:"" help:"Give an existing server an address, and optionally start it on demand."`

	Console   consoleCmd       `cmd:"" help:"Print a single-use link that signs in to the web console as the operator, valid for five minutes."`
	Status    statusCmd        `cmd:"" help:"Show the totals of backlogs, queued tasks and dead letters, the work that fails, and the largest backlogs."`
	Sessions  sessionsCmd      `cmd:"" help:"List and disconnect sessions."`
	Tail      tailCmd          `cmd:"" help:"Watch the messages sent to an address, without consuming them."`
	Message   messageStatusCmd `cmd:"" name:"message-status" help:"Show the status of a message: stored, delivered, acked, dropped (nacked without requeue), expired, refused, given up (dead-lettered) or skipped."`
	Topics    topicsCmd        `cmd:"" help:"List addresses with their message rate and backlog."`
	Backlog   backlogCmd       `cmd:"" help:"Rank the backlogs of pending messages, or inspect, skip or replay one."`
	Dead      deadCmd          `cmd:"" name:"dead-letters" help:"List, replay or purge dead letters."`
	Triggers  triggersCmd      `cmd:"" help:"List the triggers, which make calls of events, and replay missed events."`
	Schedules schedulesCmd     `cmd:"" help:"List the schedules of all callers, or delete one."`
	Pools     poolsCmd         `cmd:"" help:"List worker pools with their backlog, or delete a pool."`
	Workspace workspaceCmd     `cmd:"" help:"Manage workspaces and their members."`
	Key       keyCmd           `cmd:"" help:"Create, list and revoke API keys."`
	Rule      ruleCmd          `cmd:"" help:"Manage the access rules that refine the default permissions."`
	Calls     callsCmd         `cmd:"" help:"List calls, show their trees, and cancel them."`
	Tasks     tasksCmd         `cmd:"" help:"Create, inspect, retry and cancel tasks."`
	Grant     grantCmd         `cmd:"" help:"Manage authority grants, which let one principal act on behalf of another."`
	Agents    agentsCmd        `cmd:"" help:"List the agents that can be called by A2A or MCP, or remove a card."`
	Impl      implCmd          `cmd:"" help:"Manage the implementations that are launched on demand."`
	Users     usersCmd         `cmd:"" help:"Export or erase the data of a user."`
	Usage     usageCmd         `cmd:"" help:"Show calls, stored bytes and reported tokens by workspace, user or agent."`
	Audit     auditCmd         `cmd:"" help:"Read the audit log: connections, denials and operator actions."`

	Bench benchCmd `cmd:"" help:"Measure the throughput and latency of a running gateway."`

	Version    versionCmd    `cmd:"" help:"Print the version. Alias: --version."`
	Help       helpCmd       `cmd:"" help:"Print the help of a command."`
	Completion completionCmd `cmd:"" help:"Print the completion script for bash, zsh or fish."`
}

// grammar returns the commands that kong needs to parse args. Reading all of them takes half of the
// program's start, so it returns only the one that args name. Help and completion need all.
func grammar(args []string) any {
	if len(args) > 0 && args[0] != "help" {
		for _, field := range reflect.VisibleFields(reflect.TypeFor[commands]()) {
			if args[0] == cmp.Or(field.Tag.Get("name"), strings.ToLower(field.Name)) {
				return reflect.New(reflect.StructOf([]reflect.StructField{{Name: field.Name, Type: field.Type, Tag: field.Tag}})).Interface()
			}
		}
	}
	return &commands{}
}

// usageError reports an invalid command line; the exit code is 2.
type usageError struct{ text string }

func (e usageError) Error() string { return e.text }

func usagef(format string, args ...any) error { return usageError{fmt.Sprintf(format, args...)} }

// exited carries kong's exit request, for --help, out of its parser.
type exited struct{ code int }

// run is the whole program; it returns the exit code.
func run(args []string, p *program) (code int) {
	defer func() {
		if r := recover(); r != nil {
			e, ok := r.(exited)
			if !ok {
				panic(r)
			}
			code = e.code
		}
	}()
	parser, err := kong.New(grammar(args), append(numberMappers(),
		kong.Name("gateway"),
		kong.Description("Aether Gateway: durable, authorised messaging between agents, tasks, users and services over gRPC."),
		kong.Writers(p.stdout, p.stderr),
		kong.Exit(func(code int) { panic(exited{code}) }),
		kong.ConfigureHelp(kong.HelpOptions{Compact: true}),
		kong.Help(printHelp),
		kong.PostBuild(flagConventions),
		kong.PostBuild(keywordsInAnyCase),
	)...)
	if err != nil {
		panic("gateway: command table: " + err.Error())
	}
	switch {
	case len(args) == 0:
		args = []string{"--help"}
	case args[0] == "--version":
		args = append([]string{"version"}, args[1:]...)
	case args[0] == completeCommand:
		fmt.Fprint(p.stdout, strings.Join(append(candidates(parser.Model.Node, args[1:]), ""), "\n"))
		return exitOK
	}
	parsed, err := parser.Parse(args)
	if err != nil {
		usage := usageError{err.Error()}
		errors.As(err, &usage) // a mapper's own text, without the parser's prefix
		return p.fail(usage, commandOf(err))
	}
	if command, ok := parsed.Selected().Target.Addr().Interface().(configurable); ok {
		if err := command.loadConfig(p); err != nil {
			return p.fail(err, parsed.Selected())
		}
	}
	p.given, p.timesGiven = givenFlags(parsed), countFlags(parsed)
	parsed.BindTo(context.Background(), (*context.Context)(nil))
	if err := parsed.Run(p); err != nil {
		return p.fail(err, parsed.Selected())
	}
	return exitOK
}

func countFlags(parsed *kong.Context) map[string]int {
	counts := map[string]int{}
	for _, element := range parsed.Path {
		if element.Flag != nil {
			counts[element.Flag.Name]++
		}
	}
	return counts
}

// flagConventions gives every --output flag the short form -o and both names of the format for
// people. It also states each default that a placeholder would hide.
func flagConventions(k *kong.Kong) error {
	return kong.Visit(k.Model, func(node kong.Visitable, next kong.Next) error {
		flag, ok := node.(*kong.Flag)
		switch {
		case !ok:
		case flag.Name == "output":
			flag.Short, flag.Mapper = 'o', outputFormat(flag.Default)
		case flag.Default != "" && flag.PlaceHolder != "" && !strings.Contains(flag.Help, "default"):
			flag.Help = strings.TrimSuffix(flag.Help, ".") + " (default: " + flag.Default + ")."
		}
		return next(nil)
	})
}

// outputFormat reads both text and table as the command's own name for that format.
func outputFormat(own string) kong.MapperFunc {
	return func(ctx *kong.DecodeContext, target reflect.Value) error {
		var format string
		err := ctx.Scan.PopValueInto("format", &format)
		if format == "text" || format == "table" {
			format = own
		}
		target.SetString(format)
		return err
	}
}

// commandOf returns the command whose arguments failed to parse, or nil.
func commandOf(err error) *kong.Node {
	var parse *kong.ParseError
	if !errors.As(err, &parse) || parse.Context == nil {
		return nil
	}
	var node *kong.Node
	for _, step := range parse.Context.Path {
		if step.Command != nil {
			node = step.Command
		}
	}
	return node
}

// fail prints an error and returns its exit code. command may be nil.
func (p *program) fail(err error, command *kong.Node) int {
	var (
		usage    usageError
		problems config.Problems
		silent   silentError
	)
	switch {
	case errors.As(err, &silent):
	case errors.As(err, &usage):
		help := p.name()
		if command != nil {
			help = strings.TrimSpace(help + " " + command.Path())
		}
		fmt.Fprintf(p.stderr, "gateway: %s\nTry `%s --help`.\n", lines(usage.text), help)
		return exitUsage
	case errors.As(err, &problems):
		fmt.Fprintf(p.stderr, "gateway: invalid configuration:\n")
		for _, problem := range problems {
			fmt.Fprintf(p.stderr, "  %s\n", lines(problem.String()))
		}
	default:
		fmt.Fprintf(p.stderr, "gateway: %s\n", lines(err.Error()))
	}
	return exitFailed
}

// silentError fails a command that has already printed the reason.
type silentError struct{}

func (silentError) Error() string { return "failed" }

// getenv returns an environment variable as package config reads it, or "".
func (p *program) getenv(name string) string {
	env := input.Env(p.environ)
	value, _ := env.Expand(env.Get(name)) // an unset reference stays as written
	return value
}

// file returns the path that a flag names, or else the variable, or "".
func (p *program) file(flag, variable string) string {
	env := input.Env(p.environ)
	if flag == "" && variable != "" && env.Get(variable) != "" {
		flag = env.Raw(variable)
	}
	return env.Path(flag)
}

// first returns the first text that is not empty.
func first(texts ...string) string {
	for _, t := range texts {
		if t != "" {
			return t
		}
	}
	return ""
}
