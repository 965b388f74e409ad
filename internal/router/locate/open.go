package locate

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// kindOpen is the RPC request for a gateway's open deliveries.
const kindOpen = "where.open"

// maxOpen bounds the open deliveries of a response, and the further retries of [Finder.Unfinished].
const maxOpen = 10

// openRequest selects the open deliveries of an address, or with a position only one of them.
type openRequest struct {
	Topic    string  `json:"topic"`
	Position *uint64 `json:"position,omitempty"`
}

// Unfinished describes for an operator the deliveries of an address that have been open for longest, and
// then its oldest other retries. complete is false if a gateway did not report its deliveries.
func (f *Finder) Unfinished(ctx context.Context, topic string) (list []Status, complete bool, err error) {
	rows, err := f.router.Retries(ctx, topic)
	if err != nil {
		return nil, false, err
	}
	deliveries, complete := f.open(ctx, openRequest{Topic: topic})
	var positions []uint64
	open, retries := map[uint64]*inspect.Open{}, map[uint64]*store.Retry{}
	for _, d := range deliveries {
		positions, open[d.Position] = append(positions, d.Position), &d
	}
	for i := range rows {
		if row := &rows[i]; retry.Failed(row) > 0 {
			retries[row.Position] = row
			if open[row.Position] == nil && len(positions) < len(deliveries)+maxOpen {
				positions = append(positions, row.Position)
			}
		}
	}
	found, err := f.router.FindAt(ctx, topic, positions)
	for _, m := range found {
		if m.Obsolete { // its error may quote an erased user
			continue
		}
		s := Status{Found: m}
		if row := retries[m.Position]; row != nil {
			f.setRetry(&s, row)
		}
		f.addDetails(&s, open[m.Position])
		list = append(list, s)
	}
	return list, complete, err
}

// addDetails adds to a reason what only operators learn. d is the message's open delivery, or nil.
func (f *Finder) addDetails(s *Status, d *inspect.Open) {
	if d != nil && d.Nacks+d.Crashes > 0 {
		f.setRetry(s, &store.Retry{Nacks: d.Nacks, Crashes: d.Crashes, LastError: d.LastError})
	}
	if d != nil && d.Consumer != s.Topic {
		s.worker = d.Consumer
	}
	if s.worker != "" {
		s.addReason("the worker " + s.worker + " has it")
	}
	if d != nil {
		age := (time.Duration(d.ForMS) * time.Millisecond).Truncate(time.Second)
		activity := "a handler is still running, or none has started on it"
		if d.InPlace {
			activity, s.handlerError = fmt.Sprintf("it is being retried before later messages (failed tries: %d)", d.Tries), d.LastError
		}
		s.addReason(fmt.Sprintf("its receiver has had it for %v: %s", age, activity))
	}
	switch {
	case s.handlerError == "":
	case s.Disposition == inspect.Dropped:
		s.addReason("the handler's reason: " + s.handlerError)
	default:
		s.addReason("the last error: " + s.handlerError)
	}
}

// deliveryOf returns the open delivery of a message, or nil if no gateway reports one.
func (f *Finder) deliveryOf(ctx context.Context, s *Status) *inspect.Open {
	if s.State != inspect.StateDelivered {
		return nil
	}
	list, _ := f.open(ctx, openRequest{Topic: s.Topic, Position: &s.Position})
	if len(list) == 0 {
		return nil
	}
	return &list[0]
}

// open asks all gateways for their open deliveries.
func (f *Finder) open(ctx context.Context, r openRequest) (all []inspect.Open, complete bool) {
	request, _ := json.Marshal(r)
	responses, complete := f.peers.CallAll(ctx, kindOpen, request)
	for _, a := range responses {
		var list []inspect.Open
		if a.Err != nil || json.Unmarshal(a.Payload, &list) != nil {
			complete = false
		}
		all = append(all, list...)
	}
	return inspect.Longest(all, maxOpen), complete
}

func (f *Finder) serveOpen(ctx context.Context, b []byte) []byte {
	var r openRequest
	if json.Unmarshal(b, &r) != nil {
		return nil
	}
	list := slices.DeleteFunc(f.router.Open(ctx, r.Topic), func(d inspect.Open) bool { return r.Position != nil && d.Position != *r.Position })
	response, _ := json.Marshal(inspect.Longest(list, maxOpen))
	return response
}
