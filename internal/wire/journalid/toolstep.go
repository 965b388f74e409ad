package journalid

import (
	"fmt"
	"regexp"
)

// ToolStep is a kind of step that an MCP connector stores in each round of a tool call. Open calls depend on the names.
type ToolStep string

// The steps of a round, in their order.
const (
	// ToolCheck has the verdict of the connector's policy.
	ToolCheck ToolStep = "check"
	// ToolMark has true if the connector is about to start the tool, and otherwise false.
	ToolMark ToolStep = "mark"
	// ToolResult has the tool's result, or null if the request has certainly not reached the server.
	ToolResult ToolStep = "tool "
)

var toolStepName = regexp.MustCompile(fmt.Sprintf(`^(?:\d+ )?(%s$|%s$|%s)`, ToolCheck, ToolMark, ToolResult))

// Name returns the step's name in a round. The first round is 1.
func (s ToolStep) Name(round int, tool string) string {
	name := string(s)
	if s == ToolResult {
		name += tool
	}
	if round == 1 {
		return name
	}
	return fmt.Sprintf("%d %s", round, name)
}

// ToolStepOf returns the kind of the step with a name, or "" if a connector stores no such step.
func ToolStepOf(name string) ToolStep {
	if match := toolStepName.FindStringSubmatch(name); match != nil {
		return ToolStep(match[1])
	}
	return ""
}
