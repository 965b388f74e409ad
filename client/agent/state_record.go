package agent

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"maps"
	"slices"
	"time"
)

const (
	recordVersion = 1
	// groupsVersion is that of a record with tasks. Release 1.0.0 refuses it, instead of dropping the tasks.
	groupsVersion = 3
	// maxContent leaves room for the digests in the 1 MiB of a stored value.
	maxContent = 960 << 10
	// emptyRecordTTL is the default retention of messages, so an empty record outlasts their redeliveries.
	emptyRecordTTL = 7 * 24 * time.Hour
	digestSize     = 8
)

// record is the value of an agent's stored key, as JSON. Every later release must read it; see testdata. A change that
// this release could not safely ignore needs a new version. Times are Unix milliseconds.
type record struct {
	Version int `json:"version"`
	// Revision counts the writes, so that no two of them store the same bytes.
	Revision uint64 `json:"revision"`
	// State is nil for the zero value.
	State json.RawMessage `json:"state,omitempty"`
	// Digests has digestSize bytes for each of the latest messages, oldest first.
	Digests []byte           `json:"digests,omitempty"`
	Timers  map[string]timer `json:"timers,omitempty"`
	// Task is due no later than the earliest timer. It is zero without timers.
	Task timerTask `json:"task,omitzero"`
	// Outbox has the sends and the tasks of the last commit, which may have been sent.
	Outbox []*outgoing `json:"outbox,omitempty"`
	// Replies are those to the latest requests with a key, oldest first.
	Replies []savedReply `json:"replies,omitempty"`
	// Groups are the open groups of tasks, by name.
	Groups map[string]group `json:"groups,omitempty"`
}

type timer struct {
	At int64 `json:"at"`
	// ID is new each time that a handler sets the timer.
	ID       string `json:"id"`
	Failures int    `json:"failures,omitempty"`
	// Crashes counts the runs of its handler that have begun as a suspect, and have not returned.
	Crashes int `json:"crashes,omitempty"`
}

type timerTask struct {
	ID string `json:"id"`
	At int64  `json:"at"`
}

type outgoing struct {
	// Send is the result of [client.Client.PrepareSend].
	Send []byte `json:"send,omitempty"`
	// Tasks takes the place of Send in an entry that concerns a group.
	Tasks *taskOrder `json:"tasks,omitempty"`
	// Reply is set for the reply to a request.
	Reply bool `json:"reply,omitempty"`

	isOwnReply bool  // this process has made it as such a reply
	denial     error // why this process has skipped it
}

// parseRecord returns the zero record for a missing key.
func parseRecord(stored []byte) (record, error) {
	var r record
	if len(stored) == 0 {
		return r, nil
	}
	err := json.Unmarshal(stored, &r)
	switch {
	case r.Version > groupsVersion || r.Version == markerVersion:
		return record{}, invalid("the stored state has version %d, which needs a newer SDK", r.Version)
	case err != nil:
		return record{}, invalid("the stored key of the state is damaged: %v", err)
	case r.Version < recordVersion || len(r.Digests)%digestSize != 0 || slices.Contains(r.Outbox, nil) || r.hasInvalidGroup():
		return record{}, invalid("the stored key of the state was not written by this SDK")
	}
	return r, nil
}

func (r *record) hasInvalidGroup() bool {
	for _, g := range r.Groups {
		if g.ID == "" || g.Size < 0 {
			return true
		}
	}
	return false
}

// neededVersion is the lowest version that has all members of the record.
func (r *record) neededVersion() int {
	if len(r.Groups) > 0 || slices.ContainsFunc(r.Outbox, func(entry *outgoing) bool { return entry.Tasks != nil }) {
		return groupsVersion
	}
	return recordVersion
}

// successor begins the next record. The outbox must have been sent.
func (r *record) successor() record {
	timers := make(map[string]timer, len(r.Timers))
	maps.Copy(timers, r.Timers)
	groups := make(map[string]group, len(r.Groups))
	maps.Copy(groups, r.Groups)
	return record{
		Version: recordVersion, Revision: r.Revision + 1, State: r.State, Digests: r.Digests, Timers: timers, Task: r.Task,
		Replies: slices.Clone(r.Replies), Groups: groups,
	}
}

// ttl is 0 for a record that must not expire.
func (r *record) ttl() time.Duration {
	if r.State == nil && len(r.Timers)+len(r.Groups) == 0 {
		return emptyRecordTTL
	}
	return 0
}

// contentSize estimates the encoded size of all that a handler can fill, without the saved replies, which make room.
func (r *record) contentSize() int {
	const timerOverhead, sendOverhead = 96, 12
	size := len(r.State)
	for name := range r.Timers {
		size += len(name) + timerOverhead
	}
	if len(r.Groups) > 0 {
		size += len(assemble(r.Groups))
	}
	for _, o := range r.Outbox {
		size += base64.StdEncoding.EncodedLen(len(o.Send)) + sendOverhead
		if o.Tasks != nil {
			size += len(assemble(o.Tasks))
		}
	}
	return size
}

// earliestTimer breaks a tie by name. The name is "" if there is no timer.
func (r *record) earliestTimer() (name string, at int64) {
	return r.earliestOf(func(string, timer) bool { return true })
}

// earliestOf is earliestTimer for some of the timers.
func (r *record) earliestOf(selects func(name string, t timer) bool) (name string, at int64) {
	for other, t := range r.Timers {
		if (name == "" || t.At < at || t.At == at && other < name) && selects(other, t) {
			name, at = other, t.At
		}
	}
	return name, at
}

// An outcome is how a message's handler has ended. It is part of the digest, so that a redelivery ends in the same way.
type outcome string

const (
	handled outcome = "handled"
	dropped outcome = "dropped"
)

func digestOf(o outcome, messageKey string) []byte {
	sum := sha256.Sum256([]byte(string(o) + " " + messageKey))
	return sum[:digestSize]
}

func (r *record) remembers(o outcome, messageKey string) bool {
	digest := digestOf(o, messageKey)
	for stored := range slices.Chunk(r.Digests, digestSize) {
		if bytes.Equal(stored, digest) {
			return true
		}
	}
	return false
}

// remember adds a digest, and drops the oldest ones beyond the limit.
func (r *record) remember(o outcome, messageKey string, limit int) {
	excess := max(len(r.Digests)-(limit-1)*digestSize, 0)
	r.Digests = slices.Concat(r.Digests[excess:], digestOf(o, messageKey))
}

// A gateway that crashes redelivers the messages that were acknowledged in about its last second. So a record keeps the
// digests of at least digestPeriod, within these limits. A fixed number would be too small for a fast agent, or would
// enlarge each write of a slow one.
const (
	minDigests   = 512
	maxDigests   = 4096
	digestPeriod = 3 * time.Second
)

// messageRate counts the messages of the current period and the one before it.
type messageRate struct {
	began             time.Time
	current, previous int
	// inherited is the number of digests that the record had when it was read. Their age is unknown, so that many
	// stay for the first period.
	inherited int
}

// digestLimit counts a message, and returns how many digests to keep.
func (r *messageRate) digestLimit(now time.Time) int {
	if now.Sub(r.began) >= digestPeriod {
		*r = messageRate{began: now, previous: r.current}
	}
	r.current++
	return min(max(r.current+r.previous, r.inherited, minDigests), maxDigests)
}
