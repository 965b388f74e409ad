package client

import (
	"sync"
	"sync/atomic"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/bufpool"
)

// sendMemory holds a send's frame and its copy of the payload. The client recycles it, because the
// garbage collector would otherwise take much of a fast sender's time.
type sendMemory struct {
	// users counts the caller, the queue and the writer. The queue releases only a send that has a
	// receipt; the garbage collector frees the others.
	users    atomic.Int32
	upstream aetherv1.UpstreamMessage
	kind     aetherv1.UpstreamMessage_Send
	send     aetherv1.SendMessage
	small    []byte  // kept for the next send
	large    *[]byte // from bufpool
}

var outgoings = sync.Pool{New: func() any { return new(outgoing) }}

// newOutgoing returns an empty send, which its caller and the queue use.
func newOutgoing() *outgoing {
	o := outgoings.Get().(*outgoing)
	o.frame, o.msg = &o.upstream, &o.send
	o.kind.Send, o.frame.Payload = o.msg, &o.kind
	o.users.Store(2)
	return o
}

func (o *outgoing) copyPayload(payload []byte) {
	if len(payload) < bufpool.MinSize {
		o.small = append(o.small[:0], payload...)
		o.msg.Payload = o.small
		return
	}
	o.large = bufpool.Frames.Get(len(payload))
	o.msg.Payload = append((*o.large)[:0], payload...)
}

// release ends one use. The last one recycles the send.
func (o *outgoing) release() {
	if o.msg == nil || o.users.Add(-1) > 0 {
		return
	}
	if o.large != nil {
		bufpool.Frames.Put(o.large)
	}
	small := o.small
	*o = outgoing{}
	o.small = small
	outgoings.Put(o)
}
