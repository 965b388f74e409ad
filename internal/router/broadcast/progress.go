package broadcast

import (
	"bytes"
	"encoding/binary"
	"slices"
	"sync"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	fieldProgressUpdate = 16 // DownstreamMessage.progress_update
	fieldRecipient      = 11 // ProgressUpdate.recipient
)

// CallerKey is in the metadata of the envelope of a handler's report. Its value is the root caller of a call, or the
// creator of a task. Unless the report names a recipient, no other user gets it.
const CallerKey = "aether-caller"

// ViewerKey and CreatorKey are in the metadata of the envelope of a report on a task. Unless the report names a
// recipient, the creators get it, and so does the viewer or else every listener. Each value has the form of a recipient,
// and spaces separate several creators.
const (
	ViewerKey  = "aether-viewer"
	CreatorKey = "aether-creator"
)

var userPrefix = []byte(address.PrefixUser.String() + "::")

// Recipient is a session that progress updates can name. It is safe for concurrent use.
type Recipient struct {
	hub       *Hub
	box       *delivery.Mailbox
	identity  string
	workspace string
	covers    func(workspace string) bool // selects further workspaces; may be nil

	mu     sync.Mutex
	cursor *delivery.Cursor // for a workspace whose progress it does not listen to; may be nil
	left   bool
}

// AddRecipient makes a session the recipient of the updates that name its identity. It replaces
// an earlier recipient with that identity.
func (h *Hub) AddRecipient(box *delivery.Mailbox, identity, workspace string, covers func(workspace string) bool) *Recipient {
	r := &Recipient{hub: h, box: box, identity: identity, workspace: workspace, covers: covers}
	if identity != "" {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.recipients[identity] = r
	}
	return r
}

// Stop drops the queued updates and all later ones.
func (r *Recipient) Stop() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.left = true
	if r.cursor != nil {
		r.cursor.Leave()
	}
}

// Remove stops the recipient and removes it from the hub.
func (r *Recipient) Remove() {
	r.hub.mu.Lock()
	if r.hub.recipients[r.identity] == r {
		delete(r.hub.recipients, r.identity)
	}
	r.hub.mu.Unlock()
	r.Stop()
}

func (r *Recipient) push(v *envelope.View) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.left {
		return
	}
	if r.cursor == nil {
		name := address.PrefixProgress.String() // the topic that its gaps name
		if a, err := address.Progress(r.workspace); err == nil {
			name = a.String()
		}
		r.cursor = r.box.NewCursor(name)
		r.cursor.Queue(r.hub.fairQueueOptions(""), false)
	}
	r.cursor.Push(v.Source, 0, delivery.Shared{Frame: progressFrame(v)})
}

// Recipient returns the recipient with an identity, if the updates of a workspace may reach it.
func (h *Hub) Recipient(identity, workspace []byte) *Recipient {
	h.mu.RLock()
	defer h.mu.RUnlock()
	r := h.recipients[string(identity)]
	if r == nil || r.workspace != "" && r.workspace == string(workspace) || r.covers != nil && r.covers(string(workspace)) {
		return r
	}
	return nil
}

// DeliverProgress delivers an update to its recipient, whatever that one's filters are. An update
// without a recipient goes to the listeners that may read it, except its reporter. t is the topic of the
// update's workspace, or nil.
func (h *Hub) DeliverProgress(v *envelope.View, t *Topic) {
	if h.o.Workspaces.Deleted(v.Workspace, v.Era) {
		return
	}
	name, err := recipientOf(v.Payload)
	if err != nil {
		h.o.Damaged.Add(1)
		return
	}
	if len(name) > 0 {
		h.deliverTo(name, v, t)
		return
	}
	viewer, viewed := v.Meta(ViewerKey)
	switch {
	case viewed:
		h.deliverTo(viewer, v, t)
	case t != nil:
		t.publishProgress(v)
	}
	creators, _ := v.Meta(CreatorKey)
	for creator := range bytes.FieldsSeq(creators) {
		if viewed || t == nil || !t.reaches(creator, v) {
			h.deliverTo(creator, v, t)
		}
	}
}

// reaches reports whether an identity gets an update as a listener of the topic.
func (t *Topic) reaches(identity []byte, v *envelope.View) bool {
	l := t.bySource[string(identity)]
	return l != nil && l.interest.Takes(t.audience.classes.Match(v.Subject)) && t.hub.readersOf(v).include(l)
}

// deliverTo delivers an update to an identity, or to all windows of us::{user}.
func (h *Hub) deliverTo(name []byte, v *envelope.View, t *Topic) {
	if r := h.Recipient(name, v.Workspace); r != nil {
		switch {
		case bytes.Equal(v.Source, name):
		case t != nil && t.bySource[string(name)] != nil && t.bySource[string(name)].box == r.box:
			t.publishTo(v, progressFrame(v), t.bySource[string(name)]) // in order with the other updates
		default:
			r.push(v)
			h.o.Delivered.Add(1)
		}
		return
	}
	if t == nil || !bytes.HasPrefix(name, userPrefix) {
		return
	}
	var windows []*Listener
	for _, l := range t.members {
		if l.isWindowOf(name) {
			windows = append(windows, l)
		}
	}
	if len(windows) > 0 {
		t.publishTo(v, progressFrame(v), windows...)
	}
}

// publishProgress delivers an update that names no recipient.
func (t *Topic) publishProgress(v *envelope.View) {
	reporter := t.bySource[string(v.Source)]
	readers := t.hub.readersOf(v)
	if readers.all() || !slices.ContainsFunc(t.members, func(l *Listener) bool { return !readers.include(l) }) {
		t.publish(v, reporter, nil, func() []byte { return progressFrame(v) })
		return
	}
	matched := t.audience.classes.Match(v.Subject)
	var listeners []*Listener
	for _, l := range t.members {
		if l != reporter && l.interest.Takes(matched) && readers.include(l) {
			listeners = append(listeners, l)
		}
	}
	t.publishTo(v, progressFrame(v), listeners...)
}

// isWindowOf reports whether the listener is a window of us::{user}.
func (l *Listener) isWindowOf(user []byte) bool {
	n := len(user)
	return len(l.source) > n+2 && l.source[:n] == string(user) && l.source[n:n+2] == "::"
}

// progressFrame wraps the encoded update in a DownstreamMessage.
func progressFrame(v *envelope.View) []byte {
	const header = 2 + binary.MaxVarintLen64
	dst := protowire.AppendTag(make([]byte, 0, header+len(v.Payload)), fieldProgressUpdate, protowire.BytesType)
	return protowire.AppendBytes(dst, v.Payload)
}
