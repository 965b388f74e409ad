package main

import (
	"errors"
	"io"
	"maps"
	"slices"
	"sync"

	"google.golang.org/grpc"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// relay is the first baseline: a server that passes each message to its receiver's stream and a
// receipt to its sender, with gRPC's default codec. It checks, stores and remembers nothing, and
// starts no goroutines of its own.
type relay struct {
	aetherv1.UnimplementedAetherGatewayServer
	mu    sync.RWMutex
	peers map[string]*relayed
	all   []*relayed // the same streams; copy-on-write
}

type relayed struct {
	mu sync.Mutex
	st grpc.BidiStreamingServer[aetherv1.UpstreamMessage, aetherv1.DownstreamMessage]
}

func newRelay() *grpc.Server {
	s := grpc.NewServer()
	aetherv1.RegisterAetherGatewayServer(s, &relay{peers: map[string]*relayed{}})
	return s
}

func (r *relayed) send(m *aetherv1.DownstreamMessage) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.st.Send(m)
}

// broadcast encodes a message once and sends it to all others. It skips closed streams.
func (r *relayed) broadcast(all []*relayed, m *aetherv1.DownstreamMessage) error {
	var prepared grpc.PreparedMsg
	if err := prepared.Encode(r.st, m); err != nil {
		return err
	}
	for _, to := range all {
		if to == r {
			continue
		}
		to.mu.Lock()
		_ = to.st.SendMsg(&prepared)
		to.mu.Unlock()
	}
	return nil
}

// Connect serves one client.
func (r *relay) Connect(st grpc.BidiStreamingServer[aetherv1.UpstreamMessage, aetherv1.DownstreamMessage]) error {
	first, err := st.Recv()
	if err != nil {
		return err
	}
	own := address(first.GetInit().GetAgent().GetSpecifier())
	self := &relayed{st: st}
	r.mu.Lock()
	r.peers[own] = self
	r.all = slices.Collect(maps.Values(r.peers))
	r.mu.Unlock()
	defer func() {
		r.mu.Lock()
		if r.peers[own] == self {
			delete(r.peers, own)
			r.all = slices.Collect(maps.Values(r.peers))
		}
		r.mu.Unlock()
	}()
	ack := &aetherv1.DownstreamMessage_ConnectionAck{ConnectionAck: &aetherv1.ConnectionAck{SessionId: own}}
	if err := self.send(&aetherv1.DownstreamMessage{Payload: ack}); err != nil {
		return err
	}
	for {
		up, err := st.Recv()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if err := r.pass(own, self, up.GetSend()); err != nil {
			return err
		}
	}
}

func (r *relay) pass(own string, self *relayed, m *aetherv1.SendMessage) error {
	r.mu.RLock()
	to, all := r.peers[m.GetTargetTopic()], r.all
	r.mu.RUnlock()
	message := &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Msg{Msg: &aetherv1.IncomingMessage{
		SourceTopic: own, Payload: m.GetPayload(), MessageType: m.GetMessageType(), Workspace: workspace,
	}}}
	switch {
	case m.GetTargetTopic() == "ga::"+workspace:
		if err := self.broadcast(all, message); err != nil {
			return err
		}
	case to == nil:
		return nil
	default:
		if err := to.send(message); err != nil {
			return err
		}
	}
	receipt := &aetherv1.SendReceipt{RequestId: m.GetRequestId(), Status: aetherv1.SendReceipt_STATUS_STORED}
	return self.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Receipt{Receipt: receipt}})
}
