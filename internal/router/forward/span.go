package forward

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// spanFormat is the stored name of a span: its start, and its route's fingerprint, source, target,
// grammar and filter. It begins with a space, which no route's name does.
const spanFormat = " span %d %q %q %q %q %q"

// span is a range of a partition in which a target has got every message that one definition of a
// route takes. A route that returns after a rollback skips those messages.
//
// The end of a span is stored as a position, so it expires like one, and a loss in the log lowers it.
type span struct {
	after, upTo         int64
	fingerprint, target string
	selection           topology.Route // only From and Filter
}

// maxSpans bounds the spans that rejections add for a definition in a partition, so that they cannot fill the store.
const maxSpans = 1024

// unended is the end of a span that no rejection has ended.
const unended = math.MaxInt64

// ownSpan is a span that a reader's commits extend, but not beyond upTo.
type ownSpan struct {
	key  string
	upTo int64
}

func spanName(route *topology.Route, after int64) string {
	var grammar, filter string
	if route.Filter != nil {
		grammar, filter = route.Filter.Grammar().String(), route.Filter.String()
	}
	return fmt.Sprintf(spanFormat, after, route.Fingerprint(), route.From.String(), route.To.String(), grammar, filter)
}

func parseSpan(name string, upTo int64) (s span, ok bool) {
	var source, grammarName, filter, why string
	_, err := fmt.Sscanf(name, spanFormat, &s.after, &s.fingerprint, &source, &s.target, &grammarName, &filter)
	grammar, known := subject.ParseGrammar(grammarName)
	if err == nil && grammarName != "" {
		s.selection.Filter, err = subject.Compile(grammar, filter)
	}
	s.selection.From, why = topology.ParseSource(source)
	s.upTo = upTo
	return s, err == nil && why == "" && (known || grammarName == "")
}

// resumeSpans chooses the span that each route extends, and those that it skips. It returns the commits
// that empty the spans beyond the end of the log.
func (r *reader) resumeSpans(stored map[string]int64, end int64, log store.LogRef) (emptied []store.Commit) {
	routes := r.f.o.Routes
	configured := map[string][]int{} // the routes by fingerprint
	for _, route := range r.routes {
		fingerprint := routes[route].Fingerprint()
		configured[fingerprint] = append(configured[fingerprint], route)
		r.beginSpan(route, r.after[route])
	}
	for key, upTo := range stored {
		s, ok := parseSpan(strings.TrimPrefix(key, backlog.RouteKey(r.partition, "")), upTo)
		if !ok {
			continue
		}
		if upTo > end {
			emptied = append(emptied, store.Commit{Identity: r.f.identity, Address: key, Epoch: r.lease.Epoch, Log: log})
			continue
		}
		owners := configured[s.fingerprint]
		for _, route := range owners {
			r.spanCount[route]++
		}
		for _, route := range r.routes {
			switch {
			case slices.Contains(owners, route) && s.after <= upTo && upTo == r.after[route]:
				r.spans[route][0].key = key
			case len(owners) == 0 && upTo > r.after[route] && s.target == routes[route].To.String():
				r.skipped[route] = append(r.skipped[route], s)
				r.skippedUpTo = max(r.skippedUpTo, upTo)
			}
		}
	}
	return emptied
}

// alreadySent reports whether a definition that is no longer configured has sent a message to a route's target.
func (r *reader) alreadySent(route int, position int64, v *envelope.View) bool {
	return position <= r.skippedUpTo && slices.ContainsFunc(r.skipped[route], func(s span) bool {
		return s.after < position && position <= s.upTo && s.selection.Takes(v.Topic, v.Subject)
	})
}

func (r *reader) beginSpan(route int, after int64) {
	r.spans[route] = append(r.spans[route], ownSpan{backlog.RouteKey(r.partition, spanName(&r.f.o.Routes[route], after)), unended})
	r.spanCount[route]++
}

// copyKey identifies the copy that a route makes of a message.
type copyKey struct {
	route    int
	position int64
}

// splitSpan keeps a rejected copy out of its route's spans. It gets each finished copy in order. The lock is held.
func (r *reader) splitSpan(route int, position int64, sent bool) {
	spans := r.spans[route]
	open, full := len(spans) > 0 && spans[len(spans)-1].upTo == unended, r.spanCount[route] >= maxSpans
	switch {
	case open && !sent:
		spans[len(spans)-1].upTo = position - 1
		if full {
			r.f.o.Logger.Warn("a route has too many rejections to record; a rollback to the routes that it replaced may repeat its further copies", "route", r.f.o.Routes[route].Name)
		}
	case !open && sent && !full:
		r.beginSpan(route, position-1)
	}
}
