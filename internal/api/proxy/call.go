package proxy

import (
	"strconv"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/mem"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// call is an open call. The proxy's lock guards the fields that change.
type call struct {
	caller   *Port
	callerID string // the caller's request id
	wireID   string // the request id that the target sees
	name     string // the caller's identity; empty if the caller is at another gateway
	// target is nil while the call is being routed. held then keeps the chunks of the request.
	target, held *Port

	began, active       time.Time
	timeout, streamIdle time.Duration // 0: only the proxy's idle timeout
	maxBody, received   int64         // of the response; a maxBody of 0 means no limit

	uploading, responded, ended bool
}

// begin registers a call that has no target yet. The lock is held.
func (r *Service) begin(p *Port, name string, req *aetherv1.ProxyHttpRequest) (*call, *httpcall.Error) {
	if other := p.calling[req.GetRequestId()]; other != nil {
		// The caller cannot tell which of the two calls an error is for, so it ends both.
		r.abandon(other, "the caller reused the request id")
		return nil, httpcall.Errorf(httpcall.Invalid, "the request id belongs to an open call; both calls have ended")
	}
	switch {
	case r.closed || p.closed:
		return nil, errShutdown()
	case name != "" && r.open[name] >= r.o.MaxCalls:
		return nil, busy("the caller has %d open calls (proxy.max_calls)", r.o.MaxCalls)
	}
	r.lastID++
	now := r.o.Now()
	c := &call{
		caller: p, callerID: req.GetRequestId(), wireID: r.idPrefix + strconv.FormatUint(r.lastID, 36), name: name,
		began: now, active: now, timeout: milliseconds(req.GetTimeoutMs()), streamIdle: milliseconds(req.GetStreamIdleTimeoutMs()),
		maxBody: req.GetMaxResponseBodyBytes(), uploading: req.GetBodyChunked(),
	}
	if p.calling == nil {
		p.calling = map[string]*call{}
	}
	p.calling[c.callerID], r.calls[c] = c, struct{}{}
	r.open[name]++
	return c, nil
}

// busy returns the error of a limit on open calls.
func busy(format string, args ...any) *httpcall.Error {
	err := httpcall.Errorf(httpcall.Unavailable, format, args...)
	err.RetryAfter = time.Second
	return err
}

// milliseconds converts a client's duration. It is at most a year, so that sums cannot overflow.
func milliseconds(ms int64) time.Duration {
	const year = 365 * 24 * 3600 * 1000
	return time.Duration(min(max(ms, 0), year)) * time.Millisecond
}

// connect gives a call its target, and queues the encoded request. The lock is held.
func (r *Service) connect(c *call, target *Port, request *[]byte) {
	if target.serving == nil {
		target.serving = map[string]*call{}
	}
	c.target, target.serving[c.wireID] = target, c
	target.push(queued{buf: request, call: c})
	if held := c.held; held != nil {
		chunks := held.queue
		held.queue, c.held = nil, nil
		held.charge(-held.bytes)
		for _, q := range chunks {
			target.push(q)
		}
	}
	r.enforceBounds(target)
}

// finish removes a call and counts its outcome. The lock is held.
func (r *Service) finish(c *call, outcome *atomic.Uint64) {
	c.ended = true
	outcome.Add(1)
	delete(r.calls, c)
	delete(c.caller.calling, c.callerID)
	r.open[c.name]--
	if r.open[c.name] == 0 {
		delete(r.open, c.name)
	}
	if c.target != nil {
		delete(c.target.serving, c.wireID)
	}
	if c.held != nil {
		c.held.drop(func(queued) bool { return true })
	}
}

// fail ends a call with an error to both sides. The lock is held.
func (r *Service) fail(c *call, err *httpcall.Error) {
	r.finish(c, &r.stats.Failed)
	c.caller.pushError(c.callerID, err)
	c.stopTarget(err)
}

// abandon ends a call whose caller expects nothing more. The lock is held.
func (r *Service) abandon(c *call, reason string) {
	r.finish(c, &r.stats.Cancelled)
	c.caller.drop(func(q queued) bool { return q.call == c })
	c.stopTarget(httpcall.Errorf(httpcall.Unavailable, "%s", reason))
}

func (c *call) stopTarget(err *httpcall.Error) {
	switch {
	case c.target == nil:
	case c.target.peer:
		c.target.push(queued{buf: encodeControl(&aetherv1.ProxyHttpControl{RequestId: c.wireID, IsRequest: true, Cancel: true})})
	default:
		c.target.pushError(c.wireID, err)
	}
}

// pushError queues the error of a call. A client of the base protocol also gets a last chunk, which
// ends a body that it is reading.
func (p *Port) pushError(id string, err *httpcall.Error) {
	p.push(queued{buf: encodeResponse(err.Response(id))})
	if !p.Flow {
		p.push(encodeChunk(&aetherv1.ProxyHttpBodyChunk{RequestId: id, Fin: true}, nil, false))
	}
}

// refuse answers a frame that belongs to no open call. The lock is held.
func (p *Port) refuse(id string, err *httpcall.Error) {
	p.push(queued{buf: encodeResponse(err.Response(id))})
	p.r.enforceBounds(p)
}

// Response relays the head of a response, or a target's error. It drops a response to a call that
// the port was not asked to serve.
func (p *Port) Response(m *aetherv1.ProxyHttpResponse) {
	r := p.r
	c, _ := p.find(m.GetRequestId(), false)
	if c == nil {
		return
	}
	m.RequestId = c.callerID
	if e := m.GetError(); e != nil {
		cleaned := httpcall.Errorf(e.GetKind(), "%s", e.GetMessage())
		cleaned.RetryAfter = milliseconds(e.GetRetryAfterMs())
		if cleaned.Kind == aetherv1.ProxyError_KIND_UNKNOWN { // some clients read that as no error
			cleaned.Kind = httpcall.Reset
		}
		r.mu.Lock()
		defer r.unlock()
		if !c.ended {
			r.finish(c, &r.stats.Failed)
			c.caller.refuse(c.callerID, cleaned)
		}
		return
	}
	err := checkResponse(m)
	buf := encodeResponse(m)
	r.mu.Lock()
	defer r.unlock()
	if c.responded {
		err = httpcall.Errorf(httpcall.Reset, "the target sent a second response")
	}
	c.responded = true
	r.toCaller(c, queued{buf: buf, call: c}, len(m.GetBody()), !m.GetBodyChunked(), err)
}

// toCaller queues a part of the response, unless err or the call's limit ends the call. The lock is
// held.
func (r *Service) toCaller(c *call, q queued, bytes int, last bool, err *httpcall.Error) {
	c.received += int64(bytes)
	if err == nil && c.maxBody > 0 && c.received > c.maxBody {
		err = httpcall.Errorf(httpcall.TooLarge, "the response exceeds max_response_body_bytes (%d)", c.maxBody)
	}
	switch {
	case c.ended:
		q.free()
	case err != nil:
		q.free()
		r.fail(c, err)
	default:
		if last {
			r.finish(c, &r.stats.Completed)
		}
		c.caller.push(q)
		r.enforceBounds(c.caller)
	}
}

// find returns the open call in which the port's party is the caller or the target, or nil, and the
// port of its other side, if it has one yet. A frame counts as activity.
func (p *Port) find(id string, asCaller bool) (c *call, other *Port) {
	now := p.r.o.Now()
	p.r.mu.Lock()
	defer p.r.mu.Unlock()
	c = p.serving[id]
	if asCaller {
		c = p.calling[id]
	}
	if c == nil {
		return nil, nil
	}
	c.active = now
	if asCaller {
		return c, c.target
	}
	return c, c.caller
}

// Chunk relays a part of a body. If data is not nil, it stands for m.Data, and Chunk may take
// references to its buffers. It keeps nothing of m.
func (p *Port) Chunk(m *aetherv1.ProxyHttpBodyChunk, data mem.BufferSlice) {
	r := p.r
	c, to := p.find(m.GetRequestId(), m.GetIsRequest())
	if c == nil {
		// A caller with flow control already has the error or the response that ended the call.
		if id := m.GetRequestId(); m.GetIsRequest() && !p.Flow && id != "" && len(id) <= maxID {
			r.mu.Lock()
			defer r.unlock()
			p.refuse(id, httpcall.Errorf(httpcall.Unavailable, "the call is unknown or has ended"))
		}
		return
	}
	out := &aetherv1.ProxyHttpBodyChunk{RequestId: c.callerID, IsRequest: m.GetIsRequest(), Seq: m.GetSeq(), Data: m.GetData(), Fin: m.GetFin()}
	if m.GetIsRequest() {
		out.RequestId = c.wireID
	}
	q := encodeChunk(out, data, to != nil && to.Splices)
	q.call = c
	err := checkBody(q.data)
	r.mu.Lock()
	defer r.unlock()
	if m.GetIsRequest() {
		r.toTarget(c, q, m.GetFin(), err)
		return
	}
	if !c.responded {
		err = httpcall.Errorf(httpcall.Reset, "the target sent a body before its response")
	}
	r.toCaller(c, q, q.data, m.GetFin(), err)
}

// toTarget queues a chunk of the request, unless err ends the call. The lock is held.
func (r *Service) toTarget(c *call, q queued, last bool, err *httpcall.Error) {
	if !c.uploading {
		err = httpcall.Errorf(httpcall.Invalid, "the request has no chunked body, or its last chunk was sent")
	}
	if c.ended || err != nil {
		q.free()
		if !c.ended {
			r.fail(c, err)
		}
		return
	}
	c.uploading = !last
	to := c.target
	if to == nil {
		if c.held == nil {
			c.held = &Port{r: r, Party: Party{Wake: func() {}}}
		}
		to = c.held
	}
	to.push(q)
	r.enforceBounds(to)
}

// Control relays credit, or cancels a call.
func (p *Port) Control(m *aetherv1.ProxyHttpControl) {
	r := p.r
	c, _ := p.find(m.GetRequestId(), m.GetIsRequest())
	if c == nil {
		return
	}
	r.mu.Lock()
	defer r.unlock()
	switch {
	case c.ended:
	case m.GetCancel() && m.GetIsRequest():
		r.abandon(c, "the caller cancelled the call")
	case m.GetCredit() > 0:
		r.grant(c, m.GetIsRequest(), m.GetCredit())
	}
}

// creditFor grants credit for a chunk that a party without flow control is taking. The lock is held.
func (r *Service) creditFor(p *Port, q queued) {
	if c := q.call; !c.ended {
		c.active = r.o.Now()
		r.grant(c, p == c.caller, uint32(q.data))
	}
}

// grant queues credit for the other side of a call, if that has flow control. The lock is held.
func (r *Service) grant(c *call, fromCaller bool, credit uint32) {
	to, id := c.caller, c.callerID
	if fromCaller {
		to, id = c.target, c.wireID
	}
	if to != nil && to.Flow {
		to.push(queued{buf: encodeControl(&aetherv1.ProxyHttpControl{RequestId: id, IsRequest: fromCaller, Credit: credit}), call: c})
		r.enforceBounds(to)
	}
}
