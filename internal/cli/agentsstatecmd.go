package cli

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf16"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/base/input"
)

// maxStateFile allows for the indentation of the largest state.
const maxStateFile = 64 << 20

type agentsStateCmd struct {
	Address    string  `arg:"" help:"The agent's ag or tu address."`
	Replace    string  `placeholder:"FILE" help:"Replace the state with the JSON value in this file, or with - in standard input. The timers and unsent messages stay, and the agent reconnects."`
	IfRevision *uint64 `placeholder:"N" help:"Replace it only if it still has this revision, so that no later change of the agent is lost."`
	outputFlag
	adminFlags
}

func (c *agentsStateCmd) Run(p *program) error {
	if c.Replace != "" {
		return c.replace(p)
	}
	if c.IfRevision != nil {
		return usagef("--if-revision needs --replace")
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		r, err := once(ctx, o, o.GetAgentState, &adminv1.GetAgentStateRequest{Address: c.Address})
		if err != nil {
			return err
		}
		return printAgentState(p, c.Output, r.GetState())
	})
}

func (c *agentsStateCmd) replace(p *program) error {
	state, err := readState(p, c.Replace)
	if err != nil {
		return err
	}
	if isPrintedState(state) {
		return usagef("%s is the whole output of this command; pass only the value of its member \"state\"; nothing was changed", c.Replace)
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		r, err := once(ctx, o, o.ReplaceAgentState, &adminv1.ReplaceAgentStateRequest{Address: c.Address, Json: state, IfRevision: c.IfRevision})
		if err != nil {
			return err
		}
		if r.GetWarning() != "" {
			fmt.Fprintf(p.stderr, "gateway: warning: %s\n", printable(r.GetWarning()))
		}
		return printAgentState(p, c.Output, r.GetState())
	})
}

// isPrintedState reports whether a JSON value has the members that [printAgentState] writes. An agent would decode it
// as its zero state, without an error.
func isPrintedState(value string) bool {
	var members map[string]json.RawMessage
	if json.Unmarshal([]byte(value), &members) != nil {
		return false
	}
	return members["address"] != nil && members["revision"] != nil && members["changed_at_ms"] != nil && members["state"] != nil
}

// readState returns a file's JSON without its indentation.
func readState(p *program, path string) (string, error) {
	var content []byte
	var err error
	if path == "-" {
		path = "standard input"
		if content, err = input.ReadAll(p.stdin, maxStateFile); err != nil {
			err = fmt.Errorf("%s: %w", path, err)
		}
	} else {
		content, err = input.ReadFile(p.file(path, ""), maxStateFile)
	}
	if err != nil {
		return "", err
	}
	if content, err = input.Decode(content); err != nil {
		return "", usagef("%s: %v; nothing was changed", path, err)
	}
	var compact bytes.Buffer
	if err := json.Compact(&compact, content); err != nil {
		return "", usagef("%s is not one JSON value: %v; nothing was changed", path, err)
	}
	return compact.String(), nil
}

// overdueAfter leaves an agent the time to fire a timer.
const overdueAfter = 10 * time.Second

func printAgentState(p *program, output string, s *adminv1.AgentState) error {
	state := json.RawMessage(cmp.Or(s.GetJson(), "null"))
	if output == "json" {
		fields := object(s)
		delete(fields, "json")
		fields["state"] = state
		return json.NewEncoder(p.stdout).Encode(fields)
	}
	fmt.Fprintf(p.stdout, "%s has revision %d, written at %s", printable(s.GetAddress()), s.GetRevision(), clock(s.GetChangedAtMs()))
	if s.GetUser() != "" {
		fmt.Fprintf(p.stdout, ", in the scope of the user %s", printable(s.GetUser()))
	}
	var indented bytes.Buffer
	if err := json.Indent(&indented, state, "", "  "); err != nil {
		return err
	}
	if s.GetJson() == "" {
		fmt.Fprint(p.stdout, "\n\nThe state is the zero value.\n\n")
	} else {
		fmt.Fprintf(p.stdout, "\n\n%s\n\n", escapeUnprintable(indented.String()))
	}
	if len(s.GetGroups()) > 0 {
		err := table(p, output, s.GetGroups(), []string{"GROUP", "TASKS", "ENDED"}, func(g *adminv1.AgentTaskGroup) []string {
			return []string{g.GetName(), strconv.Itoa(int(g.GetTasks())), strconv.Itoa(int(g.GetEnded()))}
		})
		if err != nil {
			return err
		}
		fmt.Fprintln(p.stdout)
	}
	if len(s.GetTimers()) == 0 {
		_, err := fmt.Fprintln(p.stdout, "It has no timers.")
		return err
	}
	return table(p, output, s.GetTimers(), []string{"TIMER", "DUE", "FAILURES"}, func(t *adminv1.AgentTimer) []string {
		due := clock(t.GetAtMs())
		if time.Since(time.UnixMilli(t.GetAtMs())) > overdueAfter {
			due += " (overdue)"
		}
		return []string{t.GetName(), due, strconv.Itoa(int(t.GetFailures()))}
	})
}

// escapeUnprintable keeps a user's text from controlling the terminal. The result is the same JSON value.
func escapeUnprintable(indented string) string {
	var text strings.Builder
	for _, c := range indented {
		if c == '\n' || unicode.IsPrint(c) {
			text.WriteRune(c)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, c) {
			fmt.Fprintf(&text, `\u%04x`, unit)
		}
	}
	return text.String()
}
