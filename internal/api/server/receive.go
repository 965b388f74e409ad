package server

import (
	"context"
	"encoding/binary"
	"errors"
	"io"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/wire/budget"
)

const (
	// freeFrame is the size up to which a frame is not charged, in bytes. It holds a batch.
	freeFrame = maxBatchBytes + 1<<10
	// receiveStep is how many further bytes are charged at a time.
	receiveStep = 128 << 10
)

// transportStream is gRPC's internal stream. RecvMsg returns only whole messages, so it cannot
// charge one that is still arriving. TestArrivingFramesHoldOnlyTheirCallersShare fails if gRPC
// changes these methods.
type transportStream interface {
	ReadMessageHeader(header []byte) error
	Read(n int) (mem.BufferSlice, error)
	RecvCompress() string
	WriteStatus(*status.Status) error
}

// metered is the stream of any RPC. It charges a frame from its arrival until the next one is read or the
// call ends. A frame that exceeds its caller's share ends the call, because waiting would keep the memory.
type metered struct {
	grpc.ServerStream
	server *Server
	ctx    context.Context
	wire   transportStream // nil for gRPC-Web, whose body is charged already
	single bool            // the method takes one request

	head      [frameHead]byte
	claim     *budget.Claim // nil until a frame needs it
	ofSession bool          // the claim is that of an admitted session
	held      int64
	stop      func() bool // cancels the release of the claim at the end of the call
}

type meteredKey struct{}

func (s *Server) meter(ctx context.Context, ss grpc.ServerStream, info *grpc.StreamServerInfo) *metered {
	m := &metered{ServerStream: ss, server: s, single: !info.IsClientStream}
	m.ctx = context.WithValue(ctx, meteredKey{}, m)
	if webCallOf(ctx) == nil {
		m.wire, _ = grpc.ServerTransportStreamFromContext(ctx).(transportStream)
	}
	return m
}

func (m *metered) Context() context.Context { return m.ctx }

// chargeTo replaces the claim for further frames. It must not run during RecvMsg.
func (m *metered) chargeTo(claim *budget.Claim) {
	if m.stop != nil {
		m.stop()
	}
	m.claim.Release()
	m.claim, m.ofSession, m.held, m.stop = claim, true, 0, nil
}

func (m *metered) charge(n int) error {
	if m.claim == nil && m.server.o.Claim != nil {
		m.claim = m.server.o.Claim(m.ctx, session.Requester{Authorization: metadata.ValueFromIncomingContext(m.ctx, "authorization"), Transport: transportOf(m.ctx)})
	}
	if m.stop == nil {
		m.stop = context.AfterFunc(m.ctx, m.claim.Release)
	}
	if full := m.claim.Grow(int64(n)); full != nil {
		if m.ofSession { // the session sees only a cancelled stream
			m.server.o.Logger.Warn("ending a session whose frame exceeds its caller's share of limits.request_bytes", "peer", peerOf(m.ctx))
		}
		return status.Error(codes.ResourceExhausted, full.Message)
	}
	m.held += int64(n)
	return nil
}

// RecvMsg implements [grpc.ServerStream]. Like gRPC's own, it ends the call on any error but io.EOF.
func (m *metered) RecvMsg(v any) error {
	if m.wire == nil {
		return m.ServerStream.RecvMsg(v)
	}
	m.claim.Adjust(-m.held)
	m.held = 0
	err := m.receive(v)
	if err == nil && m.single && !errors.Is(m.wire.ReadMessageHeader(m.head[:]), io.EOF) {
		err = status.Error(codes.Internal, "the method takes one request")
	}
	if err == nil || errors.Is(err, io.EOF) {
		return err
	}
	st, ok := status.FromError(err)
	switch {
	case ok:
	case errors.Is(err, io.ErrUnexpectedEOF):
		st = status.New(codes.Internal, "the stream ended within a frame")
	case m.ctx.Err() != nil:
		st = status.FromContextError(m.ctx.Err())
	default:
		st = status.New(codes.Unavailable, err.Error())
	}
	_ = m.wire.WriteStatus(st) // it fails only if the call has ended
	return st.Err()
}

func errFrameTooLarge() error {
	return status.Errorf(codes.ResourceExhausted, "the frame exceeds the limit of %d bytes", maxReceive)
}

func (m *metered) receive(v any) error {
	if err := m.wire.ReadMessageHeader(m.head[:]); err != nil {
		return err
	}
	size := binary.BigEndian.Uint32(m.head[1:])
	if size > maxReceive {
		return errFrameTooLarge()
	}
	data, err := m.read(int(size))
	if err == nil && m.head[0] != 0 {
		data, err = m.decompress(data)
	}
	defer data.Free()
	if err != nil {
		return err
	}
	if err := (codec{}).Unmarshal(data, v); errors.Is(err, errTooManyElements) {
		return status.Error(codes.InvalidArgument, err.Error())
	} else if err != nil {
		return status.Errorf(codes.Internal, "the request is malformed: %v", err)
	}
	return nil
}

// read returns a frame's bytes, which the caller frees, also after an error.
func (m *metered) read(size int) (mem.BufferSlice, error) {
	data, err := m.wire.Read(min(size, freeFrame))
	for left := size - freeFrame; err == nil && left > 0; left -= receiveStep {
		var more mem.BufferSlice
		if err = m.charge(min(left, receiveStep)); err == nil {
			more, err = m.wire.Read(min(left, receiveStep))
		}
		data = append(data, more...)
	}
	if errors.Is(err, io.EOF) {
		err = io.ErrUnexpectedEOF
	}
	return data, err
}

// decompress frees a compressed frame and returns its content, like read.
func (m *metered) decompress(packed mem.BufferSlice) (data mem.BufferSlice, _ error) {
	defer packed.Free()
	compressor := encoding.GetCompressor(m.wire.RecvCompress())
	if compressor == nil || m.head[0] != 1 {
		return nil, status.Error(codes.Internal, "the frame is compressed, but grpc-encoding names no method")
	}
	source := packed.Reader()
	defer source.Close()
	r, err := compressor.Decompress(source)
	for step, size := freeFrame, 0; err == nil; step = receiveStep {
		var more mem.BufferSlice
		more, err = mem.ReadAll(io.LimitReader(r, int64(step)), bufpool.Frames)
		data, size = append(data, more...), size+more.Len()
		switch {
		case err != nil:
		case size > maxReceive:
			return data, errFrameTooLarge()
		case more.Len() < step:
			return data, nil
		default:
			if err := m.charge(receiveStep); err != nil {
				return data, err
			}
		}
	}
	return data, status.Errorf(codes.Internal, "the frame cannot be decompressed: %v", err)
}
