package client

import (
	"context"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// CodeInvalidFilter: a [Filter] is malformed, or there are too many filters. The
// gateway applied none of them.
const CodeInvalidFilter Code = "ERR_INVALID_FILTER"

// Filter selects messages of one kind of address by subject ([WithSubject]). The
// gateway does not deliver other messages of that kind and does not count them in a
// [Gap]. A kind without a Filter is not filtered.
type Filter struct {
	// Kind is ga, gu, uw, pg, event or metric; filters of the same kind are combined with
	// OR. tb observes the jobs of worker pools, which requires a rule.
	Kind string
	// Subjects are at most 32 patterns: segments separated by dots, where "*" is exactly
	// one segment and a final "#" any number of them. An empty list or "" matches all.
	Subjects []string
	// Fair enables fair queuing across senders, so that one busy sender cannot delay the
	// others. The gateway shares by bytes, and the client's buffer by messages. Metrics
	// always use it; the gateway rejects it for event and tb.
	Fair bool
}

func (f Filter) proto() *aetherv1.TopicFilter {
	return &aetherv1.TopicFilter{TopicPrefix: f.Kind, Subjects: f.Subjects, Fair: f.Fair}
}

func protoFilters(list []Filter) []*aetherv1.TopicFilter {
	var out []*aetherv1.TopicFilter
	for _, f := range list {
		out = append(out, f.proto())
	}
	return out
}

func cloneFilters(list []Filter) []Filter {
	list = slices.Clone(list)
	for i := range list {
		list[i].Subjects = slices.Clone(list[i].Subjects)
	}
	return list
}

// checkFilters rejects filters that would break the stream. The gateway checks the grammar.
func checkFilters(list []Filter) *Error {
	for _, f := range list {
		if !utf8.ValidString(f.Kind) || !utf8.ValidString(strings.Join(f.Subjects, "")) {
			return refused(CodeInvalidFilter, "a filter is not valid UTF-8")
		}
	}
	return nil
}

// SetFilters replaces all filters, including [Options.Filters]; no filters means all
// messages. When it returns nil the gateway applies them, also in later sessions;
// messages already in flight may still arrive. If the gateway rejects them
// (CodeInvalidFilter, or CodePermissionDenied for tb), the old filters stay. If no
// response arrives, the new filters may apply until the session ends. Safe for
// concurrent use; calls are serialised.
func (c *Client) SetFilters(ctx context.Context, filters ...Filter) error {
	if err := checkFilters(filters); err != nil {
		return err
	}
	filters = cloneFilters(filters)
	select {
	case c.filters.turn <- struct{}{}:
		defer func() { <-c.filters.turn }()
	case <-ctx.Done():
		return gaveUp("the filters were not changed", ctx.Err())
	}
	l, err := c.connected()
	if err != nil {
		return err
	}
	c.filters.ask(l)
	defer c.filters.ask(nil)
	err = l.sendFrame(ctx, &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_UpdateFilters{
		UpdateFilters: &aetherv1.DeliveryOptions{Filters: protoFilters(filters)},
	}})
	if err != nil {
		return err
	}
	// The gateway responds to an update only to reject it. The response to a later request arrives
	// after any rejection.
	_, err = c.call(ctx, func(id string) *aetherv1.UpstreamMessage {
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ConnectionStatusRequest{
			ConnectionStatusRequest: &aetherv1.ConnectionStatusRequest{RequestId: id, Principal: &aetherv1.PrincipalRef{PrincipalId: c.opts.Identity.String()}},
		}}
	}, nil)
	if refusal := c.filters.refusal(); refusal != nil {
		return refusal
	}
	if err != nil {
		return err
	}
	if now, err := c.connected(); err != nil || now != l {
		return &Error{Code: CodeUnknownOutcome, Message: "the session ended during the filter update", Retryable: true}
	}
	c.filters.set(filters)
	return nil
}

// filterList holds a client's filters. Safe for concurrent use.
type filterList struct {
	turn chan struct{} // capacity 1: one change at a time

	mu      sync.Mutex
	list    []Filter
	asking  *link // whose refusal is waited for
	refused *Error
}

func newFilterList(list []Filter) *filterList {
	return &filterList{turn: make(chan struct{}, 1), list: cloneFilters(list)}
}

func (f *filterList) proto() []*aetherv1.TopicFilter {
	f.mu.Lock()
	defer f.mu.Unlock()
	return protoFilters(f.list)
}

// fair reports whether an address uses fair queuing.
func (f *filterList) fair(topic string) bool {
	kind, _, _ := strings.Cut(topic, "::")
	f.mu.Lock()
	defer f.mu.Unlock()
	return kind == "metric" || slices.ContainsFunc(f.list, func(x Filter) bool { return x.Fair && x.Kind == kind })
}

func (f *filterList) set(list []Filter) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.list = list
}

func (f *filterList) ask(l *link) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.asking, f.refused = l, nil
}

func (f *filterList) refusal() *Error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.refused
}

// take consumes the rejection of an update, which has no request id.
func (f *filterList) take(l *link, e *Error) bool {
	if e.Details["frame"] != "update_filters" {
		return false
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.asking != l {
		return false
	}
	f.refused = e
	return true
}
