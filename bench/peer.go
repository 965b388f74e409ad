package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The clients are agents of one kind.
const (
	workspace      = "bench"
	implementation = "load"
)

// address returns the address of the named agent.
func address(name string) string { return "ag::" + workspace + "::" + implementation + "::" + name }

var started = time.Now()

// now is the monotonic time in nanoseconds.
func now() int64 { return int64(time.Since(started)) }

func index(b, part []byte) int { return bytes.Index(b, part) }

// target is a server that clients connect to.
type target struct {
	addr  string
	token string // "" if the server needs none
	codec codec
	batch bool // clients negotiate batches, and send them
}

// peer is one client on a connection of its own.
type peer struct {
	conn *grpc.ClientConn
	st   grpc.ClientStream
	stop context.CancelFunc
	left atomic.Bool // the end of the stream is expected
	// batch reports that the server accepts batches. pack is the batch being built.
	batch bool
	pack  []byte
}

// dial connects as the named agent, with a window of unacked messages.
func (t target) dial(ctx context.Context, name string, unacked int) (*peer, error) {
	conn, err := grpc.NewClient(t.addr,
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.ForceCodecV2(t.codec)))
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(ctx)
	p := &peer{conn: conn, stop: stop}
	if err := p.open(ctx, t, name, unacked); err != nil {
		p.cut()
		return nil, fmt.Errorf("connect as %s: %w", name, err)
	}
	return p, nil
}

func (p *peer) open(ctx context.Context, t target, name string, unacked int) (err error) {
	p.st, err = p.conn.NewStream(ctx, &aetherv1.AetherGateway_ServiceDesc.Streams[0], aetherv1.AetherGateway_Connect_FullMethodName)
	if err != nil {
		return err
	}
	init := &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_Agent{Agent: &aetherv1.AgentIdentity{Workspace: workspace, Implementation: implementation, Specifier: name}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT, MaxUnacked: uint32(unacked), Batch: t.batch},
	}
	if t.token != "" {
		init.Credentials = map[string]string{"authorization": "Bearer " + t.token}
	}
	b, err := proto.Marshal(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: init}})
	if err != nil {
		return err
	}
	if err := p.st.SendMsg(&frame{b}); err != nil && !errors.Is(err, io.EOF) {
		return err // after io.EOF, the stream's status has the cause
	}
	var n notices
	if err := p.st.RecvMsg(&n); err != nil {
		return err
	}
	if len(n.list) != 1 || n.list[0].kind != noticeAck {
		return errors.New("the first frame is not a ConnectionAck")
	}
	p.batch = n.list[0].batch
	if p.batch != t.batch {
		return errors.New("the server does not support batches")
	}
	return nil
}

// read calls f for each frame until the stream ends. It returns nil if the end was expected.
func (p *peer) read(f func(*notice) error) error {
	var n notices
	for {
		if err := p.st.RecvMsg(&n); err != nil {
			if p.left.Load() {
				return nil
			}
			return fmt.Errorf("the stream ended: %w", err)
		}
		for i := range n.list {
			if err := f(&n.list[i]); err != nil {
				return err
			}
		}
	}
}

// leave half-closes the stream; read returns when the server has closed it
// too.
func (p *peer) leave() {
	p.left.Store(true)
	_ = p.st.CloseSend()
}

// cut closes the connection.
func (p *peer) cut() {
	p.left.Store(true)
	p.stop()
	p.conn.Close()
}
