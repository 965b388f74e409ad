package mcpjoin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// seatPoll is how often a call looks for a free process beyond --max-callers.
const seatPoll = 3 * time.Second

// maxListed bounds the owners whose last list of tools is kept.
const maxListed = 64

// toolbox is a server's tools under a policy. It uses them through the handler that also serves the hosts.
type toolbox struct {
	policy  Policy
	server  *join.Server
	seats   *seats // nil if the server speaks streamable HTTP
	stored  *catalog.Catalog
	handler http.Handler
	shared  *sharedLists // set by serve

	mu     sync.Mutex
	listed fifo.Map[string, []json.RawMessage] // by owner, because a server may list other tools for each
}

// prepare binds the policy to the running server, and sets the card and the handler of the hosts, which leads to forHosts.
func (t *toolbox) prepare(ctx context.Context, o *client.Options, forHosts http.Handler, cost func([]byte) int64) error {
	t.listed = fifo.New[string, []json.RawMessage](maxListed)
	o.Card, o.HTTPHandler = cardOf(t.stored), admitting(forHosts, cost)
	if !t.policy.restricts() {
		return nil
	}
	o.HTTPHandler = admitting(t.guard(forHosts), relayCost) // the guard decodes each request
	ctx, cancel := context.WithTimeoutCause(ctx, readTimeout, errSilent)
	defer cancel()
	tools, err := t.clientFor(host{}, "").Tools(ctx)
	if err == nil {
		tools, err = t.policy.bind(tools)
	}
	if err != nil {
		return fmt.Errorf("cannot apply --tools and --approve: %w", err)
	}
	_, fitsCard := t.stored.Lists[methodListTools]
	t.stored.Lists[methodListTools] = tools
	if fitsCard {
		o.Card = cardOf(t.stored)
	}
	return nil
}

// clientFor returns a client whose requests name the caller and the person of h.
func (t *toolbox) clientFor(h host, traceparent string) *catalog.Client {
	return t.stored.Client(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		for name, value := range map[string]string{client.HTTPCallerHeader: h.caller, httpcall.UserHeader: h.person, "Traceparent": traceparent} {
			if value != "" {
				r.Header.Set(name, value)
			}
		}
		long := &spools{}
		defer long.hold()()
		ctx := context.WithValue(context.WithValue(r.Context(), spoolsKey{}, long), ownerKey{}, h.owner)
		body, _ := io.ReadAll(r.Body) // it is in memory
		t.handler.ServeHTTP(w, withBody(r.WithContext(ctx), body))
	}), h.owner)
}

// list returns the visible tools. If the server is unavailable, those are the ones that it last listed for the owner,
// or else when it joined.
func (t *toolbox) list(ctx context.Context, c *catalog.Client, owner string) ([]json.RawMessage, error) {
	atJoin, isStored := t.stored.Lists[methodListTools]
	if t.policy.restricts() {
		return atJoin, nil
	}
	if isStored {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, outagePatience)
		defer cancel()
	}
	tools, err := c.Tools(ctx)
	t.mu.Lock()
	defer t.mu.Unlock()
	if err == nil {
		t.listed.Put(owner, tools)
	} else {
		t.server.Logger().Warn("the server does not list its tools", "error", err)
	}
	if last, ok := t.listed.Get(owner); ok {
		return last, nil
	} else if isStored {
		return atJoin, nil
	}
	return nil, err
}

// describe returns the server's description of a tool, or nil if it lists none.
func describe(ctx context.Context, c *catalog.Client, name string) (object, error) {
	tools, err := c.Tools(ctx)
	for _, raw := range tools {
		if tool := objectOf(raw); tool.text("name") == name {
			return tool, nil
		}
	}
	return nil, err
}

// acquire starts the server of h, and keeps it running until release is called. Without a free seat, the error is a
// [*delay.PostponedError], so that the call shows why it waits, and leaves its slot to the callers that have a seat.
func (t *toolbox) acquire(ctx context.Context, h host) (release func(), err error) {
	if t.seats == nil {
		return t.server.Acquire(ctx)
	}
	_, release, err = t.seats.acquire(ctx, h)
	if errors.Is(err, errSeatsTaken) {
		return nil, &delay.PostponedError{Reason: "the tool waits until another caller's process makes room; see the connector's --max-callers and --idle", For: seatPoll}
	}
	return release, err
}
