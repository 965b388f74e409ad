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
// wait for a message. It needs [ServeMessages].
func (call *Call) Messages(ctx context.Context) (messages []Reply, err error) {
	r, misuse := call.resumable(ctx, "Messages")
	switch {
	case misuse != nil:
		return nil, misuse
	case !call.turn.server.messages:
		return nil, refused(CodeInvalidArgument, "Messages needs the option ServeMessages")
	case !r.ordered():
		return nil, nil // an older SDK or gateway has begun the call, so it takes no messages
	}
	position := r.inputs.of(callerMessages)
	op := &journal.Operation{Type: journal.Messages, Name: strconv.Itoa(int(position))}
	op.Load = func(result *journal.Result) (err error) {
		messages, err = call.decodeMessages(r.ctx, result.GetData())
		return err
	}
	_, err = r.request(ctx, op, func(ctx context.Context) ([]byte, error) {
		inputs, err := call.readInput(ctx, callerMessages, position)
		if err != nil {
			return nil, err
		}
		page, err := proto.Marshal(&aetherv1.InputPage{Inputs: inputs})
		return page, cmp.Or(err, op.Load(&journal.Result{Data: page}))
	})
	if err != nil {
		return nil, err
	}
	unseen := r.inputs.advance(callerMessages, position+uint32(len(messages))) // another branch may have got some
	return messages[len(messages)-unseen:], nil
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
		messages = append(messages, Reply{Text: textOf(in.MediaType, in.Data), Data: in.Data, MediaType: in.MediaType, By: in.By, Files: in.Files})
	}
	return messages, nil
}

// Send adds a message to the open call, for its handler's [Call.Messages]. It answers no question. It is
// CodeInvalidArgument if the call has ended, or if its handler lacks [ServeMessages].
func (a *Answer) Send(ctx context.Context, text string, files ...*File) error {
	return a.SendData(ctx, "", []byte(text), files...)
}

// SendData is [Answer.Send] with data of a media type.
func (a *Answer) SendData(ctx context.Context, mediaType string, data []byte, files ...*File) error {
	if e := a.c.checkContent(mediaType, data); e != nil {
		return e
	}
	op := &journal.Operation{Type: journal.Send}
	if a.child != nil {
		op.Name = journal.Digest([]byte(a.child.creation), []byte(mediaType), data)
	}
	return a.child.request(ctx, op, func(ctx context.Context) error {
		x := transfers{c: a.c, endUser: a.endUser, call: a.ID}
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
				request := &aetherv1.SendToCall{RequestId: id, TaskId: a.ID, Key: key, Message: message, EndUser: a.endUser}
				return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_SendToCall{SendToCall: request}}
			},
			idempotent: always, extension: extensionJournal,
		})
		return err
	})
}
