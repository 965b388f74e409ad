package mcpjoin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

const (
	// outagePatience is how long a call without an approval waits for its server.
	outagePatience = 10 * time.Second
	// The time between two tries. That of an approved call grows with the time since its approval.
	minOutagePoll, maxOutagePoll = time.Second, 30 * time.Second
	// defaultApprovalTimeout equals the gateway's default for a question.
	defaultApprovalTimeout = 7 * 24 * time.Hour

	unavailable = "its server is unavailable; the connector's log has the reason"
)

// awaitServer repeats [toolUse.reach]. An approved call waits without a slot, so its error is a [*delay.PostponedError].
func (u *toolUse) awaitServer(ctx context.Context) (http.Header, error) {
	for began := time.Now(); ; delay.Sleep(ctx, minOutagePoll) {
		header, err := u.reach(ctx)
		_, postponed := errors.AsType[*delay.PostponedError](err)
		if err == nil || postponed || ctx.Err() != nil || client.CodeOf(err) == client.CodePermissionDenied {
			return header, err
		}
		u.server.Logger().Warn("a tool call cannot reach the server", "task", u.call.ID, "error", err)
		if waited := time.Since(u.approval.at); u.approval.by != "" && waited < cmp.Or(u.policy.ApprovalTimeout, defaultApprovalTimeout) {
			return nil, &delay.PostponedError{Reason: "the approved tool waits, because " + unavailable, For: min(max(waited/4, minOutagePoll), maxOutagePoll)}
		}
		if time.Since(began) >= outagePatience {
			return nil, err
		}
	}
}

// reach keeps the server running until ctx ends, and greets it. As that can take long, the user's permission is checked last.
func (u *toolUse) reach(ctx context.Context) (http.Header, error) {
	release, err := u.acquire(ctx, u.host)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, release)
	header, err := u.greet(ctx)
	if err != nil {
		return nil, err
	}
	return header, u.call.CheckPermitted(ctx)
}

// greet checks that the server responds, and returns the headers that the tool's request needs.
func (u *toolUse) greet(ctx context.Context) (http.Header, error) {
	ctx, cancel := u.withToolTimeout(ctx)
	defer cancel()
	if !u.client.Modern() {
		return http.Header{}, u.client.Ping(ctx)
	}
	tool, err := describe(ctx, u.client, u.Name)
	header := http.Header{}
	setHeader(header, "Mcp-Name", encode(u.Name))
	for name, value := range markedParams(tool.child("inputSchema"), objectOf(u.Arguments)) {
		setHeader(header, name, value)
	}
	return header, err
}

func (u *toolUse) withToolTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	limit := cmp.Or(u.policy.ToolTimeout, math.MaxInt64)
	return context.WithTimeoutCause(ctx, limit, fmt.Errorf("the server did not answer within %s, which is the connector's --tool-timeout", limit))
}
