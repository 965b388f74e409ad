//go:build integration

package files

import (
	"context"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func TestRuleHidesTheFilesOfAnEarlierCall(t *testing.T) {
	g, ann := start(t, func(ctx context.Context, call *client.Call) error {
		return call.WriteFile(ctx, client.Upload{Name: "a.txt", Content: strings.NewReader("a")})
	})
	const other = "ag::shop::other::1"
	chat := client.InConversation("c")
	write := func() *client.File {
		answer := must(ann.Call(g.Ctx, a2atest.Address, "write", chat))
		must(answer.Text(g.Ctx))
		return answer.Files()[0]
	}
	hidden, shared := write(), write()
	must(ann.Call(g.Ctx, other, "read", chat, client.WithFiles(shared)))
	last := must(ann.Call(g.Ctx, other, "more", chat))
	must(ann.File(g.Ctx, hidden.ID, last.ID))

	gatewaytest.AddRule(t, g.Gateway, policytest.Rule{Effect: "deny", Principal: "us::ann::*", Action: "task:manage", Address: a2atest.Address, Grammar: "strict"})
	_, err := ann.File(g.Ctx, hidden.ID, last.ID)
	wantText(t, err, "ERR_NOT_FOUND")
	must(ann.File(g.Ctx, shared.ID, last.ID))
}

func TestErasureKeepsAnApproversReplyWithoutItsFile(t *testing.T) {
	g, ann := start(t, func(ctx context.Context, call *client.Call) error {
		_, err := call.Ask(ctx, "Pay?", client.AskApprovers("alice"))
		return err
	})
	alice := must(g.Connect(client.Options{Identity: client.User("alice", "1"), Token: g.UserToken("alice", "shop")}))
	f := must(alice.Upload(g.Ctx, client.Upload{Name: "a.txt", Content: strings.NewReader("a")}))
	answer := must(ann.Call(g.Ctx, a2atest.Address, "pay"))
	testwait.Eventually(t, "the reply", func() bool {
		for q, err := range alice.Questions(g.Ctx, "shop") {
			return err == nil && q.ReplyFiles(g.Ctx, "agreed", f) == nil
		}
		return false
	})
	must(ann.File(g.Ctx, f.ID, answer.ID))

	operator := gatewaytest.Operator(t, g.Addr, g.OperatorToken("o"))
	must(operator.EraseUser(g.Ctx, &adminv1.EraseUserRequest{User: "alice"}))
	_, err := ann.File(g.Ctx, f.ID, answer.ID)
	wantText(t, err, "ERR_NOT_FOUND")
	wantText(t, must(operator.GetTask(g.Ctx, &adminv1.GetTaskRequest{TaskId: answer.ID, IncludeEvents: true})), "agreed", "a.txt")
}

func TestOperatorLinksOnlyTheFilesOfTheNamedCall(t *testing.T) {
	g, ann := start(t, func(context.Context, *client.Call) error { return nil })
	f := must(ann.Upload(g.Ctx, client.Upload{Name: "a.txt", Content: strings.NewReader("a")}))
	with, without := must(ann.Call(g.Ctx, a2atest.Address, "read", client.WithFiles(f))), must(ann.Call(g.Ctx, a2atest.Address, "hello"))
	operator := gatewaytest.Operator(t, g.Addr, g.OperatorToken("o"))
	wantText(t, must(operator.LinkCallFile(g.Ctx, &adminv1.LinkCallFileRequest{CallId: with.ID, FileId: f.ID})), "/files/"+f.ID)
	for _, r := range []*adminv1.LinkCallFileRequest{{CallId: without.ID, FileId: f.ID}, {FileId: f.ID}, {CallId: with.ID}} {
		_, err := operator.LinkCallFile(g.Ctx, r)
		wantText(t, err, "NotFound")
	}
}
