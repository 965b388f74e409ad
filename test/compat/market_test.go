//go:build integration

package compat

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The programs in testdata/market use triggers, call.send, joined tools and budgets.

// The release takes an event's key from its payload, so an event without that field is a dead letter. The upgrade
// corrects the triggers: the subject has the same key. It also renames the first one.
var marketFixture = openFixtureKind{
	name: "market", release: "0.6.0", fill: leaveMarketOpen, finish: finishMarket,
	before: []string{marketTriggers("/order")}, after: []string{strings.Replace(marketTriggers("subject.2"), "name:", "name: renamed, renamed_from:", 1)},
}

// marketTriggers returns the setting for one trigger for each SDK.
func marketTriggers(key string) string {
	var list []string
	for _, sdk := range sdks {
		list = append(list, fmt.Sprintf(`{name: %s, from: "event::acme", call: %q, key: %s, when_busy: join}`, sdk, poolOf(sdk), key))
	}
	return "AETHER_TRIGGERS=[" + strings.Join(list, ", ") + "]"
}

func poolOf(impl string) string { return "tb::" + workspace + "::" + impl }

// With a budget of 1,500 model tokens for each call, the first request exceeds it in its first step, and the
// second one after its first question.
const spentCall, nearlySpentCall = "2000", "1000"

// market is the running handlers of one version, the joined tool, and the sender of the events.
type market struct {
	*shop
	sender *peer
}

func (g *gateway) startMarket(t *testing.T, v version, replica string) market {
	t.Helper()
	m := market{shop: g.newShop(t, v)}
	m.commands = try(v.market()).or(t)
	m.deploy(t, replica, 1)
	m.joinTill(t)
	m.user, m.sender = try(g.user(t, caller)).or(t), g.agent(t, "sender")
	return m
}

// joinTill joins an MCP server whose tool needs maria's approval.
func (m market) joinTill(t *testing.T) {
	t.Helper()
	type refund struct {
		Order string `json:"order"`
	}
	effects := try(os.OpenFile(m.effectsFile, os.O_APPEND|os.O_WRONLY, 0)).or(t)
	t.Cleanup(func() { effects.Close() })
	s := mcp.NewServer(&mcp.Implementation{Name: "till", Version: "1"}, nil)
	mcp.AddTool(s, &mcp.Tool{Name: "refund"}, func(_ context.Context, r *mcp.CallToolRequest, in refund) (*mcp.CallToolResult, any, error) {
		_, err := fmt.Fprintf(effects, "%s: refund for %s\n", in.Order, r.Extra.Header.Get("X-Aether-User"))
		return &mcp.CallToolResult{Content: []mcp.Content{&mcp.TextContent{Text: "refunded " + in.Order}}}, nil, err
	})
	m.gateway.join(t, m.gateway.program, "till", "--mcp", serveMCP(t, s), "--approve", "refund=maria")
}

// addItems sends events for order 7. An item's name is also its message id.
func (m market) addItems(t *testing.T, items ...string) {
	t.Helper()
	for _, item := range items {
		payload := fmt.Appendf(nil, `{"order": "7", "item": %q}`, item)
		try(m.sender.Send(m.sender.ctx(), "event::"+workspace, payload, client.WithSubject("order.7"), client.WithMessageID(item))).or(t)
	}
}

// leaveMarketOpen fills a gateway of the release, and returns the manifest.
func leaveMarketOpen(t *testing.T, r *release, g *gateway) any {
	t.Helper()
	m := g.startMarket(t, r.version, "released")
	open := openCalls{IDs: map[string]string{}, Questions: map[string]uint64{}}
	for _, sdk := range sdks {
		g.operate(t, "agents limit "+poolOf(sdk)+" --tokens-per-call 1500 --tokens-per-caller-day 2500")
		for _, request := range []string{"refund", nearlySpentCall} {
			name, answer := sdk+": "+request, m.chat(t, sdk, request, request)
			open.IDs[name] = answer.ID
			m.awaitQuestion(t, open, name, answer)
		}
		id := m.chat(t, sdk, spentCall, spentCall).ID
		open.IDs[sdk+": "+spentCall] = id
		m.expectStopByBudget(t, id)
	}
	m.leaveTriggersBehind(t)
	open.Written, open.Effects = time.Now().UTC().Truncate(time.Second), m.effects(t)
	return open
}

// leaveTriggersBehind gives each trigger a dead letter, an open call that has read two events, and two events for
// which a rule denies it the call.
func (m market) leaveTriggersBehind(t *testing.T) {
	t.Helper()
	g := m.gateway
	try(m.sender.Send(m.sender.ctx(), "event::"+workspace, []byte(`{"item": "last"}`), client.WithSubject("order.8"))).or(t)
	m.addItems(t, "tea", "milk")
	testwait.Eventually(t, "each trigger has a dead letter, and a call that waits for a third event", func() bool {
		return len(m.effects(t)) == 2*len(sdks) && len(g.list(t, "tasks list --status hibernated")) == len(sdks) &&
			len(g.list(t, "dead-letters list")) == len(sdks)
	})
	for _, sdk := range sdks {
		g.operate(t, "rule add deny --principal sv::trigger::"+sdk+" --address "+poolOf(sdk))
	}
	m.addItems(t, "sugar", "cups")
	g.awaitLag(t, 5*time.Second) // The release commits positions in the background.
}

// awaitLag waits until each trigger reports at least this lag.
func (g *gateway) awaitLag(t *testing.T, least time.Duration) {
	t.Helper()
	testwait.Eventually(t, fmt.Sprint("each trigger lags by ", least), func() bool {
		lagging := slices.DeleteFunc(g.list(t, "triggers list"), func(row map[string]any) bool {
			lag, _ := row["lag_ms"].(float64)
			return int64(lag) < least.Milliseconds()
		})
		return len(lagging) == len(sdks)
	})
}

// expectStopByBudget waits until a call fails. A budget is soft, so the call may ask a question first.
func (m market) expectStopByBudget(t *testing.T, id string) {
	t.Helper()
	testwait.Eventually(t, "the budget fails the call", func() bool { return try(m.user.Task(m.user.ctx(), id)).or(t).Status == client.TaskFailed })
	equal(t, "reason of the failure", try(m.user.Task(m.user.ctx(), id)).or(t).Reason,
		"ERR_BUDGET_EXCEEDED: the request has used 2000 model tokens; its budget is 1500")
}

func TestReleasedTriggersToolsAndBudgetsContinue(t *testing.T) {
	slow(t)
	marketFixture.expectContinues(t, "dev")
}

func finishMarket(t *testing.T, g *gateway, open openCalls) {
	m := g.startMarket(t, current, "upgraded")
	m.finishOrders(t)
	m.approveRefunds(t, open)
	var want []string
	for _, sdk := range sdks {
		m.expectBudgetsHold(t, open, sdk)
		want = append(want, sdk+": refund for "+caller, sdk+": order.8: item 0 is last")
		for n, item := range []string{"tea", "milk", "sugar", "cups", "last"} {
			want = append(want, fmt.Sprintf("%s: order.7: item %d is %s", sdk, n, item))
		}
	}
	testwait.Eventually(t, "both orders have their last item in each SDK", func() bool {
		return strings.Count(strings.Join(m.effects(t), "\n"), "is last") >= 2*len(sdks)
	})
	m.expectEffects(t, open, want)
	testwait.Eventually(t, "all calls have ended", func() bool {
		return !slices.ContainsFunc(g.list(t, "tasks list"), func(row map[string]any) bool { return row["completed_at"] == 0.0 })
	})
	g.expectListed(t, open, "--state failed", nearlySpentCall)
}

// finishOrders lets the triggers catch up, and replays their dead letters. It also repeats an event of which the
// release has made a call.
func (m market) finishOrders(t *testing.T) {
	t.Helper()
	g := m.gateway
	g.awaitLag(t, upgradeTime)
	for _, rule := range g.list(t, "rule list") {
		g.operate(t, fmt.Sprint("rule remove ", rule["id"]))
	}
	m.addItems(t, "tea", "last")
	letters := g.list(t, "dead-letters list")
	equal(t, "number of dead letters", len(letters), len(sdks))
	for _, letter := range letters {
		g.operate(t, fmt.Sprintf("dead-letters replay %.0f", letter["position"]))
	}
}

// approveRefunds also checks that the replays of the handlers do not send their messages again.
func (m market) approveRefunds(t *testing.T, open openCalls) {
	t.Helper()
	maria := try(m.gateway.user(t, "maria")).or(t)
	var approved int
	for question, err := range maria.Questions(maria.ctx(), "") {
		check(t, err)
		check(t, question.Reply(maria.ctx(), "approve"))
		approved++
	}
	equal(t, "open approvals", approved, len(sdks))
	for _, sdk := range sdks {
		id := open.IDs[sdk+": refund"]
		testwait.Eventually(t, "the refund completes", func() bool { return try(m.user.Task(m.user.ctx(), id)).or(t).Status == client.TaskCompleted })
		m.expectText(t, sdk+": refund", try(m.user.Attach(m.user.ctx(), id)).or(t), "refunded "+sdk)
	}
	ledger := m.gateway.agent(t, "ledger")
	equal(t, "messages of the handlers", ledger.backlog(t, m.sender, ledger.Address()), sdks)
}

// expectBudgetsHold checks that the model tokens from before the upgrade count, and count once.
func (m market) expectBudgetsHold(t *testing.T, open openCalls, sdk string) {
	t.Helper()
	ctx, spent := m.user.ctx(), open.IDs[sdk+": "+spentCall]
	_, err := m.user.Call(ctx, poolOf(sdk), "1")
	if client.CodeOf(err) != client.CodeBudgetExceeded || !strings.Contains(err.Error(), "3000 model tokens today") {
		t.Errorf("a new call to %s: got %v, want the daily budget's error with 3000 model tokens", sdk, err)
	}
	m.expectStopByBudget(t, m.resume(t, open, sdk+": "+nearlySpentCall, "yes").ID)

	m.gateway.operate(t, "agents limit "+poolOf(sdk)+" --tokens-per-caller-day 0")
	_, err = m.user.RetryTask(ctx, spent)
	equal(t, "code of a retry over the budget", client.CodeOf(err), client.CodeBudgetExceeded)
	m.gateway.operate(t, "agents limit "+poolOf(sdk)+" --tokens-per-call 10000")
	try(m.user.RetryTask(ctx, spent)).or(t)
	answer := try(m.user.Attach(ctx, spent)).or(t)
	for range 2 {
		equal(t, "code of the retried call", read(m.user, answer).Code, client.CodeNeedsInput)
		check(t, answer.ReplyTo(ctx, answer.Question(), "yes"))
	}
	m.expectText(t, sdk+": "+spentCall, answer, "done")
}
