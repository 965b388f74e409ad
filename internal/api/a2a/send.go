package a2a

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"iter"
	"path"
	"slices"
	"strings"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// maxMessageID bounds a message id, in bytes.
const maxMessageID = 256

// SendMessage implements [a2asrv.RequestHandler]. A caller that hangs up cancels nothing.
func (handler) SendMessage(ctx context.Context, r *a2a.SendMessageRequest) (a2a.SendMessageResult, error) {
	x := requestOf(ctx)
	call, err := x.send(ctx, r)
	if err != nil {
		return nil, err
	}
	if call == nil {
		return receipt(), nil
	}
	id, isNew := call.Task.ID, r.Message.TaskID == ""
	config := discard(r)
	if x.caller.Release(); config.ReturnImmediately {
		call, err = x.caller.Read(ctx, id)
	} else {
		call, err = x.caller.Wait(ctx, id, 0)
	}
	if err != nil {
		return nil, x.taskFailed(a2a.TaskID(id), err)
	}
	v := viewOf(call)
	t := v.task(config.HistoryLength)
	if v.Answer != nil && t.Status.State == a2a.TaskStateCompleted && isNew {
		v.Answer.TaskID, v.Answer.ContextID = "", t.ContextID
		return v.Answer, nil
	}
	return t, nil
}

// SendStreamingMessage implements [a2asrv.RequestHandler].
func (handler) SendStreamingMessage(ctx context.Context, r *a2a.SendMessageRequest) iter.Seq2[a2a.Event, error] {
	return func(yield func(a2a.Event, error) bool) {
		x := requestOf(ctx)
		switch before, err := x.send(ctx, r); {
		case err != nil:
			yield(nil, err)
		case before == nil:
			yield(receipt(), nil)
		default:
			x.stream(ctx, before, discard(r).HistoryLength, false, yield)
		}
	}
}

// discard empties a request that has been sent, and returns the options for its response. The library
// references the request until the response ends, and its decoded form can be large.
func discard(r *a2a.SendMessageRequest) a2a.SendMessageConfig {
	config := cmp.Or(r.Config, &a2a.SendMessageConfig{})
	kept := a2a.SendMessageConfig{ReturnImmediately: config.ReturnImmediately, HistoryLength: config.HistoryLength}
	*config, *r.Message = a2a.SendMessageConfig{}, a2a.Message{}
	*r = a2a.SendMessageRequest{}
	return kept
}

// send makes a call, or gives the message to the one that it names. It returns the call as it was
// at that moment, so that a stream has all later output as updates. An approver gets no call.
func (x *agentRequest) send(ctx context.Context, r *a2a.SendMessageRequest) (*httpapi.Call, error) {
	if err := checkRequest(r); err != nil {
		return nil, err
	}
	x.raw.restore(r)
	x.raw = nil
	if r.Message.TaskID != "" {
		return x.reply(ctx, r)
	}
	in, err := x.inputForAgent(ctx, r, x.caller.Card, nil)
	if err != nil {
		return nil, err
	}
	return x.start(ctx, r, in)
}

// inputForAgent checks a request against the agent's card, and encodes it. The call is nil for a new task.
func (x *agentRequest) inputForAgent(ctx context.Context, r *a2a.SendMessageRequest, read cardReader, call *httpapi.Call) (httpapi.Input, error) {
	agent, err := agentOf(ctx, read, x.target)
	if err != nil {
		return httpapi.Input{}, x.failed(err)
	}
	joined := agent.Card.GetProtocol() == aetherv1.AgentCard_PROTOCOL_A2A
	if !joined {
		if err := decodeDataURLs(r.Message); err != nil {
			return httpapi.Input{}, err
		}
	}
	if modes := agent.Card.GetInputModes(); len(modes) > 0 && !joined { // a joined server decides itself
		if err := x.labelUploads(ctx, r.Message); err != nil {
			return httpapi.Input{}, x.failed(err)
		}
		if err := checkModes(r.Message, modes); err != nil && !isChoice(r.Message, call) {
			return httpapi.Input{}, err
		}
	}
	if joined && r.Message.TaskID != "" && x.extensions != "" {
		r.SetMeta(transcript.ExtensionsKey, x.extensions)
	}
	return x.input(r, joined)
}

func (x *agentRequest) input(r *a2a.SendMessageRequest, whole bool) (in httpapi.Input, err error) {
	in = httpapi.Input{Name: r.Message.ID, Interject: true, Unread: !whole} // only the connector of a joined server reads interjections
	in.Question, err = takeQuestion(r)
	if err != nil {
		return in, err
	}
	in.QuestionToken, err = takeToken(r)
	if err != nil {
		return in, err
	}
	in.Files = takeUploads(r.Message)
	in.MediaType, in.Data, err = transcript.EncodeRequest(r, whole)
	if err != nil {
		return in, invalid("the message cannot be stored: %v", err)
	}
	// Some clients reuse a message id, so only the same content counts as a retry.
	digest := sha256.Sum256(fmt.Appendf(nil, "%q %q %q %q %s", x.target, r.Message.ID, r.Message.ContextID, in.MediaType, in.Data))
	for _, f := range in.Files {
		digest = sha256.Sum256(append(digest[:], f.URI...))
	}
	if in.QuestionToken != "" {
		digest = sha256.Sum256(append(digest[:], in.QuestionToken...))
	}
	in.Key = fmt.Sprintf("a2a:%x", digest)
	if in.Question != 0 {
		in.Key += fmt.Sprint(":", in.Question)
	}
	if !whole {
		x.attachFiles(&in, r.Message)
	}
	return in, nil
}

func (x *agentRequest) start(ctx context.Context, r *a2a.SendMessageRequest, in httpapi.Input) (*httpapi.Call, error) {
	metadata := map[string]string{transcript.MessageIDKey: r.Message.ID}
	if len(r.Message.Metadata) > 0 && in.MediaType != transcript.RequestType {
		encoded, err := json.Marshal(r.Message.Metadata)
		if err != nil {
			return nil, invalid("the metadata cannot be stored: %v", err)
		}
		metadata[transcript.MetadataKey] = string(encoded)
	}
	if x.extensions != "" {
		metadata[transcript.ExtensionsKey] = x.extensions
	}
	id, err := x.caller.Start(ctx, httpapi.Request{
		To: x.target, Type: machine.TypeA2A, Key: in.Key, MediaType: in.MediaType, Data: in.Data, Files: in.Files, Metadata: metadata,
		// A retry must have the same context id.
		ContextID: cmp.Or(r.Message.ContextID, uuid.NewSHA1(uuid.Nil, []byte(in.Key)).String()),
	})
	if err != nil {
		return nil, x.failed(err)
	}
	call, err := x.caller.NewOutline(ctx, id)
	if err != nil {
		return nil, x.taskFailed(a2a.TaskID(id), err)
	}
	call.Request = &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_INPUT, MediaType: in.MediaType, Data: in.Data}
	return queuedAgain(call, true), nil
}

func checkRequest(r *a2a.SendMessageRequest) error {
	switch m := r.Message; {
	case m == nil:
		return invalid("the message is missing")
	case m.ID == "" || len(m.ID) > maxMessageID:
		return invalid("messageId must have 1 to %d bytes", maxMessageID)
	case m.Role != a2a.MessageRoleUser:
		return invalid("the message's role must be that of the user")
	case len(m.Parts) == 0 || slices.Contains(m.Parts, nil):
		return invalid("the message needs at least one part, and no part may be null")
	case r.Config == nil:
		return nil
	case r.Config.PushConfig != nil:
		return a2a.ErrPushNotificationNotSupported
	}
	return checkHistoryLength(r.Config.HistoryLength)
}

// checkModes rejects a part whose media type is not among the modes, if there are any.
func checkModes(m *a2a.Message, modes []string) error {
	for _, p := range m.Parts {
		name := transcript.MediaType(p)
		accepts := func(mode string) bool {
			ok, _ := path.Match(strings.ToLower(mode), name) // such as image/*
			return ok
		}
		if len(modes) > 0 && !slices.ContainsFunc(modes, accepts) {
			return a2a.NewError(a2a.ErrUnsupportedContentType, fmt.Sprintf("the agent accepts %s, not %.64s", strings.Join(modes, ", "), name))
		}
	}
	return nil
}
