package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The memory of a request, in bytes or as a multiple of a size.
const (
	// operationCost covers the goroutines and buffers of one open operation.
	operationCost = 32 << 10
	// decodedCopies is how often a handler copies the strings of a body.
	decodedCopies = 4
	// responseCopies is how often a response holds stored data: as it was read, in the protocol's
	// types, and encoded.
	responseCopies = 3
	// eventCost covers the structures of one stored event in those forms.
	eventCost = 256
)

// charge is what one request holds in memory. The claim covers the request and its body until the
// request ends. It covers what the handler has decoded or read until the handler releases that.
type charge struct {
	claim   *budget.Claim
	handler atomic.Int64
	decoded func(*aetherv1.StoredEvent) int64 // may be nil
	// unread covers the events of a call that the request follows. streams is set once it follows the call's output.
	unread  *budget.Claim
	streams atomic.Bool
}

// forWrite returns the claim for a write of the response.
func (c *charge) forWrite() *budget.Claim {
	if c.streams.Load() {
		return c.unread
	}
	return c.claim
}

type chargeKey struct{}

// Hold charges an admitted request for memory that its handler is about to use, until the request ends
// or [Caller.Release]. The error is that of [budget.Claim.Grow].
func Hold(ctx context.Context, bytes int64) error {
	return asError(ctx.Value(chargeKey{}).(*charge).hold(bytes))
}

// Keep is [Hold] until the request ends.
func Keep(ctx context.Context, bytes int64) error {
	return asError(ctx.Value(chargeKey{}).(*charge).claim.Grow(bytes))
}

// Release ends the charge for the decoded request, for what the handler has read, and for [Hold]. A
// handler calls it before a long wait, and must no longer reference any of those.
func (c *Caller) Release() { c.charge.claim.Adjust(-c.charge.handler.Swap(0)) }

// hold changes the handler's charge. Only growth can fail.
func (c *charge) hold(bytes int64) *wireerr.Error {
	if bytes < 0 {
		c.claim.Adjust(bytes)
	} else if err := c.claim.Grow(bytes); err != nil {
		return err
	}
	c.handler.Add(bytes)
	return nil
}

// maxReadWait bounds how long a read waits for the reads before it.
const maxReadWait = 30 * time.Second

// readUpTo runs a read of the store whose size is unknown. It reserves the worst case meanwhile, so that
// concurrent requests cannot load more than the budget. Then it holds the bytes that read returns.
func (c *charge) readUpTo(ctx context.Context, worst int64, read func(context.Context) (int64, error)) error {
	waiting, stop := context.WithTimeout(ctx, maxReadWait)
	defer stop()
	settled, rejected := c.claim.Reserve(waiting, worst)
	if rejected != nil {
		return rejected
	}
	defer settled()
	c.handler.Add(worst)
	ctx, cancel := forStore(ctx)
	defer cancel()
	bytes, err := read(ctx)
	return cmp.Or(err, asError(c.hold(bytes-worst)))
}

// headCost returns the memory of a request without its body. The handler gets a copy of the header.
func headCost(r *http.Request) int64 {
	const valueCost = 96
	size := len(r.RequestURI)
	for name, values := range r.Header {
		for _, value := range values {
			size += len(name) + len(value) + valueCost
		}
	}
	return operationCost + 2*int64(size)
}

// costOf returns the memory of events in a response.
func (c *charge) costOf(events ...*aetherv1.StoredEvent) (cost int64) {
	for _, e := range events {
		size := int64(proto.Size(e))
		switch mediaType := strings.ToLower(e.GetMediaType()); {
		case mediaType == "" || strings.Contains(mediaType, "text/") || strings.Contains(mediaType, "json") || e.GetKind() == aetherv1.StoredEvent_KIND_TEXT:
			size += budget.Escaped(e.GetData()) - int64(len(e.GetData()))
		default:
			size += size / 3 // base64
		}
		if cost += eventCost + responseCopies*size; c.decoded != nil {
			cost += c.decoded(e)
		}
	}
	return cost
}

// costOfCalls returns the memory of calls in a response.
func (c *charge) costOfCalls(calls ...*Call) (cost int64) {
	for _, call := range calls {
		cost += c.costOf(call.Request) + c.costOf(call.Events...) + responseCopies*int64(len(call.Task.Reason))
		for key, value := range call.Metadata {
			cost += responseCopies * int64(len(key)+len(value))
		}
	}
	return cost
}
