package a2ajoin

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2aclient"
	"github.com/a2aproject/a2a-go/v2/a2acompat/a2av0"
	"github.com/google/uuid"
)

// dial returns a client for the card's best interface, and notes how it streams. It takes only the path
// and the query from the card, so a card cannot direct the connector to another host.
func (c *Connector) dial(ctx context.Context, card *a2a.AgentCard) (*a2aclient.Client, error) {
	probing, cancel := context.WithTimeout(ctx, c.Patience)
	defer cancel()
	var endpoints []*a2a.AgentInterface
	var missing error
	for _, offered := range card.SupportedInterfaces {
		if offered == nil || offered.ProtocolBinding != a2a.TransportProtocolJSONRPC && offered.ProtocolBinding != a2a.TransportProtocolHTTPJSON {
			continue
		}
		if at, err := c.locate(probing, offered); err != nil {
			missing = err
		} else {
			offered.URL, endpoints = at, append(endpoints, offered)
		}
	}
	if len(endpoints) == 0 && missing != nil {
		return nil, missing
	}
	// The library chooses the newest version that it has.
	c.streaming = card.Capabilities.Streaming
	c.subscribes = c.streaming && slices.ContainsFunc(endpoints, func(e *a2a.AgentInterface) bool { return !isLegacy(e) })
	hc := c.httpClient()
	return a2aclient.NewFromEndpoints(ctx, endpoints, a2aclient.WithDefaultsDisabled(),
		a2aclient.WithJSONRPCTransport(hc), a2aclient.WithRESTTransport(hc), a2av0.WithJSONRPCTransport(a2av0.JSONRPCTransportConfig{Client: hc}))
}

func isLegacy(offered *a2a.AgentInterface) bool {
	return strings.HasPrefix(string(offered.ProtocolVersion), "0.")
}

// locate returns the URL of an interface at the configured host. The card has the public path, and a
// proxy may strip or add a prefix.
func (c *Connector) locate(ctx context.Context, offered *a2a.AgentInterface) (string, error) {
	public, err := url.Parse(offered.URL)
	if err != nil {
		return "", withoutURL(err)
	}
	var best string
	paths, bestResult := localPaths(c.server.URL().EscapedPath(), public.EscapedPath()), absent
	for _, p := range paths {
		at := c.server.URL()
		at.Path, _ = url.PathUnescape(p) // its parts have been parsed
		at.RawPath, at.RawQuery = p, public.RawQuery
		if result := c.probe(ctx, at, offered); result > bestResult {
			best, bestResult = at.String(), result
		}
		if bestResult == speaksA2A {
			break
		}
	}
	if best == "" {
		return "", fmt.Errorf("the server has no A2A endpoint at any of the paths %q; correct the URL in its card", paths)
	}
	return best, nil
}

// localPaths returns the public path, and then each of its ends below the directory of the card, with and
// without a final slash.
func localPaths(configured, public string) []string {
	if strings.HasSuffix(configured, ".json") {
		configured = strings.TrimSuffix(path.Dir(configured), "/.well-known")
	}
	paths, segments := []string{cmp.Or(public, "/")}, strings.Split(path.Clean("/"+public), "/")
	for i := range len(segments) + 1 {
		p := path.Join("/", configured, path.Join(segments[i:]...))
		for _, p := range []string{p, strings.TrimSuffix(p, "/") + "/"} {
			if !slices.Contains(paths, p) {
				paths = append(paths, p)
			}
		}
	}
	return paths
}

// probeResult orders the answers to a probe.
type probeResult int

const (
	absent probeResult = iota
	// maybeAbsent is a bare 404 of HTTP+JSON, which may mean the task or the path.
	maybeAbsent
	unclear
	speaksA2A
)

// probe asks a URL for a task that does not exist.
func (c *Connector) probe(ctx context.Context, at *url.URL, offered *a2a.AgentInterface) probeResult {
	method, body, sign, notFound := http.MethodGet, "", "TASK_NOT_FOUND", maybeAbsent
	if offered.ProtocolBinding == a2a.TransportProtocolJSONRPC {
		name := "GetTask"
		if isLegacy(offered) {
			name = "tasks/get"
		}
		method, sign, notFound = http.MethodPost, `"jsonrpc"`, absent
		body = fmt.Sprintf(`{"jsonrpc":"2.0","id":"probe","method":%q,"params":{"id":%q}}`, name, uuid.NewString())
	} else {
		at = at.JoinPath("tasks", uuid.NewString())
	}
	r, err := http.NewRequestWithContext(ctx, method, at.String(), strings.NewReader(body))
	if err != nil {
		return absent
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set(a2a.SvcParamVersion, string(offered.ProtocolVersion))
	response, err := c.httpClient().Do(r)
	if err != nil {
		return unclear
	}
	defer response.Body.Close()
	answer, _ := io.ReadAll(io.LimitReader(response.Body, 64<<10)) // a part may have the sign
	switch status := response.StatusCode; {
	case bytes.Contains(answer, []byte(sign)):
		return speaksA2A
	case status == http.StatusNotFound:
		return notFound
	case status == http.StatusMethodNotAllowed, status/100 == 3:
		return absent
	}
	return unclear
}
