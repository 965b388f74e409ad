package client

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"iter"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// The gateway's bounds for a question: the bytes of its data, and the number of its choices and
// of its approvers.
const maxQuestionData, maxQuestionList = 256 << 10, 64

// AskOption changes a question of [Call.Ask].
type AskOption func(*asking)

type asking struct {
	key                string
	data               any
	choices, approvers []string
	timeoutMS          int64
	notRootCaller      bool
}

// AskKey names a question, so that its reply stays valid if the handler does something else before it in a
// later run. The reply still belongs to the question's content.
func AskKey(key string) AskOption { return func(a *asking) { a.key = key } }

// AskData adds a value as JSON, at most 256 KiB, for example the details of an action to approve.
func AskData(v any) AskOption { return func(a *asking) { a.data = v } }

// AskChoices makes the gateway reject any other reply; the question then stays open.
func AskChoices(choices ...string) AskOption {
	return func(a *asking) { a.choices = append([]string{}, choices...) }
}

// AskApprovers lets only these users, or end users such as "sv::web#maria", reply. They can read the question and nothing
// else of the call. The agent must be allowed to send to them. An empty list is an error.
//
// An approver can explain a choice by replying {"choice": ..., "note": ...}, which the caller can read.
//
// For the end user "sv::web#maria", no rule may forbid the agent to send to the service's addresses. A rule that
// denies an approver `task:manage` on the agent also denies her reply.
func AskApprovers(users ...string) AskOption {
	return func(a *asking) { a.approvers = append([]string{}, users...) }
}

// AskNotRootCaller keeps an operator from reassigning the question to the call's RootCaller.
func AskNotRootCaller() AskOption { return func(a *asking) { a.notRootCaller = true } }

// AskTimeout sets how long the question stays open. The default is 7 days.
func AskTimeout(d time.Duration) AskOption {
	return func(a *asking) { a.timeoutMS = cmp.Or(ceilMS(d), -1) }
}

// Reply is the reply to a question of [Call.Ask].
type Reply struct {
	// Text is the reply, if it is text. Data is its bytes, and MediaType is empty for plain text.
	Text      string
	Data      []byte
	MediaType string
	// By is who replied: a user id, or the identity of another principal.
	By    string
	Files []*File
	// Time is when the gateway stored it.
	Time time.Time
	// Note is the comment on a choice, from a JSON reply such as {"choice": "deny", "note": "Later."}.
	Note string
	// Trigger is nil unless this is an event that [Call.Messages] has read.
	Trigger *Trigger
}

// Ask asks the caller a question, and holds no worker until the reply. It needs [ServeResumable].
// The question of a child goes up to the caller at the root. Concurrent questions open one at a time.
//
// Ask waits for the running steps, ends the handler's context, and returns an error with
// CodeReleased. After the reply, the handler runs again and Ask returns the reply. After the
// timeout it returns CodeQuestionExpired, and if the gateway rejects the question, that error.
//
// A reply belongs to the text, data, choices and approvers of its question. If a later run asks
// something else, the user is asked again. So compute these from the request and from steps.
func (call *Call) Ask(ctx context.Context, text string, opts ...AskOption) (Reply, error) {
	var a asking
	for _, opt := range opts {
		opt(&a)
	}
	r, misuse := call.resumable(ctx, "Ask")
	spec, e := a.waitSpec(text)
	if e := cmp.Or(misuse, e); e != nil {
		return Reply{}, e
	}
	name, label := journal.QuestionName(a.key, text, spec.GetQuestion())
	if r.keySeed != "" {
		spec.Key = name
	}
	op := r.waitOperation(text, spec)
	if r.ordered() {
		op.Type, op.Label, op.QuestionKey = journal.Ask, label, a.key
	}
	var reply aetherv1.StoredEvent
	var in AnswerEvent
	op.Load = func(result *journal.Result) error {
		err := proto.Unmarshal(result.GetData(), &reply)
		if err == nil {
			in, err = call.transfers().event(r.ctx, &reply)
		}
		return err
	}
	result, err := r.do(ctx, op)
	switch {
	case err != nil:
		return Reply{}, err
	case result.GetFailed():
		return Reply{}, &Error{Code: CodeQuestionExpired, Message: "the question got no reply in time"}
	}
	return Reply{Text: textOf(in.MediaType, in.Data), Data: in.Data, MediaType: in.MediaType, By: in.By, Files: in.Files, Note: reply.GetNote(), Time: in.Time}, nil
}

// waitSpec returns the question with the key that it has in a call of the old form.
func (a *asking) waitSpec(text string) (*aetherv1.WaitSpec, *Error) {
	q := &aetherv1.Question{Choices: a.choices, Approvers: a.approvers, NotRootCaller: a.notRootCaller}
	if a.data != nil {
		data, err := canonicalJSON(a.data)
		if err != nil {
			return nil, refused(CodeInvalidArgument, "the question's data cannot be encoded as JSON: %v", err)
		}
		q.MediaType, q.Data = mediaJSON, data
	}
	if a.timeoutMS < 0 {
		return nil, refused(CodeInvalidArgument, "the question's timeout must be positive")
	}
	if e := cmp.Or(
		checkText("the question", text, diagnostic.MaxReason), // a user must not approve a truncated text
		checkText("the key", a.key, maxTaskText),
		checkSize("the question's data", len(q.GetData()), maxQuestionData), checkList("choices", a.choices), checkList("approvers", a.approvers),
	); e != nil {
		return nil, e
	}
	spec := &aetherv1.WaitSpec{
		Reason: aetherv1.WaitReason_WAIT_REASON_INPUT, TimeoutMs: a.timeoutMS,
		Key: digest([]byte(text), q.GetData(), []byte(strings.Join(a.choices, "\x00")), []byte(strings.Join(slices.Sorted(slices.Values(a.approvers)), "\x00"))),
	}
	if a.key != "" {
		spec.Key = journal.Digest(a.key, spec.GetKey())
	}
	if a.data != nil || a.choices != nil || a.approvers != nil {
		spec.Question = q
	}
	return spec, nil
}

// checkList rejects the choices or approvers of a question. An empty list would restrict nothing.
func checkList(name string, list []string) *Error {
	if list != nil && len(list) == 0 || len(list) > maxQuestionList || slices.Contains(list, "") {
		return refused(CodeInvalidArgument, "a question can have 1 to %d %s, none of them empty", maxQuestionList, name)
	}
	for _, item := range list {
		if e := checkText("one of the "+name, item, maxTaskText); e != nil {
			return e
		}
	}
	return nil
}

// canonicalJSON encodes a value with sorted keys, so that the order of a struct's fields does not matter.
func canonicalJSON(v any) ([]byte, error) {
	data, err := json.Marshal(v)
	if err != nil {
		return nil, err
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	var plain any
	if err := decoder.Decode(&plain); err != nil {
		return nil, err
	}
	return json.Marshal(plain)
}

// Question is a question that waits for its reply.
type Question struct {
	// ID identifies the question within its call.
	ID     uint64
	CallID string
	Text   string
	// Data is that of [AskData], and MediaType is its type. Both may be empty.
	Data      []byte
	MediaType string
	// Choices are the accepted replies, and Approvers are the users who may reply. Empty means any
	// reply, and the caller.
	Choices, Approvers []string
	Asked              time.Time
	// Target is the address to which the call went. Lists set it and Workspace. They set ContextID
	// only for the caller.
	Target, Workspace, ContextID string
	// Caller is who has made the call, or the root of its tree: a user's id, an end user such as
	// "sv::web#ann", or an address. Only lists set it.
	Caller string
	// Token is a random text that only this question has, whereas another question can get its ID after the
	// database has lost commits. Keep both to reply later; see [AtQuestion].
	Token string

	c       *Client
	endUser string
}

func newQuestion(a *Answer, status *aetherv1.StoredEvent) *Question {
	q := status.GetQuestion()
	return &Question{
		ID: status.GetSeq(), Token: status.GetQuestionToken(), CallID: a.ID, Text: string(status.GetData()), Data: q.GetData(), MediaType: q.GetMediaType(),
		Choices: q.GetChoices(), Approvers: q.GetApprovers(), Asked: time.UnixMilli(status.GetAtMs()), c: a.c, endUser: a.endUser,
	}
}

// listedQuestion converts a question of a list. It returns nil if there is none.
func (c *Client) listedQuestion(open *aetherv1.OpenQuestion, endUser string) *Question {
	if open == nil {
		return nil
	}
	q := newQuestion(&Answer{ID: open.GetTaskId(), c: c, endUser: endUser}, open.GetEvent())
	q.Target, q.Workspace, q.ContextID, q.Caller = open.GetTarget(), open.GetWorkspace(), open.GetContextId(), open.GetCaller()
	return q
}

// Reply answers this question and no later one. A reply outside its choices is
// CodeInvalidArgument, and one from outside its approvers is CodePermissionDenied. The other errors
// are those of [Answer.ReplyTo].
func (q *Question) Reply(ctx context.Context, text string) error {
	return q.ReplyData(ctx, "", []byte(text))
}

// ReplyData answers the question with data of a media type; see [Question.Reply].
func (q *Question) ReplyData(ctx context.Context, mediaType string, data []byte) error {
	return q.reply(ctx, mediaType, data)
}

// ReplyFiles answers the question with a text and attachments; see [Question.Reply].
func (q *Question) ReplyFiles(ctx context.Context, text string, files ...*File) error {
	return q.reply(ctx, "", []byte(text), files...)
}

func (q *Question) reply(ctx context.Context, mediaType string, data []byte, files ...*File) error {
	if q.c == nil || q.ID == 0 {
		return refused(CodeInvalidArgument, "this question was not received by a client")
	}
	return (&Answer{ID: q.CallID, c: q.c, endUser: q.endUser, workspace: q.Workspace}).reply(ctx, questionName{q.ID, q.Token}, mediaType, data, files...)
}

// Questions yields the questions that wait for this principal, newest call first: those of its own
// calls, and those that name it as an approver. An empty workspace means all in which it may act.
// An error is the last pair.
//
// The question of a held call is not listed until the hold ends.
func (c *Client) Questions(ctx context.Context, workspace string) iter.Seq2[*Question, error] {
	return paged(func(page string) (questions []*Question, next string, err error) {
		endUser, e := endUserOf(ctx)
		if e := cmp.Or(e, checkText("the workspace", workspace, maxAddress)); e != nil {
			return nil, "", e
		}
		frame, err := c.appRequest(ctx, false, func(id string) *aetherv1.UpstreamMessage {
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ListQuestions{ListQuestions: &aetherv1.ListQuestions{
				RequestId: id, Workspace: workspace, EndUser: endUser, PageToken: page,
			}}}
		})
		for _, open := range frame.GetQuestionList().GetQuestions() {
			questions = append(questions, c.listedQuestion(open, endUser))
		}
		return questions, frame.GetQuestionList().GetNextPageToken(), err
	})
}
