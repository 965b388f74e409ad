package demo

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/client"
)

// The narrator's answer: the pieces that it writes before the user disconnects, and afterwards.
var (
	firstPieces = []string{"A call streams its answer. ", "The gateway stores each piece, "}
	lastPieces  = []string{"so a reload ", "loses nothing."}
)

// narration is the narrator's handler for one call. It writes a piece for each value from next.
type narration struct {
	contextID string
	next      chan string
}

func (n *narration) answer(ctx context.Context, call *client.Call) error {
	if call.ContextID != n.contextID {
		return errors.New("the narrator answers only the call of the running demo")
	}
	for {
		select {
		case piece, more := <-n.next:
			if !more {
				return nil
			}
			if _, err := call.WriteString(piece); err != nil {
				return err
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func streamedCall(ctx context.Context, s *stage) error {
	narrator, _, err := s.enterAgent(ctx, "narrator")
	if err != nil {
		return err
	}
	n := &narration{contextID: uuid.NewString(), next: make(chan string, len(firstPieces)+len(lastPieces))}
	serving, stop := context.WithCancel(ctx)
	served := make(chan error, 1)
	go func() { served <- narrator.c.Serve(serving, n.answer) }()
	err = s.interruptedCall(ctx, n, narrator.name)
	stop()
	if err := errors.Join(err, <-served); err != nil {
		return err
	}
	return s.leave(ctx, narrator)
}

// interruptedCall reads the start of an answer, disconnects the user, and reads all of it in a new session.
func (s *stage) interruptedCall(ctx context.Context, n *narration, to string) error {
	id, err := s.beginCall(ctx, n, to)
	if err != nil {
		return err
	}
	if err := s.leave(ctx, s.user); err != nil {
		return err
	}
	for _, piece := range lastPieces {
		n.next <- piece
	}
	close(n.next)
	if err := s.enterUser(ctx); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, s.o.Timeout)
	defer cancel()
	answer, err := s.user.c.Attach(ctx, id)
	if err != nil {
		return fmt.Errorf("%s could not attach to the call: %w", s.user.name, err)
	}
	text, err := answer.Text(ctx)
	if err != nil {
		return fmt.Errorf("%s could not read the stored answer: %w", s.user.name, err)
	}
	s.tell(Event{Kind: Read, Who: s.user.name, Text: text})
	if text == strings.Join(firstPieces, "")+strings.Join(lastPieces, "") {
		s.good("the stored answer is complete, although its reader disconnected")
	} else {
		s.bad("the stored answer differs from the agent's output")
	}
	return nil
}

// beginCall calls the narrator, reads each of the first pieces before the next is written, and returns the call's id.
func (s *stage) beginCall(ctx context.Context, n *narration, to string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, s.o.Timeout)
	defer cancel()
	const request = "What is a call?"
	begin := time.Now()
	answer, err := s.user.c.Call(ctx, to, request, client.InConversation(n.contextID))
	if err != nil {
		return "", fmt.Errorf("%s could not call %s: %w", s.user.name, to, err)
	}
	s.tell(Event{Kind: Called, Who: s.user.name, To: to, Text: request, Took: took(begin)})
	for _, piece := range firstPieces {
		n.next <- piece
		text, err := nextText(ctx, answer)
		if err != nil {
			return "", fmt.Errorf("%s could not read the answer: %w", s.user.name, err)
		}
		s.tell(Event{Kind: Read, Who: s.user.name, Text: text})
	}
	return answer.ID, nil
}

// nextText waits for the next piece of an answer.
func nextText(ctx context.Context, answer *client.Answer) (string, error) {
	for event, err := range answer.Events(ctx) {
		if err != nil || event.Text != "" {
			return event.Text, err
		}
	}
	return "", errors.New("it ended early")
}
