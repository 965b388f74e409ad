package mcpjoin

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// RootPerson is the approver that stands for the user or end user at the root of a call's tree.
const RootPerson = "user"

// Policy restricts a server's tools. The zero value restricts nothing.
type Policy struct {
	// Tools are the only tools that callers see and use; nil means all.
	Tools []string
	// Approvers has, for each gated tool, the people of whom one must approve each use.
	Approvers map[string][]string
	// ApprovalTimeout is how long a question stays open; 0 means the gateway's default.
	ApprovalTimeout time.Duration
	// DenySelfApproval leaves the person who made a request out of its approvers.
	DenySelfApproval bool
	// ToolTimeout is how long a call waits for the server's response; 0 means no limit.
	ToolTimeout time.Duration
}

func (p *Policy) restricts() bool { return p.Tools != nil || len(p.Approvers) > 0 }

func (p *Policy) hides(tool string) bool { return p.restricts() && !slices.Contains(p.Tools, tool) }

func (p *Policy) gates(tool string) bool { return len(p.Approvers[tool]) > 0 }

func (p *Policy) excludes(approver, person string) bool {
	return p.DenySelfApproval && approver == person
}

// approversFor returns who may approve a tool for the person at a root, who is empty if there is none.
func (p *Policy) approversFor(tool, person string) (approvers []string) {
	for _, name := range p.Approvers[tool] {
		if name == RootPerson {
			name = person
		}
		if name != "" && !p.excludes(name, person) && !slices.Contains(approvers, name) {
			approvers = append(approvers, name)
		}
	}
	return approvers
}

// bind limits the policy to the server's tools, and returns the visible ones. Any other name is then hidden,
// because a server might take it for a gated tool. A misspelt name is an error, as it would leave a tool open.
func (p *Policy) bind(tools []json.RawMessage) ([]json.RawMessage, error) {
	var names []string
	for _, tool := range tools {
		names = append(names, objectOf(tool).text("name"))
	}
	if p.Tools == nil {
		p.Tools = names
	}
	for _, name := range slices.Concat(p.Tools, slices.Sorted(maps.Keys(p.Approvers))) {
		if !slices.Contains(names, name) {
			return nil, fmt.Errorf("the server has no tool %q; its tools are %.2000q", name, strings.Join(names, ", "))
		}
	}
	return slices.DeleteFunc(tools, func(tool json.RawMessage) bool { return p.hides(objectOf(tool).text("name")) }), nil
}
