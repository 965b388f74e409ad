package client

import (
	"context"
	"errors"
	"fmt"
	"time"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

// maxUnauthenticated is how many tokens of a TokenSource may be rejected in a row.
const maxUnauthenticated = 3

// renewAfter is how long a session must have lasted for its expired token to be
// replaced at once.
const renewAfter = time.Second

// connectFirst makes the first connection, within the time that Connect has.
func (c *Client) connectFirst(ctx context.Context) (*link, error) {
	if _, bounded := ctx.Deadline(); !bounded {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, max(c.opts.ConnectTimeout, c.opts.WaitForIdentity))
		defer cancel()
	}
	p := c.newPolicy(true)
	var e *Error
	for tries := 1; ; tries++ {
		l, err := c.open(ctx, "")
		if err == nil {
			return l, nil
		}
		if e == nil || ctx.Err() == nil { // the earlier error is more useful than the end of ctx
			e = asError(err)
		}
		if !p.again(e) {
			return nil, e
		}
		if !delay.Sleep(ctx, p.backoff(e.RetryAfter)) {
			told := *e
			told.Message += fmt.Sprintf(" (tried %d times)", tries)
			return nil, &told
		}
		c.opts.Logger.Warn("cannot connect", "addr", c.addr(), "identity", c.opts.Identity.String(), "error", e)
		c.moveOn()
	}
}

// begin makes a link the current session.
func (c *Client) begin(l *link) {
	c.followHistory(l)
	c.lacksResults.Store(!l.supports(extensionResults))
	c.mu.Lock()
	c.session, c.current = l.session, l
	c.mu.Unlock()
	reconnected := c.accepted != nil
	c.accepted = l.accepted
	c.tasks.setResumeSecret(l.accepted.GetResumeSecret())
	c.calls.sessionBegan()
	c.opts.Logger.Info("connected", "addr", c.addr(), "identity", c.opts.Identity.String(),
		"session", l.session.ID, "resumed", l.session.Resumed)
	c.notices.put(Connected{Session: l.session})
	c.recovery.begin(l, reconnected)
	if c.opts.OnSession != nil {
		go c.runHook(l.ctx, "OnSession", c.opts.OnSession)
	}
}

// supervise runs one session after the other, until Close or a permanent failure.
func (c *Client) supervise(l *link) {
	p := c.newPolicy(false)
	for {
		err := l.run(c.leave)
		c.mu.Lock()
		c.current = nil
		c.mu.Unlock()
		if err == nil || c.leaving() {
			c.finish(nil)
			return
		}
		e, lasted := asError(err), time.Since(l.began)
		p.lost(lasted)
		if l = c.reconnect(p, e, lasted); l == nil {
			return
		}
		c.begin(l)
	}
}

// reconnect makes the next connection. It returns nil after it has finished the
// client, because there will be none.
//
// A session whose token has expired is followed by one with a new token, if there
// is a source of them: at once and without a notice, because nothing is wrong.
func (c *Client) reconnect(p *policy, e *Error, lasted time.Duration) *link {
	resume := c.Session().ID
	ctx, cancel := context.WithCancel(c.ctx)
	defer cancel()
	go func() { // a clean Close needs no further session
		select {
		case <-c.leave:
			cancel()
		case <-ctx.Done():
		}
	}()
	what := "connection lost"
	for renew := p.mayRenew(e) && lasted >= renewAfter; ; renew = false {
		if !p.again(e) {
			c.finish(e)
			return nil
		}
		wait := time.Duration(0)
		if renew {
			c.opts.Logger.Info("credential expired, connecting with a new one", "identity", c.opts.Identity.String())
		} else {
			if what == "connection lost" {
				c.notices.put(Disconnected{Err: e})
			}
			wait = p.backoff(e.RetryAfter)
			c.opts.Logger.Warn(what, "addr", c.addr(), "identity", c.opts.Identity.String(), "error", e, "next_attempt_in", wait)
			c.moveOn()
			what = "cannot connect"
		}
		if !delay.Sleep(ctx, wait) {
			c.finish(nil)
			return nil
		}
		l, err := c.reopen(ctx, resume)
		if err == nil {
			return l
		}
		if c.leaving() {
			c.finish(nil)
			return nil
		}
		e = asError(err)
	}
}

// addr is the gateway that the client is connected to or tries next.
func (c *Client) addr() string {
	all := c.opts.addrs()
	return all[int(c.place.Load())%len(all)]
}

// moveOn makes the next attempt go to the next gateway.
func (c *Client) moveOn() { c.place.Add(1) }

func (c *Client) leaving() bool {
	select {
	case <-c.leave:
		return true
	default:
		return c.ctx.Err() != nil
	}
}

// finish ends the client; e is nil after Close.
func (c *Client) finish(e *Error) {
	reason := closedError()
	if e != nil {
		reason = &Error{}
		*reason = *e
		c.notices.put(Disconnected{Err: e, Final: true})
		c.opts.failureLog().Error("connection lost permanently", "addr", c.addr(), "identity", c.opts.Identity.String(), "error", e)
	}
	c.mu.Lock()
	c.end = e
	c.mu.Unlock()
	c.recv.stop(reason)
	c.sends.abort(reason)
	c.cancel()
	close(c.done)
}

// policy decides whether to try again, and when.
type policy struct {
	c         *Client
	first     bool      // nothing has been held yet
	delays    int       // since the last long session
	refusals  int       // credentials refused in a row
	heldSince time.Time // since when another session has held the identity
}

func (c *Client) newPolicy(first bool) *policy {
	return &policy{c: c, first: first}
}

// backoff returns the delay before the next attempt, which is at least the gateway's hint.
func (p *policy) backoff(hint time.Duration) time.Duration {
	d := delay.Exponential{First: p.c.opts.MinBackoff, Max: p.c.opts.MaxBackoff, Jitter: 1}.Delay(p.delays)
	p.delays++
	return max(d, hint)
}

// lost records the end of a session. A short session does not reset the backoff, which protects a
// gateway that accepts and then drops connections.
func (p *policy) lost(after time.Duration) {
	if after > p.c.opts.MaxBackoff {
		p.delays = 0
	}
	p.refusals, p.heldSince = 0, time.Time{}
}

// mayRenew reports whether to try again with a fresh token, which the gateway may accept although it denied the
// old one.
func (p *policy) mayRenew(e *Error) bool {
	return e.Code == CodeUnauthenticated && p.c.opts.TokenSource != nil
}

func (p *policy) again(e *Error) bool {
	switch {
	case p.mayRenew(e):
		p.refusals++
		return p.refusals < maxUnauthenticated
	case e.terminal, p.first && e.Code == CodeTokenSource:
		return false
	case e.Code == CodeDuplicateIdentity:
		// It may be our own dead connection that holds it, or that of the process
		// before this one.
		if p.heldSince.IsZero() {
			p.heldSince = time.Now()
		}
		limit := p.c.opts.WaitForIdentity
		if !p.first {
			limit = max(limit, heldFor)
		}
		return time.Since(p.heldSince) < limit
	}
	p.refusals = 0
	return true
}

// credential returns the credentials of an init or reauthenticate frame.
func (c *Client) credential(ctx context.Context) (map[string]string, error) {
	o := &c.opts
	token := o.Token
	switch {
	case o.APIKey != "":
		return map[string]string{"x-api-key": o.APIKey}, nil
	case o.TaskToken != "":
		return map[string]string{"token": o.TaskToken}, nil
	case o.TokenSource != nil:
		var err error
		ctx, cancel := context.WithTimeout(ctx, o.ConnectTimeout)
		defer cancel()
		if token, err = o.TokenSource(ctx); err != nil {
			return nil, &Error{Code: CodeTokenSource, Message: err.Error(), Retryable: true, cause: err}
		}
		if !utf8.ValidString(token) {
			return nil, &Error{Code: CodeTokenSource, Message: "the token is not valid UTF-8", Retryable: true}
		}
	}
	if token == "" {
		return nil, nil
	}
	return map[string]string{"authorization": "Bearer " + token}, nil
}

func (c *Client) renewed(expiresMs int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.session.CredentialExpires = time.Time{}
	if expiresMs > 0 {
		c.session.CredentialExpires = time.UnixMilli(expiresMs)
	}
}

func asError(err error) *Error {
	if e, ok := errors.AsType[*Error](err); ok {
		return e
	}
	e := broken("%v", err)
	e.cause = err
	return e
}
