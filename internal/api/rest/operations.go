package rest

import (
	"net/http"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/conversation"
)

// operation is a route below [workspacePath].
type operation struct {
	method, path string
	// id names the function of a generated client.
	id, summary string
	parameters  []parameter
	// body is a value of the request's type, or nil. results has one for each status of a success.
	body    any
	results map[int]any
	// streams reports that the status 200 can have server-sent events.
	streams bool
	// serve returns an error only if it has not responded.
	serve func(*request) error
}

// parameter is a text, or a whole number if it has a maximum.
type parameter struct {
	name, in, doc    string
	minimum, maximum int
}

const eventsPath = "/calls/{id}/events"

var (
	workspaceParam    = parameter{name: "workspace", in: "path"}
	callParam         = parameter{name: "id", in: "path", doc: "The id of the call."}
	questionParam     = parameter{name: "question", in: "path", doc: "The id of the question."}
	conversationParam = parameter{name: "context_id", in: "path"}
	scheduleParam     = parameter{name: "name", in: "path"}

	waitParam  = parameter{name: "wait", in: "query", maximum: 3600, doc: "How many seconds to wait until the call ends or asks; default 0."}
	limitParam = parameter{name: "limit", in: "query", minimum: 1, maximum: conversation.MaxPage, doc: "The most entries in the page; default 20."}
	queryParam = parameter{name: "q", in: "query", doc: "Only the conversations with a call that has all these words. It needs search.enabled."}
	tokenParam = parameter{name: "page_token", in: "query", doc: "The next_page_token of the previous page."}

	endUserParam    = parameter{name: httpapi.EndUserHeader, in: "header", doc: "The person for whom a service acts. Other callers must omit it."}
	keyParam        = parameter{name: httpapi.KeyHeader, in: "header", doc: "A request that repeats the key gets the first call."}
	messageKeyParam = parameter{name: httpapi.KeyHeader, in: "header", doc: "A request that repeats the key and the content has no effect."}
	lastEventParam  = parameter{name: "Last-Event-ID", in: "header", doc: "The id of the last event that the client has read."}
)

func operations() []operation {
	return []operation{
		{
			method: http.MethodPost, path: "/calls", id: "create_call", serve: (*request).createCall,
			summary:    "Start a call. The status is 200 if it has ended or asks, and otherwise 202. Location has its path.",
			parameters: []parameter{waitParam, keyParam},
			body:       callRequest{}, results: map[int]any{http.StatusOK: call{}, http.StatusAccepted: call{}}, streams: true,
		},
		{
			method: http.MethodGet, path: "/calls/{id}", id: "get_call", serve: (*request).getCall,
			summary:    "Read a call with its output so far. An approver gets only its open question.",
			parameters: []parameter{callParam, waitParam},
			results:    map[int]any{http.StatusOK: call{}},
		},
		{
			method: http.MethodGet, path: eventsPath, id: "stream_call", serve: (*request).getEvents,
			summary:    "Stream a call until it ends or asks. The status is 204 if the client already has that event.",
			parameters: []parameter{callParam, lastEventParam},
			results:    map[int]any{http.StatusOK: nil, http.StatusNoContent: nil}, streams: true,
		},
		{
			method: http.MethodPost, path: "/calls/{id}/questions/{question}", id: "reply", serve: (*request).reply,
			summary:    "Answer a question; a retry with the same body is safe. To add a note to a choice, send data with choice and note. The response is that of a new call; an approver who is not the caller gets 204.",
			parameters: []parameter{callParam, questionParam, waitParam},
			body:       Content{}, results: map[int]any{http.StatusOK: call{}, http.StatusAccepted: call{}, http.StatusNoContent: nil}, streams: true,
		},
		{
			method: http.MethodGet, path: "/calls/{id}/questions/{question}", id: "get_decision", serve: (*request).getDecision,
			summary:    "Read whether a question is open, or who has made which choice. Its approvers may read that too.",
			parameters: []parameter{callParam, questionParam},
			results:    map[int]any{http.StatusOK: decision{}},
		},
		{
			method: http.MethodPost, path: "/calls/{id}/messages", id: "send_message", serve: (*request).sendMessage,
			summary:    "Add a message to an open call whose handler reads messages. It answers no question.",
			parameters: []parameter{callParam, messageKeyParam},
			body:       Content{}, results: map[int]any{http.StatusNoContent: nil},
		},
		{
			method: http.MethodPost, path: "/calls/{id}/cancel", id: "cancel_call", serve: (*request).cancelCall,
			summary:    "Cancel a call. A call that has ended stays as it is.",
			parameters: []parameter{callParam},
			results:    map[int]any{http.StatusOK: call{}},
		},
		{
			method: http.MethodGet, path: "/agents", id: "list_agents", serve: (*request).listAgents,
			summary:    "List the agents that the caller may call, by address: those that have a card, are connected or can be launched.",
			parameters: []parameter{limitParam, tokenParam},
			results:    map[int]any{http.StatusOK: agentList{}},
		},
		{
			method: http.MethodGet, path: "/questions", id: "list_questions", serve: (*request).listQuestions,
			summary:    "List the open questions that the caller may answer, newest call first.",
			parameters: []parameter{limitParam, tokenParam},
			results:    map[int]any{http.StatusOK: questionList{}},
		},
		{
			method: http.MethodGet, path: "/conversations", id: "list_conversations", serve: (*request).listConversations,
			summary:    "List the caller's conversations, last used first.",
			parameters: []parameter{limitParam, tokenParam, queryParam},
			results:    map[int]any{http.StatusOK: conversationList{}},
		},
		{
			method: http.MethodGet, path: "/conversations/{context_id}", id: "get_conversation", serve: (*request).getConversation,
			summary:    "List the calls of a conversation with their messages, newest call first. Escape a / in its id as %2F.",
			parameters: []parameter{conversationParam, limitParam, tokenParam},
			results:    map[int]any{http.StatusOK: conversationPage{}},
		},
		{
			method: http.MethodPatch, path: "/conversations/{context_id}", id: "rename_conversation", serve: (*request).renameConversation,
			summary:    "Set the title of a conversation.",
			parameters: []parameter{conversationParam},
			body:       conversationChange{}, results: map[int]any{http.StatusNoContent: nil},
		},
		{
			method: http.MethodDelete, path: "/conversations/{context_id}", id: "delete_conversation", serve: (*request).deleteConversation,
			summary:    "Cancel and erase the calls of a conversation, if it exists.",
			parameters: []parameter{conversationParam},
			results:    map[int]any{http.StatusNoContent: nil},
		},
		{
			method: http.MethodGet, path: "/schedules", id: "list_schedules", serve: (*request).listSchedules,
			summary:    "List the caller's schedules, oldest first, including those that agents have set for her.",
			parameters: []parameter{limitParam, tokenParam},
			results:    map[int]any{http.StatusOK: scheduleList{}},
		},
		{
			method: http.MethodPut, path: "/schedules/{name}", id: "put_schedule", serve: (*request).putSchedule,
			summary:    "Create or replace a schedule. An unchanged timing keeps its next time.",
			parameters: []parameter{scheduleParam},
			body:       ScheduleDefinition{}, results: map[int]any{http.StatusOK: scheduleInfo{}},
		},
		{
			method: http.MethodGet, path: "/schedules/{name}", id: "get_schedule", serve: (*request).getSchedule,
			summary:    "Read a schedule with its next times and its last call.",
			parameters: []parameter{scheduleParam},
			results:    map[int]any{http.StatusOK: scheduleInfo{}},
		},
		{
			method: http.MethodPost, path: "/schedules/{name}/run", id: "run_schedule", serve: (*request).runSchedule,
			summary:    "Make a schedule's call now. It becomes last_call_id, and the next times stay.",
			parameters: []parameter{scheduleParam, keyParam},
			results:    map[int]any{http.StatusOK: scheduleInfo{}},
		},
		{
			method: http.MethodDelete, path: "/schedules/{name}", id: "delete_schedule", serve: (*request).deleteSchedule,
			summary:    "Delete a schedule, if it exists. Its calls continue.",
			parameters: []parameter{scheduleParam},
			results:    map[int]any{http.StatusNoContent: nil},
		},
	}
}
