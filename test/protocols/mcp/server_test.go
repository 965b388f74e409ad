//go:build integration

package mcp

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"os"
	"slices"
	"testing"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

// serverArgument makes the test binary an MCP server.
const serverArgument = "mcp-server"

// serverTools are the tools of newServer. Its page size spreads them over two pages.
var serverTools = []string{"crash", "echo", "process", "slow", "whoami"}

// serverCommand returns the command of a server. args are "stdio" or an address, and then the
// options "sessions", "sse", "legacy", "modern", "approvers" and ledgerOption.
func serverCommand(t *testing.T, args ...string) []string {
	self, err := os.Executable()
	must(t, err)
	return append([]string{self, serverArgument}, args...)
}

func runServer(args []string) {
	server := newServer(slices.Contains(args, "legacy"))
	if slices.Contains(args, "modern") {
		server = newServerOf(modern)
	}
	if slices.Contains(args, "approvers") {
		addApproverTools(server)
	}
	if slices.Contains(args, ledgerOption) {
		addShopTools(server, args[len(args)-1])
	}
	if args[0] == "stdio" {
		fmt.Println("a greeting that is not MCP")
		log.Println(server.Run(context.Background(), &sdk.StdioTransport{MaxLineLength: -1}))
		return
	}
	handler := httpServer(server, slices.Contains(args, "sessions"))
	if slices.Contains(args, "sse") {
		handler = sdk.NewSSEHandler(func(*http.Request) *sdk.Server { return server }, nil)
	}
	log.Println((&http.Server{Addr: args[0], Handler: handler, ReadHeaderTimeout: time.Minute}).ListenAndServe())
}

func httpServer(server *sdk.Server, sessions bool) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/mcp", sdk.NewStreamableHTTPHandler(func(*http.Request) *sdk.Server { return server }, &sdk.StreamableHTTPOptions{Stateless: !sessions, MaxRequestBodyBytes: -1}))
	return mux
}

func newServer(onlyLegacy bool) *sdk.Server {
	if onlyLegacy {
		return newServerOf(legacy)
	}
	return newServerOf()
}

// newServerOf returns a server of some revisions, or else of all.
func newServerOf(revisions ...string) *sdk.Server {
	options := &sdk.ServerOptions{Instructions: "Test tools.", PageSize: 3, SupportedProtocolVersions: revisions}
	server := sdk.NewServer(&sdk.Implementation{Name: "test-server", Version: "1"}, options)
	add := func(name string, run func(context.Context, *sdk.CallToolRequest) string) {
		server.AddTool(&sdk.Tool{Name: name, InputSchema: map[string]any{"type": "object"}}, func(ctx context.Context, r *sdk.CallToolRequest) (*sdk.CallToolResult, error) {
			return &sdk.CallToolResult{Content: []sdk.Content{&sdk.TextContent{Text: run(ctx, r)}}}, nil
		})
	}
	add("echo", func(_ context.Context, r *sdk.CallToolRequest) string { return string(r.Params.Arguments) })
	add("process", func(context.Context, *sdk.CallToolRequest) string { return fmt.Sprint(os.Getpid()) })
	add("whoami", func(_ context.Context, r *sdk.CallToolRequest) string {
		caller := r.Params.Meta["aether/caller"]
		if r.Extra != nil && r.Extra.Header != nil {
			caller = r.Extra.Header.Get("X-Aether-Caller-Topic")
		}
		return fmt.Sprint(caller)
	})
	add("slow", func(ctx context.Context, r *sdk.CallToolRequest) string {
		_ = r.Session.NotifyProgress(ctx, &sdk.ProgressNotificationParams{ProgressToken: r.Params.GetProgressToken(), Message: string(r.Params.Arguments)})
		<-ctx.Done()
		log.Println("slow was cancelled")
		return ""
	})
	add("crash", func(context.Context, *sdk.CallToolRequest) string {
		os.Exit(3)
		return ""
	})
	server.AddPrompt(&sdk.Prompt{Name: "greet"}, func(context.Context, *sdk.GetPromptRequest) (*sdk.GetPromptResult, error) {
		return &sdk.GetPromptResult{Messages: []*sdk.PromptMessage{{Role: "user", Content: &sdk.TextContent{Text: "Hello"}}}}, nil
	})
	server.AddResource(&sdk.Resource{Name: "note", URI: "test://note"}, func(context.Context, *sdk.ReadResourceRequest) (*sdk.ReadResourceResult, error) {
		return &sdk.ReadResourceResult{Contents: []*sdk.ResourceContents{{URI: "test://note", Text: "A note"}}}, nil
	})
	return server
}
