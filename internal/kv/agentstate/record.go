// Package agentstate lets operators read and repair what the Go SDK's agent.State stores in a key. The SDK defines the
// record in client/agent/state_record.go, and the marker in state_move.go. This package knows only the members that it
// needs, and keeps all others.
package agentstate

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
)

const (
	recordVersion = 1
	// markerVersion is that of the value which stays in the agent's own scope when the record moves to a user's.
	markerVersion = 2
	// groupsVersion is that of a record with tasks.
	groupsVersion = 3
	// maxContent is the SDK's limit on the state, the timers and the outbox. With more, each handler would fail.
	maxContent = 960 << 10
	// maxRecord is the size of the largest value of a stored key.
	maxRecord = 1 << 20
)

// ErrInvalid is wrapped by the errors about a new state, and ErrUnreadable by those about a stored record.
var (
	ErrInvalid    = errors.New("the new state is invalid")
	ErrUnreadable = errors.New("the agent's stored key is no state that this gateway can read")
)

// Record is the stored value.
type Record struct {
	Version int `json:"version"`
	// Writes makes each stored value differ from the earlier ones. It starts again after an erasure.
	Writes uint64 `json:"revision"`
	// State is nil for the zero value.
	State  json.RawMessage  `json:"state"`
	Timers map[string]Timer `json:"timers"`
	Groups map[string]Group `json:"groups"`
}

// Revision identifies the state by its content, so it survives a change of the timers, and a state that has begun
// again after an erasure does not repeat it. It has 48 bits, which any reader of JSON keeps exactly.
func (r *Record) Revision() uint64 {
	sum := sha256.Sum256(r.State)
	return binary.BigEndian.Uint64(sum[:]) >> 16
}

// Timer is a named timer. At is in Unix milliseconds.
type Timer struct {
	At       int64  `json:"at"`
	Failures uint32 `json:"failures"`
}

// Group has the tasks that an agent has started under one name, and has not joined yet.
type Group struct {
	ID   string `json:"id"`
	Size uint32 `json:"size"`
}

// Parse decodes a record.
func Parse(value []byte) (r Record, err error) {
	if err := json.Unmarshal(value, &r); err != nil {
		return Record{}, fmt.Errorf("%w: %w", ErrUnreadable, err)
	}
	if r.Version != recordVersion && r.Version != groupsVersion {
		return Record{}, fmt.Errorf("%w: it has version %d", ErrUnreadable, r.Version)
	}
	return r, nil
}

// hasMoved reports whether a value is a marker that contains no record any more.
func hasMoved(value []byte) bool {
	var marker struct {
		Version int             `json:"version"`
		User    string          `json:"user"`
		Moving  json.RawMessage `json:"moving"`
	}
	err := json.Unmarshal(value, &marker)
	return err == nil && marker.Version == markerVersion && marker.User != "" && marker.Moving == nil
}

// superseded returns a record or a marker from which the agent moves nothing. It leaves any other value as it is.
func superseded(value []byte) []byte {
	var members map[string]json.RawMessage
	if err := json.Unmarshal(value, &members); err != nil || members["version"] == nil {
		return value
	}
	delete(members, "moving")
	members["superseded"] = json.RawMessage("true")
	next, _ := json.Marshal(members) // they were valid JSON
	return next
}

// withState returns the successor of a valid record, with another state.
func withState(value []byte, writes uint64, state []byte) ([]byte, error) {
	var compact bytes.Buffer
	if err := json.Compact(&compact, state); err != nil {
		return nil, fmt.Errorf("%w: it is not one JSON value: %w", ErrInvalid, err)
	}
	var members map[string]json.RawMessage
	if err := json.Unmarshal(value, &members); err != nil {
		return nil, err
	}
	members["state"], members["revision"] = compact.Bytes(), strconv.AppendUint(nil, writes+1, 10)
	state, err := json.Marshal(members["state"]) // with the escapes that the SDK's encoder adds
	if size := len(state) + len(members["timers"]) + len(members["groups"]) + len(members["outbox"]); size > maxContent {
		return nil, fmt.Errorf("%w: with the timers and the unsent messages it takes %d bytes; the limit is %d", ErrInvalid, size, maxContent)
	}
	next, _ := json.Marshal(members) // the other members were valid JSON
	if len(next) > maxRecord {
		members["replies"] = withoutPayloads(members["replies"])
		next, _ = json.Marshal(members)
	}
	return next, err
}

// withoutPayloads makes the saved replies give up their room, as they do for a handler. Their keys stay, so that a
// repeated request still runs no handler.
func withoutPayloads(replies json.RawMessage) json.RawMessage {
	var list []map[string]json.RawMessage
	if err := json.Unmarshal(replies, &list); err != nil {
		return nil // the agent could not read them either
	}
	for _, reply := range list {
		delete(reply, "payload")
	}
	trimmed, _ := json.Marshal(list) // it was valid JSON
	return trimmed
}
