package main

import (
	"context"
	"errors"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/experimental"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/aether-gateway/gateway/internal/base/bufpool"
)

// bytesCodec sends a []byte without a copy, and receives into a *[]byte.
type bytesCodec struct{}

func (bytesCodec) Name() string { return "bytes" }

func (bytesCodec) Marshal(v any) (mem.BufferSlice, error) {
	return mem.BufferSlice{mem.SliceBuffer(v.([]byte))}, nil
}

func (bytesCodec) Unmarshal(data mem.BufferSlice, v any) error {
	*v.(*[]byte) = data.Materialize()
	return nil
}

// limitClient is the client of a [limitRelay].
type limitClient struct{ addr string }

// audit has nothing to check, because the relay takes no acknowledgements.
func (limitClient) audit(context.Context, []string) error { return nil }

func (c limitClient) connect(ctx context.Context, name string, handle func([]byte)) (agent, error) {
	conn, err := grpc.NewClient(c.addr,
		grpc.WithTransportCredentials(insecure.NewCredentials()), experimental.WithBufferPool(bufpool.Frames),
		grpc.WithStaticStreamWindowSize(limitWindow), grpc.WithStaticConnWindowSize(limitWindow),
		grpc.WithReadBufferSize(limitBuffer), grpc.WithWriteBufferSize(limitBuffer))
	if err != nil {
		return nil, err
	}
	a := &limitAgent{conn: conn, receipts: make(chan struct{}, inFlight)}
	a.st, err = conn.NewStream(ctx, &grpc.StreamDesc{ServerStreams: true, ClientStreams: true}, "/limit/Connect", grpc.ForceCodecV2(bytesCodec{}))
	if err == nil {
		err = errors.Join(a.st.SendMsg([]byte(name)), a.st.RecvMsg(new([]byte)))
	}
	if err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	frames := make(chan []byte, inFlight)
	go a.read(frames)
	go func() { // a handler may wait for a receipt
		for data := range frames {
			for payload, n := protowire.ConsumeBytes(data); n > 0; payload, n = protowire.ConsumeBytes(data) {
				handle(payload)
				data = data[n:]
			}
		}
	}()
	return a, nil
}

// limitAgent batches as the SDK does. It sends to one receiver, from one goroutine at a time.
type limitAgent struct {
	conn     *grpc.ClientConn
	st       grpc.ClientStream
	receipts chan struct{} // closed when the stream has ended with err
	err      error

	frame           []byte
	payloads        int // in frame
	sent, confirmed int // frames
}

func (a *limitAgent) read(frames chan<- []byte) {
	defer close(frames)
	defer close(a.receipts)
	for {
		var data []byte
		a.err = a.st.RecvMsg(&data)
		switch {
		case a.err != nil:
			return
		case len(data) == 0:
			a.receipts <- struct{}{}
		default:
			frames <- data
		}
	}
}

func (a *limitAgent) send(ctx context.Context, to string, payload []byte) error {
	wait, err := a.sendAsync(ctx, to, payload)
	if err != nil {
		return err
	}
	return wait()
}

func (a *limitAgent) sendAsync(_ context.Context, to string, payload []byte) (_ func() error, err error) {
	if a.payloads == 0 {
		a.frame = append([]byte(to), 0)
	}
	a.frame = protowire.AppendBytes(a.frame, payload)
	a.payloads++
	number := a.sent + 1
	if a.payloads == batchFrames || len(a.frame) >= batchBytes {
		err = a.flush()
	}
	return func() error { return a.await(number) }, err
}

func (a *limitAgent) flush() error {
	a.sent, a.payloads = a.sent+1, 0
	return a.st.SendMsg(a.frame)
}

// await waits for the receipt of a frame, and first sends the frame if necessary.
func (a *limitAgent) await(number int) error {
	if a.sent < number {
		if err := a.flush(); err != nil {
			return err
		}
	}
	for ; a.confirmed < number; a.confirmed++ {
		if _, open := <-a.receipts; !open {
			return a.err
		}
	}
	return nil
}

func (a *limitAgent) close(context.Context) error { return a.conn.Close() }
