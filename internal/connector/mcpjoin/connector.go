// Package mcpjoin has the connectors of `gateway join --mcp` and `--mcp-stdio`. Both serve MCP over
// the HTTP proxy, announce the server's catalog in their card, and answer from it while the server's
// command is stopped. They also serve calls, each of which uses one tool. A [Policy] holds on both paths.
//
// Only the caller that has opened an MCP session can use it. A shared process can use elicitation, sampling and logging
// only while all its open calls belong to one caller. Otherwise the server gets an error, and its log messages are
// dropped.
package mcpjoin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
)

// readTimeout bounds the reading of the catalog, once the server is ready.
const readTimeout = 30 * time.Second

var errSilent = fmt.Errorf("no answer within %s", readTimeout)

// The bounds of a card's summary, which has to fit into 64 KiB. The catalog has the whole texts.
const (
	maxSkills      = 100
	maxName        = 128
	maxDescription = 256
	maxAbout       = 2048
)

// HTTP joins a server that speaks MCP over HTTP. It passes each exchange on, and keeps each caller to
// its own sessions. The zero value is ready to use.
type HTTP struct {
	Policy Policy

	tools  *toolbox
	owners *owners
	relay  *relay // set in place of owners for a server of the HTTP+SSE transport
}

var _ join.Connector = (*HTTP)(nil)

// Prepare implements [join.Connector].
func (h *HTTP) Prepare(ctx context.Context, server *join.Server, o *client.Options) error {
	release, err := server.Acquire(ctx)
	if err != nil {
		return err
	}
	defer release()
	h.tools = &toolbox{policy: h.Policy, server: server}
	next := join.Forward(server)
	stored, err := readCatalog(ctx, server, next)
	if err != nil {
		return h.prepareSSE(ctx, server, o, err)
	}
	h.tools.stored, h.tools.handler = stored, newHandler(stored, server, next)
	err = h.tools.prepare(ctx, o, rejectingOwnMeta(h.tools.handler), forwardCost)
	if err != nil {
		return err
	}
	h.owners = &owners{next: o.HTTPHandler, ready: make(chan struct{})}
	o.HTTPHandler = h.owners
	return nil
}

// prepareSSE tries the older transport, as a stock client does. cause is why the current one has failed.
func (h *HTTP) prepareSSE(ctx context.Context, server *join.Server, o *client.Options, cause error) error {
	if errors.Is(cause, errSilent) {
		return cause
	}
	probe, cancel := context.WithTimeout(ctx, handshakePatience)
	_, output, err := dialSSE(probe, probe, server, "")
	if cancel(); err != nil {
		return cause
	}
	_, _ = io.Copy(io.Discard, output) // until the cancellation has ended it
	h.relay = sseRelay(server)
	defer h.relay.seats.shared.server.Stop()
	server.Logger().Info("the server speaks the HTTP+SSE transport; each caller gets a session of its own")
	return h.relay.prepare(ctx, h.tools, o)
}

// Serve implements [join.Connector].
func (h *HTTP) Serve(ctx context.Context, c *client.Client, ready func()) error {
	if h.relay != nil {
		defer h.relay.close()
	} else {
		h.owners.loadKey(ctx, c.Keys(client.KeySpace{Scope: client.ScopeWorkspaceExclusive}), h.tools.server.Logger())
	}
	return h.tools.serve(ctx, c, ready)
}

// readCatalog reads the catalog of the running server behind next.
func readCatalog(ctx context.Context, server *join.Server, next http.Handler) (*catalog.Catalog, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, readTimeout, errSilent)
	defer cancel()
	at := "on standard input"
	if u := server.URL(); u != nil {
		at = "at " + join.Display(u)
	}
	done := server.Waiting("the handshake and the lists of the MCP server "+at, readTimeout)
	stored, omitted, err := catalog.Read(ctx, next)
	if done(); err != nil {
		return nil, fmt.Errorf("the server %s does not answer as an MCP server: %w", at, cmp.Or(context.Cause(ctx), err))
	}
	for _, reason := range omitted {
		server.Logger().Warn("a list is not stored, so a request for it starts the server", "reason", reason)
	}
	return stored, nil
}

// cardOf returns a card that shows the tools as skills.
func cardOf(stored *catalog.Catalog) *client.Card {
	about := stored.Server()
	card := &client.Card{
		Name: diagnostic.Clean(about.Name, maxName), Description: diagnostic.Clean(about.Description, maxAbout), Version: diagnostic.Clean(about.Version, maxName),
		Protocol: aetherv1.AgentCard_PROTOCOL_MCP, Document: stored.Encode(),
	}
	listed := map[string]bool{}
	for _, tool := range stored.Tools() {
		if len(card.Skills) < maxSkills && len(tool.Name) <= catalog.MaxToolName && !listed[tool.Name] {
			listed[tool.Name] = true
			card.Skills = append(card.Skills, &aetherv1.AgentSkill{Id: tool.Name, Description: diagnostic.Clean(tool.Description, maxDescription)})
		}
	}
	return card
}
