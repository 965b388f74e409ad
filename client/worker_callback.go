package client

import (
	"cmp"
	"context"
	"encoding/json"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Callback is a URL by which another system continues a call. It is safe for concurrent use.
type Callback struct {
	Name string
	// URL takes a POST. It is the only credential, so keep it from the caller and out of logs.
	URL string

	call *Call
}

// CallbackBody is the body of a POST to a callback.
type CallbackBody struct {
	// Text is Data as a string, whatever its media type.
	Text string
	Data []byte
	// MediaType is the request's Content-Type, and Time is when the gateway got it.
	MediaType string
	Time      time.Time
}

// JSON decodes the body into a value.
func (b CallbackBody) JSON(into any) error { return json.Unmarshal(b.Data, into) }

// Callback returns a URL to which another system can POST. The same name gives the same callback, in each run and
// attempt of the call. It needs [ServeResumable], and is CodeNotImplemented if the gateway lacks http.public_url.
//
// Use two names for two payments. The provider gets 200 when its body is stored, 404 for a wrong URL, 409 at the
// callback's limit, and 410 after the call's end. It should retry after 429 and 503. A body must be uncompressed,
// arrive within ten seconds, and fit the gateway's `max_payload`. A call can wait for 1,000 callbacks at once,
// whose names have 1 to 256 bytes.
func (call *Call) Callback(ctx context.Context, name string) (*Callback, error) {
	return call.callback(ctx, name, false)
}

// RepeatingCallback returns a URL to which another system can POST, and which stores every body, even one that
// equals an earlier one. [Call.Callback] describes the name and the errors.
func (call *Call) RepeatingCallback(ctx context.Context, name string) (*Callback, error) {
	return call.callback(ctx, name, true)
}

func (call *Call) callback(ctx context.Context, name string, repeats bool) (*Callback, error) {
	r, misuse := call.resumable(ctx, "Callback")
	if misuse != nil {
		return nil, misuse
	}
	if err := requireLabel("the callback's name", name); err != nil {
		return nil, err
	}
	if !r.ordered() {
		return nil, refused(CodeNotImplemented, "Callback does not work in a call whose journal has no order")
	}
	url, err := r.request(ctx, &journal.Operation{Type: journal.Callback, Name: name}, func(ctx context.Context) ([]byte, error) {
		frame, err := call.c.appRequest(ctx, true, func(id string) *aetherv1.UpstreamMessage {
			request := &aetherv1.OpenCallback{RequestId: id, TaskId: call.ID, Turn: call.Turn(), Name: name, Repeats: repeats}
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_OpenCallback{OpenCallback: request}}
		})
		return []byte(frame.GetCallbackAddress().GetUrl()), err
	})
	if err != nil {
		return nil, err
	}
	return &Callback{Name: name, URL: string(url), call: call}, nil
}

// String returns the name, so that a log line does not get the URL.
func (cb *Callback) String() string { return "callback " + cb.Name }

// Wait returns the next body. Until there is one, it releases the worker as [Call.Ask] does, and returns
// CodeReleased. A wait that ends with an error takes no body.
func (cb *Callback) Wait(ctx context.Context) (CallbackBody, error) {
	r, misuse := cb.call.resumable(ctx, "Callback.Wait")
	if misuse != nil {
		return CallbackBody{}, misuse
	}
	for {
		position := r.inputs.of(cb.Name)
		result, err := r.do(ctx, r.NewReceive(cb.Name, position, func(ctx context.Context) (*journal.Result, error) {
			return cb.read(ctx, position)
		}))
		var body aetherv1.StoredEvent
		err = cmp.Or(err, proto.Unmarshal(result.GetData(), &body))
		if err != nil {
			return CallbackBody{}, err
		}
		isNew := r.inputs.advance(cb.Name, position+1) > 0 // otherwise another branch has got it
		if isNew {
			return CallbackBody{Text: string(body.GetData()), Data: body.GetData(), MediaType: body.GetMediaType(), Time: time.UnixMilli(body.GetAtMs())}, nil
		}
	}
}

// WaitTimeout waits up to d for the next body; see [Callback.Wait]. The time limit survives a release. After that
// time, the error wraps [context.DeadlineExceeded].
func (cb *Callback) WaitTimeout(ctx context.Context, d time.Duration) (body CallbackBody, err error) {
	r, misuse := cb.call.resumable(ctx, "Callback.WaitTimeout")
	if e := cmp.Or(misuse, checkTimer(cb.Name, d)); e != nil {
		return body, e
	}
	r.LimitReceive(ctx, cb.Name, ceilMS(d), func(ctx context.Context) { body, err = cb.Wait(ctx) })
	return body, err
}

// read returns the callback's body at a position as a result, or no result if there is none.
func (cb *Callback) read(ctx context.Context, position uint32) (*journal.Result, error) {
	bodies, err := cb.call.readInput(ctx, cb.Name, position)
	if err != nil {
		return cb.call.turn.resumption.failed(ctx, err)
	}
	if len(bodies) == 0 {
		return nil, nil
	}
	data, err := proto.Marshal(bodies[0])
	return &journal.Result{Data: data, AtMs: bodies[0].GetAtMs()}, err
}

// readInput returns the next inputs of a list, which is a callback's name or [callerMessages].
func (call *Call) readInput(ctx context.Context, list string, position uint32) ([]*aetherv1.StoredEvent, error) {
	frame, err := call.c.appRequest(ctx, true, func(id string) *aetherv1.UpstreamMessage {
		request := &aetherv1.ReadInput{RequestId: id, TaskId: call.ID, Turn: call.Turn(), Callback: list, After: position, Joins: true}
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ReadInput{ReadInput: request}}
	})
	return frame.GetInputPage().GetInputs(), err
}

// inputPositions counts the inputs that one run has given to its handler, by list. The zero value is ready.
type inputPositions struct {
	mu     sync.Mutex
	byList map[string]uint32
}

func (p *inputPositions) of(list string) uint32 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.byList[list]
}

// advance raises a position, and returns by how much.
func (p *inputPositions) advance(list string, to uint32) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.byList == nil {
		p.byList = map[string]uint32{}
	}
	from := p.byList[list]
	p.byList[list] = max(from, to)
	return int(p.byList[list] - from)
}
