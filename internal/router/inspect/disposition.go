package inspect

import (
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/validate"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxDispositions bounds the dispositions of a partition, and maxRejections the rejections of a
// gateway. The oldest is evicted.
const (
	maxDispositions = 4096
	maxRejections   = 4096
)

// Disposition says why a message is done without an ack. Gateways exchange its values.
type Disposition uint8

// The dispositions.
const (
	NoDisposition Disposition = iota
	// Expired: its time to live ended before its delivery.
	Expired
	// Filtered: its receiver's filter excluded it.
	Filtered
	// DeadLettered: its last attempt failed.
	DeadLettered
	// Dropped: its receiver nacked it without requeue.
	Dropped
	// QueueFull: its pool's queue had no room for it.
	QueueFull
)

// messageKey identifies a message by its origin and sequence number, or else by its position.
type messageKey struct{ origin, seq, position uint64 }

// disposal is a disposition with the reason of the handler that has dropped the message.
type disposal struct {
	Disposition
	reason string
}

// Dispose records the disposition of a message. The caller may hold any lock.
func (p *Partition) Dispose(v *envelope.View, d Disposition) {
	p.dispose(messageKey{origin: v.Origin, seq: v.Seq}, disposal{Disposition: d})
}

// Drop records that a handler has dropped the message with a sequence number. The caller bounds the reason.
func (p *Partition) Drop(origin, seq uint64, reason string) {
	p.dispose(messageKey{origin: origin, seq: seq}, disposal{Dropped, reason})
}

// DropAt is Drop for a caller that knows only the message's position.
func (p *Partition) DropAt(position uint64, reason string) {
	p.dispose(messageKey{position: position}, disposal{Dropped, reason})
}

func (p *Partition) dispose(key messageKey, d disposal) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.dispositions.Put(key, d)
}

// Disposition returns what this gateway has recorded for a message, and the handler's reason for a drop.
func (x *Inspector) Disposition(topic string, origin, seq, position uint64) (_ Disposition, reason string) {
	p := x.partitionOf(topic)
	p.mu.Lock()
	defer p.mu.Unlock()
	d, found := p.dispositions.Get(messageKey{origin: origin, seq: seq})
	if !found {
		d, _ = p.dispositions.Get(messageKey{position: position})
	}
	return d.Disposition, d.reason
}

// Rejection is a recent send that the gateway did not accept.
type Rejection struct {
	MessageID, Source, Topic string
	Code                     wireerr.Code
	Message                  string
	At                       time.Time
	// Copy is set if the send was a route's. MessageID is then that of the original.
	Copy *Copy `json:",omitempty"`
	// Throttled means that the gateway has asked the sender to retry the send in order.
	Throttled bool `json:",omitempty"`
}

// Copy names a route, and the place of the message that it has copied.
type Copy struct {
	Route, Topic string
	Position     uint64
}

// Reject records a rejected send, if it has a valid message id.
func (x *Inspector) Reject(source string, msg *aetherv1.SendMessage, err *wireerr.Error) {
	id, topic := msg.GetMessageId(), msg.GetTargetTopic()
	if id == "" || len(id) > validate.MaxMessageID {
		return
	}
	if len(topic) > 4*address.MaxRunes {
		topic = ""
	}
	x.Record(Rejection{
		MessageID: id, Source: source, Topic: strings.Clone(topic), Code: err.Code, Message: err.Message, At: time.Now(),
		Throttled: err.Details["throttled_from"] != "",
	})
}

// Record keeps a rejection until newer ones displace it.
func (x *Inspector) Record(r Rejection) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.rejected++
	x.rejections.Put(x.rejected, r)
}

// Rejections returns this gateway's recent rejections of a message id, oldest first.
func (x *Inspector) Rejections(id string) (list []Rejection) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for r := range x.rejections.Values() {
		if r.MessageID == id {
			list = append(list, r)
		}
	}
	return list
}
