//go:build integration

package compat

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The programs in testdata/bank leave resumable calls that are not strict, reminders, and states with request keys and
// an unsent outbox. bank_letters_test.go adds dead letters, and bank_tasks_test.go adds keyed tasks, paused pools and
// the tasks of a removed member.

var bankFixture = openFixtureKind{name: "bank", release: "1.0.0", fill: leaveBankOpen, finish: finishBank}

// leaveBankOpen fills a gateway of the release, and returns the manifest.
func leaveBankOpen(t *testing.T, r *release, g *gateway) any {
	t.Helper()
	g.operate(t, "workspace create acme")
	for _, user := range []string{caller, "hanna", "vera"} {
		g.operate(t, "workspace members acme --add "+user)
	}
	open := openCalls{IDs: map[string]string{}, Questions: map[string]uint64{}}
	b := g.newBank(t, r.version)
	t.Run("dead letters", func(t *testing.T) { g.leaveLetters(t, open) })
	t.Run("keyed tasks", func(t *testing.T) { g.leaveKeyedTasks(t, open) })
	t.Run("paused pools", func(t *testing.T) { g.leavePoolsPaused(t, open) })
	t.Run("removed member", func(t *testing.T) { g.leaveTasksOfRemovedMember(t, open) })
	t.Run("states", b.leaveAccountsOpen)

	tellers := b.startTellers(t)
	equal(t, "the answer to setting the reminders", g.chatAboutReminders(t).say(t, "set"), "")
	b.beginCalls(t, open)
	for _, teller := range tellers {
		teller.Kill()
	}
	time.Sleep(5 * time.Second) // The release commits positions and indexes the backlog in the background.
	open.Written, open.Effects = time.Now().UTC().Truncate(time.Second), b.effects(t)
	return open
}

func TestReleasedLettersKeysOutboxesAndRemindersContinue(t *testing.T) {
	slow(t)
	bankFixture.expectContinues(t, "dev", "serve")
}

func finishBank(t *testing.T, g *gateway, open openCalls) {
	b := g.newBank(t, current, "UPGRADED=1")
	t.Run("dead letters", func(t *testing.T) { g.replayLetters(t, open) })
	t.Run("keyed tasks", func(t *testing.T) { g.finishKeyedTasks(t, open) })
	t.Run("paused pools", func(t *testing.T) { g.resumePools(t, open) })
	t.Run("removed member", func(t *testing.T) { g.finishTasksOfRemovedMember(t, open) })
	t.Run("states", b.continueAccounts)
	t.Run("calls and reminders", func(t *testing.T) {
		b.startTellers(t)
		b.finishCalls(t, open)
		g.expectReminders(t)
		b.expectEffects(t, open, bankEffects())
	})
}

// bank runs the programs of testdata/bank with the SDKs of one version.
type bank struct{ *shop }

func (g *gateway) newBank(t *testing.T, v version, env ...string) bank {
	t.Helper()
	b := bank{g.newShop(t, v)}
	b.commands, b.env = try(v.bank()).or(t), append(b.env, env...)
	return b
}

// startTellers starts the handler of each SDK, and the shop's adapters. None sets an option beyond resumable, so the
// release begins calls of version 0, which today's strict handlers must finish.
func (b bank) startTellers(t *testing.T) (tellers []*process) {
	t.Helper()
	for sdk, line := range b.commands {
		tellers = append(tellers, start(t, line[0], b.envWithToken(t, agentClaims(sdk)), slices.Concat(line[1:], []string{"teller"})...))
	}
	tellers = append(tellers, start(t, try(frameworkPython()).or(t), b.env, try(filepath.Abs("testdata/shop/adapters.py")).or(t),
		b.gateway.token(t, agentClaims("langgraph")), b.gateway.token(t, agentClaims("pydantic"))))
	b.user = try(b.gateway.user(t, caller)).or(t)
	return tellers
}

// bankCalls are the calls to each SDK, by request. Each has paid before the upgrade.
var bankCalls = map[string]struct {
	asks   bool
	answer string
	// more are its side effects apart from the steps "quote", "pay" and "book".
	more []string
}{
	"question": {asks: true, answer: "pay;yes"},
	"sleep":    {answer: "pay;slept"},
	"parent":   {asks: true, answer: "pay;(pay;yes)"},
	// Its worker is killed in the step "verify".
	"crash": {answer: "pay;verify", more: []string{"stall", "verify"}},
	// The upgrade renames the step "quote". The call keeps the rules with which it began, so it is not held.
	"renamed": {asks: true, answer: "pay;yes", more: []string{"estimate"}},
}

// bankEffects returns the side effects from before and after the upgrade.
func bankEffects() []string {
	effects := []string{"go: reminder: rent"}
	for _, sdk := range sdks {
		for _, request := range append(slices.Collect(maps.Keys(bankCalls)), "child") {
			for _, step := range append([]string{"quote", "pay", "book"}, bankCalls[request].more...) {
				effects = append(effects, sdk+": "+request+": "+step)
			}
		}
	}
	for _, adapter := range adapters {
		effects = append(effects, chatEffects(adapter)...)
	}
	return effects
}

func (b bank) beginCalls(t *testing.T, open openCalls) {
	t.Helper()
	for _, sdk := range sdks {
		for request, call := range bankCalls {
			name, answer := sdk+": "+request, b.chat(t, sdk, request, request)
			open.IDs[name] = answer.ID
			if call.asks {
				b.awaitQuestion(t, open, name, answer)
			}
		}
		testwait.Eventually(t, "a call of "+sdk+" sleeps, and another has stalled", func() bool {
			sleeper := try(b.user.Task(b.user.ctx(), open.IDs[sdk+": sleep"])).or(t)
			return sleeper.Status == "hibernated" && slices.Contains(b.effects(t), sdk+": crash: stall")
		})
	}
	for _, adapter := range adapters {
		b.beginChats(t, open, adapter)
	}
}

func (b bank) finishCalls(t *testing.T, open openCalls) {
	t.Helper()
	for _, sdk := range sdks {
		for request, call := range bankCalls {
			name := sdk + ": " + request
			answer := b.resume(t, open, name, "yes")
			// A run that differs from its journal cannot tell that a question without a key is the same, so it may ask again.
			if request == "renamed" && read(b.user, answer).Code == client.CodeNeedsInput {
				check(t, answer.ReplyTo(b.user.ctx(), answer.Question(), "yes"))
			}
			b.expectText(t, name, answer, call.answer)
		}
	}
	for _, adapter := range adapters {
		b.finishChats(t, open, adapter)
	}
}

// reminderChat is the conversation in which a user with a role has had the Go teller set reminders.
type reminderChat struct{ *peer }

func (g *gateway) chatAboutReminders(t *testing.T) reminderChat {
	t.Helper()
	options := client.Options{Identity: client.User("hanna", "main"), Workspace: workspace, Token: g.token(t, roleClaims("hanna", "treasurer"))}
	return reminderChat{try(g.connect(t, options)).or(t)}
}

func (c reminderChat) say(t *testing.T, text string) string {
	t.Helper()
	answer := try(c.Call(c.ctx(), poolOf("go"), text, client.InConversation("reminders"))).or(t)
	return try(answer.Text(c.ctx())).or(t)
}

// expectReminders expects that one reminder has become due during the upgrade, and that the others still wait.
func (g *gateway) expectReminders(t *testing.T) {
	t.Helper()
	chat := g.chatAboutReminders(t)
	var fired []string
	testwait.Eventually(t, "a reminder fires", func() bool {
		calls, _, err := chat.Conversation(chat.ctx(), client.ConversationFilter{Workspace: workspace, ContextID: "reminders"})
		check(t, err)
		for _, call := range calls {
			if name := call.Task.Metadata["aether.schedule.name"]; name != "" {
				fired = append(fired, name+": "+read(chat.peer, try(chat.Attach(chat.ctx(), call.Task.ID)).or(t)).Text)
			}
		}
		return len(fired) > 0
	})
	equal(t, "the reminders that have fired", fired, []string{"rent: Mention the rent. [treasurer]"})
	// The gateway stores that a schedule has fired after it has made the call.
	var pending string
	testwait.Eventually(t, "the reminder that has fired is not pending", func() bool {
		pending = chat.say(t, "list")
		return !strings.Contains(pending, "rent")
	})
	equal(t, "the pending reminders", pending, "rates in 6 hours;balance in 10 hours;taxes in 46 hours;")
}

// accounts are the specifiers of the agents with a state. Only Vera's is stored in her user's scope.
var accounts = []string{"erin", "vera"}

func (b bank) startAccount(t *testing.T, name string) *process {
	t.Helper()
	return start(t, b.commands["go"][0], b.envWithToken(t, agentClaims("account")), "account", name)
}

func accountOf(name string) string { return client.Agent(workspace, "account", name).Address() }

// deposit returns the balance that an account replies with.
func (p *peer) deposit(t *testing.T, account, key string, amount int) int {
	t.Helper()
	return try(agent.Request[int](p.ctx(), p.Client, accountOf(account), "deposit", amount, client.WithRequestKey(key))).or(t)
}

// leaveAccountsOpen sets timers and makes two keyed requests. The agent then crashes between storing and sending a transfer.
func (b bank) leaveAccountsOpen(t *testing.T) {
	t.Helper()
	sender := b.gateway.agent(t, "sender")
	for _, name := range accounts {
		account, owner := b.startAccount(t, name), try(b.gateway.user(t, name)).or(t)
		try(agent.Request[bool](owner.ctx(), owner.Client, accountOf(name), "open", struct{}{})).or(t)
		equal(t, "the balances", []int{owner.deposit(t, name, "first", 100), owner.deposit(t, name, "second", 50)}, []int{100, 150})
		check(t, owner.Close(owner.ctx()))
		try(sender.Send(sender.ctx(), accountOf(name), []byte("29"), client.WithSubject("transfer"))).or(t)
		check(t, account.Wait())
	}
}

func (b bank) continueAccounts(t *testing.T) {
	g := b.gateway
	for _, name := range accounts {
		clearing := try(g.connect(t, client.Options{Identity: client.Agent(workspace, "clearing", name), Token: g.token(t, agentClaims("clearing"))})).or(t)
		equal(t, "messages before the account runs", clearing.backlog(t, clearing, clearing.Address()), nil)

		account := b.startAccount(t, name)
		var sent []string
		for range 4 {
			m := clearing.next(t)
			sent = append(sent, m.Subject+" "+string(m.Payload))
		}
		equal(t, "the outbox and the due timers of "+name, sent, []string{"credit 29", "fee 1", "interest 120", "deadline 120"})

		owner := try(g.user(t, name)).or(t)
		equal(t, "the replies to two repeated requests and a new one",
			[]int{owner.deposit(t, name, "first", 100), owner.deposit(t, name, "second", 50), owner.deposit(t, name, "third", 5)}, []int{100, 150, 125})
		type summary struct {
			Balance int
			Hours   map[string]int // until each timer
		}
		got := try(agent.Request[summary](owner.ctx(), owner.Client, accountOf(name), "summary", struct{}{})).or(t)
		equal(t, "the account of "+name, got, summary{Balance: 125, Hours: map[string]int{"statement": 22}})

		account.terminate(t)
		equal(t, "further messages of "+name, clearing.backlog(t, clearing, clearing.Address()), nil)
	}
}
