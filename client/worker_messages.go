package client

import (
	"cmp"
	"context"
	"strconv"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// callerMessages selects the caller's messages in place of a callback.
const callerMessages = ""

// ServeMessages declares that the handler reads [Call.Messages], so that callers may use [Answer.Send].
// It needs [ServeResumable].
func ServeMessages() ServeOption { return func(s *callServer) { s.messages = true } }

// Messages returns what the caller has added with [Answer.Send] since the last time, oldest first. It does not
// wait for a message. It needs [ServeMessages]. For a trigger with when_busy "join", it returns the events behind the call.
//
// A call can read at most 1,000 events, so leave the loop after a fixed number if the events may never pause.
//
// A trigger's unread events count towards the gateway's `tasks.max_open`.
func (call *Call) Messages(ctx context.Context) (messages []Reply, err error) {
	r, misuse := call.readsMessages(ctx, "Messages")
	switch {
	case misuse != nil:
		return nil, misuse
	case !r.ordered():
		return nil, nil // a call whose journal has no order takes no messages
	}
	read := &messageRead{call: call, position: r.inputs.of(callerMessages)}
	op := &journal.Operation{Type: journal.Messages, Name: strconv.Itoa(int(read.position)), Load: read.load}
	op.Perform = func(context.Context) (*journal.Result, error) {
		found, err := read.fetch(r.ctx)
		if err != nil {
			return r.failed(r.ctx, err)
		}
		return &journal.Result{Data: found.GetData(), Joined: found.GetJoined()}, nil
	}
	_, err = r.do(ctx, op)
	if err != nil {
		return nil, err
	}
	return read.take(), nil
}

// WaitForMessages returns the caller's unread messages, and waits until there is one; see [Call.Messages]. To
// wait, it releases the worker and returns CodeReleased. [Call.Timeout] bounds the wait. CodeNotImplemented: the
// gateway cannot wake the call.
func (call *Call) WaitForMessages(ctx context.Context) (messages []Reply, err error) {
	r, misuse := call.readsMessages(ctx, "WaitForMessages")
	switch {
	case misuse != nil:
		return nil, misuse
	case !r.Assignment.GetCall().GetWakesForMessages():
		return nil, refused(CodeNotImplemented, "WaitForMessages needs the upgrade of the gateway to be final; run `gateway migrate finalize`")
	case !r.ordered():
		return nil, refused(CodeNotImplemented, "WaitForMessages does not work in a call whose journal has no order")
	}
	for len(messages) == 0 {
		read := &messageRead{call: call, position: r.inputs.of(callerMessages)}
		op := r.NewReceive(callerMessages, read.position, func(ctx context.Context) (*journal.Result, error) {
			result, err := read.fetch(ctx)
			if err != nil {
				return r.failed(ctx, err)
			}
			return result, nil
		})
		op.Load = read.load
		_, err = r.do(ctx, op)
		if err != nil {
			return nil, err
		}
		messages = read.take()
	}
	return messages, nil
}

func (call *Call) readsMessages(ctx context.Context, function string) (*resumption, *Error) {
	r, misuse := call.resumable(ctx, function)
	if misuse == nil && !call.turn.server.messages {
		misuse = refused(CodeInvalidArgument, "%s needs the option ServeMessages", function)
	}
	return r, misuse
}

// messageRead is one operation that reads the messages from a position on.
type messageRead struct {
	call     *Call
	position uint32
	messages []Reply
}

// fetch returns the caller's next messages as a result, or no result if there are none.
func (m *messageRead) fetch(ctx context.Context) (*journal.Result, error) {
	inputs, err := m.call.readInput(ctx, callerMessages, m.position)
	if err != nil || len(inputs) == 0 {
		return nil, err
	}
	page, err := proto.Marshal(&aetherv1.InputPage{Inputs: inputs})
	result := &journal.Result{Data: page, AtMs: inputs[0].GetAtMs()}
	for _, input := range inputs {
		if id := input.GetCallId(); id != "" {
			result.Joined = append(result.Joined, id)
		}
	}
	return result, cmp.Or(err, m.load(result))
}

func (m *messageRead) load(result *journal.Result) (err error) {
	m.messages, err = m.call.decodeMessages(m.call.turn.resumption.ctx, result.GetData())
	return err
}

// take returns the messages that no other branch has got meanwhile.
func (m *messageRead) take() []Reply {
	unseen := m.call.turn.resumption.inputs.advance(callerMessages, m.position+uint32(len(m.messages)))
	return m.messages[len(m.messages)-unseen:]
}

// decodeMessages returns the messages of an encoded InputPage, with the content that has travelled as a file.
func (call *Call) decodeMessages(ctx context.Context, encoded []byte) (messages []Reply, err error) {
	var page aetherv1.InputPage
	if err := proto.Unmarshal(encoded, &page); err != nil {
		return nil, err
	}
	for _, stored := range page.GetInputs() {
		in, err := call.transfers().event(ctx, stored)
		if err != nil {
			return nil, err
		}
		messages = append(messages, Reply{
			Text: textOf(in.MediaType, in.Data), Data: in.Data, MediaType: in.MediaType, By: in.By, Files: in.Files, Time: in.Time, Trigger: triggerOf(stored.GetTrigger()),
		})
	}
	return messages, nil
}

// Send adds a message to the open call, for its handler's [Call.Messages]. It answers no question. It is
// CodeInvalidArgument if the call has ended, or if its handler lacks [ServeMessages].
func (a *Answer) Send(ctx context.Context, text string, files ...*File) error {
	return a.SendData(ctx, "", []byte(text), files...)
}

// SendData adds a message with data of a media type to the open call. [Answer.Send] lists the errors.
func (a *Answer) SendData(ctx context.Context, mediaType string, data []byte, files ...*File) error {
	if e := checkContent(mediaType, data); e != nil {
		return e
	}
	op := &journal.Operation{Type: journal.Send}
	if a.child != nil {
		op.Name = journal.Digest([]byte(a.child.creation), []byte(mediaType), data)
	}
	return a.child.request(ctx, op, func(ctx context.Context) error {
		x := transfers{c: a.c, endUser: a.endUser, call: a.currentID()}
		content, err := x.spill(ctx, &mediaType, &data)
		if err != nil {
			return err
		}
		defer x.abandon(ctx, content...)
		// With the operation's id, a run that repeats the request after a crash adds no second message.
		key := cmp.Or(op.ID, newMessageID())
		message := &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_INPUT, MediaType: mediaType, Data: data, Files: append(content, refsOf(files...)...)}
		_, err = a.c.persist(ctx, query{
			frame: func(id string) *aetherv1.UpstreamMessage {
				request := &aetherv1.SendToCall{RequestId: id, TaskId: a.currentID(), Key: key, Message: message, EndUser: a.endUser}
				return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_SendToCall{SendToCall: request}}
			},
			idempotent: true, concurrent: true,
		})
		return err
	})
}
