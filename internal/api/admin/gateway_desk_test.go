//go:build integration

package admin_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
)

// wantChats checks the title and the excerpt of each result, with one result on a page and with all.
func (d desk) wantChats(reader adminv1.AdminClient, query string, want ...string) {
	d.t.Helper()
	for _, size := range []int32{1, 50} {
		var got []string
		for r := (&adminv1.ListCallsRequest{Search: query, Chats: true, PageSize: size}); ; {
			page, err := reader.ListCalls(d.Ctx, r)
			httpapitest.Check(d.t, err)
			for _, call := range page.GetCalls() {
				got = append(got, call.GetChatTitle()+": "+strings.Join(call.GetExcerpt(), "|"))
			}
			if r.PageToken = page.GetNextPageToken(); r.PageToken == "" {
				break
			}
		}
		if !slices.Equal(got, want) {
			d.t.Errorf("%s, in pages of %d: got %q, want %q", query, size, got, want)
		}
	}
}

func serveCustomers(ctx context.Context, call *client.Call) (err error) {
	switch call.Text {
	case "crash":
		return errors.New("confidential")
	case "money back":
		if _, err := call.Ask(ctx, "Really?"); err != nil {
			return err
		}
		child, err := call.Call(ctx, "ag::shop::bot::1", "tool")
		if err == nil {
			_, err = child.Text(ctx)
		}
		return err
	case "tool":
		tool := map[string]any{"id": "call_77", "name": "refund", "arguments": map[string]int{"order": 8842}}
		_, err = call.Ask(ctx, "Allow it?", client.AskData(map[string]any{"tool_call": tool}), client.AskApprovers("maria"))
	}
	return err
}

func TestSearchAnswersTheQueriesOfASupportDesk(t *testing.T) { onBothStores(t, searchAsSupport) }

func searchAsSupport(t *testing.T, d desk) {
	bot, ann, bob := d.serve("shop", serveCustomers), d.user("ann", "shop"), d.user("bob", "shop")
	staff, stranger, chat := d.viewer("shop"), d.viewer("other"), client.InConversation("chat")
	note, err := ann.Upload(d.Ctx, client.Upload{Workspace: "shop", Name: "Delivery-9931.pdf", Content: strings.NewReader("%PDF")})
	httpapitest.Check(t, err)
	first := d.say(ann, bot, "José Müller has ORD4714", chat, client.WithFiles(note))
	second := d.say(ann, bot, "Any news on 4714?", chat)
	httpapitest.Check(t, ann.RenameConversation(d.Ctx, "shop", "chat", "Teapot"))
	invoice := d.say(bob, bot, "INV-2025-001 was paid in 2026", chat)
	failed := d.say(bob, bot, "crash", client.WithCallAttempts(1))
	refund := d.say(bob, bot, "money back", client.InConversation("refund"))

	d.finds("really", refund.ID)
	d.finds("teapot", second.ID, first.ID)
	for _, query := range []string{"muller", "jose", "ORD-4714", "9931"} {
		d.finds(query, first.ID)
	}
	d.finds("INV-2025-001", invoice.ID)
	d.finds("Failed: the agent could not complete the call "+strings.ToUpper(failed.ID)+".", failed.ID)
	d.finds("could not complete", failed.ID)
	d.User("bob").Get("conversations?q=teapot").Want(200, "conversations.#=0")

	// These calls have their entries already.
	httpapitest.Check(t, errors.Join(refund.Reply(d.Ctx, "yes"), ann.RenameConversation(d.Ctx, "shop", "chat", "Broken kettle")))
	d.finds("8842", refund.ID)
	d.finds("kettle", second.ID, first.ID)
	d.User("ann").Get("conversations?q=kettle").Want(200, "conversations.#=1")
	children, err := d.operator.ListCalls(d.Ctx, &adminv1.ListCallsRequest{Filter: &adminv1.CallFilter{AncestorId: refund.ID}})
	httpapitest.Check(t, err)
	child := children.GetCalls()[0].GetCallId()
	d.finds(child, child)
	for query, want := range map[string]string{
		"4714": "Broken kettle: Any news on |4714|?", "kettle": "Broken kettle: Broken |kettle|",
		"8842": "money back: Really? · Allow it? · refund · |8842|", child: "money back: ",
		failed.ID: ": the agent could not complete the call |" + failed.ID + "|",
	} {
		d.wantChats(staff, query, want)
		d.wantChats(stranger, query)
	}
	for _, absent := range []string{"INV-2026-001", "teapot", "confidential", "call_77", "maria"} {
		d.wantChats(staff, absent)
	}

	_, err = d.operator.EraseUser(d.Ctx, &adminv1.EraseUserRequest{User: "ann"})
	httpapitest.Check(t, err)
	for _, erased := range []string{"muller", "9931", "kettle", first.ID} {
		d.wantChats(staff, erased)
	}
}
