package mcpjoin

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// The two revisions ask a host in different ways. A legacy server sends a request during the call. A
// modern one ends the call with input_required, and the host repeats it with the answers. This file
// translates between them if the host and the link differ.

const (
	// parkTime is how long a legacy server's call waits for a modern host to return with an answer.
	parkTime = 10 * time.Minute
	// maxParked bounds those calls for each caller, and maxRounds the repetitions of one call.
	maxParked = 64
	maxRounds = 32
	// parkPrefix begins the requestState of a parked call.
	parkPrefix    = "aether."
	inputRequired = "input_required"
)

// cacheable are the methods whose modern results have caching hints.
var cacheable = []string{"server/discover", "tools/list", "prompts/list", "resources/list", "resources/templates/list", "resources/read"}

// inRevision returns a result in the form of the host's revision. No cache may share it between callers.
func (x exchange) inRevision(result object) object {
	r := result.without()
	if r["cacheScope"] != nil {
		r["cacheScope"] = encode("private")
	}
	if !x.host.modern {
		return r.without("resultType")
	}
	if r["resultType"] == nil {
		r["resultType"] = encode("complete")
	}
	if slices.Contains(cacheable, x.request.Method) && r.text("resultType") == "complete" {
		r["ttlMs"], r["cacheScope"] = encode(member[int64](r, "ttlMs")), encode("private")
	}
	return r.with("_meta", r.child("_meta").with(metaServer, x.about["serverInfo"]))
}

// paramsFor returns the request's parameters in the form of the link's revision.
func (x exchange) paramsFor(l *link) object {
	meta := withApprover(x.request.Params, x.host.approver).child("_meta").with(callerKey, x.host.caller).with(userKey, x.host.person)
	switch {
	case !l.modern:
		meta = meta.without(metaVersion, metaCapabilities, metaClient, metaLevel)
	case !x.host.modern:
		meta = meta.with(metaVersion, modern).with(metaClient, self()).with(metaCapabilities, x.host.capabilities.without()).
			with(metaLevel, cmp.Or(x.host.level, "debug"))
	}
	return x.request.Params.with("_meta", meta)
}

// forward passes the request to the server, and returns its result.
func (x exchange) forward(ctx context.Context) (object, error) {
	if state := x.request.Params.text("requestState"); x.host.modern && strings.HasPrefix(state, parkPrefix) {
		return x.resume(ctx, state)
	}
	l, release, err := x.seats.acquire(ctx, x.host)
	if err != nil {
		return nil, err
	}
	defer release()
	method, params := x.request.Method, x.paramsFor(l)
	if x.host.modern && method == methodCallTool {
		if e := checkParams(x.http.Header, l.schemaOf(ctx, params.text("name")), params.child("arguments")); e != nil {
			return nil, e
		}
	}
	if strings.HasPrefix(method, "tasks/") && method != "tasks/list" && !l.ownsTask(x.host.owner, params.text("taskId")) {
		return nil, errorf(codeInvalidParams, "the caller has no such task")
	}
	if x.host.level != "" {
		l.enableLog(ctx)
	}
	if method == methodCallTool && !l.modern && x.hub.hasSubscriber(l.owner) {
		l.watchLists()
	}
	for range maxRounds {
		c, err := l.open(ctx, x.host, method, params)
		if err != nil {
			return nil, err
		}
		result, err := x.follow(ctx, l, c)
		if err == nil && method == "tasks/list" {
			result = result.with("tasks", slices.DeleteFunc(append([]object{}, member[[]object](result, "tasks")...), func(task object) bool {
				return !l.ownsTask(x.host.owner, task.text("taskId"))
			}))
		}
		if err != nil || x.host.modern || result.text("resultType") != inputRequired {
			return result, err
		}
		answers, err := x.askHost(ctx, result.child("inputRequests"))
		if err != nil {
			return nil, err
		}
		if params = params.without("requestState").with("inputResponses", answers); result["requestState"] != nil {
			params["requestState"] = result["requestState"]
		}
	}
	return nil, errorf(codeInvalidRequest, "the server asked for input %d times", maxRounds)
}

// follow passes a call's messages on until its response. It closes the call or parks it.
func (x exchange) follow(ctx context.Context, l *link, c *call) (object, error) {
	for {
		d, err := c.take(ctx, l.done)
		switch {
		case err != nil || d.Method == "":
			l.close(c)
			if x.request.Method == methodCallTool && x.hub.hasSubscriber(l.owner) {
				l.recheckLists()
			}
			x.hub.abandon(c.inbox)
			if d.long != nil {
				if x.out.long.add(d.long); !d.long.chargeTo(x.host.owner) {
					return nil, failure(httpcall.Errorf(httpcall.Unavailable, "%s", errDiskShare.Message))
				}
			}
			if d.Error != nil {
				return nil, d.Error
			}
			return d.Result, err
		case d.ID == nil || !x.host.modern:
			x.pass(c.inbox, d)
		default:
			if state, ok := x.park(l, c, d.ID); ok {
				request := object{"method": encode(d.Method), "params": encode(d.Params.without())}
				return object{"resultType": encode(inputRequired), "requestState": encode(state)}.with("inputRequests", map[string]object{"input": request}), nil
			}
			l.refuse(d.message, "the caller has too many unanswered questions")
		}
	}
}

// askHost puts a modern server's questions to a legacy host, one after the other.
func (x exchange) askHost(ctx context.Context, requests object) (object, error) {
	answers, replies := object{}, newInbox(x.host)
	defer x.hub.abandon(replies)
	for key := range requests {
		request := requests.child(key)
		m := message{ID: encode(rand.Text()), Method: request.text("method"), Params: request.child("params")}
		if !x.host.takes(m) {
			return nil, errorf(codeNoMethod, "the server needs %s, which the host does not support", m.Method)
		}
		x.hub.expect(m.ID, question{replies, func(reply message) { replies.put(nil, reply, 0) }})
		x.out.event(m)
		reply, err := replies.take(ctx, nil)
		if err != nil {
			return nil, err
		} else if reply.Error != nil {
			return nil, reply.Error
		}
		answers[key] = encode(reply.Result)
	}
	return answers, nil
}

// parkedCall is a legacy server's call whose question a modern host has got.
type parkedCall struct {
	link     *link
	call     *call
	question json.RawMessage
	release  func() // of the server
	expiry   *time.Timer
}

// park keeps a call and its server until the host returns, and returns the state that resumes it.
func (x exchange) park(l *link, c *call, question json.RawMessage) (state string, ok bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	own := 0
	for _, p := range x.parked {
		if p.call.host.owner == x.host.owner {
			own++
		}
	}
	if own >= maxParked {
		return "", false
	}
	state = parkPrefix + rand.Text()
	y, owner := x.relay, x.host.owner // the timer must not hold the request
	x.parked[state] = &parkedCall{link: l, call: c, question: question, release: l.hold(), expiry: time.AfterFunc(parkTime, func() {
		if p := y.unpark(owner, state); p != nil {
			l.tell(message{ID: question, Error: errorf(codeInvalidRequest, "the host did not answer")})
			l.close(c)
			p.release()
		}
	})}
	return state, true
}

func (y *relay) unpark(owner, state string) *parkedCall {
	y.mu.Lock()
	defer y.mu.Unlock()
	p := y.parked[state]
	if p == nil || p.call.host.owner != owner {
		return nil
	}
	delete(y.parked, state)
	p.expiry.Stop()
	return p
}

// resume gives a parked call its answer, and follows it.
func (x exchange) resume(ctx context.Context, state string) (object, error) {
	answer := x.request.Params.child("inputResponses").child("input")
	if answer == nil {
		return nil, errorf(codeInvalidParams, "inputResponses has no answer for the key input")
	}
	p := x.unpark(x.host.owner, state)
	if p == nil {
		return nil, errorf(codeInvalidParams, "requestState is unknown, used or expired")
	}
	defer p.release()
	p.link.mu.Lock()
	p.call.token = x.request.Params.child("_meta")["progressToken"]
	p.link.mu.Unlock()
	p.link.tell(message{ID: p.question, Result: answer})
	return x.follow(ctx, p.link, p.call)
}
