//go:build integration

package admin_test

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func (d desk) viewer(workspaces ...string) adminv1.AdminClient {
	return gatewaytest.Operator(d.t, d.Addr, d.Token(auth.Claims{Kind: auth.KindViewer, Subject: "vera", Workspaces: workspaces}))
}

// readAll returns the responses and errors of all that a viewer can ask about a call.
func readAll(ctx context.Context, reader adminv1.AdminClient, id string) string {
	var all strings.Builder
	add := func(m proto.Message, err error) { fmt.Fprintln(&all, m, err) }
	for _, f := range []*adminv1.CallFilter{nil, {CallId: id}, {AncestorId: id}, {User: "eve"}, {ContextId: "chat"}, {Workspace: "lab"}, {Target: "ag::lab::bot::1"}} {
		add(reader.ListCalls(ctx, &adminv1.ListCallsRequest{Filter: f, Details: true}))
	}
	add(reader.ListCalls(ctx, &adminv1.ListCallsRequest{Search: "4711"}))
	add(reader.GetTask(ctx, &adminv1.GetTaskRequest{TaskId: id, IncludeEvents: true, IncludeRequest: true}))
	add(reader.GetTranscript(ctx, &adminv1.GetTranscriptRequest{CallId: id}))
	add(reader.ListCallSteps(ctx, &adminv1.ListCallStepsRequest{CallId: id}))
	add(reader.ListCallSteps(ctx, &adminv1.ListCallStepsRequest{CallId: id, IncludeData: true}))
	add(reader.ListUsage(ctx, &adminv1.ListUsageRequest{By: "user"}))
	add(reader.ListUsage(ctx, &adminv1.ListUsageRequest{By: "user", Workspace: "lab"}))
	return all.String()
}

func TestAnotherWorkspaceChangesNothingThatAViewerReads(t *testing.T) {
	t.Parallel()
	d := openDesk(t)
	silent, chat := func(context.Context, *client.Call) error { return nil }, client.InConversation("chat")
	own := d.say(d.user("ann", "shop"), d.serve("shop", silent), "order 4711", chat)
	d.finds("4711", own.ID)
	viewers := []adminv1.AdminClient{d.viewer("shop"), d.viewer("shop", "empty"), d.viewer("empty")}
	ownBytes := regexp.MustCompile(`stored_bytes:\d+`) // they change when the gateway packs the own call
	read := func(id string) (all string) {
		for _, viewer := range viewers {
			all += readAll(d.Ctx, viewer, id)
		}
		return ownBytes.ReplaceAllString(all, "")
	}
	before := read("unknown")
	foreign := d.say(d.user("eve", "lab"), d.serve("lab", silent), "formula 4711", chat)
	d.finds("4711", foreign.ID, own.ID)
	if after := read(foreign.ID); after != before || !strings.Contains(before, own.ID) {
		t.Errorf("before:\n%s\nafter:\n%s", before, after)
	}
	if _, err := viewers[1].ListUsage(d.Ctx, &adminv1.ListUsageRequest{By: "user"}); status.Code(err) != codes.InvalidArgument {
		t.Errorf("the usage of two workspaces: %v", err)
	}
}

func TestAViewerReadsNoSecretAndIsAudited(t *testing.T) {
	t.Parallel()
	d, signatures := openDesk(t), make(chan string, 1)
	bot := d.serve("shop", func(ctx context.Context, call *client.Call) error {
		payment, err := call.Callback(ctx, "payment")
		if err != nil {
			return err
		}
		cut := len(payment.URL) - 20
		signatures <- payment.URL[cut:]
		_, err = client.RunStep(ctx, call, "lookup", func(context.Context, *client.Call) (string, error) { return "step-result", nil })
		fmt.Fprint(call, "Pay at "+payment.URL[:cut])
		err = errors.Join(err, call.ToolCall("1", "checkout", map[string]string{"url": payment.URL}))
		fmt.Fprint(call, payment.URL[cut:])
		return errors.Join(err, errors.New("hidden-cause"))
	})
	id, viewer := d.say(d.user("ann", "shop"), bot, "order 4711").ID, d.viewer("shop")
	ofOperator, ofViewer := readAll(d.Ctx, d.operator, id), readAll(d.Ctx, viewer, id)
	for after := range uint64(10) {
		page, err := viewer.GetTask(d.Ctx, &adminv1.GetTaskRequest{TaskId: id, IncludeEvents: true, AfterSeq: after})
		httpapitest.Check(t, err)
		ofViewer += page.String()
	}
	for text, shown := range map[string]bool{<-signatures: false, "step-result": false, "hidden-cause": false, "Pay at": true, "lookup": true, "checkout": true} {
		if !strings.Contains(ofOperator, text) || strings.Contains(ofViewer, text) != shown {
			t.Errorf("%q: the operator reads\n%s\nand the viewer\n%s", text, ofOperator, ofViewer)
		}
	}
	testwait.Eventually(t, "the audit log has the viewer's reads", func() bool {
		log, err := d.operator.ListAudit(d.Ctx, &adminv1.ListAuditRequest{Actor: "vera"})
		httpapitest.Check(t, err)
		text := log.String()
		return strings.Contains(text, "calls read transcript") && strings.Contains(text, "task read") && strings.Contains(text, "calls read list")
	})
}
