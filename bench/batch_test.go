package main

import (
	"testing"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestBatchIn(t *testing.T) {
	t.Parallel()
	receipt := func(id string) *aetherv1.DownstreamMessage {
		return &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Receipt{Receipt: &aetherv1.SendReceipt{RequestId: id, Status: aetherv1.SendReceipt_STATUS_STORED}}}
	}
	b, err := proto.Marshal(&aetherv1.DownstreamMessage{Batch: []*aetherv1.DownstreamMessage{receipt("0000000000000001"), receipt("0000000000000002")}})
	if err != nil {
		t.Fatal(err)
	}
	var got notices
	for range 2 {
		if err := newCodec().Unmarshal(mem.BufferSlice{mem.SliceBuffer(b)}, &got); err != nil {
			t.Fatal(err)
		}
		if len(got.list) != 2 || got.list[0].number != 1 || got.list[1].number != 2 || !got.list[1].stored {
			t.Fatalf("got %+v", got.list)
		}
	}
}

func TestBatchOut(t *testing.T) {
	t.Parallel()
	var p peer
	for id := range uint64(3) {
		p.put(appendAck(nil, id+1))
	}
	var up aetherv1.UpstreamMessage
	if err := proto.Unmarshal(p.pack, &up); err != nil || len(up.GetBatch()) != 3 || up.GetBatch()[2].GetAck().GetUpTo() != 3 {
		t.Fatalf("%v, %v", &up, err)
	}
}
