package server

import (
	"context"
	"errors"
	"slices"

	"google.golang.org/grpc"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protowire"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// chunkField is the field of an UploadRequest and a DownloadResponse that has the bytes. Both are coded
// here with reused buffers, so that a large file makes no garbage.
const chunkField = 1

// fileService implements the AetherFiles service.
type fileService struct {
	aetherv1.UnimplementedAetherFilesServer
	files    *file.Service
	refusals wireerr.Counter
}

// begin admits the transfer of a call, and charges its further frames to the holder of the ticket.
func (s fileService) begin(ctx context.Context, d file.Direction) (*file.Transfer, error) {
	var ticket string
	if values := metadata.ValueFromIncomingContext(ctx, "aether-ticket"); len(values) == 1 {
		ticket = values[0]
	}
	m := ctx.Value(meteredKey{}).(*metered)
	t, err := s.files.Begin(ctx, ticket, d, func(err error) {
		_ = m.wire.WriteStatus(status.Convert(transferStatus(err))) // it fails only if the call has ended
	})
	if err == nil {
		m.claim = t.Claim
	}
	return t, s.finalStatus(err)
}

// finalStatus returns the status with which a transfer ends, and counts a rejection.
func (s fileService) finalStatus(err error) error {
	if rejected, ok := errors.AsType[*wireerr.Error](err); ok {
		s.refusals.Add(rejected.Code)
	}
	return transferStatus(err)
}

func transferStatus(err error) error {
	if rejected, ok := errors.AsType[*wireerr.Error](err); ok {
		return status.Error(rejected.GRPC(), rejected.Error())
	}
	return err
}

func (s fileService) Upload(stream grpc.ClientStreamingServer[aetherv1.UploadRequest, aetherv1.UploadResponse]) error {
	t, err := s.begin(stream.Context(), file.Up)
	if err != nil {
		return err
	}
	defer t.Close()
	ref, err := t.Receive(&chunkReader{stream: stream}, -1)
	if err != nil {
		return s.finalStatus(err)
	}
	return stream.SendAndClose(&aetherv1.UploadResponse{File: ref})
}

func (s fileService) Download(r *aetherv1.DownloadRequest, stream grpc.ServerStreamingServer[aetherv1.DownloadResponse]) error {
	t, err := s.begin(stream.Context(), file.Down)
	if err != nil {
		return err
	}
	defer t.Close()
	response := &frame{}
	return s.finalStatus(t.Send(r.GetOffset(), func(chunk []byte) error {
		response.b = protowire.AppendBytes(protowire.AppendTag(response.b[:0], chunkField, protowire.BytesType), chunk)
		return stream.SendMsg(response)
	}))
}

// chunkReader reads the bytes of UploadRequests.
type chunkReader struct {
	stream         grpc.ServerStream
	buffer, unread []byte
}

func (r *chunkReader) Read(p []byte) (int, error) {
	for len(r.unread) == 0 {
		if cap(r.buffer) > 2*freeFrame { // the charge for a large frame ends with the next read
			r.buffer, r.unread = nil, nil
		}
		if err := r.stream.RecvMsg(r); err != nil {
			return 0, err
		}
	}
	n := copy(p, r.unread)
	r.unread = r.unread[n:]
	return n, nil
}

// decode implements [decoder].
func (r *chunkReader) decode(data mem.BufferSlice) error {
	r.buffer = slices.Grow(r.buffer[:0], data.Len())[:data.Len()]
	data.CopyTo(r.buffer)
	for rest := r.buffer; len(rest) > 0; {
		number, kind, size := protowire.ConsumeField(rest)
		if size < 0 {
			return protowire.ParseError(size)
		}
		if number == chunkField && kind == protowire.BytesType {
			_, _, tag := protowire.ConsumeTag(rest)
			r.unread, _ = protowire.ConsumeBytes(rest[tag:])
		}
		rest = rest[size:]
	}
	return nil
}
