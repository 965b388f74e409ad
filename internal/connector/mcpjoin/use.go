package mcpjoin

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/semaphore"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
	"github.com/aether-gateway/gateway/internal/wire/journalid"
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
	catalog.ToolRequest
	call     *client.Call
	host     host
	client   *catalog.Client
	marking  *semaphore.Weighted // held from the mark until the tool's step has begun
	approval approval
	round    int
}

// verdict is what the policy said when a round began. It is stored, so that other flags cannot undo a denial.
type verdict struct {
	Refusal   string   `json:"refusal,omitempty"`
	Approvers []string `json:"approvers,omitempty"`
}

func (u *toolUse) listTools(ctx context.Context) (object, error) {
	tools, err := u.list(ctx, u.client, u.host.owner)
	return object{"tools": encode(tools)}, err
}

// perform checks the policy, asks if necessary, and runs the tool. A round that ends without a result has certainly
// not begun the tool, because the policy has changed or the server has just stopped. Another round follows.
func (u *toolUse) perform(ctx context.Context) (result object, err error) {
	for u.round = 1; result == nil && err == nil; u.round++ {
		var v verdict
		v, err = client.RunStep(ctx, u.call, u.step(journalid.ToolCheck), func(ctx context.Context, _ *client.Call) (verdict, error) {
			rejection := u.rejectUnknownTool(ctx)
			return u.check(), rejection
		})
		if v.Refusal != "" {
			result = outcome(outcomeRefused, "%s", v.Refusal)
		} else if v.Approvers != nil {
			result, err = u.ask(ctx, v.Approvers)
		}
		if result == nil && err == nil {
			result, err = u.runOnce(ctx)
		}
	}
	return result, err
}

// rejectUnknownTool rejects a request without arguments that names no visible tool. Such a request may be mistyped,
// or meant for another worker of the pool. An SDK's request goes to the server, so that a model can read the error.
func (u *toolUse) rejectUnknownTool(ctx context.Context) error {
	if u.Explicit || u.round > 1 {
		return nil
	}
	tools, err := u.list(ctx, u.client, u.host.owner)
	names := make([]string, len(tools))
	for i, tool := range tools {
		names[i] = objectOf(tool).text("name")
	}
	isUnknown := err == nil && !slices.Contains(names, u.Name) // without a list, the server decides
	if !isUnknown {
		return nil
	}
	return u.call.Reject(fmt.Sprintf("the MCP server has no tool %q; its tools are: %s", u.Name, strings.Join(names, ", ")))
}

// step returns the name of a step in this round.
func (u *toolUse) step(kind journalid.ToolStep) string { return kind.Name(u.round, u.Name) }

// check returns the zero verdict if the tool may run.
func (u *toolUse) check() verdict {
	approvers := u.policy.approversFor(u.Name, u.host.person)
	switch {
	case u.policy.hides(u.Name):
		return verdict{Refusal: fmt.Sprintf("The server has no tool %q.", u.Name)}
	case u.policy.gates(u.Name) && approvers == nil && u.host.person != "":
		return verdict{Refusal: "The tool did not run: its only approver has made this request, and another person must approve it."}
	case u.policy.gates(u.Name) && approvers == nil:
		return verdict{Refusal: "The tool did not run: it needs its user's approval, and no user or end user has made this request."}
	case u.approval.satisfies(approvers) && !u.policy.excludes(u.approval.by, u.host.person):
		return verdict{}
	}
	return verdict{Approvers: approvers}
}

// runOnce stores a mark, and then calls the tool. A run that finds the mark without a result cannot know
// whether the server got the request. All that may fail without an effect therefore precedes the mark.
func (u *toolUse) runOnce(ctx context.Context) (refusal object, err error) {
	ctx, release := context.WithCancel(ctx)
	defer release()
	var header http.Header
	var obstacle error
	now := u.check() // the connector may have restarted with stricter flags
	permitted := now.Refusal == "" && now.Approvers == nil
	if permitted {
		header, obstacle = u.awaitServer(ctx)
	}
	if _, postponed := errors.AsType[*delay.PostponedError](obstacle); postponed {
		return nil, obstacle
	}
	err = u.marking.Acquire(ctx, 1)
	if err != nil {
		return nil, err
	}
	begun := sync.OnceFunc(func() { u.marking.Release(1) })
	defer begun()
	isFirst := false
	marked, err := client.RunStep(ctx, u.call, u.step(journalid.ToolMark), func(context.Context, *client.Call) (bool, error) {
		if client.CodeOf(obstacle) == client.CodePermissionDenied {
			refusal = outcome(outcomeRefused, "The tool did not run: its user may no longer call it.")
		} else if obstacle != nil {
			return false, errors.New("the tool did not run, because " + unavailable)
		}
		isFirst = true
		return permitted && refusal == nil, nil
	})
	if !marked {
		return refusal, err
	}
	result, err := client.RunStep(ctx, u.call, u.step(journalid.ToolResult), func(ctx context.Context, _ *client.Call) (object, error) {
		begun()
		if !isFirst && (!permitted || obstacle != nil || !u.mayRepeat(ctx)) {
			return unknownOutcome("the call was interrupted"), ctx.Err()
		}
		result, err := u.invoke(ctx, header, isFirst)
		return withApprover(result, u.approval.by), err // the gateway reads this step if the call is stopped
	})
	if client.CodeOf(err) == client.CodeStepFailed { // the result could not be stored
		result, err = unknownOutcome(err), nil
	}
	return withApprover(result, u.approval.by), err
}

// mayRepeat reports whether the server declares a second request harmless.
func (u *toolUse) mayRepeat(ctx context.Context) bool {
	tool, _ := describe(ctx, u.client, u.Name) // without a description, it is not
	hints := tool.child("annotations")
	return member[bool](hints, "readOnlyHint") || member[bool](hints, "idempotentHint")
}

// invoke sends the tool's request. The result is nil if that was the first, and has certainly not reached the server.
func (u *toolUse) invoke(ctx context.Context, header http.Header, isFirst bool) (result object, err error) {
	if u.approval.by != "" {
		header.Set(approverHeader, u.approval.by)
	}
	limited, cancel := u.withToolTimeout(ctx)
	defer cancel()
	defer u.server.CallWaiting(u.call.ID, "tool", u.Name)()
	result, err = u.client.CallTool(limited, u.Name, u.Arguments, header)
	failure, failed := errors.AsType[*httpcall.Error](err)
	response, responded := errors.AsType[*catalog.ResponseError](err)
	switch {
	case err == nil && result.text("resultType") == inputRequired:
		return outcome(outcomeError, "The tool needs elicitation or sampling, which work only at the server's MCP URL."), nil
	case err == nil:
		return result.without("resultType"), nil
	case ctx.Err() != nil:
		return nil, err
	case limited.Err() != nil:
		err = context.Cause(limited)
	case isFirst && failed && failure.Kind == httpcall.DialFailed:
		return nil, nil
	case responded && (response.Code != catalog.CodeServer || objectOf(response.Data)["code"] == nil): // not a [failure]
		return outcome(outcomeError, "The server returned the error %d: %s", response.Code, response.Message), nil
	}
	return unknownOutcome(err), nil
}
