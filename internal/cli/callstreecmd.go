package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type callsTreeCmd struct {
	Call *string `arg:"" optional:"" help:"The id of any call in the tree (default: the trees of the calls that match)."`
	callFilterFlags
	Limit int `default:"20" placeholder:"N" help:"Maximum number of calls that match; 0 means all."`
	outputFlag
	adminFlags
}

// maxTreeCalls bounds the calls that are shown below a root. Only plain calls can exceed it.
const maxTreeCalls = 2000

var treeColumns = []string{"CALL", "STATE", "TO", "REASON"}

// callTree is a call with its steps and its children, oldest first.
type callTree struct {
	*adminv1.Call
	steps    []*adminv1.CallStep
	children []*callTree
	// divergences are the runs that differed from the journal.
	divergences []*adminv1.CallDivergence
	unfinished  []*adminv1.UnfinishedStep
}

// Run prints trees from their roots.
func (c *callsTreeCmd) Run(p *program) error {
	f, err := c.filter(c.Call)
	if err != nil {
		return err
	}
	return c.withID(p, "call", c.Call, func(ctx context.Context, o *operator) error {
		calls, err := listCalls(ctx, o, f, c.Limit)
		if err != nil {
			return err
		}
		if c.Call != nil && len(calls) == 0 {
			return errNoCall
		}
		trees, shown := []*callTree{}, map[string]*callTree{}
		for _, call := range calls {
			if shown[call.GetCallId()] != nil {
				continue
			}
			root, err := rootOf(ctx, o, call)
			if err == nil && shown[root.GetCallId()] == nil {
				err = readTree(ctx, o, root, shown)
				trees = append(trees, shown[root.GetCallId()])
			}
			if err != nil {
				return err
			}
		}
		if c.Output == "json" {
			return writeJSON(p, treeObjects(trees))
		}
		var rows [][]string
		for _, tree := range trees {
			rows = tree.appendRows(rows, "", "")
		}
		return printRows(p, treeColumns, rows)
	})
}

// treeDrawer returns the function with which the demo draws a tree. It ignores the environment, whose
// variables may be meant for another gateway.
func (d *devMode) treeDrawer(addr string) func(context.Context, string) (string, error) {
	return func(ctx context.Context, id string) (string, error) {
		var out strings.Builder
		p := &program{stdout: &out, stderr: &out, defaultTimeout: d.p.defaultTimeout}
		o, err := (&adminFlags{Addr: addr, TokenFile: d.operator}).operate(ctx, p)
		if err != nil {
			return "", err
		}
		defer o.close()
		root, err := findCall(ctx, o, id)
		if err != nil {
			return "", err
		}
		nodes := map[string]*callTree{}
		if err := readTree(ctx, o, root, nodes); err != nil {
			return "", err
		}
		err = printRows(p, treeColumns, nodes[id].appendRows(nil, "", ""))
		return out.String(), err
	}
}

// rootOf returns the topmost ancestor of a call that retention has kept.
func rootOf(ctx context.Context, o *operator, call *adminv1.Call) (*adminv1.Call, error) {
	for call.GetParentId() != "" {
		parent, err := findCall(ctx, o, call.GetParentId())
		if errors.Is(err, errNoCall) {
			break
		}
		if err != nil {
			return nil, err
		}
		call = parent
	}
	return call, nil
}

// readTree adds a root and the calls below it to nodes, by id.
func readTree(ctx context.Context, o *operator, root *adminv1.Call, nodes map[string]*callTree) error {
	calls, err := listCalls(ctx, o, &adminv1.CallFilter{AncestorId: root.GetCallId()}, maxTreeCalls)
	if err != nil {
		return err
	}
	if len(calls) == maxTreeCalls {
		o.cut = fmt.Sprintf("the tree of %s is cut after %d calls\n", root.GetCallId(), maxTreeCalls)
	}
	calls = slices.DeleteFunc(calls, func(c *adminv1.Call) bool { return c.GetLink() == "" })
	for _, call := range append(calls, root) {
		node := &callTree{Call: call}
		nodes[call.GetCallId()] = node
		if err := node.readSteps(ctx, o); err != nil {
			return err
		}
	}
	for _, call := range slices.Backward(calls) {
		if parent := nodes[call.GetParentId()]; parent != nil {
			parent.children = append(parent.children, nodes[call.GetCallId()])
		}
	}
	return nil
}

// readSteps adds the steps and the divergences.
func (t *callTree) readSteps(ctx context.Context, o *operator) (err error) {
	stepsOf := func(page *adminv1.ListCallStepsResponse) []*adminv1.CallStep {
		t.divergences = append(t.divergences, page.GetDivergences()...)
		t.unfinished = append(t.unfinished, page.GetUnfinished()...)
		return page.GetSteps()
	}
	t.steps, err = gather(ctx, o, o.ListCallSteps, &adminv1.ListCallStepsRequest{CallId: t.GetCallId(), IncludeUnfinished: true}, everything, stepsOf)
	return err
}

func listSteps(ctx context.Context, o *operator, id string, withData bool) ([]*adminv1.CallStep, error) {
	return gather(ctx, o, o.ListCallSteps, &adminv1.ListCallStepsRequest{CallId: id, IncludeData: withData}, everything, (*adminv1.ListCallStepsResponse).GetSteps)
}

func stepState(s *adminv1.CallStep) string {
	if s.GetFailed() {
		return "failed"
	}
	return "completed"
}

// appendRows draws a tree in the order of time. branch precedes its first row, and indent the others.
func (t *callTree) appendRows(rows [][]string, branch, indent string) [][]string {
	name := t.GetCallId()
	if link := t.GetLink(); link != "" && link != "child" {
		name += " (" + link + ")"
	}
	rows = append(rows, []string{branch + name, t.GetStatus(), t.GetTarget(), callReason(t.Call)})
	for i, d := range t.divergences {
		fork := "├─ "
		if i == len(t.divergences)-1 && len(t.steps)+len(t.children)+len(t.unfinished) == 0 {
			fork = "└─ "
		}
		rows = append(rows, []string{indent + fork + "replay", "diverged", "", "the handler " + cmp.Or(d.GetDescription(), "differs from its journal")})
	}
	steps := slices.SortedStableFunc(slices.Values(t.steps), func(a, b *adminv1.CallStep) int { return cmp.Compare(a.GetAtMs(), b.GetAtMs()) })
	for children := t.children; len(steps)+len(children) > 0; {
		branch, below := indent+"├─ ", indent+"│  "
		if len(steps)+len(children)+len(t.unfinished) == 1 {
			branch, below = indent+"└─ ", indent+"   "
		}
		if len(steps) > 0 && (len(children) == 0 || steps[0].GetAtMs() <= children[0].GetCreatedAtMs()) {
			rows, steps = append(rows, []string{branch + "step " + steps[0].GetName(), stepState(steps[0]), "", ""}), steps[1:]
		} else {
			rows, children = children[0].appendRows(rows, branch, below), children[1:]
		}
	}
	for i, step := range t.unfinished {
		fork := "├─ "
		if i == len(t.unfinished)-1 {
			fork = "└─ "
		}
		rows = append(rows, []string{indent + fork + "step " + step.GetName(), "unfinished", "", unfinishedReason(step)})
	}
	return rows
}

func unfinishedReason(step *adminv1.UnfinishedStep) string {
	switch {
	case step.GetFailedTries() > 0:
		return fmt.Sprintf("try %d has failed, and the next is due at %s; the agent's log has the error", step.GetFailedTries(), clock(step.GetDueAtMs()))
	case step.GetDueAtMs() > 0:
		return "it has asked for another try at " + clock(step.GetDueAtMs())
	}
	return "it has not returned"
}

func treeObjects(trees []*callTree) []map[string]any {
	objects := []map[string]any{}
	for _, t := range trees {
		steps := []map[string]any{}
		for _, s := range t.steps {
			steps = append(steps, map[string]any{"name": s.GetName(), "failed": s.GetFailed()})
		}
		o := object(t.Call)
		o["steps"], o["children"] = steps, treeObjects(t.children)
		divergences := []map[string]any{}
		for _, d := range t.divergences {
			divergences = append(divergences, object(d))
		}
		unfinished := []map[string]any{}
		for _, step := range t.unfinished {
			unfinished = append(unfinished, object(step))
		}
		o["divergences"], o["unfinished"] = divergences, unfinished
		objects = append(objects, o)
	}
	return objects
}

type callsStepsCmd struct {
	Call string `arg:"" help:"The id of the call."`
	outputFlag
	adminFlags
}

// maxStepText is the number of characters of a result that the table shows.
const maxStepText = 200

// Run prints steps. Only the JSON output has their whole results.
func (c *callsStepsCmd) Run(p *program) error {
	return c.withID(p, "call", &c.Call, func(ctx context.Context, o *operator) error {
		steps, err := listSteps(ctx, o, c.Call, true)
		if err != nil {
			return err
		}
		return table(p, c.Output, steps, []string{"STEP", "STATE", "ATTEMPT", "RESULT"}, func(s *adminv1.CallStep) []string {
			result := fmt.Sprintf("%.*s", maxStepText, s.GetData())
			if !utf8.Valid(s.GetData()) || strings.HasSuffix(s.GetMediaType(), "octet-stream") {
				result = fmt.Sprintf("(%d bytes)", len(s.GetData()))
			} else if len(result) < len(s.GetData()) {
				result += "..."
			}
			return []string{s.GetName(), stepState(s), strconv.Itoa(int(s.GetAttempt())), result}
		})
	})
}
