package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"time"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	cellTool  = "tool"
	roleTools = "tools"
	toolName  = "echo"
)

// toolCell compares call.Tool with a request of the official MCP client to the URL of the same joined server.
func toolCell(o options) cell {
	uses := shrunk(50, o.shrink)
	return inShortRounds(cell{
		Name: cellTool, Title: fmt.Sprintf("a tool call, p50 of %d", uses), Systems: []string{nameRabbitMQ, nameFeature},
		Shrunk: o.shrink > 1, takes: deployTime + 2*time.Second,
	}, func(ctx context.Context, d *deployment) (roundFunc, error) {
		if err := d.joinTools(ctx); err != nil {
			return nil, err
		}
		if d.withFeature {
			return func(ctx context.Context) (outcome, error) { return d.useToolInCall(ctx, uses) }, nil
		}
		return func(ctx context.Context) (outcome, error) { return d.useToolAtURL(ctx, uses) }, nil
	})
}

type echoed struct {
	Text string `json:"text"`
}

// serveTools runs an MCP server of the official library.
func serveTools(ctx context.Context, l net.Listener) error {
	server := mcp.NewServer(&mcp.Implementation{Name: roleTools}, nil)
	mcp.AddTool(server, &mcp.Tool{Name: toolName}, func(_ context.Context, _ *mcp.CallToolRequest, in echoed) (*mcp.CallToolResult, echoed, error) {
		return nil, in, nil
	})
	return serveHTTP(ctx, l, mcp.NewStreamableHTTPHandler(func(*http.Request) *mcp.Server { return server }, nil))
}

func (d *deployment) joinTools(ctx context.Context) error {
	server, err := d.childUntil(ctx, awaitReady, roleTools, nil, d.self, "-role", roleTools)
	if err != nil {
		return err
	}
	d.cleanups = append(d.cleanups, server.close)
	connector, err := d.childUntil(ctx, awaitJoined, "connector", []string{"AETHER_TOKEN=" + d.token}, d.binary,
		"join", "--addr", d.gateways[d.system].addr, "--as", httpTarget(roleTools).String(), "--mcp", "http://"+server.addr)
	if err != nil {
		return err
	}
	d.cleanups = append(d.cleanups, connector.close)
	return nil
}

func (d *deployment) useToolInCall(ctx context.Context, uses int) (outcome, error) {
	measured := make(chan outcome, 1)
	handler := func(ctx context.Context, call *client.Call) error {
		o, err := timeTool(uses, func(in echoed) (result *mcp.CallToolResult, err error) {
			encoded, err := call.Tool(ctx, httpTarget(roleTools).String(), toolName, in)
			if err == nil {
				err = json.Unmarshal(encoded, &result)
			}
			return result, err
		})
		if err == nil {
			measured <- o
		}
		return err
	}
	pair := calling{site: d.site, measure: func(ctx context.Context, caller, agent *client.Client) (outcome, error) {
		err := whileServing(ctx, agent, 1, handler, func(ctx context.Context) error {
			answer, err := caller.Call(ctx, agent.Address(), "")
			if err == nil {
				_, err = answer.Text(ctx)
			}
			return err
		}, client.ServeResumable(), client.ServeStrict())
		if err != nil {
			return outcome{}, err
		}
		return <-measured, nil
	}}
	return pair.connected(ctx, d.system)
}

func (d *deployment) useToolAtURL(ctx context.Context, uses int) (outcome, error) {
	token, err := d.tokenFor(auth.Claims{Kind: auth.KindUser, User: "alice", Workspaces: []string{workspace}})
	if err != nil {
		return outcome{}, err
	}
	url := fmt.Sprintf("http://%s/mcp/ag/%s/%s/%s", d.gateways[d.system].http, workspace, implementation, roleTools)
	transport := &mcp.StreamableClientTransport{Endpoint: url, HTTPClient: &http.Client{Transport: withToken(token)}}
	session, err := mcp.NewClient(&mcp.Implementation{Name: "bench"}, nil).Connect(ctx, transport, nil)
	if err != nil {
		return outcome{}, err
	}
	defer session.Close()
	return timeTool(uses, func(in echoed) (*mcp.CallToolResult, error) {
		return session.CallTool(ctx, &mcp.CallToolParams{Name: toolName, Arguments: in})
	})
}

// withToken is a transport that adds a bearer token.
type withToken string

func (token withToken) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Authorization", "Bearer "+string(token))
	return http.DefaultTransport.RoundTrip(r)
}

// timeTool returns the median time of a use, and checks each result.
func timeTool(uses int, use func(echoed) (*mcp.CallToolResult, error)) (outcome, error) {
	var times []time.Duration
	for i := range uses {
		in, began := echoed{strconv.Itoa(i)}, time.Now()
		result, err := use(in)
		if err != nil {
			return outcome{}, err
		}
		times = append(times, time.Since(began))
		if out, _ := result.StructuredContent.(map[string]any); out["text"] != in.Text {
			return outcome{}, fmt.Errorf("use %d of the tool has returned %v", i, result.StructuredContent)
		}
	}
	return outcome{Took: percentile(times, 0.5), Messages: uint64(uses)}, nil
}

const aboutTools = "A resumable Go handler uses an echo tool with `call.Tool`, one use at a time, on `serve` with fsync. " +
	"The baseline is the official MCP client at the gateway's URL for that server, which stores nothing."

func (r *report) toolCosts() []row {
	inCall, atURL := r.rounds(cellTool, nameFeature, tookMillis), r.rounds(cellTool, nameRabbitMQ, tookMillis)
	return []row{compare(r.cell(cellTool).Title, "ms", inCall, "the MCP URL", atURL)}
}
