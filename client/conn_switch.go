package client

import (
	"cmp"
	"context"
	"sync"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Workspace returns this principal's workspace: that of its identity, or the one that
// a user selected. It is "" for principals without a workspace, and for a user who
// selected none and is therefore in the credential's only workspace or in none.
func (c *Client) Workspace() string {
	if ws := c.opts.Identity.workspace; ws != "" {
		return ws
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.workspace
}

// SwitchWorkspace moves a user's window to another workspace. After it returns nil,
// the client delivers no more messages of the old workspace, and sends and later
// sessions use the new one. Running handlers continue, and messages addressed to the
// window itself are kept. On an error the window stays in the old workspace. The error
// is the gateway's rejection, or has CodeGaveUp or CodeConnection if no response
// arrived. In that case the window may have switched briefly, and the client
// reconnects to the old workspace.
//
// Sends in flight may use either workspace. Safe for concurrent use; calls are serialised.
func (c *Client) SwitchWorkspace(ctx context.Context, workspace string) error {
	if c.opts.Identity.kind != kindUser {
		return refused(CodeInvalidPrincipal, "%s cannot change its workspace; only users do", c.opts.Identity)
	}
	if workspace == "" || len(workspace) > maxAddress || !utf8.ValidString(workspace) {
		return refused(CodeInvalidArgument, "the workspace's name is empty, too long or not valid UTF-8")
	}
	l, err := c.connected()
	if err != nil {
		return err
	}
	return l.switchTo(ctx, workspace)
}

// switches are a link's changes of workspace: one at a time.
type switches struct {
	turn chan struct{} // capacity 1

	mu     sync.Mutex
	to     string // the requested workspace; "" if no switch is pending
	answer chan error
}

func newSwitches() *switches { return &switches{turn: make(chan struct{}, 1)} }

// ask records that a response is awaited.
func (s *switches) ask(to string) <-chan error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.to, s.answer = to, make(chan error, 1)
	return s.answer
}

// switched passes the gateway's response to the pending switch, if there is one.
func (s *switches) switched(err error) (asked bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.to == "" {
		return false
	}
	s.to = ""
	s.answer <- err
	return true
}

// refused consumes the rejection of a switch, which has no request id.
func (s *switches) refused(e *Error) bool {
	return e.Details["frame"] == "switch_workspace" && s.switched(e)
}

func (l *link) switchTo(ctx context.Context, workspace string) error {
	s := l.switches
	select {
	case s.turn <- struct{}{}:
		defer func() { <-s.turn }()
	case <-l.ctx.Done():
		return l.failure(l.ctx.Err())
	case <-ctx.Done():
		return gaveUp("the workspace was not changed", ctx.Err())
	}
	answer := s.ask(workspace)
	err := l.sendFrame(ctx, &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_SwitchWorkspace{
		SwitchWorkspace: &aetherv1.SwitchWorkspace{NewWorkspaceId: workspace},
	}})
	if err != nil {
		s.switched(err) // no caller waits for the response
		return err
	}
	select {
	case err := <-answer:
		return err
	case <-l.ctx.Done():
		return l.failure(l.ctx.Err())
	case <-ctx.Done():
	}
	if !s.switched(nil) {
		return <-answer
	}
	// The gateway may still apply the switch. A new session starts in the old workspace.
	e := gaveUp("the workspace was not changed", ctx.Err())
	l.cancel(broken("reconnecting: no response to a workspace switch"))
	return e
}

// startIn is where a user's next session begins.
func (c *Client) startIn() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.workspace
}

// moved records the new workspace, before any of its messages is delivered.
func (l *link) moved(workspace string) {
	c := l.c
	c.mu.Lock()
	stayed := workspace == cmp.Or(c.workspace, l.accepted.GetWorkspace())
	c.workspace = workspace
	c.mu.Unlock()
	if !stayed || !c.opts.Recover {
		c.recv.forgetShared()
	}
}

// forgetShared drops the queued messages of shared addresses.
func (r *receiver) forgetShared() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for m := r.queue.head; m != nil; {
		next := m.next
		if !m.tracked {
			r.queue.remove(m)
			r.shared--
		}
		m = next
	}
	r.lost = 0
}
