package httpapi

import (
	"bytes"
	"context"
	"io"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// maxFileBody limits a body at a gateway with a file store. The protocols have their files in JSON,
	// which is decoded in memory.
	maxFileBody = 16 << 20
	// maxInline bounds the bytes of files in one response or update. Further files have only a link.
	maxInline = 12 << 20
)

// File is an attachment of a request or an input.
type File struct {
	Name, MediaType string
	Data            []byte
	// URI names an upload, in place of the other fields. It is empty or begins with [FileURI].
	URI string
}

func (s *Services) hasFiles() bool { return s.Files != nil && s.Files.MaxSize() > 0 }

// Fits reports whether content needs no file.
func (c *Caller) Fits(data []byte) bool { return len(data) <= c.s.Router.MaxPayload() }

// MayAttach reports whether the gateway has a file store, and a call may have n attachments.
func (c *Caller) MayAttach(n int) bool { return c.s.hasFiles() && n <= access.MaxAttachments }

func checkCount(files int) error {
	if files > access.MaxAttachments {
		return wireerr.New(wireerr.InvalidArgument, "a request can have at most %d files", access.MaxAttachments)
	}
	return nil
}

// withFiles uploads attachments and large content into e, and runs write. It then discards the uploads
// that no call has taken.
func (c *Caller) withFiles(ctx context.Context, e *aetherv1.StoredEvent, files []File, write func() error) error {
	if err := checkCount(len(files)); err != nil {
		return err
	}
	spills := !c.Fits(e.GetData())
	isContent := spills && len(files) == 1 && files[0].MediaType == e.GetMediaType() && bytes.Equal(files[0].Data, e.GetData())
	if spills && !isContent {
		files = slices.Concat([]File{{MediaType: e.GetMediaType(), Data: e.GetData()}}, files)
	}
	for _, f := range files {
		if id, ok := strings.CutPrefix(f.URI, FileURI); ok {
			e.Files = append(e.Files, &aetherv1.FileRef{Id: id})
			continue
		}
		ref, err := c.upload(ctx, &aetherv1.FileRef{Name: f.Name, MediaType: f.MediaType, Size: uint64(len(f.Data))}, bytes.NewReader(f.Data), nil)
		if err != nil {
			return err
		}
		defer c.discard(ctx, ref)
		e.Files = append(e.Files, ref)
	}
	if isContent {
		e.Files = append(e.Files, proto.CloneOf(e.GetFiles()[0]))
	}
	if spills {
		e.Files[0].Content, e.MediaType, e.Data = true, "", nil
	}
	return write()
}

func (c *Caller) fileRequest(ctx context.Context, op aetherv1.FileRequest_OpType, ref *aetherv1.FileRef) (*aetherv1.FileResponse, error) {
	ctx, cancel := forStore(ctx)
	defer cancel()
	response, err := c.s.Tasks.Access.File(ctx, c.task, &aetherv1.FileRequest{Op: op, File: ref, Workspace: c.workspace})
	return response, asError(err)
}

// fileReader completes the events of one response, which the caller is known to be allowed to read.
type fileReader struct {
	c     *Caller
	links map[string]string
	// inlined is the size of the files that it has read, and charged their memory.
	inlined, charged int64
}

// completeCalls is [fileReader.complete] for calls, whose output comes first. It returns the charge.
func (c *Caller) completeCalls(ctx context.Context, calls ...*Call) (charged int64, err error) {
	r := fileReader{c: c}
	for _, call := range calls {
		for i := 0; err == nil && i < len(call.Events); i++ {
			call.Events[i], err = r.complete(ctx, call.Events[i])
		}
		if err == nil {
			call.Request, err = r.complete(ctx, call.Request)
		}
		call.Links = r.links
	}
	return r.charged, err
}

// complete makes a link for each file of an event. It returns the event with the bytes in place of a
// placeholder, if the response and the caller's memory have room.
func (r *fileReader) complete(ctx context.Context, e *aetherv1.StoredEvent) (*aetherv1.StoredEvent, error) {
	if len(e.GetFiles()) == 0 {
		return e, nil
	}
	if r.links == nil {
		r.links = map[string]string{}
	}
	for _, ref := range e.GetFiles() {
		if link, err := r.c.s.Files.Link(ctx, ref.GetId(), r.c.Identity); err == nil {
			r.links[ref.GetId()] = r.c.baseURL + file.Path + link.GetTicket()
		} else if !IsNotFound(err) {
			return nil, err
		}
	}
	ref := e.GetFiles()[0]
	size, isPlaceholder := int64(ref.GetSize()), ref.GetContent() || e.GetKind() == aetherv1.StoredEvent_KIND_DATA && !r.c.linksOnly
	if !isPlaceholder || r.links[ref.GetId()] == "" || r.inlined+size > maxInline || !r.hold(size) {
		return e, nil
	}
	r.inlined += size
	whole := proto.CloneOf(e) // subscribers may share an event
	whole.MediaType, whole.Data = ref.GetMediaType(), make([]byte, size)
	err := r.read(ctx, ref.GetId(), whole.GetData())
	if err != nil {
		// Its link reports the error, and the rest of the call stays readable. A bucket may report a
		// lost object as forbidden.
		return e, nil //nolint:nilerr // the link replaces the bytes
	}
	if !r.hold(r.c.charge.costOf(whole) - size) {
		return e, nil
	}
	return whole, nil
}

func (r *fileReader) hold(bytes int64) bool {
	if r.c.charge.hold(bytes) != nil {
		return false
	}
	r.charged += bytes
	return true
}

func (r *fileReader) read(ctx context.Context, id string, into []byte) error {
	content, err := r.c.s.Files.Open(ctx, id)
	if err != nil {
		return err
	}
	defer content.Close()
	_, err = io.ReadFull(content, into)
	return err
}

// completing returns a yield function that completes each update first.
func (c *Caller) completing(ctx context.Context, yield func(Update, error) bool) func(Update, error) bool {
	return func(u Update, err error) bool {
		if len(u.Event.GetFiles()) == 0 {
			return yield(u, err)
		}
		ctx, cancel := forStore(ctx)
		defer cancel()
		r := fileReader{c: c}
		u.Event, err = r.complete(ctx, u.Event)
		u.Links = r.links
		defer c.charge.hold(-r.charged) //nolint:errcheck // only growth can fail
		return yield(u, err) && err == nil
	}
}

// MatchContent calls matches with an event that has its bytes in place of a placeholder, if they can be read.
func (c *Caller) MatchContent(ctx context.Context, e *aetherv1.StoredEvent, matches func(*aetherv1.StoredEvent) bool) bool {
	return c.completing(ctx, func(u Update, err error) bool { return err == nil && matches(u.Event) })(Update{Event: e}, nil)
}

// FilesOf returns the files that the reader of an event has to fetch, on a route with LinksOnly. hasContent
// is false if the event's data is only the placeholder of such a file.
func FilesOf(e *aetherv1.StoredEvent) (files []*aetherv1.FileRef, hasContent bool) {
	switch files = e.GetFiles(); {
	case len(files) == 0:
		return nil, true
	case !files[0].GetContent():
		return files, e.GetKind() != aetherv1.StoredEvent_KIND_DATA
	case files[0].GetSize() == uint64(len(e.GetData())):
		return files[1:], true
	}
	return files, false
}
