package session

import (
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/delivery"
)

// frame encodes a message that the gateway built. That cannot fail, because all its strings are
// valid UTF-8.
func frame(m *aetherv1.DownstreamMessage) []byte {
	var b []byte
	var err error
	if field, payload := callPayload(m); payload != nil {
		size := proto.Size(payload)
		b = protowire.AppendTag(make([]byte, 0, size+8), field, protowire.BytesType)
		b, err = proto.MarshalOptions{UseCachedSize: true}.MarshalAppend(protowire.AppendVarint(b, uint64(size)), payload)
	} else {
		b, err = proto.Marshal(m)
	}
	if err != nil {
		panic("session: a frame of the gateway cannot be encoded: " + err.Error())
	}
	return b
}

func heartbeatFrame(now time.Time, ticket []byte) []byte {
	return frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Heartbeat{
		Heartbeat: &aetherv1.Heartbeat{SentAtMs: now.UnixMilli(), RecoveryTicket: ticket},
	}})
}

func signalFrame(kind aetherv1.Signal_SignalType, reason, code string, after time.Duration) []byte {
	return frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Signal{
		Signal: &aetherv1.Signal{Type: kind, Reason: reason, Code: code, ReconnectAfterMs: after.Milliseconds()},
	}})
}

func expiringFrame(atMs int64) []byte {
	return frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_CredentialExpiring{
		CredentialExpiring: &aetherv1.CredentialExpiring{ExpiresAtMs: atMs},
	}})
}

func reauthenticatedFrame(atMs int64) []byte {
	return frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Reauthenticated{
		Reauthenticated: &aetherv1.Reauthenticated{ExpiresAtMs: atMs},
	}})
}

func switchedFrame(workspace string, ticket []byte) []byte {
	return frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_WorkspaceSwitched{
		WorkspaceSwitched: &aetherv1.WorkspaceSwitched{Workspace: workspace, RecoveryTicket: ticket},
	}})
}

func gapFrame(g delivery.Gap) []byte {
	gap := &aetherv1.HistoryGap{Topic: g.Topic, Reason: aetherv1.HistoryGap_Reason(g.Reason), Dropped: g.Dropped, DroppedBytes: g.Bytes}
	if g.First != delivery.NoPosition {
		gap.FirstMissing = new(uint64(g.First))
	}
	return frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Gap{Gap: gap}})
}

// greet sends the ConnectionAck and, to agents and tasks, the ConfigSnapshot. Both precede any
// delivery.
func (s *Session) greet() error {
	ack := &aetherv1.ConnectionAck{
		SessionId: s.id, Resumed: s.resumed, AssignedId: s.assignedID, ServerVersion: s.m.o.Version,
		NegotiatedExtensions: s.extensions, ServerSupportedExtensions: supportedExtensions, InitialConnectionUnixMs: s.connectedAt.UnixMilli(),
		MaxPayloadBytes: uint64(s.m.o.Router.MaxPayload()), HeartbeatIntervalMs: s.heartbeat.Milliseconds(),
		CredentialExpiresAtMs: s.lifetime.held.Load().expiresAtMs(), Epoch: s.lease.Epoch, Batch: s.batches != nil,
		ResumeSecret: s.launch.resumeSecret, PublicUrl: s.publicURL, MarksErrors: true, PulseTicket: s.pulseTicket(), AgentScopedIds: true,
		HistoryId: s.m.o.History(),
	}
	if s.kind == acl.User {
		ack.Workspace = s.location.Load().workspace
	}
	if s.recovery != nil {
		ack.RecoveryTicket = s.recovery.first
	}
	if err := s.write(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ConnectionAck{ConnectionAck: ack}})); err != nil {
		return err
	}
	if snapshot := <-s.config; snapshot != nil {
		snapshot.TaskContext = s.launch.context
		return s.write(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Config{Config: snapshot}}))
	}
	return nil
}
