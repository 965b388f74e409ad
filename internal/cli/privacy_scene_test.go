//go:build integration

package cli

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
)

// tenants is a gateway with default settings and the workspaces shop and lab. Each has the agent memory.
type tenants struct {
	t    *testing.T
	site site
	g    *process
	// assistant is the shop's agent, which keeps the calls and the tasks of all people open.
	assistant *reader
}

// person is a user or an end user of the shop, with the ids of her data.
type person struct {
	*reader
	// ids has pairs of a placeholder and its value.
	ids []string
}

// names returns the values of the placeholders for a request to a workspace.
func (p *person) names(workspace string) *strings.Replacer {
	return strings.NewReplacer(append([]string{"$WS", workspace, "$USER", p.name}, p.ids...)...)
}

func (p *person) fill(text string) string { return p.names("shop").Replace(text) }

// note gives a placeholder the value that a pattern finds in a response.
func (p *person) note(placeholder, pattern, response string) {
	p.t.Helper()
	found := regexp.MustCompile(pattern).FindStringSubmatch(response)
	if found == nil {
		p.t.Fatalf("the response has no %s: %s", placeholder, response)
	}
	p.ids = append(p.ids, placeholder, found[1])
}

func windowOf(user, workspace string) string {
	return fmt.Sprintf(`user{user_id:%q window_id:"tab"} workspace:%q`, user, workspace)
}

func startTenants(t *testing.T, people ...string) *tenants {
	t.Helper()
	s := &tenants{t: t, site: initSite(t)}
	write(t, s.site.config(), "paths_from_file: true\ndata_dir: data\njwt.key_file: [signing.hs256]\nauth.user_agents: ['*::assistant', '*::memory']\n")
	s.g = s.site.serve()
	var serving sync.WaitGroup
	t.Cleanup(serving.Wait)
	for _, workspace := range []string{"shop", "lab"} {
		s.operate("workspace create " + workspace)
		memory := a2atest.Must(client.Connect(t.Context(), client.Options{
			Addr: s.g.grpc, Identity: client.Agent(workspace, "memory", "1"), Card: &client.Card{Description: "It remembers."},
			Token: s.token("agent --impl memory --spec 1 --workspace " + workspace),
		}))(t)
		serving.Go(func() {
			defer memory.Close(t.Context())
			memory.Serve(t.Context(), recall)
		})
	}
	s.assistant = s.reader("the assistant", "agent --impl assistant --spec 1 --workspace shop", people...)
	noError(t, s.assistant.dial(s.g.grpc, `agent{workspace:"shop" implementation:"assistant" specifier:"1"} card{description:"It helps."}`))
	s.assistant.do(`serve_calls{concurrency:1000 resumable:true journal:true messages:true}`)
	return s
}

func (s *tenants) operate(line string) string { return s.site.operate(s.g, strings.Fields(line)...) }

func (s *tenants) token(flags string) string {
	return strings.TrimSpace(succeed(s.t, s.site.client(s.g), strings.Fields("token create --kind "+flags)...))
}

func (s *tenants) reader(name, tokenFlags string, mayRead ...string) *reader {
	return &reader{t: s.t, g: s.g, name: name, token: s.token(tokenFlags), mayRead: mayRead}
}

// recall is the agent memory. It answers with each mark that its call can read, as a model that repeats its context would.
func recall(ctx context.Context, call *client.Call) error {
	if person, found := strings.CutPrefix(call.Text, "remember "); found {
		if err := call.State().Put(ctx, "key", []byte("mark-"+person+"-state")); err != nil {
			return err
		}
		_, err := call.Schedule(ctx, "mark-"+person+"-reminder", client.ScheduleOptions{At: time.Now().Add(24 * time.Hour)})
		if err != nil {
			return err
		}
	}
	history, _ := call.History(ctx)
	state, _, _ := call.State().Get(ctx, "key")
	schedules, _ := call.Schedules(ctx)
	marks := markPattern.FindAllString(fmt.Sprint(history, string(state), schedules, call.Files), -1)
	slices.Sort(marks)
	_, err := call.WriteString("I know: " + strings.Join(slices.Compact(marks), " "))
	return err
}

// call makes a call to the assistant, which claims it.
func (s *tenants) call(p *person, placeholder, members string) {
	s.t.Helper()
	response := p.post(p.fill(`POST /v1/ws/shop/calls {"to":"ag::shop::assistant::1","text":"mark-$USER-request","metadata":{"a":"mark-$USER-metadata"},` + members + "}"))
	p.note(placeholder, `"id":"([^"]+)"`, response)
	s.assistant.await("a call", "task_assignment", p.fill(placeholder))
	s.assistant.do(p.fill(`task_op{op:OP_TYPE_CLAIM turn:1 task_id:"` + placeholder + `"}`))
}

// markCalls gives a person calls in each state, conversations, a file and schedules.
func (s *tenants) markCalls(p *person) {
	s.t.Helper()
	p.note("$FILE", `urn:aether:file:([^"]+)`, p.post(p.fill(`PUT /files/ws/shop/mark-$USER-file.json "mark-$USER-content"`)))
	s.call(p, "$DONE", `"context_id":"chat","files":[{"uri":"urn:aether:file:$FILE"}]`)
	s.assistant.do(p.fill(`task_op{op:OP_TYPE_COMPLETE task_id:"$DONE" turn:1 events{kind:KIND_TEXT data:"mark-$USER-answer"}}`))
	p.post(p.fill(`PATCH /v1/ws/shop/conversations/chat {"title":"mark-$USER-title"}`))

	s.call(p, "$ASKING", `"context_id":"refund"`)
	s.assistant.do(p.fill(`task_op{op:OP_TYPE_WAIT_FOR task_id:"$ASKING" turn:1
		wait_spec{reason:WAIT_REASON_INPUT key:"ask" question{media_type:"text/plain" data:"mark-$USER-question"}}}`))
	p.note("$QUESTION", `"question":{"id":"([^"]+)"`, p.post(p.fill(`GET /v1/ws/shop/calls/$ASKING`)))

	s.call(p, "$DECIDED", `"context_id":"order"`)
	s.assistant.do(p.fill(`task_op{op:OP_TYPE_WAIT_FOR task_id:"$DECIDED" turn:1
		wait_spec{reason:WAIT_REASON_INPUT key:"ask" question{media_type:"text/plain" data:"Which?" choices:["mark-$USER-choice", "none"]}}}`))
	p.note("$DECISION", `"question":{"id":"([^"]+)"`, p.post(p.fill(`GET /v1/ws/shop/calls/$DECIDED`)))
	p.post(p.fill(`POST /v1/ws/shop/calls/$DECIDED/questions/$DECISION {"text":"mark-$USER-choice"}`))
	p.post(p.fill(`POST /v1/ws/shop/calls/$DECIDED/cancel`))

	s.call(p, "$RUNNING", `"context_id":"chat"`)
	change := a2atest.Must(proto.Marshal(&aetherv1.JournalChange{
		Record: &aetherv1.JournalRecord{Entries: []*aetherv1.JournalEntry{{Kind: aetherv1.JournalEntry_KIND_RESULT, Id: "step:step", Label: p.fill("mark-$USER-journal")}}},
		Steps:  []*aetherv1.CallStep{{Name: "step", Data: []byte(p.fill("mark-$USER-step"))}},
		State:  []*aetherv1.JournalChange_StateChange{{Key: "key", Value: []byte(p.fill("mark-$USER-state"))}},
	}))(s.t)
	s.assistant.do(p.fill(`write_journal{task_id:"$RUNNING" turn:1 seq:1 digest:"0123456789abcdef" change:`) + fmt.Sprintf("%q}", change))
	s.assistant.do(p.fill(`append_task_events{task_id:"$RUNNING" turn:1 events{kind:KIND_TEXT data:"mark-$USER-output"}}`))
	s.assistant.do(p.fill(`schedule_op{op:OP_TYPE_PUT task_id:"$RUNNING" turn:1 key:"key" text:"mark-$USER-reminder" cron:"0 0 1 1 *" timezone:"UTC"}`))
	p.post(p.fill(`POST /v1/ws/shop/calls/$RUNNING/messages {"text":"mark-$USER-followup"}`))

	p.post(p.fill(`POST /v1/ws/shop/calls?wait=300 {"to":"ag::shop::memory::1","context_id":"notes","text":"remember $USER"}`))
	p.post(p.fill(`PUT /v1/ws/shop/schedules/daily {"every":86400,"call":{"to":"ag::shop::memory::1","text":"mark-$USER-schedule"}}`))
}

// markSession gives a user what needs a session: a task and sent messages. The assistant stores keys about her.
func (s *tenants) markSession(p *person) {
	s.t.Helper()
	p.note("$TASK", `task_id:\s*"([^"]+)"`, p.do(p.fill(`create_task{task_type:"report" assignment_mode:TASK_ASSIGNMENT_MODE_TARGETED
		target_agent_id:"ag::shop::assistant::1" payload:"mark-$USER-payload" metadata{key:"a" value:"mark-$USER-task"} notify:true}`)))
	s.assistant.await("a task", "task_assignment", p.fill("$TASK"))
	s.assistant.do(p.fill(`task_op{op:OP_TYPE_CLAIM task_id:"$TASK"}`))

	// The result is the only mark of this task.
	p.note("$SOLVED", `task_id:\s*"([^"]+)"`, p.do(`create_task{task_type:"sum" assignment_mode:TASK_ASSIGNMENT_MODE_TARGETED
		target_agent_id:"ag::shop::assistant::1"}`))
	s.assistant.await("a task", "task_assignment", p.fill("$SOLVED"))
	s.assistant.do(p.fill(`task_op{op:OP_TYPE_COMPLETE task_id:"$SOLVED" result:"\"mark-$USER-result\""}`))

	p.do(p.fill(`send{target_topic:"ag::shop::assistant::mark-$USER-address" message_id:"letter-of-$USER" payload:"mark-$USER-letter"}`))
	p.do(p.fill(`send{target_topic:"ag::shop::assistant::1" payload:"mark-$USER-complaint"}`))
	p.note("$DELIVERY", `delivery_id:\s*(\d+)`, s.assistant.await("a message", p.fill("mark-$USER-complaint")))

	for _, place := range []string{`scope:SCOPE_USER_WORKSPACE user_id:"$USER" key:"key"`, `scope:SCOPE_USER_WORKSPACE_SHARED user_id:"$USER" key:"key"`, `key:"$USER"`} {
		s.assistant.do(p.fill(`kv_op{op:OP_TYPE_PUT value:"mark-$USER-key" ` + place + "}"))
	}
	s.assistant.do(p.fill(`checkpoint_op{op:OP_TYPE_SAVE key:"$USER" data:"mark-$USER-checkpoint"}`))
}

// markGrant makes a user issue a grant. It belongs to her and to no workspace, so she can list it wherever she signs in.
func (s *tenants) markGrant(p *person) {
	s.t.Helper()
	p.note("$GRANT", `grant_id:\s*"([^"]+)"`, p.do(p.fill(`authority_grant_op{op:OP_TYPE_EXCHANGE
		exchange_request{audience_type:"agent" audience_id:"ag::shop::assistant::1" reason:"mark-$USER-grant"}}`)))
}
