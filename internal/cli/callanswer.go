package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// answerPrinter prints the main output of a call. A terminal gets no control characters and a final
// newline; a pipe gets the exact text. After a reset it skips the text that it has already printed.
type answerPrinter struct {
	p        *program
	terminal bool
	// printed is the text since the last notice of void output. Its first valid bytes are valid.
	printed []byte
	valid   int
}

// add prints the next piece of the valid output.
func (a *answerPrinter) add(text string) error {
	repeated := min(len(text), len(a.printed)-a.valid)
	if string(a.printed[a.valid:a.valid+repeated]) != text[:repeated] {
		if err := a.withdraw(); err != nil {
			return err
		}
		repeated = 0
	}
	a.printed, a.valid = append(a.printed, text[repeated:]...), a.valid+len(text)
	return a.write(text[repeated:])
}

// withdraw starts again with the valid output, if other output was printed.
func (a *answerPrinter) withdraw() error {
	if a.valid == len(a.printed) {
		return nil
	}
	a.endLine()
	fmt.Fprintln(a.p.stderr, "gateway: the agent withdrew some output; the earlier output is void")
	a.printed = a.printed[:a.valid]
	return a.write(string(a.printed))
}

func (a *answerPrinter) write(text string) error {
	if a.terminal {
		text = withoutControls(text)
	}
	_, err := io.WriteString(a.p.stdout, text)
	return err
}

// endLine ends an open line. For a pipe it does so on standard error, which may go to the same place.
func (a *answerPrinter) endLine() {
	switch n := len(a.printed); {
	case n == 0 || a.printed[n-1] == '\n':
	case a.terminal:
		fmt.Fprintln(a.p.stdout)
	default:
		fmt.Fprintln(a.p.stderr)
	}
}

// printAnswer copies the main output to standard output. Without any, it prints the data on standard error, so
// that a pipe gets only text.
func printAnswer(ctx context.Context, p *program, answer *client.Answer) (failure error) {
	out := &answerPrinter{p: p, terminal: isCharDevice(p.stdout)}
	var content callResult
	defer func() {
		if out.terminal || failure != nil || len(answer.Files()) > 0 { // an error or the list of files follows
			out.endLine()
		}
		content.printData(p.stderr)
	}()
	attempt := 1 // the output of earlier attempts is void
	if task, err := answer.Task(ctx); err == nil {
		if attempt = task.Attempt; task.Status.Over() {
			var e client.AnswerEvent
			for e, err = range answer.Events(ctx) {
				content.add(e)
			}
			return cmp.Or(out.add(content.text.String()), err) // it has no withdrawn output
		}
	}
	started := hintWhileQueued(ctx, p.stderr, func(ctx context.Context) string {
		if task, err := answer.Task(ctx); err == nil {
			return task.QueueReason
		}
		return ""
	})
	defer started()
	for e, err := range answer.Events(ctx) {
		content.add(e)
		if e.Status != client.TaskQueued {
			started()
		}
		switch {
		case client.CodeOf(err) == client.CodeCallFailed, client.CodeOf(err) == client.CodeNeedsInput:
			err = cmp.Or(out.withdraw(), err)
		case err != nil, e.Attempt < attempt:
		case isStillHeld(ctx, answer, e):
			out.endLine()
			fmt.Fprintln(p.stderr, heldNotice)
		case e.Kind == client.EventReset && e.Attempt > attempt:
			out.endLine()
			out.printed, out.valid, attempt = nil, 0, e.Attempt
			fmt.Fprintf(p.stderr, "gateway: attempt %d begins; the earlier output is void\n", e.Attempt)
		case e.Kind == client.EventReset:
			out.valid = 0
		case e.Text != "":
			err = out.add(e.Text)
		}
		if err != nil {
			return err
		}
	}
	return out.withdraw()
}

const heldNotice = "gateway: the call waits for a fix of the agent, and will then continue"

// isStillHeld reports whether an event is a hold that has not ended. An attached reader also gets the earlier ones.
func isStillHeld(ctx context.Context, answer *client.Answer, e client.AnswerEvent) bool {
	if !e.Held {
		return false
	}
	task, err := answer.Task(ctx)
	return err != nil || task.Held
}

// printAnswerJSON waits for the end of the answer, and prints it also if the call did not complete.
func printAnswerJSON(ctx context.Context, p *program, answer *client.Answer) error {
	var content callResult
	var e client.AnswerEvent
	var err error
	for e, err = range answer.Events(ctx) {
		content.add(e)
		if isStillHeld(ctx, answer, e) {
			fmt.Fprintln(p.stderr, heldNotice)
		}
	}
	result := map[string]any{"task_id": answer.ID, "status": answer.Status(), "text": content.text.String()}
	content.addData(result)
	if files := answer.Files(); len(files) > 0 {
		result["files"] = describeFiles(ctx, files)
	}
	if err != nil {
		result["error"] = err.Error()
	}
	if e, ok := errors.AsType[*client.Error](err); ok && e.Code == client.CodeNeedsInput {
		result["question_id"] = answer.Question()
		addQuestion(result, e.Question)
	}
	return cmp.Or(err, writeJSON(p, result))
}

// addQuestion adds a question, which may be nil, to a JSON result.
func addQuestion(result map[string]any, q *client.Question) {
	if q == nil {
		return
	}
	result["question"], result["question_id"] = q.Text, q.ID
	if q.Token != "" {
		result["question_token"] = q.Token
	}
	if len(q.Data) > 0 {
		result["question_data"] = dataText(q.Data)
	}
	if len(q.Choices) > 0 {
		result["choices"] = q.Choices
	}
	if len(q.Approvers) > 0 {
		result["approvers"] = q.Approvers
	}
}

// dataText returns data as text, or its size if it is binary.
func dataText(data []byte) string {
	if utf8.Valid(data) {
		return string(data)
	}
	return fmt.Sprintf("(%d bytes)", len(data))
}

// cancelledError reports a cancellation. message is its reason, or the SDK's default text.
func cancelledError(message string) error {
	const cancelled = "the call was cancelled"
	if message == cancelled {
		return errors.New(cancelled)
	}
	return fmt.Errorf("%s: %s", cancelled, printable(message))
}

// askedError shows a question, and the command that replies to it.
func askedError(p *program, to *target, call string, q *client.Question) error {
	lines := []string{"the agent asks: " + printable(q.Text)}
	if len(q.Data) > 0 {
		lines = append(lines, "data: "+printable(dataText(q.Data)))
	}
	if len(q.Choices) > 0 {
		lines = append(lines, "choices: "+printable(strings.Join(q.Choices, " | ")))
	}
	who := to.who
	if len(q.Approvers) > 0 {
		lines = append(lines, "approvers: "+printable(strings.Join(q.Approvers, ", ")))
		if !slices.ContainsFunc(q.Approvers, func(user string) bool { return address.Owner(who) == "us::"+user }) {
			who = "us::APPROVER::cli"
		}
	}
	reply, values := "call --as %s --attach %s", []string{who, call}
	if q.ID != 0 {
		reply += fmt.Sprint(" --question ", q.ID)
	}
	if q.Token != "" {
		reply, values = reply+" --question-token %s", append(values, q.Token)
	}
	return fmt.Errorf("%s\nreply with %s", strings.Join(lines, "\n"), p.suggest(participantFlags, reply+" --text REPLY", values...))
}

// reply answers the question of --question, or else the one at which the attached call waits.
func (c *callCmd) reply(ctx context.Context, conn *client.Client, answer *client.Answer) error {
	var open uint64
	if c.Question == nil {
		task, err := answer.Task(ctx)
		if err != nil {
			return err
		}
		if task.Status == client.TaskWaitingInput || task.Status == "waiting_authority" {
			reader, err := conn.Attach(ctx, c.Attach) // answer must still print the call from its beginning
			if err != nil {
				return err
			}
			_, err = reader.Text(ctx)
			if e, ok := errors.AsType[*client.Error](err); ok && e.Question != nil {
				open = e.Question.ID
			}
		}
	}
	return answer.ReplyFiles(ctx, open, c.Text, c.uploads...)
}

// questionToApprove returns the open question of the attached call for an approver, or nil.
// An inbox lists a child's question only under the child, but a reply that names it may go to the parent.
// Any question of the inbox can carry that reply, and the gateway checks the approver.
func (c *callCmd) questionToApprove(ctx context.Context, conn *client.Client) (passedUp *client.Question) {
	for q, err := range conn.Questions(ctx, "") {
		switch {
		case err != nil:
		case q.CallID == c.Attach:
			return q
		case c.Question != nil:
			q.CallID, q.ID, q.Token = c.Attach, *c.Question, c.QuestionToken
			q.Text, q.MediaType, q.Data, q.Choices, q.Approvers = "", "", nil, nil, nil
			passedUp = q
		}
	}
	return passedUp
}

// approve shows a question to one of its approvers, or replies to it. An approver cannot read the call.
func (c *callCmd) approve(ctx context.Context, p *program, to *target, q *client.Question) error {
	result := map[string]any{"task_id": q.CallID}
	addQuestion(result, q)
	var err error
	if !c.hasInput() {
		err = askedError(p, to, q.CallID, q)
	} else {
		if c.Question != nil {
			q.ID, q.Token = *c.Question, c.QuestionToken
		}
		if err := q.ReplyFiles(ctx, c.Text, c.uploads...); err != nil {
			return to.explain(err)
		}
		fmt.Fprintln(p.stderr, "replied; only the caller can read the answer")
	}
	if c.Output == "json" {
		return cmp.Or(err, writeJSON(p, result))
	}
	return err
}

func isCharDevice(w io.Writer) bool {
	f, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}
