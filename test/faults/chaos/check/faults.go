package check

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// heal ends the latest fault with the event's name.
func (j *judge) heal(e Event) {
	for _, f := range slices.Backward(j.faults) {
		if f.to < 0 && f.fault.Who == e.Who && f.fault.Text == e.Text {
			f.to = e.At
			return
		}
	}
}

// held returns how long faults delayed a gateway's frames within a period. A frame that arrived
// then may have been sent earlier.
func (j *judge) held(process string, from, to time.Duration) time.Duration {
	gateway := func(process string) string {
		name, _, _ := strings.Cut(process, "/")
		return name
	}
	sum := time.Duration(0)
	for _, f := range j.faults {
		if f.fault.Gateway == "" || gateway(f.fault.Gateway) != gateway(process) {
			continue
		}
		end := to
		if f.to >= 0 {
			end = min(end, f.to)
		}
		sum += max(0, end-max(from, f.from))
	}
	return sum
}

// suspect is a violation by a worker that stands unless something excuses it. A job that was in
// flight to a departing worker arrives late, and unflagged if it was never written. The departure
// may be recorded after the job's arrival.
type suspect struct {
	a         *address
	from, to  time.Duration
	violation Violation
}

// suspect reports an ordering violation: at once, or for workers after confirm.
func (j *judge) suspect(rule Rule, m *message, who string, event int, format string, args ...any) {
	a := j.addresses[m.To]
	if a.mode != workers {
		j.violate(rule, m.Message, who, event, format, args...)
		return
	}
	j.suspects = append(j.suspects, suspect{
		a: a, from: j.sentAt(m), to: j.h.Events[event].At,
		violation: Violation{Rule: rule, Message: m.Message, Who: who, Event: event, Text: fmt.Sprintf(format, args...)},
	})
}

// confirm reports the suspects that nothing excuses.
func (j *judge) confirm() {
	for _, s := range j.suspects {
		if v := s.violation; j.calm(s.a, s.from, s.to) {
			j.violate(v.Rule, v.Message, v.Who, v.Event, "%s", v.Text)
		}
	}
}

// recovery is how long after a fault claims may still be reassigned.
const recovery = 15 * time.Second

// unbroken reports whether no fault can have affected a period.
func (j *judge) unbroken(from, to time.Duration) bool {
	return !slices.ContainsFunc(j.faults, func(f *span) bool { return f.from <= to && (f.to < 0 || f.to+recovery >= from) })
}

// rolledBack reports whether the database has lost its newest commits since a time.
func (j *judge) rolledBack(since time.Duration) bool {
	return slices.ContainsFunc(j.faults, func(f *span) bool { return f.fault.Rollback && (f.to < 0 || f.to >= since) })
}

// calm reports whether a period had no fault and no departing worker.
func (j *judge) calm(a *address, from, to time.Duration) bool {
	return j.unbroken(from, to) && !a.stayed(func(s *span) bool { return s.to >= 0 && s.to+settled >= from && s.to <= to+settled })
}
