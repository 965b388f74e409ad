package a2ajoin

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2aclient/agentcard"
	"github.com/a2aproject/a2a-go/v2/a2acompat/a2av0"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

const (
	// maxResponse bounds one response of the server. The connector subscribes again after it.
	maxResponse = 64 << 20
	// retryEvery is how often the connector tries an unreachable server, or polls one that does not stream.
	retryEvery = 250 * time.Millisecond
)

type (
	callKey struct{}
	// extensionsKey has the extensions of a message, which replace those of its call.
	extensionsKey struct{}
)

// forCall makes the requests of a context carry a call's caller and trace.
func forCall(ctx context.Context, call *client.Call) context.Context {
	return context.WithValue(ctx, callKey{}, call)
}

// RoundTrip implements [http.RoundTripper] for the requests to the server.
func (c *Connector) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	call, hasCall := r.Context().Value(callKey{}).(*client.Call)
	if hasCall {
		r.Header.Set(client.HTTPCallerHeader, call.Caller)
		extensions, _ := r.Context().Value(extensionsKey{}).(string)
		extensions = cmp.Or(extensions, call.Metadata[transcript.ExtensionsKey])
		for name, value := range map[string]string{
			"traceparent": call.Metadata["traceparent"], "tracestate": call.Metadata["tracestate"],
			a2a.SvcParamExtensions: extensions, "X-" + a2a.SvcParamExtensions: extensions, // version 0.3 reads the second
		} {
			if value != "" && !strings.ContainsFunc(value, func(r rune) bool { return r < ' ' || r > '~' }) {
				r.Header.Set(name, value)
			}
		}
	}
	// The configured query goes with every request. The library would drop it from some.
	if configured := c.server.URL(); configured.RawQuery != "" {
		own := r.URL.Query()
		for name := range configured.Query() {
			own.Del(name)
		}
		r.URL.RawQuery = configured.RawQuery
		if len(own) > 0 {
			r.URL.RawQuery += "&" + own.Encode()
		}
	}
	response, err := c.server.Transport().RoundTrip(r)
	if err != nil {
		return nil, err
	}
	if hasCall && response.StatusCode >= http.StatusBadRequest && !strings.Contains(response.Header.Get("Content-Type"), "json") {
		response.Body.Close()
		return nil, statusError(response.StatusCode)
	}
	response.Body = http.MaxBytesReader(nil, response.Body, maxResponse)
	if r.Header.Get("Accept") == "text/event-stream" && response.StatusCode == http.StatusOK && strings.HasPrefix(response.Header.Get("Content-Type"), "application/json") {
		return asEvent(response)
	}
	return response, nil
}

// statusError is an error page, such as that of a proxy. The library would report it as an error of the
// server's own, with a text that may name the server.
type statusError int

func (e statusError) Error() string { return fmt.Sprintf("HTTP status %d", int(e)) }

// asEvent turns a plain response into a stream of one event. A server of version 0.3 rejects a stream
// in that way, and the library would drop the error.
func asEvent(response *http.Response) (*http.Response, error) {
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return nil, err
	}
	if event := bytes.NewBufferString("data: "); json.Compact(event, body) == nil {
		body = append(event.Bytes(), "\n\n"...)
	}
	response.Body = io.NopCloser(bytes.NewReader(body))
	return response, nil
}

func (c *Connector) httpClient() *http.Client {
	return &http.Client{Transport: c, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
}

// unreachable reports whether a request failed before the server could have received it.
func unreachable(err error) bool {
	op, ok := errors.AsType[*net.OpError](err)
	return ok && op.Op == "dial"
}

// withoutURL returns the cause of a failed request without its URL, whose query may hold a secret.
func withoutURL(err error) error {
	if e, ok := errors.AsType[*url.Error](err); ok {
		return e.Err
	}
	return err
}

// fetchCard reads the card of either version. It waits briefly for a server that is still starting.
func (c *Connector) fetchCard(ctx context.Context) (*a2a.AgentCard, error) {
	resolver := &agentcard.Resolver{Client: c.httpClient(), CardParser: parseCard}
	at := c.server.URL()
	at.RawQuery = ""
	if !strings.HasSuffix(at.Path, ".json") {
		at = at.JoinPath(".well-known", "agent-card.json")
	}
	ctx, cancel := context.WithTimeout(ctx, c.Patience)
	defer cancel()
	defer c.server.Waiting("the server's A2A card at "+join.Display(at), c.Patience)()
	var last error
	for {
		card, err := resolver.Resolve(ctx, at.String())
		switch {
		case err == nil:
			return card, nil
		case ctx.Err() != nil && last != nil:
			err = fmt.Errorf("the server accepted no connection within %s; start it, or give its command after --: %w", c.Patience, last)
		case ctx.Err() != nil:
			err = fmt.Errorf("the server did not answer within %s", c.Patience)
		case unreachable(err):
			last, _ = errors.AsType[*net.OpError](err)
			delay.Sleep(ctx, retryEvery)
			continue
		}
		return nil, fmt.Errorf("cannot read the server's A2A card at %s: %w", join.Display(at), err)
	}
}

func parseCard(body []byte) (*a2a.AgentCard, error) {
	card, err := a2av0.NewAgentCardParser()(body)
	var old struct{ URL string }
	if err == nil && len(card.SupportedInterfaces) == 0 && json.Unmarshal(body, &old) == nil && old.URL != "" {
		// Version 0.3 has JSON-RPC as the default.
		card.SupportedInterfaces = []*a2a.AgentInterface{{URL: old.URL, ProtocolBinding: a2a.TransportProtocolJSONRPC, ProtocolVersion: a2av0.Version}}
	}
	return card, err
}

// announced returns the card for the gateway. It omits what holds only for the server's own URL.
func announced(card *a2a.AgentCard, public bool) (*client.Card, error) {
	card.SupportedInterfaces, card.Signatures, card.SecuritySchemes, card.SecurityRequirements = nil, nil, nil, nil
	own := &client.Card{
		Name: card.Name, Description: card.Description, Version: card.Version, InputModes: card.DefaultInputModes, OutputModes: card.DefaultOutputModes,
		Public: public, Protocol: aetherv1.AgentCard_PROTOCOL_A2A,
	}
	seen := map[string]bool{"": true}
	for i := range card.Skills {
		s := &card.Skills[i]
		s.SecurityRequirements = nil
		if id := cmp.Or(s.ID, s.Name); !seen[id] {
			seen[id] = true
			own.Skills = append(own.Skills, &client.Skill{Id: id, Name: s.Name, Description: s.Description, Tags: s.Tags, Examples: s.Examples})
		}
	}
	var err error
	own.Document, err = json.Marshal(card)
	if err != nil {
		return nil, fmt.Errorf("cannot encode the server's card: %w", err)
	}
	return own, nil
}
