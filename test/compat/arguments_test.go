//go:build integration

package compat

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// randomObject returns JSON that each SDK's language can hold unchanged.
func randomObject(r *rand.Rand, depth int) string {
	keys := []string{`"priority"`, `"date"`, `""`, `"Z"`, `"é"`, `"\ud83d\ude00"`, `"\uff5e"`, `"a\"b"`, `"<id>"`, `"__proto__"`, `"name"`}
	scalars := []string{`null`, `true`, `-1`, `0.5`, `9007199254740991`, `1e+300`, `"a & b\n"`, `"\u202e\u0000"`, `[]`, `{}`}
	var members []string
	for _, k := range r.Perm(len(keys))[:2+r.IntN(4)] {
		value := scalars[r.IntN(len(scalars))]
		switch kind := r.IntN(3); {
		case depth > 0 && kind == 0:
			value = randomObject(r, depth-1)
		case depth > 0 && kind == 1:
			value = fmt.Sprintf("[%s,[%s],%s]", randomObject(r, depth-1), randomObject(r, 0), value)
		}
		members = append(members, keys[k]+":"+value)
	}
	return "{" + strings.Join(members, ",") + "}"
}

// echoServer has the tools "open" and "gated". They return the tokens of their arguments.
func echoServer(uses *atomic.Int64) *mcp.Server {
	s := mcp.NewServer(&mcp.Implementation{Name: "till", Version: "1"}, nil)
	for _, name := range []string{"open", "gated"} {
		s.AddTool(&mcp.Tool{Name: name, InputSchema: json.RawMessage(`{"type":"object"}`)}, func(_ context.Context, r *mcp.CallToolRequest) (*mcp.CallToolResult, error) {
			uses.Add(1)
			var tokens strings.Builder
			d := json.NewDecoder(strings.NewReader(string(r.Params.Arguments)))
			d.UseNumber()
			for token, err := d.Token(); err == nil; token, err = d.Token() {
				fmt.Fprintf(&tokens, "%T %[1]v, ", token)
			}
			return &mcp.CallToolResult{Content: []mcp.Content{&mcp.TextContent{Text: tokens.String()}}}, nil
		})
	}
	return s
}

// The official MCP client is the control. While the approvals are open, the workers and the connector are killed,
// and those of another version take over.
func TestToolGetsItsArgumentsAsSent(t *testing.T) {
	slow(t)
	released := newest().version
	for name, c := range map[string]struct {
		gateway             version
		workers, connectors [2]version
	}{
		"released gateway":                       {released, [2]version{current, current}, [2]version{current, current}},
		"current gateway":                        {current, [2]version{current, current}, [2]version{current, current}},
		"upgraded worker, rolled back connector": {current, [2]version{released, current}, [2]version{current, released}},
		"rolled back worker, upgraded connector": {current, [2]version{current, released}, [2]version{released, current}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var uses atomic.Int64
			g, url := startDev(t, try(c.gateway.gateway()).or(t), t.TempDir()), serveMCP(t, echoServer(&uses))
			for phase := range 2 { // before the clients' time limits begin
				try(c.workers[phase].market()).or(t)
				try(c.connectors[phase].gateway()).or(t)
			}
			deploy := func(phase int) []*process {
				s := g.newShop(t, c.workers[phase])
				s.commands = try(c.workers[phase].market()).or(t)
				connector := g.join(t, try(c.connectors[phase].gateway()).or(t), "till", "--mcp", url, "--approve", "gated=user")
				return append(s.deploy(t, fmt.Sprint(phase), 1), connector)
			}
			first, user := deploy(0), try(g.user(t, caller)).or(t)
			control := try(mcp.NewClient(&mcp.Implementation{Name: "control"}, nil).Connect(t.Context(), &mcp.StreamableClientTransport{Endpoint: url}, nil)).or(t)
			defer control.Close()
			var approvals []func()
			for seed := range testtier.Size[uint64](3, 60) {
				arguments := randomObject(rand.New(rand.NewPCG(seed, 0)), 3)
				if seed == 0 { // larger than a call's metadata
					arguments = `{"rows":[` + strings.Repeat(`{"b":1,"a":2},`, 3000) + arguments + `]}`
				}
				want := try(control.CallTool(user.ctx(), &mcp.CallToolParams{Name: "open", Arguments: json.RawMessage(arguments)})).or(t)
				uses.Add(-1)
				for _, sdk := range sdks {
					expect := func(answer *client.Answer) {
						var got mcp.CallToolResult
						check(t, answer.JSON(user.ctx(), &got))
						if got.IsError || got.Content[0].(*mcp.TextContent).Text != want.Content[0].(*mcp.TextContent).Text {
							t.Errorf("seed %d, %s: the server got %.200v, want %.200v", seed, sdk, got.Content[0], want.Content[0])
						}
					}
					expect(try(user.Call(user.ctx(), poolOf(sdk), "use open "+arguments)).or(t))
					gated := try(user.Call(user.ctx(), poolOf(sdk), "use gated "+arguments)).or(t)
					equal(t, "code before the approval", read(user, gated).Code, client.CodeNeedsInput)
					approvals = append(approvals, func() {
						check(t, gated.Reply(user.ctx(), "approve"))
						expect(gated)
					})
				}
			}
			for _, p := range first {
				_ = p.Stop(syscall.SIGKILL) // it reports the signal
			}
			deploy(1)
			for _, approve := range approvals {
				approve()
			}
			equal(t, "uses of the tools", int(uses.Load()), 2*len(approvals))
		})
	}
}
