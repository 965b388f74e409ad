package client

import (
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Trigger describes the event of which a trigger has made a call. Only the gateway sets it.
//
// A trigger compares the numbers in its key as text, so 8.0 differs from 8. Its calls have the task type
// `trigger:NAME`. A payload that is not UTF-8 text has the media type `application/octet-stream`.
type Trigger struct {
	// Name is the trigger's name in the gateway's configuration.
	Name string
	// Source is the verified sender of the event. Subject is its subject, or "".
	Source, Subject string
	// ID is the event's message id, and Time is when the gateway accepted it. Both are zero if the call was stored without them.
	ID   string
	Time time.Time
}

func triggerOf(t *aetherv1.CallTrigger) *Trigger {
	if t == nil {
		return nil
	}
	return &Trigger{Name: t.GetName(), Source: t.GetSource(), Subject: t.GetSubject(), ID: t.GetEventId(), Time: timeOfMS(t.GetAtMs())}
}
