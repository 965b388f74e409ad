package openai

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// digestKey is the metadata key of the digest of a call's request.
	digestKey = "aether.request_digest"
	// retryWindow is how long after a call's end a retry without a key still gets that call.
	retryWindow = time.Minute
	// retrySearch is the age up to which such a retry finds a call that is not its caller's newest.
	retrySearch = time.Hour
)

// completion is the part of a call that one response shows.
type completion struct {
	format
	caller *httpapi.Caller
	callID string
	// after is the seq of the question to which the request replies, or 0. The client has the output before it.
	after uint64
	// caused reports that this request has started or resumed the call.
	caused bool
	// repeatable reports that the same request would get the same call.
	repeatable bool
	// refusal says why the question has not taken the reply, or is empty.
	refusal string
	// pending has the markers of the earlier calls that wait for an approver, and results the output of those that have ended.
	pending, results string
	// warning begins the reasoning, where it cannot disturb a program that parses the answer.
	warning string
}

// begin replies to a question, finds the call that a request repeats, or starts one.
func begin(r *http.Request) (*completion, error) {
	ctx, caller := r.Context(), httpapi.CallerOf(r.Context())
	q, err := parseRequest(r, caller)
	if err != nil {
		return nil, err
	}
	c := &completion{format: q.format, caller: caller}
	asking, err := c.followMarkers(ctx, q)
	if err != nil {
		return nil, err
	}
	if asking != nil || q.contextID != "" { // otherwise the agent gets the request's history
		c.warning = q.omissionWarning()
	}
	if asking != nil {
		return c, c.reply(ctx, q, asking)
	}
	retried, err := c.retriedCall(ctx, q)
	if err != nil {
		return nil, err
	}
	if retried != nil {
		c.callID = retried.Task.ID
		return c, nil
	}
	return c, c.start(ctx, q)
}

// markedCall returns the call of a request's marker, or nil. A marker means nothing to another owner.
func (c *completion) markedCall(ctx context.Context, m *marker) (*httpapi.Call, error) {
	call, err := c.caller.Read(ctx, m.callID)
	if httpapi.IsNotFound(err) {
		return nil, nil
	}
	if err != nil || !c.caller.Owns(call) {
		return nil, err
	}
	return call, nil
}

// reply gives the last message to the marker's question, if that is still open.
func (c *completion) reply(ctx context.Context, q *request, asking *httpapi.Call) error {
	in := q.marker.reply
	in.Data, in.Files = []byte(asChoice(q.text, asking.Question().GetQuestion().GetChoices())), q.files
	c.callID, c.after, c.repeatable = asking.Task.ID, in.Question, true
	err := c.caller.Reply(ctx, c.callID, in)
	switch rejected := wireerr.From(err); {
	case err == nil:
		c.caused = true
	case httpapi.IsClosed(err):
	case rejected.Retryable:
		return err
	default:
		c.refusal = rejected.Message // after an error, the next message would follow no marker
	}
	return nil
}

// asChoice returns the choice that a person has typed, in any case and with any space around it. Otherwise it returns the text.
func asChoice(text string, choices []string) string {
	matching := slices.DeleteFunc(slices.Clone(choices), func(choice string) bool { return !strings.EqualFold(choice, strings.TrimSpace(text)) })
	if len(matching) == 1 && !slices.Contains(choices, text) {
		return matching[0]
	}
	return text
}

// retriedCall returns the call of an earlier try of a request without a key, or nil. Several people behind one
// owner could send the same body, so for such an owner it returns an error in place of the call.
func (c *completion) retriedCall(ctx context.Context, q *request) (*httpapi.Call, error) {
	if q.key != "" || !q.isRetry {
		return nil, nil
	}
	newest, err := c.caller.Find(ctx, query.CallQuery{ContextID: q.contextID})
	call := newest
	if newest != nil && newest.Metadata[digestKey] != q.digest { // the person may have several requests open
		call, err = c.caller.Find(ctx, query.CallQuery{ContextID: q.contextID, Label: q.digest, CreatedAfter: c.caller.Now().Add(-retrySearch)})
	}
	if call == nil || call.Task.ContextID != q.contextID {
		return nil, err
	}
	// A client that has gone on after a call's end probably has its answer, and sends the same body on purpose.
	superseded := c.caller.IsPerson() && call != newest && !call.Task.EndedAt.After(newest.Task.CreatedAt)
	if call.Task.State.Over() && (superseded || c.caller.Now().Sub(call.Task.EndedAt) > retryWindow) {
		return nil, nil
	}
	if !c.caller.IsPerson() {
		return nil, wireerr.InvalidField(httpapi.KeyHeader,
			"this retry could run the agent twice, because an equal request has just started a call; send this header with each request, or name the end user")
	}
	return call, nil
}

// start makes a call. With a known key, it gets the earlier one.
func (c *completion) start(ctx context.Context, q *request) (err error) {
	var repeated *httpapi.Call
	if q.key != "" {
		repeated, err = c.caller.Find(ctx, query.CallQuery{Key: q.key})
		if err != nil {
			return err
		}
	}
	if repeated != nil && c.results != "" && repeated.Metadata[digestKey] == q.digest && repeated.Task.ContextID == q.contextID {
		c.callID, c.repeatable = repeated.Task.ID, true // its history may lack the results
		return nil
	}
	if repeated == nil && c.caller.UnknownTarget(ctx, q.to) { // the client could not show why its call waits
		return wireerr.New(wireerr.NotFound, "%s is not registered and has never connected; GET /models lists the agents", q.to).WithField("model")
	}
	var edit replacement
	if repeated == nil {
		edit, err = c.replacementFor(ctx, q)
		if err != nil {
			return err
		}
	}
	c.caused, c.repeatable = repeated == nil, q.key != ""
	c.callID, err = httpapi.StartOnce(ctx, c.caller.Create, httpapi.Request{
		To: q.to, ContextID: q.contextID, Key: q.key, Label: cmp.Or(q.label, q.digest), Replaces: edit.first, LastSeen: edit.last,
		Data: []byte(q.text), Files: q.files, History: q.history, Metadata: map[string]string{digestKey: q.digest},
	})
	return httpapi.InField(err, "messages", wireerr.InvalidArgument, wireerr.PayloadTooLarge, wireerr.NotImplemented)
}
