package client

import (
	"context"
	"errors"
	"io"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

const (
	uploadChunk = 32 << 10
	// maxTransferTries is how many failures in a row end a transfer outside a handler. The wait for
	// a session does not count.
	maxTransferTries = 5
	discardTimeout   = 5 * time.Second
	discardPatience  = 500 * time.Millisecond
)

// transfers moves the bytes of files beside the session. An upload goes to the workspace, or else to that
// of the call.
type transfers struct {
	c                        *Client
	endUser, workspace, call string
	turn                     *callTurn // of the handler whose files these are; may be nil
}

// inHandler reports whether a running handler needs the transfer. It then outlasts an outage of
// the file store, as the handler's other requests outlast one of the database.
func (x transfers) inHandler(ctx context.Context) bool {
	turn := x.turn
	if call := x.c.handlerCall(ctx); call != nil {
		turn = call.turn
	}
	return turn != nil && turn.ctx.Err() == nil && turn.server.ctx.Err() == nil
}

// ticket is the gateway's response to a FileRequest, with the session that got it.
type ticket struct {
	*aetherv1.FileResponse
	link *link
}

func (t ticket) open(ctx context.Context) (context.Context, context.CancelFunc, aetherv1.AetherFilesClient) {
	ctx, cancel := context.WithCancel(metadata.NewOutgoingContext(ctx, metadata.Pairs("aether-ticket", t.GetTicket())))
	return ctx, cancel, aetherv1.NewAetherFilesClient(t.link.conn)
}

func (x transfers) request(ctx context.Context, op aetherv1.FileRequest_OpType, file *aetherv1.FileRef) (t ticket, err error) {
	if x.c == nil {
		return t, refused(CodeInvalidArgument, "this file was not received by a client")
	}
	frame, err := x.c.persist(ctx, query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_FileRequest{FileRequest: &aetherv1.FileRequest{
				RequestId: id, Op: op, File: file, Workspace: x.workspace, EndUser: x.endUser,
			}}}
		},
		trying: func(l *link) { t.link = l }, idempotent: true, patient: true,
	})
	t.FileResponse = frame.GetFile()
	return t, err
}

// abandon tries to delete uploads that no call contains. Otherwise they expire. After the end of ctx it
// waits only for discardPatience, and the deletion continues until its timeout or the client's end.
func (x transfers) abandon(ctx context.Context, files ...*aetherv1.FileRef) {
	discarding, done := context.WithCancel(context.WithoutCancel(ctx))
	go func() {
		defer done()
		for _, file := range files {
			bounded, cancel := context.WithTimeout(discarding, discardTimeout)
			_, _ = x.request(bounded, aetherv1.FileRequest_OP_TYPE_DISCARD, file)
			cancel()
		}
	}()
	select {
	case <-discarding.Done():
	case <-ctx.Done():
		delay.Sleep(discarding, discardPatience)
	}
}

// upload stores all bytes of content. After a lost connection it starts again.
func (x transfers) upload(ctx context.Context, name, mediaType string, content io.ReadSeeker) (*aetherv1.FileRef, error) {
	size, err := content.Seek(0, io.SeekEnd)
	for failures := 0; err == nil; err = x.awaitRetry(ctx, err, &failures) {
		var t ticket
		file := &aetherv1.FileRef{Name: name, MediaType: mediaType, Size: uint64(size), TaskId: x.call}
		if t, err = x.request(ctx, aetherv1.FileRequest_OP_TYPE_UPLOAD, file); err != nil {
			break
		}
		if file, err = t.send(ctx, content); err == nil {
			return file, nil
		}
		x.abandon(ctx, t.GetFile())
	}
	return nil, err
}

func (t ticket) send(ctx context.Context, content io.ReadSeeker) (*aetherv1.FileRef, error) {
	if _, err := content.Seek(0, io.SeekStart); err != nil {
		return nil, err
	}
	ctx, cancel, files := t.open(ctx)
	defer cancel()
	stream, err := files.Upload(ctx)
	if err != nil {
		return nil, transferError(err)
	}
	for chunk, left := make([]byte, uploadChunk), t.GetFile().GetSize(); left > 0; left -= uint64(len(chunk)) {
		chunk = chunk[:min(left, uploadChunk)]
		if _, err := io.ReadFull(content, chunk); err != nil {
			return nil, &Error{Code: CodeInvalidArgument, Message: "reading the file failed: " + err.Error(), cause: err}
		}
		if stream.Send(&aetherv1.UploadRequest{Data: chunk}) != nil {
			break // the response has the reason
		}
	}
	response, err := stream.CloseAndRecv()
	return response.GetFile(), transferError(err)
}

// download writes a file to w. After a lost connection it continues.
func (x transfers) download(ctx context.Context, file *aetherv1.FileRef, w io.Writer) error {
	for offset, failures := uint64(0), 0; ; {
		t, err := x.request(ctx, aetherv1.FileRequest_OP_TYPE_DOWNLOAD, file)
		if err != nil {
			return err
		}
		reached, err := t.receive(ctx, offset, w)
		if err == nil {
			return nil
		}
		if reached > offset {
			offset, failures = reached, 0
		}
		if err := x.awaitRetry(ctx, err, &failures); err != nil {
			return err
		}
	}
}

func (t ticket) receive(ctx context.Context, offset uint64, w io.Writer) (reached uint64, err error) {
	ctx, cancel, files := t.open(ctx)
	defer cancel()
	stream, err := files.Download(ctx, &aetherv1.DownloadRequest{Offset: offset})
	for err == nil && offset < t.GetFile().GetSize() {
		var chunk *aetherv1.DownloadResponse
		if chunk, err = stream.Recv(); err != nil {
			break
		}
		n, err := w.Write(chunk.GetData())
		if offset += uint64(n); err != nil {
			return offset, err
		}
	}
	return offset, transferError(err)
}

// transferError converts an error of gRPC. It keeps nil.
func transferError(err error) error {
	switch text := status.Convert(err).Message(); {
	case err == nil:
		return nil
	case strings.HasPrefix(text, "ERR_"):
		return taskError(text)
	default:
		e := broken("the transfer of a file failed: %s", text)
		e.cause = err
		return e
	}
}

// isOutage distinguishes a failure that passes from a proxy that never lets the transfer through.
func isOutage(e *Error) bool {
	code := status.Code(e.cause)
	return e.Code == CodeUnavailable || code == codes.Unavailable || code == codes.Canceled || code == codes.Internal
}

// awaitRetry waits before the next try of a transfer, or returns the error that ends it.
func (x transfers) awaitRetry(ctx context.Context, err error, failures *int) error {
	e, ok := errors.AsType[*Error](err)
	if !ok || !e.Retryable && !transient(e.Code) {
		return err
	}
	*failures++
	waits := e.Code == CodeRateLimited || isOutage(e) && x.inHandler(ctx)
	if *failures >= maxTransferTries && !waits {
		return err
	}
	if !delay.Sleep(ctx, queryBackoff.Delay(*failures)) {
		return gaveUp("the transfer of a file was cancelled", context.Cause(ctx))
	}
	return nil
}
