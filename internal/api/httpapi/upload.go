package httpapi

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"mime"
	"net/http"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/media"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// UploadPath begins the path of an upload, which continues with WORKSPACE/NAME.
	UploadPath = file.Path + "ws/"
	// FileURI begins the URI of an upload, which ends in its id. It is no credential.
	FileURI = "urn:aether:file:"
)

// ServeUpload streams the body of a request below [UploadPath] into a file.
func (f *Frontend) ServeUpload(w http.ResponseWriter, r *http.Request) {
	workspace, name, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, UploadPath), "/")
	route := Route{Workspace: workspace, streams: true}
	if address.ValidWorkspace(workspace) != nil {
		f.Reject(w, r, route, wireerr.New(wireerr.NotFound, "the path must be %sWORKSPACE/NAME", UploadPath))
		return
	}
	f.Serve(w, r, route, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c := CallerOf(r.Context())
		stored, err := c.receive(w, r, name)
		if err != nil {
			f.rejectUnread(w, r, route, err)
			return
		}
		ref := stored.GetFile()
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Cache-Control", "no-store")
		_ = json.NewEncoder(w).Encode(map[string]any{ // fails only if the client has hung up
			"uri": FileURI + ref.GetId(), "link": c.baseURL + file.Path + stored.GetTicket(),
			"name": ref.GetName(), "media_type": ref.GetMediaType(), "size": ref.GetSize(), "sha256": hex.EncodeToString(ref.GetSha256()),
		})
	}))
}

// receive stores a request's body, and returns the ticket for its download.
func (c *Caller) receive(w http.ResponseWriter, r *http.Request, name string) (*aetherv1.FileResponse, error) {
	if err := checkUncompressed(r); err != nil {
		return nil, err
	}
	ctx, mediaType := r.Context(), r.Header.Get("Content-Type")
	switch essence, _, _ := mime.ParseMediaType(mediaType); {
	case r.Method != http.MethodPut && r.Method != http.MethodPost:
		return nil, wireerr.New(wireerr.InvalidArgument, "the method of an upload must be PUT or POST")
	case r.ContentLength < 0:
		return nil, wireerr.New(wireerr.InvalidArgument, "an upload needs the header Content-Length")
	case !isWhole(r):
		return nil, wireerr.InvalidField("Content-Range", "an upload must have the whole file")
	case essence == "multipart/form-data":
		return nil, wireerr.New(wireerr.InvalidArgument, "the body of an upload must be the bytes of the file, not a form")
	case essence == "", essence == "application/x-www-form-urlencoded": // the default of curl and urllib
		mediaType = media.TypeByName(name)
	}
	control := http.NewResponseController(w)
	_ = control.SetWriteDeadline(time.Time{})
	_ = control.SetReadDeadline(time.Time{}) // a transfer has no limit while it makes progress
	abort := func(error) { _ = control.SetReadDeadline(time.Now()) }
	aborted := make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		abort(nil)
		close(aborted)
	})
	ref, err := c.upload(ctx, &aetherv1.FileRef{Name: name, MediaType: mediaType, Size: uint64(r.ContentLength)}, r.Body, abort)
	if !stop() {
		<-aborted // control must not outlive the handler
	}
	if err != nil {
		_ = control.SetReadDeadline(time.Now().Add(time.Second)) // the server drains a short rest
		return nil, err
	}
	return c.fileRequest(ctx, aetherv1.FileRequest_OP_TYPE_DOWNLOAD, ref)
}

// isWhole reports whether a body is all of its file. Some clients state that range, too.
func isWhole(r *http.Request) bool {
	part := r.Header.Get("Content-Range")
	return part == "" || part == fmt.Sprintf("bytes 0-%d/%d", r.ContentLength-1, r.ContentLength)
}

// upload stores a file, or leaves nothing. abort is that of [file.Service.Begin].
func (c *Caller) upload(ctx context.Context, ref *aetherv1.FileRef, content io.Reader, abort func(error)) (*aetherv1.FileRef, error) {
	ticket, err := c.fileRequest(ctx, aetherv1.FileRequest_OP_TYPE_UPLOAD, ref)
	if err != nil {
		return nil, err
	}
	t, err := c.s.Files.Begin(ctx, ticket.GetTicket(), file.Up, abort)
	if err != nil {
		c.discard(ctx, ticket.GetFile())
		return nil, err
	}
	defer t.Close()
	return t.Receive(content, t.File.Size)
}

// discard deletes an upload, unless a call contains it.
func (c *Caller) discard(ctx context.Context, ref *aetherv1.FileRef) {
	_, _ = c.fileRequest(ctx, aetherv1.FileRequest_OP_TYPE_DISCARD, ref) // otherwise it expires
}

// Upload is a file that the caller has uploaded.
type Upload struct {
	Size int64
	Open func(context.Context) (io.ReadCloser, error)
}

// UploadRefs describes the caller's own uploads.
func (c *Caller) UploadRefs(ctx context.Context, ids []string) (refs []*aetherv1.FileRef, err error) {
	if err := checkCount(len(ids)); err != nil {
		return nil, err
	}
	for _, id := range ids {
		ticket, err := c.fileRequest(ctx, aetherv1.FileRequest_OP_TYPE_DOWNLOAD, &aetherv1.FileRef{Id: id})
		if IsNotFound(err) { // an MCP client takes the status 404 for the end of its session
			return nil, file.NotAttachable(id)
		} else if err != nil {
			return nil, err
		}
		refs = append(refs, ticket.GetFile())
	}
	return refs, nil
}

// Uploads returns the caller's own uploads. Together they may have the size of the largest file.
func (c *Caller) Uploads(ctx context.Context, ids []string) (uploads []Upload, err error) {
	refs, err := c.UploadRefs(ctx, ids)
	if err != nil {
		return nil, err
	}
	var total int64
	for i, id := range ids {
		size := int64(refs[i].GetSize())
		if total += size; total > c.s.Files.MaxSize() {
			return nil, wireerr.New(wireerr.PayloadTooLarge, "the files of the request exceed %d bytes together (files.max_size)", c.s.Files.MaxSize())
		}
		uploads = append(uploads, Upload{size, func(ctx context.Context) (io.ReadCloser, error) { return c.s.Files.Open(ctx, id) }})
	}
	return uploads, nil
}
