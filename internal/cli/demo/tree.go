package demo

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/client"
)

// The pools of the scene with a tree.
const (
	Planner = "tb::demo::planner"
	Mailer  = "tb::demo::mailer"
)

// campaign holds the handlers of the planner and the mailer, and counts their side effects.
type campaign struct {
	// id marks the calls of this run. An interrupted run may have left others in the queues.
	id            string
	drafts, mails atomic.Int32
}

// only rejects the calls of other runs.
func (c *campaign) only(handler client.CallHandler) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		if call.ContextID != c.id {
			return errors.New("this agent answers only the call of the running demo")
		}
		return handler(ctx, call)
	}
}

// plan writes a draft, and has the mailer send it.
func (c *campaign) plan(ctx context.Context, call *client.Call) error {
	draft, err := client.RunStep(ctx, call, "draft", func(context.Context, *client.Call) (string, error) {
		c.drafts.Add(1)
		return "The spring sale starts today.", nil
	})
	if err != nil {
		return err
	}
	if _, err := call.WriteString("Drafted. "); err != nil {
		return err
	}
	child, err := call.Relay(ctx, Mailer, draft, client.InConversation(c.id), client.WithCallKey(call.ID+"/mail"))
	if err != nil {
		return err
	}
	_, err = child.Text(ctx)
	return err
}

// mail asks for approval. Its question goes up to the user.
func (c *campaign) mail(ctx context.Context, call *client.Call) error {
	reply, err := call.Ask(ctx, "Mail all customers?", client.AskKey("mail"), client.AskData(map[string]string{"text": call.Text}), client.AskChoices("yes", "no"))
	if err != nil || reply.Text != "yes" {
		return err
	}
	_, err = client.RunStep(ctx, call, "mail", func(_ context.Context, step *client.Call) (bool, error) {
		c.mails.Add(1)
		_, err := fmt.Fprintf(step, "Mailed, as approved by %s.", reply.By)
		return true, err
	})
	return err
}

// withReplica runs do while a replica of a pool serves calls.
func (s *stage) withReplica(ctx context.Context, impl string, handler client.CallHandler, do func() error) error {
	token, err := s.o.AgentToken(Workspace, impl, "*")
	if err != nil {
		return err
	}
	replica, err := s.connect(ctx, client.AgentReplica(Workspace, impl), "", token)
	if err != nil {
		return err
	}
	serving, stop := context.WithCancel(ctx)
	served := make(chan error, 1)
	go func() { served <- replica.c.Serve(serving, handler, client.ServeResumable()) }()
	err = do()
	stop()
	return errors.Join(err, <-served, s.leave(ctx, replica))
}

func treeWithApproval(ctx context.Context, s *stage) error {
	c := &campaign{id: uuid.NewString()}
	return s.withReplica(ctx, "mailer", c.only(c.mail), func() error {
		var answer *client.Answer
		if err := s.withReplica(ctx, "planner", c.only(c.plan), func() (err error) {
			answer, err = s.awaitQuestion(ctx, c)
			return err
		}); err != nil {
			return err
		}
		return s.withReplica(ctx, "planner", c.only(c.plan), func() error { return s.approve(ctx, c, answer) })
	})
}

// awaitQuestion calls the planner, and reads its answer up to the mailer's question.
func (s *stage) awaitQuestion(ctx context.Context, c *campaign) (*client.Answer, error) {
	ctx, cancel := context.WithTimeout(ctx, s.o.Timeout)
	defer cancel()
	const request = "Announce the sale."
	begin := time.Now()
	answer, err := s.user.c.Call(ctx, Planner, request, client.InConversation(c.id))
	if err != nil {
		return nil, fmt.Errorf("%s could not call %s: %w", s.user.name, Planner, err)
	}
	s.tell(Event{Kind: Called, Who: s.user.name, To: Planner, Text: request, Took: took(begin)})
	_, err = answer.Text(ctx)
	asked, ok := errors.AsType[*client.Error](err)
	if !ok || asked.Question == nil {
		return nil, errors.Join(fmt.Errorf("%s got no question", s.user.name), err)
	}
	q := asked.Question
	s.tell(Event{Kind: Asked, Who: s.user.name, From: Planner, Text: fmt.Sprintf("%s %s %q", q.Text, q.Data, q.Choices)})
	return answer, nil
}

// approve replies to the question, and checks the answer and the side effects.
func (s *stage) approve(ctx context.Context, c *campaign, answer *client.Answer) error {
	ctx, cancel := context.WithTimeout(ctx, s.o.Timeout)
	defer cancel()
	early := c.mails.Load()
	if err := answer.Reply(ctx, "yes"); err != nil {
		return fmt.Errorf("%s could not reply: %w", s.user.name, err)
	}
	s.tell(Event{Kind: Replied, Who: s.user.name, Text: "yes"})
	text, err := answer.Text(ctx)
	if err != nil {
		return fmt.Errorf("%s could not read the answer: %w", s.user.name, err)
	}
	s.tell(Event{Kind: Read, Who: s.user.name, Text: text})
	if err := s.drawTree(ctx, answer.ID); err != nil {
		return err
	}
	if drafts, mails := c.drafts.Load(), c.mails.Load(); early == 0 && drafts == 1 && mails == 1 {
		s.good("one draft and one mail, although the planner was replaced; `gateway calls tree` shows the calls and their steps")
	} else {
		s.bad("%d drafts and %d mails, %d of them before the approval", drafts, mails, early)
	}
	return nil
}

// drawTree prints the calls and the steps of a tree.
func (s *stage) drawTree(ctx context.Context, call string) error {
	if s.o.Tree == nil {
		return nil
	}
	tree, err := s.o.Tree(ctx, call)
	if err != nil {
		return fmt.Errorf("the tree could not be read: %w", err)
	}
	for line := range strings.Lines(tree) {
		s.tell(Event{Kind: Drawn, Text: "  " + strings.TrimRight(line, " \n")})
	}
	return nil
}
