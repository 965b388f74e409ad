// Package filter parses the subject filters that a session sets on its subscriptions.
package filter

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// maxFilters bounds the distinct filters of one subscription, maxAllFilters
	// those of a session.
	maxFilters    = 32
	maxAllFilters = 256
	// maxSubscriptions bounds the entries of a request. Several may name one kind of address.
	maxSubscriptions = 256
)

// filterable are the kinds of addresses that accept filters.
var filterable = map[string]address.Prefix{}

func init() {
	for _, p := range []address.Prefix{
		address.PrefixAllAgents, address.PrefixAllUsers, address.PrefixUserWorkspace, address.PrefixProgress,
		address.PrefixEvent, address.PrefixMetric, address.PrefixTaskBroadcast,
	} {
		filterable[p.String()] = p
	}
}

// Set holds a session's filters, by kind of address. A nil set matches everything and watches no
// pools. It is immutable.
type Set struct {
	kinds map[address.Prefix]kindFilter
}

type kindFilter struct {
	filter *subject.Filter
	fair   bool // fair queuing between senders
}

// Parse validates a client's filters, and accepts all or none. Repeated filters count once. Several
// entries for one kind of address match what any of them matches. The error is ERR_INVALID_FILTER.
func Parse(list []*aetherv1.TopicFilter) (*Set, *wireerr.Error) {
	if len(list) == 0 {
		return nil, nil
	}
	if len(list) > maxSubscriptions {
		return nil, invalidFilter("%d entries given; the limit is %d", len(list), maxSubscriptions)
	}
	d := filterDraft{kinds: map[address.Prefix]*kindDraft{}}
	for i, entry := range list {
		if err := d.add(entry); err != nil {
			return nil, err.With("entry", strconv.Itoa(i))
		}
	}
	f := &Set{kinds: make(map[address.Prefix]kindFilter, len(d.kinds))}
	for kind, k := range d.kinds {
		filter, err := subject.NewFilter(slices.Collect(maps.Keys(k.texts))...)
		if err != nil {
			return nil, invalidPattern(err)
		}
		f.kinds[kind] = kindFilter{filter, k.fair}
	}
	return f, nil
}

// filterDraft collects the entries of a request.
type filterDraft struct {
	kinds map[address.Prefix]*kindDraft
	all   int // distinct filters
}

type kindDraft struct {
	texts map[string]struct{} // at most maxAllFilters
	fair  bool
}

func (d *filterDraft) add(entry *aetherv1.TopicFilter) *wireerr.Error {
	kind, ok := filterable[entry.GetTopicPrefix()]
	if !ok {
		return invalidFilter("topic_prefix %.32q is not one of ga, gu, uw, pg, event, metric and tb", entry.GetTopicPrefix())
	}
	if err := checkFair(kind, entry.GetFair()); err != nil {
		return err
	}
	k := d.kinds[kind]
	if k == nil {
		k = &kindDraft{texts: map[string]struct{}{}}
		d.kinds[kind] = k
	}
	k.fair = k.fair || entry.GetFair()
	subjects := entry.GetSubjects()
	if len(subjects) == 0 {
		subjects = everySubject
	}
	own := map[string]struct{}{}
	for i, text := range subjects {
		if _, again := own[text]; again {
			continue
		}
		own[text] = struct{}{}
		if len(own) > maxFilters {
			return invalidFilter("a subscription has more than %d filters", maxFilters).With("limit", strconv.Itoa(maxFilters))
		}
		if _, known := k.texts[text]; known {
			continue
		}
		if _, err := subject.Compile(subject.Segmented, text); err != nil {
			return invalidPattern(fmt.Errorf("%.64q: %w", text, err)).With("subject", strconv.Itoa(i))
		}
		k.texts[text] = struct{}{}
		d.all++
		if d.all > maxAllFilters {
			return invalidFilter("a session has more than %d filters", maxAllFilters).With("limit", strconv.Itoa(maxAllFilters))
		}
	}
	return nil
}

// everySubject stands for an entry without subjects.
var everySubject = []string{""}

func checkFair(kind address.Prefix, fair bool) *wireerr.Error {
	switch {
	case !fair:
		return nil
	case kind == address.PrefixEvent || kind == address.PrefixTaskBroadcast:
		return invalidFilter("fair queuing is not supported for addresses of kind %s", kind)
	}
	return nil
}

func invalidFilter(format string, args ...any) *wireerr.Error {
	return wireerr.New(wireerr.InvalidFilter, format, args...)
}

func invalidPattern(err error) *wireerr.Error {
	e := invalidFilter("%v", err)
	if broken, ok := errors.AsType[*subject.Error](err); ok {
		e = e.With("rule", string(broken.Code))
	}
	return e
}

// Of returns the filter for an address. A nil filter matches everything.
func (f *Set) Of(topic string) *subject.Filter {
	if f == nil {
		return nil
	}
	if topic == address.AllEvents {
		return f.kinds[address.PrefixEvent].filter
	}
	a, err := address.Parse(topic)
	if err != nil {
		return nil
	}
	return f.kinds[a.Prefix()].filter
}

// Fair reports whether the session asks for fair queuing on a kind of address.
func (f *Set) Fair(kind address.Prefix) bool { return f != nil && f.kinds[kind].fair }

// Watches reports whether the session asks to watch the jobs of pools.
func (f *Set) Watches() bool {
	if f == nil {
		return false
	}
	_, ok := f.kinds[address.PrefixTaskBroadcast]
	return ok
}

// OfKind returns the filter for a kind of address. The set must not be nil.
func (f *Set) OfKind(kind address.Prefix) *subject.Filter { return f.kinds[kind].filter }
