package rest

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/wait"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

type callRequest struct {
	To string `json:"to" minLength:"1" doc:"The address of an agent, a unique task or a pool. The name of an implementation stands for its pool."`
	Content
	MediaType string            `json:"media_type,omitempty" maxLength:"256" doc:"Replaces the media type of text or data."`
	ContextID string            `json:"context_id,omitempty" maxLength:"256" doc:"Adds the call to the caller's conversation with this id."`
	Metadata  map[string]string `json:"metadata,omitempty"`
	Attempts  int32             `json:"attempts,omitempty" minimum:"1" maximum:"100" doc:"The default is the agent's, usually 1."`
	Deadline  float64           `json:"deadline,omitempty" minimum:"0.001" maximum:"31536000" doc:"The seconds after which the call fails."`
	WhenBusy  string            `json:"when_busy,omitempty" enum:"parallel,queue,exclusive,interrupt,reject" doc:"What happens while an earlier call of the conversation is open."`
	Replaces  string            `json:"replaces,omitempty" maxLength:"128" doc:"The id of a call that leaves the conversation, together with all later ones."`
	LastSeen  string            `json:"last_seen,omitempty" maxLength:"128" doc:"With replaces: the last call that the user has seen. A later call that is no reminder gives status 409."`
	Priority  string            `json:"priority,omitempty" enum:"xlow,low,normal,high,preempt"`
}

// check rejects what the schema cannot express.
func (c *callRequest) check() error {
	if err := machine.CheckMap("metadata", c.Metadata); err != nil {
		return err.WithField("metadata")
	}
	if c.Replaces != "" && c.ContextID == "" {
		return wireerr.InvalidField("replaces", "it needs a context_id")
	}
	if c.LastSeen != "" && c.Replaces == "" {
		return wireerr.InvalidField("last_seen", "it needs replaces")
	}
	return cmp.Or(
		httpapi.CheckName("context_id", c.ContextID), httpapi.CheckName("replaces", c.Replaces),
		httpapi.CheckName("last_seen", c.LastSeen), httpapi.CheckName("media_type", c.MediaType),
	)
}

// requestOf checks and converts the body of a call.
func (r *request) requestOf(body *callRequest) (httpapi.Request, error) {
	to, err := r.caller.Target("to", body.To)
	if err := cmp.Or(err, body.check()); err != nil {
		return httpapi.Request{}, err
	}
	in, err := r.inputOf(body.Content)
	if err != nil {
		return httpapi.Request{}, err
	}
	return httpapi.Request{
		To: to, ContextID: body.ContextID, Metadata: body.Metadata, Replaces: body.Replaces, LastSeen: body.LastSeen,
		MediaType: cmp.Or(body.MediaType, in.MediaType), Data: in.Data, Files: in.Files,
		Attempts: body.Attempts, Deadline: time.Duration(body.Deadline * float64(time.Second)),
		WhenBusy: aetherv1.WhenBusy(aetherv1.WhenBusy_value["WHEN_BUSY_"+strings.ToUpper(body.WhenBusy)]),
		Priority: aetherv1.TaskPriority(aetherv1.TaskPriority_value["TASK_PRIORITY_"+strings.ToUpper(body.Priority)]),
	}, nil
}

func (r *request) createCall() error {
	accepted, err := r.start()
	if err != nil {
		return err
	}
	r.respondAfterChange(accepted, &aetherv1.LivePosition{})
	return nil
}

// start makes the call of a request, and returns what is known of it without a read.
func (r *request) start() (*call, error) {
	body, err := decode[callRequest](r)
	if err != nil {
		return nil, err
	}
	checked, err := r.requestOf(&body)
	if err != nil {
		return nil, err
	}
	checked.Key = r.text(keyParam)
	id, err := r.caller.Create(r.Context(), checked)
	err = httpapi.InField(err, keyParam.name, wireerr.KeyReused)
	err = httpapi.InField(err, "files", wireerr.NotImplemented)
	if body.Replaces != "" {
		err = httpapi.InField(err, "replaces", wireerr.NotFound, wireerr.CallLimit)
	}
	if body.MediaType != "" { // the content must fit it
		err = httpapi.InField(err, "media_type", wireerr.InvalidArgument)
	}
	return queuedCall(id, checked.To, body.ContextID), err
}

// respondAfterChange answers a request that has started or resumed a call. It reports no error in the status,
// because a client would then repeat a request that has succeeded.
func (r *request) respondAfterChange(accepted *call, from *aetherv1.LivePosition) {
	r.caller.Release()
	r.w.Header().Set("Location", Path+"ws/"+url.PathEscape(r.caller.Workspace())+"/calls/"+accepted.ID)
	if wantsEvents(r.Request) {
		r.streamAfterChange(accepted.ID, from)
		return
	}
	switch current, err := r.read(accepted.ID); {
	case err != nil:
		httpapi.WriteJSON(r.w, http.StatusAccepted, accepted)
	case current.Settled():
		httpapi.WriteJSON(r.w, http.StatusOK, callOf(current))
	default:
		httpapi.WriteJSON(r.w, http.StatusAccepted, callOf(current))
	}
}

// read returns a call after the wait that the request asks for.
func (r *request) read(id string) (*httpapi.Call, error) {
	if seconds := r.number(waitParam); seconds > 0 {
		return r.caller.Wait(r.Context(), id, time.Duration(seconds)*time.Second)
	}
	return r.caller.Read(r.Context(), id)
}

func (r *request) getCall() error {
	current, err := r.read(r.text(callParam))
	if httpapi.IsNotFound(err) {
		const openQuestion = 0
		current, err = r.caller.Approval(r.Context(), r.text(callParam), openQuestion)
	}
	if err != nil {
		return err
	}
	httpapi.WriteJSON(r.w, http.StatusOK, callOf(current))
	return nil
}

func (r *request) cancelCall() error {
	err := r.caller.Cancel(r.Context(), r.text(callParam))
	if err != nil && wireerr.From(err).Code != wireerr.TurnEnded {
		return err
	}
	return r.getCall()
}

func (r *request) sendMessage() error {
	body, err := decode[Content](r)
	if err != nil {
		return err
	}
	in, err := r.inputOf(body)
	if err != nil {
		return err
	}
	if len(in.Data)+len(in.Files) == 0 {
		return wireerr.InvalidField("text", "the message is empty")
	}
	in.Key = r.text(messageKeyParam)
	err = r.caller.Send(r.Context(), r.text(callParam), in)
	err = httpapi.InField(err, messageKeyParam.name, wireerr.KeyReused)
	switch {
	case errors.Is(err, wait.ErrNoMessages):
		return httpapi.InField(err, callParam.name, wireerr.InvalidArgument)
	case err != nil:
		return httpapi.InField(err, contentField(in), wireerr.InvalidArgument)
	}
	r.w.WriteHeader(http.StatusNoContent)
	return nil
}

func (r *request) reply() error {
	id := r.text(callParam)
	in, err := r.replyInput()
	if err != nil {
		return err
	}
	own, err := r.caller.Outline(r.Context(), id)
	isApprover := httpapi.IsNotFound(err) // Reply checks that
	if err != nil && !isApprover {
		return err
	}
	err = r.caller.Reply(r.Context(), id, in)
	switch {
	case httpapi.IsClosed(err):
		return wireerr.New(wireerr.StaleQuestion, "%s", wireerr.From(err).Message).WithField(questionParam.name)
	case err != nil:
		return httpapi.InField(err, contentField(in), wireerr.InvalidArgument)
	case isApprover:
		r.w.WriteHeader(http.StatusNoContent)
	default:
		r.respondAfterChange(queuedCall(id, own.Target, own.Task.ContextID), &aetherv1.LivePosition{Seq: in.Question})
	}
	return nil
}

// replyInput returns a request's reply. Its key makes a repetition with the same content succeed without an effect.
func (r *request) replyInput() (httpapi.Input, error) {
	named, ok := httpapi.ParseQuestionID(r.text(questionParam))
	if !ok {
		return named, wireerr.InvalidField(questionParam.name, "it is not the id of a question")
	}
	body, err := decode[Content](r)
	if err != nil {
		return named, err
	}
	in, err := r.inputOf(body)
	in.Question, in.QuestionToken, in.Key = named.Question, named.QuestionToken, httpapi.Digest(r.text(questionParam), body)
	return in, err
}
