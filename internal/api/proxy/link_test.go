package proxy

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"slices"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/presence/local"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

const testTarget = "ag::w::i::1"

// receive hands a peer's byte stream to a new proxy: in notices of a size, or for 0 on a connection.
// It returns the chunks' data
// that the proxy queues for the target, and whether the stream was well-formed.
func receive(t *testing.T, stream []byte, size int) (body []byte, ok bool) {
	network := local.New(nil)
	peers := rpc.NewPeers(network, nil)
	defer peers.Close()
	r := New(Options{Network: network, Peers: peers})
	defer r.Close()
	a, _ := address.Parse(testTarget)
	target := r.Attach(Party{Address: a, Flow: true, Serves: true, Wake: func() {}})
	r.mu.Lock()
	l := r.linkTo("peer")
	r.unlock()
	ok = true
	if size == 0 {
		var err error
		for from := bufio.NewReader(bytes.NewReader(stream)); err == nil; {
			err = l.port.readRecord(from)
		}
		ok = errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
	} else {
		for piece := range slices.Chunk(stream, size) {
			ok = ok && l.consume(piece)
		}
	}
	for batch := new(Batch); target.Take(batch); {
		for _, frame := range batch.Frames {
			if chunk, offset := httpcall.ParseChunkHead(frame, len(frame), httpcall.DownChunk); chunk != nil {
				body = append(body, frame[offset:]...)
			}
		}
	}
	target.Close()
	if calls, buffered := r.Load(); calls != 0 || buffered != 0 {
		t.Errorf("%d calls and %d bytes are left", calls, buffered)
	}
	return body, ok
}

func upload(parts ...[]byte) (stream []byte) {
	frames := []*[]byte{encodeRequest(&aetherv1.ProxyHttpRequest{RequestId: "1", TargetTopic: testTarget, BodyChunked: true})}
	for _, part := range parts {
		frames = append(frames, encodeChunk(&aetherv1.ProxyHttpBodyChunk{RequestId: "1", IsRequest: true, Data: part}, nil, false).buf)
	}
	for _, frame := range frames {
		stream = append(binary.AppendUvarint(stream, uint64(len(*frame))), *frame...)
	}
	return stream
}

func TestRecordsMayBeCutAnywhere(t *testing.T) {
	t.Parallel()
	parts := [][]byte{[]byte("first"), bytes.Repeat([]byte("second"), 50), []byte("third")}
	stream := upload(parts...)
	for size := 0; size <= len(stream); size++ {
		if body, ok := receive(t, stream, size); !ok || !bytes.Equal(body, slices.Concat(parts...)) {
			t.Fatalf("in pieces of %d bytes: %q, %t", size, body, ok)
		}
	}
}

// The cuts in a stream do not change its meaning.
func FuzzLinkStream(f *testing.F) {
	f.Add(upload([]byte("a"), []byte("b")), uint8(3))
	f.Add(bytes.Repeat([]byte{0xff}, 12), uint8(0))
	f.Add([]byte{2, 0xff, 0xff}, uint8(1))
	f.Fuzz(func(t *testing.T, stream []byte, size uint8) {
		whole, wholeOK := receive(t, stream, len(stream)+1)
		if read, _ := receive(t, stream, 0); !bytes.Equal(read, whole) {
			t.Errorf("in notices: %q; on a connection: %q", whole, read)
		}
		if cut, cutOK := receive(t, stream, int(size)+1); cutOK != wholeOK || !bytes.Equal(cut, whole) {
			t.Errorf("whole: %q, %t; cut: %q, %t", whole, wholeOK, cut, cutOK)
		}
	})
}
