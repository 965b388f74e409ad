//go:build integration

package admin_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/task/search"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// desk is a gateway with search, and its operator.
type desk struct {
	*httpapitest.Shop
	t        *testing.T
	operator adminv1.AdminClient
}

func withSearch(o *gateway.Options) { o.Search, o.HideErrors = true, true }

func openDesk(t *testing.T, options ...gatewaytest.Option) desk {
	s := httpapitest.Start(t, func(f *httpapi.Frontend) http.Handler { return rest.New(f) }, append(options, withSearch)...)
	return desk{s, t, gatewaytest.Operator(t, s.Addr, s.OperatorToken("root"))}
}

// serve returns the address of a new agent.
func (d desk) serve(workspace string, handler client.CallHandler) string {
	agent := d.Connect(client.Agent(workspace, "bot", "1"), d.AgentToken(workspace, "bot"))
	go func() { _ = agent.Serve(d.Ctx, handler, client.ServeResumable()) }()
	return agent.Address()
}

func (d desk) user(name, workspace string) *client.Client {
	return d.Connect(client.User(name, "tab"), d.UserToken(name, workspace))
}

// say returns a call when it has ended or asks.
func (d desk) say(user *client.Client, to, text string, options ...client.CallOption) *client.Answer {
	a, err := user.Call(d.Ctx, to, text, options...)
	httpapitest.Check(d.t, err)
	_, _ = a.Text(d.Ctx)
	return a
}

func found(t *testing.T, reader adminv1.AdminClient, query string) (ids []string) {
	t.Helper()
	for r := (&adminv1.ListCallsRequest{Search: query, PageSize: 2}); ; {
		page, err := reader.ListCalls(t.Context(), r)
		httpapitest.Check(t, err)
		for _, call := range page.GetCalls() {
			ids = append(ids, call.GetCallId())
		}
		if r.PageToken = page.GetNextPageToken(); r.PageToken == "" {
			return ids
		}
	}
}

func (d desk) finds(query string, want ...string) {
	d.t.Helper()
	testwait.Eventually(d.t, "the result for "+query, func() bool { return slices.Equal(found(d.t, d.operator, query), want) })
}

func onBothStores(t *testing.T, test func(*testing.T, desk)) {
	t.Parallel()
	t.Run("SQLite", func(t *testing.T) {
		t.Parallel()
		test(t, openDesk(t, gatewaytest.WithFiles(t)))
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		t.Parallel()
		postgres := gatewaytest.OnPostgres(t)
		test(t, openDesk(t, gatewaytest.Shared(t), gatewaytest.WithFiles(t), func(o *gateway.Options) { postgres(o, time.Now) }))
	})
}

func TestSearchFindsWhatTheUserHasSeen(t *testing.T) { onBothStores(t, searchChats) }

func searchChats(t *testing.T, d desk) {
	bot := d.serve("shop", func(ctx context.Context, call *client.Call) (err error) {
		switch {
		case call.Text == "flaky" && call.Attempt == 1:
			fmt.Fprint(call, "withdrawn")
			return errors.New("try again")
		case call.Text == "refund":
			_, err = call.Ask(ctx, "Which order?")
		case call.Text == "delegate":
			var child *client.Answer
			if child, err = call.Call(ctx, "ag::shop::bot::1", "internal"); err == nil {
				_, err = child.Text(ctx)
			}
		}
		if err == nil {
			fmt.Fprint(call, "Ship")
			fmt.Fprint(call, "ped.")
		}
		return err
	})
	ann, bob, chat := d.user("ann", "shop"), d.user("bob", "shop"), client.InConversation("chat")
	order := d.say(ann, bot, "Where is ORD-4711?", chat, client.WithCallMetadata(map[string]string{"store": "Berlin"}))
	typo := d.say(ann, bot, "typo", chat)
	ofBob := d.say(bob, bot, "", chat, client.WithCallData("application/json", []byte(`{"name": "M\u00fcller", "orders": [4711]}`)))
	flaky, parent := d.say(bob, bot, "flaky", client.WithCallAttempts(2)), d.say(bob, bot, "delegate")
	waiting := d.say(ann, bot, "refund", client.InConversation("other"))

	d.finds("refund", waiting.ID)
	d.finds("shipped", parent.ID, flaky.ID, ofBob.ID, typo.ID, order.ID)
	d.finds("4711", ofBob.ID, order.ID)
	d.finds(`"berlin" 4711*`, order.ID)
	d.finds("MÜLLER", ofBob.ID)
	for _, absent := range []string{"withdrawn", "internal", "471", "store", "4711 typo"} {
		d.finds(absent)
	}
	d.User("ann").Get("conversations?q=4711").Want(200, "conversations.#=1", "conversations.0.title=Where is ORD-4711?")
	d.User("ann").Get("conversations?q=m%C3%BCller").Want(200, "conversations.#=0")
	d.User("ann").Get("conversations?q=%25").Want(400, "error.field=q")

	httpapitest.Check(t, waiting.Reply(d.Ctx, "903"))
	d.say(ann, bot, "corrected", chat, client.Replacing(typo.ID))
	d.finds("refund 903 shipped", waiting.ID)
	d.finds("typo", typo.ID)
	d.User("ann").Get("conversations?q=typo").Want(200, "conversations.#=0")

	for _, query := range []string{"?!", strings.Repeat("a", 2000)} {
		if _, err := d.operator.ListCalls(d.Ctx, &adminv1.ListCallsRequest{Search: query}); status.Code(err) != codes.InvalidArgument {
			t.Errorf("%.10s: %v", query, err)
		}
	}
}

func TestSearchIndexesStoredCallsAndForgetsErasedOnes(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := gatewaytest.StartIn(t, dir)
	for user, text := range map[string]string{"ann": "Xylophoné7", "bob": "zeppelin"} {
		c, err := client.Connect(t.Context(), client.Options{Addr: g.Addr, Identity: client.User(user, "tab"), Token: g.UserToken(user, "shop")})
		httpapitest.Check(t, err)
		_, err = c.Call(t.Context(), "ag::shop::bot::1", text)
		httpapitest.Check(t, errors.Join(err, c.Close(t.Context())))
	}
	_, err := gatewaytest.Operator(t, g.Addr, g.OperatorToken("root")).ListCalls(t.Context(), &adminv1.ListCallsRequest{Search: "a"})
	if !strings.Contains(fmt.Sprint(err), "search.enabled") {
		t.Errorf("while search is off: %v", err)
	}
	g.Stop()

	g = gatewaytest.StartIn(t, dir, withSearch, gatewaytest.WithFiles(t))
	operator := gatewaytest.Operator(t, g.Addr, g.OperatorToken("root"))
	testwait.Eventually(t, "the stored call is found", func() bool { return len(found(t, operator, "xylophone")) == 1 })
	erased, err := operator.EraseUser(t.Context(), &adminv1.EraseUserRequest{User: "ann"})
	httpapitest.Check(t, err)
	if strings.Contains(erased.String(), "digests") {
		t.Errorf("digests remain in a small index: %v", erased)
	}
	if len(found(t, operator, "zeppelin")) != 1 {
		t.Error("the other user's call is not found")
	}
	g.Stop()
	file, err := os.ReadFile(filepath.Join(dir, "aether.db"))
	httpapitest.Check(t, err)
	for word, want := range map[string]bool{"xylophone": false, "zeppelin": true} {
		suffix := search.Terms(word)[0][2:] // the index omits what a term shares with the one before
		if got := strings.Contains(string(file), suffix); got != want {
			t.Errorf("the file has the term of %s: %v", word, got)
		}
	}
}

func TestPostgresIndexesLargeCallsAndNamesTheDigestsThatRemain(t *testing.T) {
	t.Parallel()
	postgres := gatewaytest.OnPostgres(t)
	d := openDesk(t, gatewaytest.Shared(t), gatewaytest.WithFiles(t), func(o *gateway.Options) { postgres(o, time.Now) })
	bot, ann := d.serve("shop", func(context.Context, *client.Call) error { return nil }), d.user("ann", "shop")
	var last *client.Answer
	for call := range 60 {
		var table []byte
		for n := range 7500 {
			table = fmt.Appendf(table, "%d,", 1_000_000+call*10_000+n)
		}
		last = d.say(ann, bot, string(table))
	}
	d.finds("1590000", last.ID)
	erased, err := d.operator.EraseUser(d.Ctx, &adminv1.EraseUserRequest{User: "ann"})
	httpapitest.Check(t, err)
	if !strings.Contains(erased.String(), "you run: reindex index concurrently call_words_by_term") {
		t.Errorf("the erasure does not name the command: %v", erased)
	}
}
