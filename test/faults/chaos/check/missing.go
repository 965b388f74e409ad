package check

import (
	"slices"
	"time"
)

// end judges the messages that never arrived.
func (j *judge) end() {
	j.confirm()
	j.confirmLate()
	j.endTasks()
	for _, m := range j.order {
		row := j.row(m.To)
		switch {
		case m.stored:
			row.Stored++
			j.missing(m)
		case m.answered && !m.maybe:
			row.Refused++
		default:
			row.Unknown++
			if len(m.got) > 0 {
				row.UnknownDelivered++
			}
		}
	}
}

func (j *judge) missing(m *message) {
	a := j.addresses[m.To]
	if a == nil {
		return
	}
	lose := func(who, why string) { j.violate(Lost, m.Message, who, m.attempts[0], "it has a receipt, and %s", why) }
	came := "never came"
	if len(m.got) > 0 {
		came = "came, but was never finished with, and did not come again"
	}
	switch a.mode {
	case exclusive:
		if !m.processed && !m.dead { // deadLetter has reported a dead one
			lose(a.receivers[0].Name, came)
		}
	case workers:
		jobs := &j.result.Jobs
		jobs.Stored++
		switch {
		case m.poison && m.dead:
			jobs.Poison++
		case m.dead:
			jobs.DeadLettered++
		case m.processed:
			jobs.Done++
		case m.noConsumers && !j.wanted(m):
			jobs.NoConsumers++
		default:
			jobs.Lost++
			lose("(workers)", came)
		}
	case shared:
		for _, r := range a.receivers {
			s := r.at(j.sentAt(m))
			if s == nil || s.to >= 0 && s.to < m.storedAt+j.h.Reach || r.Own == m.Sender || s.gaps[""] || s.gaps[m.To] {
				continue
			}
			if !slices.ContainsFunc(m.got, func(d delivery) bool { return d.who == r.Name }) {
				lose(r.Name, "a session that was there before it and long after it did not get it")
			}
		}
	}
}

// settled is how long before and after a send a worker's session must last for the gateways to know
// of it.
const settled = time.Second

// wanted reports whether a worker was definitely connected when the message was stored, so that its
// receipt must not say no_consumers.
func (j *judge) wanted(m *message) bool {
	return j.addresses[m.To].stayed(func(s *span) bool {
		return s.from+settled <= j.sentAt(m) && (s.to < 0 || s.to >= m.storedAt+settled)
	})
}

// stayed reports whether a receiver of the address had a session that such accepts.
func (a *address) stayed(such func(*span) bool) bool {
	return slices.ContainsFunc(a.receivers, func(r *reader) bool { return slices.ContainsFunc(r.stays, such) })
}

// at returns the session that was open at a time, or nil.
func (r *reader) at(t time.Duration) *span {
	for _, s := range slices.Backward(r.stays) {
		if s.from < t {
			return s
		}
	}
	return nil
}
