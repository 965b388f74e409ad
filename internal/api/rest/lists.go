package rest

import (
	"cmp"
	"encoding/base64"
	"net/http"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Paged is the part that all lists share.
type Paged struct {
	NextPageToken string `json:"next_page_token,omitempty" doc:"Missing on the last page. A page may be short although another follows."`
}

type agentList struct {
	Agents []httpapi.Agent `json:"agents"`
	Paged
}

type questionList struct {
	Questions []*openQuestion `json:"questions"`
	Paged
}

type openQuestion struct {
	CallID    string    `json:"call_id"`
	To        string    `json:"to"`
	ContextID string    `json:"context_id,omitempty"`
	Caller    string    `json:"caller" doc:"Who asks: a user's id, an end user such as sv::web#ann, or an address."`
	AskedAt   time.Time `json:"asked_at"`
	Question  *question `json:"question"`
}

type conversationList struct {
	Conversations []conversationInfo `json:"conversations"`
	Paged
}

type conversationInfo struct {
	ContextID  string        `json:"context_id"`
	Title      string        `json:"title"`
	To         string        `json:"to" doc:"The address of its last call."`
	LastUsedAt time.Time     `json:"last_used_at"`
	Waiting    *openQuestion `json:"waiting,omitempty" doc:"Its newest open question."`
}

type conversationPage struct {
	Calls []callRecord `json:"calls"`
	Paged
}

type callRecord struct {
	ID string `json:"id"`
	To string `json:"to"`
	State
	CreatedAt time.Time `json:"created_at"`
	Messages  []message `json:"messages" doc:"Oldest first, beginning with the request."`
	Truncated bool      `json:"truncated,omitempty" doc:"The call exceeds about 2 MiB. Read it by its id."`
}

type conversationChange struct {
	Title string `json:"title" maxLength:"256"`
}

func (r *request) page() httpapi.Page {
	return httpapi.Page{Limit: uint32(cmp.Or(r.number(limitParam), conversation.DefaultPage)), Token: r.text(tokenParam)}
}

// listError names the token, which is the only parameter of a list that checkParameters cannot check.
func listError(err error) error {
	return httpapi.InField(err, tokenParam.name, wireerr.InvalidArgument)
}

func (r *request) listAgents() error {
	page := r.page()
	after, err := base64.RawURLEncoding.DecodeString(page.Token)
	if err != nil {
		return wireerr.InvalidField(tokenParam.name, "it is not a token of this list")
	}
	agents, err := r.caller.Agents(r.Context())
	if err != nil {
		return err
	}
	agents = slices.DeleteFunc(agents, func(a httpapi.Agent) bool { return a.Address <= string(after) })
	slices.SortFunc(agents, func(a, b httpapi.Agent) int { return cmp.Compare(a.Address, b.Address) })
	list := agentList{Agents: agents}
	if len(agents) > int(page.Limit) {
		list.Agents = agents[:page.Limit]
		list.NextPageToken = base64.RawURLEncoding.EncodeToString([]byte(agents[page.Limit-1].Address))
	}
	httpapi.WriteJSON(r.w, http.StatusOK, list)
	return nil
}

func (r *request) listQuestions() error {
	page, err := r.caller.Questions(r.Context(), r.page())
	if err != nil {
		return listError(err)
	}
	list := questionList{Questions: []*openQuestion{}, Paged: Paged{page.GetNextPageToken()}}
	for _, q := range page.GetQuestions() {
		list.Questions = append(list.Questions, openQuestionOf(q))
	}
	httpapi.WriteJSON(r.w, http.StatusOK, list)
	return nil
}

// openQuestionOf returns nil for nil.
func openQuestionOf(q *aetherv1.OpenQuestion) *openQuestion {
	if q == nil {
		return nil
	}
	return &openQuestion{
		CallID: q.GetTaskId(), To: q.GetTarget(), ContextID: q.GetContextId(), Question: questionOf(q.GetEvent()),
		Caller: q.GetCaller(), AskedAt: time.UnixMilli(q.GetEvent().GetAtMs()).UTC(),
	}
}

func (r *request) listConversations() error {
	page, err := r.caller.Conversations(r.Context(), r.text(queryParam), r.page())
	if err != nil && r.text(tokenParam) == "" {
		return httpapi.InField(err, queryParam.name, wireerr.InvalidArgument)
	}
	if err != nil {
		return listError(err)
	}
	list := conversationList{Conversations: []conversationInfo{}, Paged: Paged{page.GetNextPageToken()}}
	for _, c := range page.GetConversations() {
		list.Conversations = append(list.Conversations, conversationInfo{
			ContextID: c.GetContextId(), Title: c.GetTitle(), To: c.GetTarget(), LastUsedAt: time.UnixMilli(c.GetLastUsedMs()).UTC(),
			Waiting: openQuestionOf(c.GetQuestion()),
		})
	}
	httpapi.WriteJSON(r.w, http.StatusOK, list)
	return nil
}

func (r *request) getConversation() error {
	page, links, err := r.caller.Conversation(r.Context(), r.text(conversationParam), r.page())
	if err != nil {
		return listError(err)
	}
	if len(page.GetEntries()) == 0 && page.GetNextPageToken() == "" && r.text(tokenParam) == "" {
		return wireerr.New(wireerr.NotFound, "there is no such conversation")
	}
	list := conversationPage{Calls: []callRecord{}, Paged: Paged{page.GetNextPageToken()}}
	for _, entry := range page.GetEntries() {
		list.Calls = append(list.Calls, recordOf(entry, links))
	}
	httpapi.WriteJSON(r.w, http.StatusOK, list)
	return nil
}

func recordOf(entry *aetherv1.ConversationEntry, links map[string]string) callRecord {
	info, events := entry.GetTask(), slices.Insert(transcript.Plain(entry.GetEvents()), 0, entry.GetRequest())
	record := callRecord{
		ID: info.GetTaskId(), To: info.GetTargetTopic(), State: stateOf(info.GetStatus(), info.GetPausedAt() != 0, info.GetError()),
		CreatedAt: time.UnixMilli(entry.GetRequest().GetAtMs()).UTC(), Messages: messagesOf(events, links), Truncated: entry.GetTruncated(),
	}
	record.Held = info.GetHeld()
	if last := events[len(events)-1]; last.GetStatus() == info.GetStatus() && !record.Truncated {
		record.Question = questionOf(last)
	}
	return record
}

func (r *request) renameConversation() error {
	change, err := decode[conversationChange](r)
	if err := cmp.Or(err, httpapi.CheckName("title", change.Title)); err != nil {
		return err
	}
	err = r.caller.RenameConversation(r.Context(), r.text(conversationParam), change.Title)
	if err == nil {
		r.w.WriteHeader(http.StatusNoContent)
	}
	return err
}

func (r *request) deleteConversation() error {
	err := r.caller.DeleteConversation(r.Context(), r.text(conversationParam))
	if err == nil {
		r.w.WriteHeader(http.StatusNoContent)
	}
	return err
}
