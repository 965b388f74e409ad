package mcpjoin

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"time"
	"unicode"

	"golang.org/x/sync/semaphore"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/keyorder"
	"github.com/aether-gateway/gateway/internal/base/versionzero"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
)

const (
	// callConcurrency is how many calls the connector works on at once; further ones stay queued.
	callConcurrency = 256
	// markTimeout is how long a stopping connector waits for the calls that are about to start their tool.
	markTimeout = 5 * time.Second
)

// serve answers calls until ctx ends. The running tools continue until the client is closed.
func (t *toolbox) serve(ctx context.Context, c *client.Client, ready func()) error {
	// So that no tool runs twice, a call stores a step "mark" before the step that runs the tool; see [toolUse.runOnce].
	// The call takes one unit of marking from before the first step until the second has begun.
	marking := semaphore.NewWeighted(callConcurrency)
	t.shared = newSharedLists(clientFiles{c}, t.server.Logger())
	answer := func(ctx context.Context, call *client.Call) error { return t.answer(ctx, call, marking) }
	go func() { // it ends with the client
		// The connector's steps are written for the rules of version 0, under which no call is held.
		serving := versionzero.With(context.WithoutCancel(ctx))
		err := c.Serve(serving, answer, client.ServeResumable(),
			client.ServeConcurrency(callConcurrency), client.ServeWhenBusy(client.BusyParallel))
		if err != nil && ctx.Err() == nil {
			t.server.Logger().Warn("the connector serves no tool calls, only its URL", "error", err)
		}
	}()
	ready()
	<-ctx.Done()
	// Closing the client releases each call that is between two steps. The next connector would find the mark without
	// a result, and report an unknown outcome for a tool that never ran. Taking all units waits for those calls.
	patience, cancel := context.WithTimeout(context.WithoutCancel(ctx), markTimeout)
	defer cancel()
	_ = marking.Acquire(patience, callConcurrency) // it fails if the gateway is unavailable
	return nil
}

// answer handles one call: it lists the tools or runs one, and writes the result as JSON.
func (t *toolbox) answer(ctx context.Context, call *client.Call, marking *semaphore.Weighted) error {
	release := t.server.Hold() // the server must not stop as idle meanwhile
	defer release()
	request, invalid := catalog.ParseToolRequest(call.Data)
	h, unknown := hostOf(call)
	if err := errors.Join(invalid, unknown); err != nil {
		return call.Reject(err.Error())
	}
	request.Arguments = keyorder.Apply(request.Arguments, call.Metadata[keyorder.MetadataKey])
	u := &toolUse{toolbox: t, ToolRequest: request, call: call, host: h, client: t.clientFor(h, call.Traceparent), marking: marking}
	perform := u.perform
	if request.List {
		perform = u.listTools
	}
	result, err := perform(ctx)
	if err != nil {
		return err
	}
	data := bytes.ToValidUTF8(encode(result), []byte("\uFFFD"))
	if request.List && call.ParentID != "" { // only an SDK makes a child, and a caller over HTTP would get a link
		if file := t.shared.fileWith(ctx, data); file != nil {
			return call.WriteSharedData("", data, file)
		}
	}
	return call.WriteData("", "application/json", data)
}

// hostOf returns on whose behalf a call uses the MCP server. An agent may call the tool for someone else, so the
// server's process or session belongs to the principal that made the first call of the tree.
func hostOf(call *client.Call) (host, error) {
	h := host{owner: call.RootCaller, caller: call.Caller}
	switch {
	case call.RootCaller == "":
		return h, errors.New("the call names no root caller, on whose behalf the tool would run")
	case call.User != "":
		h.owner, h.person = userPrefix+call.User, call.User
	case isEndUser(call.RootCaller):
		h.person = call.RootCaller
	}
	fitsHeader := h.person == strings.TrimSpace(h.person) && !strings.ContainsFunc(h.person, unicode.IsControl)
	if !fitsHeader {
		return h, errors.New("the end user's name ends with white space or has a control character, so a header cannot carry it")
	}
	return h, nil
}
