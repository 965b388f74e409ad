package gatewaytest

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// KVFrame returns the frame of a key-value request.
func KVFrame(op *aetherv1.KVOperation) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_KvOp{KvOp: op}}
}

// KVRequest sends a key-value request and returns the response. If the request failed, it also returns
// the error, which must be the next frame.
func KVRequest(t *testing.T, p *Peer, op *aetherv1.KVOperation) (*aetherv1.KVResponse, *aetherv1.ErrorResponse) {
	t.Helper()
	p.Up(KVFrame(op))
	answer := p.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetKv() != nil }).GetKv()
	if answer.GetRequestId() != op.GetRequestId() {
		t.Errorf("the answer is to %q, not to %q", answer.GetRequestId(), op.GetRequestId())
	}
	if answer.GetSuccess() {
		return answer, nil
	}
	m, err := p.Recv()
	if err != nil || m.GetError() == nil || m.GetError().GetRequestId() != op.GetRequestId() || m.GetError().GetCode() != "KV_ERROR" {
		t.Fatalf("after a failure: %v, %v", m, err)
	}
	return answer, m.GetError()
}

// KVPut returns a request that stores a value.
func KVPut(key, value string) *aetherv1.KVOperation {
	return &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_PUT, Key: key, Value: []byte(value), RequestId: "put " + key}
}
