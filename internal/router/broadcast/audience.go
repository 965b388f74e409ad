package broadcast

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/internal/router/delivery/ring"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// maxFilterSets is the number of classes in a ring.
const maxFilterSets = 64

// audience groups a topic's listeners by filter. Listeners with the same filter form one class of
// the ring, so the cost of a message depends on the distinct filters, not on the listeners.
type audience struct {
	classes    subject.Classes
	unfiltered int         // readers of the ring without a filter
	sets       []filterSet // by class of the ring; at most maxFilterSets
	unclassed  int         // readers for which no class was free
	fair       []*Listener // listeners with a fair queue
}

// filterSet counts the readers with one filter. A set without readers is free.
type filterSet struct {
	key      string
	interest subject.Interest
	readers  int
}

// join sets the listener's interest and class.
func (a *audience) join(l *Listener) {
	l.interest = a.classes.Join(l.filter)
	l.class = ring.Every
	switch {
	case l.fair:
		a.fair = append(a.fair, l)
	case l.filter == nil:
		a.unfiltered++
	default:
		l.class = a.enter(filterKey(l.filter), l.interest)
	}
}

// enter counts a reader of a filter, and returns its class.
func (a *audience) enter(key string, interest subject.Interest) int {
	free := -1
	for class := range a.sets {
		s := &a.sets[class]
		if s.readers > 0 && s.key == key {
			s.readers++
			return class
		}
		if s.readers == 0 && free < 0 {
			free = class
		}
	}
	if free < 0 && len(a.sets) < maxFilterSets {
		free = len(a.sets)
		a.sets = append(a.sets, filterSet{})
	}
	if free < 0 {
		a.unclassed++
		return ring.Own
	}
	a.sets[free] = filterSet{key, interest, 1}
	return free
}

// leave removes a listener. was is its state when it joined, and who its identity in a.fair.
func (a *audience) leave(was, who *Listener) {
	a.classes.Leave(was.interest)
	switch {
	case was.fair:
		// After a change of filter the listener is listed twice, and the first is the old entry.
		if i := slices.Index(a.fair, who); i >= 0 {
			a.fair = slices.Delete(a.fair, i, i+1)
		}
	case was.class == ring.Every:
		a.unfiltered--
	case was.class == ring.Own:
		a.unclassed--
	default:
		s := &a.sets[was.class]
		s.readers--
		if s.readers == 0 {
			*s = filterSet{}
		}
	}
}

// matching returns the classes of the ring that match a message, and the number of their readers.
// Readers without a class count as matching.
func (a *audience) matching(m subject.Matched) (classes uint64, readers int) {
	readers = a.unfiltered + a.unclassed
	for class := range a.sets {
		if s := &a.sets[class]; s.readers > 0 && s.interest.Takes(m) {
			classes |= 1 << class
			readers += s.readers
		}
	}
	return classes, readers
}

// subjectOf returns a copy of the subject for the readers without a class, which match it later.
func (a *audience) subjectOf(v *envelope.View) []byte {
	if a.unclassed == 0 {
		return nil
	}
	return bytes.Clone(v.Subject)
}

// filterKey is equal for equal filters.
func filterKey(f *subject.Filter) string {
	var b strings.Builder
	for _, p := range f.Patterns() {
		b.WriteString(strconv.Quote(p.String()))
	}
	return b.String()
}
