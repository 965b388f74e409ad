package mcpjoin

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"

	"golang.org/x/sync/semaphore"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
)

// The outcomes of a call whose result is the connector's own, and their member in its _meta.
const (
	outcomeKey     = "aether/outcome"
	outcomeRefused = "refused"
	outcomeDenied  = "denied"
	outcomeExpired = "expired"
	outcomeUnknown = "unknown"
	outcomeError   = "error"
)

// outcome returns a result that a model can read.
func outcome(kind, format string, args ...any) object {
	content := []map[string]string{{"type": "text", "text": fmt.Sprintf(format, args...)}}
	return object{"content": encode(content), "isError": encode(true), "_meta": encode(map[string]string{outcomeKey: kind})}
}

func unknownOutcome(reason any) object {
	return outcome(outcomeUnknown, "The outcome is unknown (%v). The tool may have run, so check its effect before you use it again.", reason)
}

// toolUse is one run of a call's handler. Open calls depend on the names and the results of its steps.
type toolUse struct {
	*toolbox
	toolRequest
	call    *client.Call
	host    host
	client  *catalog.Client
	marking *semaphore.Weighted // held from the mark until the tool's step has begun
}

// verdict is what the policy said when a call began. It is stored, so that other flags cannot undo a denial.
type verdict struct {
	Refusal   string   `json:"refusal,omitempty"`
	Approvers []string `json:"approvers,omitempty"`
}

func (u *toolUse) listTools(ctx context.Context) (object, error) {
	tools, err := u.list(ctx, u.client)
	return object{"tools": encode(tools)}, err
}

func (u *toolUse) perform(ctx context.Context) (object, error) {
	v, err := client.RunStep(ctx, u.call, "check", func(context.Context, *client.Call) (verdict, error) { return u.check(), nil })
	switch {
	case err != nil:
		return nil, err
	case v.Refusal != "":
		return outcome(outcomeRefused, "%s", v.Refusal), nil
	case v.Approvers == nil:
		return u.runOnce(ctx, "")
	}
	return u.runIfApproved(ctx, v.Approvers)
}

func (u *toolUse) check() verdict {
	approvers := u.policy.approversFor(u.Name, u.host.person)
	switch {
	case u.policy.hides(u.Name):
		return verdict{Refusal: fmt.Sprintf("The server has no tool %q.", u.Name)}
	case u.policy.gates(u.Name) && approvers == nil:
		return verdict{Refusal: "The tool did not run: it needs its user's approval, and no user or end user has made this request."}
	}
	return verdict{Approvers: approvers}
}

// runOnce stores a mark, and then calls the tool. A run that finds the mark without a result cannot know
// whether the server got the request. All that may fail without an effect therefore precedes the mark.
func (u *toolUse) runOnce(ctx context.Context, approver string) (object, error) {
	var header http.Header
	release, unreachable := u.acquire(ctx, u.host)
	if unreachable == nil {
		defer release()
		header, unreachable = u.greet(ctx)
	}
	err := u.marking.Acquire(ctx, 1)
	if err != nil {
		return nil, err
	}
	begun := sync.OnceFunc(func() { u.marking.Release(1) })
	defer begun()
	isFirst := false
	_, err = client.RunStep(ctx, u.call, "mark", func(context.Context, *client.Call) (bool, error) {
		if unreachable != nil {
			u.server.Logger().Warn("a tool call cannot reach the server", "task", u.call.ID, "error", unreachable)
			return false, errors.New("the tool did not run, because its server is unavailable; the connector's log has the reason")
		}
		isFirst = true
		return true, nil
	})
	if err != nil {
		return nil, err
	}
	result, err := client.RunStep(ctx, u.call, "tool "+u.Name, func(ctx context.Context, _ *client.Call) (object, error) {
		begun()
		now := u.check() // the connector may have restarted with stricter flags
		permitted := now.Refusal == "" && (now.Approvers == nil || slices.Contains(now.Approvers, approver))
		switch {
		case !isFirst && (!permitted || unreachable != nil || !u.mayRepeat(ctx)):
			return unknownOutcome("the call was interrupted"), ctx.Err()
		case !permitted:
			return outcome(outcomeRefused, "The tool did not run: its permissions changed while the call waited."), nil
		}
		return u.invoke(ctx, header)
	})
	if client.CodeOf(err) == client.CodeStepFailed { // the result could not be stored
		return unknownOutcome(err), nil
	}
	return result, err
}

// greet checks that the server responds, and returns the headers that the tool's request needs.
func (u *toolUse) greet(ctx context.Context) (http.Header, error) {
	if !u.client.Modern() {
		return nil, u.client.Ping(ctx)
	}
	tool, err := describe(ctx, u.client, u.Name)
	header := http.Header{}
	setHeader(header, "Mcp-Name", encode(u.Name))
	for name, value := range markedParams(tool.child("inputSchema"), objectOf(u.Arguments)) {
		setHeader(header, name, value)
	}
	return header, err
}

// mayRepeat reports whether the server declares a second request harmless.
func (u *toolUse) mayRepeat(ctx context.Context) bool {
	tool, _ := describe(ctx, u.client, u.Name) // without a description, it is not
	hints := tool.child("annotations")
	return member[bool](hints, "readOnlyHint") || member[bool](hints, "idempotentHint")
}

func (u *toolUse) invoke(ctx context.Context, header http.Header) (result object, err error) {
	result, err = u.client.CallTool(ctx, u.Name, u.Arguments, header)
	response, responded := errors.AsType[*catalog.ResponseError](err)
	switch {
	case err == nil && result.text("resultType") == inputRequired:
		return outcome(outcomeError, "The tool needs elicitation or sampling, which work only at the server's MCP URL."), nil
	case err == nil:
		return result.without("resultType"), nil
	case ctx.Err() != nil:
		return nil, err
	case responded && (response.Code != catalog.CodeServer || objectOf(response.Data)["code"] == nil): // not a [failure]
		return outcome(outcomeError, "The server returned the error %d: %s", response.Code, response.Message), nil
	}
	return unknownOutcome(err), nil
}
