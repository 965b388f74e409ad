package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

type callCmd struct {
	To            string   `placeholder:"ADDRESS" help:"The agent (ag), unique task (tu) or pool (tb) to call. A name such as refund is short for tb::WORKSPACE::refund."`
	Attach        string   `placeholder:"TASK" help:"Print the answer of an earlier call instead. With --text or --stdin, first reply to its question."`
	Question      *uint64  `placeholder:"ID" help:"The id of the question that the reply answers. The reply fails if that question is closed (default: the open question)."`
	QuestionToken string   `placeholder:"TOKEN" help:"The token of that question. Unlike the id, it names no other question after the database has lost commits."`
	Text          string   `help:"The request, as text."`
	Stdin         bool     `help:"Read the request from standard input."`
	File          []string `placeholder:"PATH" sep:"none" help:"Attach a file to the request or reply; repeatable."`
	SaveFiles     string   `placeholder:"DIR" help:"Save the files of the answer in this directory, as N-NAME (default: print their download links)."`
	Conversation  string   `placeholder:"ID" help:"Add the call to this conversation, whose history the agent can read."`
	Once          string   `placeholder:"KEY" help:"An idempotency key: a repeated command prints the first call's answer."`
	Attempts      int      `placeholder:"N" help:"The maximum number of attempts (default: that of the agent, usually 1)."`
	Deadline      string   `placeholder:"D" help:"Fail the call after this time, such as 90s or 2h, whether it is queued, running or waiting."`
	WhenBusy      string   `default:"" enum:",queue,exclusive,interrupt,reject,parallel" placeholder:"WHAT" help:"What happens while an earlier call of the conversation is queued or running: queue, exclusive, interrupt, reject or parallel (default: the agent decides)."`
	Output        string   `default:"text" enum:"text,json" help:"Output format: text (the answer as it arrives), or json (one object at the end, with the answer's text and data). If an answer has only data, the format text prints it on standard error."`
	clientFlags

	uploads []*client.File
}

func (c *callCmd) check() error {
	switch given := c.hasInput(); {
	case (c.To == "") == (c.Attach == ""):
		return usagef("specify exactly one of --to ADDRESS and --attach TASK")
	case c.Text != "" && c.Stdin, c.To != "" && !given:
		return usagef("specify exactly one of --text TEXT and --stdin")
	case c.Attach != "" && (c.Conversation != "" || c.Once != "" || c.Attempts != 0):
		return usagef("--conversation, --once and --attempts require --to")
	case c.Attach != "" && c.Deadline != "":
		return usagef("--deadline requires --to")
	case c.WhenBusy != "" && c.Conversation == "":
		return usagef("--when-busy requires --conversation")
	case c.Question != nil && (c.Attach == "" || !given):
		return usagef("--question requires --attach, and --text or --stdin")
	case c.Question != nil && *c.Question == 0:
		return usagef("--question: 0 is not the id of a question")
	case c.QuestionToken != "" && c.Question == nil:
		return usagef("--question-token requires --question")
	case c.Attempts < 0 || c.Attempts > 100:
		return usagef("--attempts must be 1 to 100")
	}
	_, err := address.Parse(c.To)
	if c.hasShortTarget() {
		err = address.ValidSegment(c.To)
	}
	if c.To != "" && err != nil {
		return usagef("--to: %v", err)
	}
	return nil
}

// Run streams an answer to standard output. It fails unless the call completes.
func (c *callCmd) Run(p *program) error {
	if err := c.check(); err != nil {
		return err
	}
	timeout, err := c.timeoutOr(0)
	if err != nil {
		return err
	}
	options, err := c.options()
	if err != nil {
		return err
	}
	if c.Stdin {
		text, err := io.ReadAll(io.LimitReader(p.stdin, file.DefaultMaxSize+1))
		if err != nil {
			return err
		}
		if len(text) > file.DefaultMaxSize {
			return fmt.Errorf("standard input has more than %d bytes; use --file", file.DefaultMaxSize)
		}
		if text, err = input.Decode(text); err != nil {
			return usagef("standard input: %v, or attach it with --file", err)
		}
		c.Text = string(text)
	}
	if err := c.findWorkspace(p); err != nil {
		return err
	}
	if c.hasShortTarget() {
		workspace, err := c.onlyWorkspace(p)
		if err != nil {
			return err
		}
		c.To = "tb::" + workspace + "::" + c.To
	}
	ctx, cancel := p.untilSignal()
	defer cancel()
	if c.Timeout != "" {
		var cancelTimeout context.CancelFunc
		ctx, cancelTimeout = context.WithTimeout(ctx, timeout)
		defer cancelTimeout()
	}
	conn, to, err := c.connect(ctx, p, c.To, client.Options{ExplicitAcks: true, Handler: leaveUnacked, MaxUnacked: 1})
	if err != nil {
		return err
	}
	defer func() {
		closing, cancelClosing := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Second)
		defer cancelClosing()
		_ = conn.Close(closing)
	}()
	defer c.discardFiles(ctx)
	if err := c.uploadFiles(ctx, conn); err != nil {
		return to.explain(err)
	}
	answer, err := c.begin(ctx, conn, options, isCharDevice(p.stdout))
	if c.Attach != "" && client.CodeOf(err) == client.CodeNotFound {
		if q := c.questionToApprove(ctx, conn); q != nil {
			return c.approve(ctx, p, to, q)
		}
	}
	if client.CodeOf(err) == client.CodeStaleQuestion {
		return fmt.Errorf("%w\n%s prints the open question", err, p.suggest(participantFlags, "call --as %s --attach %s", to.who, c.Attach))
	}
	if err != nil {
		return to.explain(err)
	}
	fmt.Fprintln(p.stderr, printable(answer.ID))
	if c.Output == "json" {
		err = printAnswerJSON(ctx, p, answer)
	} else {
		err = printAnswer(ctx, p, answer)
	}
	if ctx.Err() == nil {
		err = cmp.Or(err, c.showFiles(ctx, p, answer.Files()))
	}
	e, _ := errors.AsType[*client.Error](err)
	switch client.CodeOf(err) {
	case "":
		return err
	case client.CodeCallFailed:
		return fmt.Errorf("the call failed: %s", printable(e.Message))
	case client.CodeCallCancelled:
		return cancelledError(e.Message)
	case client.CodeNeedsInput:
		return askedError(p, to, answer.ID, cmp.Or(e.Question, &client.Question{Text: e.Message})) // a pause has no question
	}
	if ctx.Err() != nil {
		return fmt.Errorf("stopped reading; the call continues, and %s prints its answer", p.suggest(participantFlags, "call --as %s --attach %s", to.who, answer.ID))
	}
	return to.explain(err)
}

func (c *callCmd) hasShortTarget() bool { return c.To != "" && !strings.Contains(c.To, ":") }

func (c *callCmd) asOperator() *adminFlags {
	return &adminFlags{Addr: c.Addr, DataDir: c.DataDir, Timeout: c.Timeout, tlsFlags: c.tlsFlags, signer: &c.clientFlags}
}

// onlyWorkspace returns the one workspace of the flags, or else of the token, or else the one
// in which the agent has a worker, a launcher or calls.
func (c *callCmd) onlyWorkspace(p *program) (string, error) {
	token, _, err := p.givenToken(c.Token, c.TokenFile)
	if err != nil {
		return "", err
	}
	names := c.Workspace
	if as, err := address.Parse(c.As); err == nil && len(names) == 0 && as.Workspace() != "" {
		names = []string{as.Workspace()}
	}
	if in, err := auth.Inspect(noContext, token, nil); err == nil && len(names) == 0 {
		names = in.Claims.Workspaces
	}
	if len(names) == 0 && token == "" {
		err = c.asOperator().with(p, func(ctx context.Context, o *operator) error {
			agents, err := gather(ctx, o, o.ListReplicas, &adminv1.ListReplicasRequest{}, everything, (*adminv1.ListReplicasResponse).GetImplementations)
			for _, agent := range agents {
				if agent.GetImplementation() == c.To && agent.GetWorkspace() != "" {
					names = append(names, agent.GetWorkspace())
				}
			}
			return err
		})
	}
	if len(names) != 1 || names[0] == auth.AllWorkspaces {
		unclear := fmt.Errorf("--to %s: specify its workspace with --workspace W, or write tb::W::%[1]s", c.To)
		return "", usagef("%v", errors.Join(unclear, err))
	}
	return names[0], nil
}

// findWorkspace looks up the workspace of the attached call for a user whose token
// the command signs itself. The same key signs an operator's token for the lookup.
func (c *callCmd) findWorkspace(p *program) error {
	if c.Attach == "" || !strings.HasPrefix(c.As, "us::") || len(c.Workspace) > 0 || first(c.Token, c.TokenFile, p.getenv("AETHER_TOKEN")) != "" {
		return nil
	}
	return c.asOperator().with(p, func(ctx context.Context, o *operator) error {
		r, err := once(ctx, o, o.GetTask, &adminv1.GetTaskRequest{TaskId: c.Attach})
		c.Workspace = []string{r.GetTask().GetWorkspace()}
		return err
	})
}

// begin makes the call, or attaches to it. Only a terminal gets live output, because a pipe's reader
// cannot tell that text was withdrawn.
func (c *callCmd) begin(ctx context.Context, conn *client.Client, options []client.CallOption, terminal bool) (*client.Answer, error) {
	var reading []client.AttachOption
	if terminal {
		options, reading = append(options, client.WithLiveOutput()), append(reading, client.AttachLive())
	}
	if c.Question != nil {
		reading = append(reading, client.AtQuestion(*c.Question, c.QuestionToken))
	}
	if c.Attach != "" {
		answer, err := conn.Attach(ctx, c.Attach, reading...)
		if err == nil && c.hasInput() {
			err = c.reply(ctx, conn, answer)
		}
		return answer, err
	}
	return conn.Call(ctx, c.To, c.Text, append(options, client.WithFiles(c.uploads...))...)
}

// options returns the options of a new call.
func (c *callCmd) options() ([]client.CallOption, error) {
	options := []client.CallOption{client.InConversation(c.Conversation), client.WithCallKey(c.Once)}
	if c.Attempts > 0 {
		options = append(options, client.WithCallAttempts(c.Attempts))
	}
	if c.WhenBusy != "" {
		options = append(options, client.WithWhenBusy(client.WhenBusy(c.WhenBusy)))
	}
	if c.Deadline != "" {
		d, err := positiveDuration("--deadline", c.Deadline)
		if err != nil {
			return nil, err
		}
		options = append(options, client.WithCallDeadline(d))
	}
	return options, nil
}
