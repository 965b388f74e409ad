// Package schedule makes calls at set times, in the name of the caller who has defined them.
//
// A firing is an ordinary call whose idempotency key names the schedule and the time. A gateway makes the call
// first, and then stores the next time, so neither a crash nor a second gateway loses or repeats one (fire.go).
// A handler can set a schedule in the name of the person whom it is answering (byagent.go). A person's schedule lasts
// for as long as she makes calls herself (lifetime.go).
//
// A schedule with a single time is delayed rather than skipped. It is deleted seven days after its call, or after an
// hour if an agent has set it. An unanswered question blocks a schedule that an agent has set for only half an hour.
//
// If the day or the weekday of a cron expression begins with *, a date must match both. An expression that matches
// every hour fires in both occurrences of a repeated hour. A single time that became due during a pause fires when the
// pause ends. The name of a schedule that an agent has set begins with the agent's address.
package schedule

import (
	"encoding/json"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// keepFinished is how long a schedule stays readable after its only time.
	keepFinished = 7 * 24 * time.Hour
	// keepFinishedOfAgent replaces it if an agent has set the schedule. That counts against the limits, and only a
	// repetition of the agent's step still needs it.
	keepFinishedOfAgent = time.Hour
	// recheckEvery is how often the credential of a schedule is checked between its times. The gateway forgets the
	// revocation of a token some time after that has expired, and a rare schedule must not miss it.
	recheckEvery = 30 * time.Minute
)

// Schedule is a definition with its progress. Its JSON form is the stored document.
type Schedule struct {
	store.Schedule `json:"-"`

	Timing Timing `json:"timing"`
	// Request is an encoded [aetherv1.CreateTaskRequest], and To is the address that it calls.
	Request []byte `json:"request"`
	To      string `json:"to"`
	// Credential and EndUser are for [Options.Admit].
	Credential json.RawMessage `json:"credential"`
	EndUser    string          `json:"end_user,omitempty"`
	// Revision makes each stored document differ from the earlier ones.
	Revision string `json:"revision"`

	// Paused is the reason why the schedule does not fire, or empty.
	Paused string `json:"paused,omitempty"`
	// Next is its next time, and Expires is when the gateway deletes it. Either may be zero.
	Next    time.Time `json:"next,omitzero"`
	Expires time.Time `json:"expires,omitzero"`
	// Searched is the time up to which [Service.renew] has seen the calls of the owner. Release 1.0.0 drops it.
	Searched time.Time `json:"searched,omitzero"`
	// LastCall is the id of its newest call, or empty.
	LastCall string `json:"last_call,omitempty"`
	// Skipped is set if a time has had no call since then.
	Skipped *Skip `json:"skipped,omitempty"`
}

// Skip is a time at which a schedule has made no call.
type Skip struct {
	At     time.Time `json:"at"`
	Reason string    `json:"reason"`
}

// Call returns the request of the schedule's calls.
func (x *Schedule) Call() (*aetherv1.CreateTaskRequest, error) {
	request := &aetherv1.CreateTaskRequest{}
	return request, proto.Unmarshal(x.Request, request)
}

// Upcoming returns up to n of the next times.
func (x *Schedule) Upcoming(n int) []time.Time {
	times := []time.Time{}
	for at := x.Next; x.Paused == "" && !at.IsZero() && !x.expiredAt(at) && len(times) < n; at = x.Timing.next(at, at) {
		times = append(times, at)
	}
	return times
}

func (x *Schedule) expiredAt(t time.Time) bool { return !x.Expires.IsZero() && !t.Before(x.Expires) }

// advance passes all times up to now, so that an outage is followed by one call.
func (x *Schedule) advance(now time.Time) {
	x.Next = x.Timing.next(x.Next, now)
	switch {
	case !x.Next.IsZero():
	case x.setBy() != "":
		x.Expires = now.Add(keepFinishedOfAgent)
	default:
		x.Expires = now.Add(keepFinished)
	}
}

// plan sets when a gateway looks at the schedule again, which for a firing is not before earliest.
func (x *Schedule) plan(earliest time.Time) {
	var times []int64
	if !x.Expires.IsZero() {
		times = append(times, x.Expires.UnixMilli())
	}
	if x.Paused == "" && !x.Next.IsZero() {
		times = append(times, max(x.Next.UnixMilli(), earliest.UnixMilli()), earliest.Add(recheckEvery).UnixMilli())
	}
	x.DueMS = 0
	if len(times) > 0 {
		x.DueMS = slices.Min(times)
	}
}
