//go:build release

package compat

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/task/schedule"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// remind is an assistant. It answers a reminder with its name and its note, and otherwise does what the text says,
// and writes the code of any error.
func remind(ctx context.Context, call *client.Call) error {
	if note, isReminder := strings.CutPrefix(call.Text, schedule.Preface); isReminder {
		_, err := fmt.Fprint(call, call.Metadata[schedule.AgentNameKey], ": ", note)
		return err
	}
	var err error
	switch later := time.Now().Add(12 * time.Hour).UTC(); call.Text {
	case "once":
		_, err = call.Schedule(ctx, "It is ready.", client.ScheduleOptions{Name: "tea", At: later})
	case "daily":
		_, err = call.Schedule(ctx, "Read it.", client.ScheduleOptions{Name: "news", Cron: fmt.Sprintf("0 %d * * *", later.Hour())})
	case "cancel":
		_, err = call.Unschedule(ctx, "news")
	case "list":
		var pending []client.Schedule
		pending, err = call.Schedules(ctx)
		for _, x := range pending {
			fmt.Fprint(call, x.Name, ";")
		}
	}
	_, err = fmt.Fprint(call, client.CodeOf(err))
	return err
}

// assistantChat is a user's conversation with an assistant that is connected to the same gateway.
type assistantChat struct{ assistant, user *peer }

func (g *gateway) chatWithAssistant(t *testing.T) assistantChat {
	t.Helper()
	c := assistantChat{g.worker(t, "assistant"), try(g.user(t, caller)).or(t)}
	go c.assistant.Serve(t.Context(), remind, client.ServeResumable())
	return c
}

func (c assistantChat) say(t *testing.T, text string) string {
	t.Helper()
	answer := try(c.user.Call(c.user.ctx(), poolOf("assistant"), text, client.InConversation("chat"))).or(t)
	return try(answer.Text(c.user.ctx())).or(t)
}

// reminders returns the sorted answers to the reminders in the conversation.
func (c assistantChat) reminders(t *testing.T) (answers []string) {
	t.Helper()
	calls, _, err := c.user.Conversation(c.user.ctx(), client.ConversationFilter{Workspace: workspace, ContextID: "chat"})
	check(t, err)
	for _, call := range calls {
		if call.Task.Metadata[schedule.NameKey] != "" {
			answers = append(answers, try(try(c.user.Attach(c.user.ctx(), call.Task.ID)).or(t).Text(c.user.ctx())).or(t))
		}
	}
	slices.Sort(answers)
	return answers
}

func (c assistantChat) close(t *testing.T) {
	t.Helper()
	check(t, c.assistant.Close(c.assistant.ctx()))
	check(t, c.user.Close(c.user.ctx()))
}

// fireSchedules moves the next time of each schedule to the present, and waits until a gateway has dealt with all.
func (s *servers) fireSchedules(t *testing.T) {
	t.Helper()
	db := try(sql.Open("pgx", s.postgres)).or(t)
	defer db.Close()
	now := time.Now().Truncate(time.Millisecond)
	const makeDue = `update schedules set due_at = $1,
		document = regexp_replace(regexp_replace(document, '"next":"[^"]+"', $2), '"at_ms":[0-9]+', $3)
		where document like '%"next":%'`
	try(db.Exec(makeDue, now.UnixMilli(), fmt.Sprintf(`"next":%q`, now.Format(time.RFC3339Nano)), fmt.Sprint(`"at_ms":`, now.UnixMilli()))).or(t)
	testwait.Eventually(t, "a gateway visits the schedules", func() bool {
		var due int
		check(t, db.QueryRow("select count(*) from schedules where due_at = $1", now.UnixMilli()).Scan(&due))
		return due == 0
	})
}

// Each release fires the reminders that the other has set.
func TestRemindersOutlastAnUpgradeAndARollback(t *testing.T) {
	slow(t)
	previous, next, servers := try(newest().gateway()).or(t), testservices.Gateway(t), newServers(t)
	g := servers.serve(t, previous)
	chat := g.chatWithAssistant(t)
	equal(t, "the error of setting a recurring reminder", chat.say(t, "daily"), "")
	chat.close(t)

	try(command(t, next, servers.env(), "migrate", "up")).or(t)
	g = g.replaceWith(t, next)
	chat = g.chatWithAssistant(t)
	equal(t, "the error of setting a single reminder", chat.say(t, "once"), "")
	chat.close(t)

	g = g.replaceWith(t, previous)
	chat = g.chatWithAssistant(t)
	servers.fireSchedules(t)
	equal(t, "the reminders that the release has fired", chat.reminders(t), []string{"news: Read it.", "tea: It is ready."})
	chat.close(t)

	// The agent still owns the recurring reminder, and the single one is over.
	chat = g.replaceWith(t, next).chatWithAssistant(t)
	equal(t, "the pending reminders", chat.say(t, "list"), "news;")
	servers.fireSchedules(t)
	equal(t, "all reminders", chat.reminders(t), []string{"news: Read it.", "news: Read it.", "tea: It is ready."})
	equal(t, "the reminders after a cancellation", chat.say(t, "cancel")+chat.say(t, "list"), "")
}
