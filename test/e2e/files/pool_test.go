//go:build integration

package files

import (
	"bytes"
	"context"
	"testing"

	"github.com/aether-gateway/gateway/client"
	pb "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// A pool has a worker with an SDK, and a plain gRPC client that cannot fetch files. Only the first one is busy.
func TestCallWithFilesWaitsForAWorkerThatCanFetchThem(t *testing.T) {
	const pool = "tb::shop::readers"
	g, _ := start(t, echo)
	caller := must(g.Connect(client.Options{Identity: client.Agent("shop", "boss", "1"), Token: g.AgentToken("shop", "boss")}))
	token := g.Token(auth.Claims{Kind: auth.KindTask, Workspaces: []string{"shop"}, Impl: "readers"})
	busy, proceed := make(chan struct{}), make(chan struct{})
	able := must(g.Connect(client.Options{Identity: client.Task("shop", "readers"), Token: token}))
	handler := func(_ context.Context, call *client.Call) error {
		if call.Text == "occupy" {
			close(busy)
			<-proceed
		}
		_, err := call.WriteString("done by the SDK")
		return err
	}
	go able.Serve(g.Ctx, handler, client.ServeConcurrency(1)) //nolint:errcheck // it ends with the test
	must(caller.Call(g.Ctx, pool, "occupy"))
	<-busy

	plain := gatewaytest.MustDial(t, g.Addr, token, &pb.InitConnection{
		Identity:   &pb.InitConnection_Task{Task: &pb.TaskIdentity{Workspace: "shop", Implementation: "readers"}},
		Extensions: []*pb.ExtensionDeclaration{{Uri: "urn:aether:tasks"}, {Uri: "urn:aether:calls"}},
	})
	plain.Up(&pb.UpstreamMessage{Payload: &pb.UpstreamMessage_ServeCalls{ServeCalls: &pb.ServeCalls{RequestId: "serve", Concurrency: 4}}})
	plain.Until(func(m *pb.DownstreamMessage) bool { return m.GetServeCalls() != nil })

	document := must(caller.Upload(g.Ctx, client.Upload{Name: "a.pdf", Content: bytes.NewReader(large)}))
	waiting := []*client.Answer{
		must(caller.Call(g.Ctx, pool, "read", client.WithFiles(document))),
		must(caller.Call(g.Ctx, pool, string(large))), // a large request travels as a file
	}
	overtaking := must(caller.Call(g.Ctx, pool, "overtake"))
	if assigned := gatewaytest.NextAssignment(plain); assigned.GetTaskId() != overtaking.ID {
		t.Errorf("the plain client got %v, want the call without files", assigned)
	}
	close(proceed)
	for _, answer := range waiting {
		text, err := answer.Text(g.Ctx)
		if text != "done by the SDK" || err != nil {
			t.Errorf("a call with a file ended with %q, %v", text, err)
		}
	}
}
