package client

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"io"
	"slices"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/media"
)

// File is a file that the gateway has. Attaching it to another call copies nothing. It is safe for
// concurrent use.
type File struct {
	ID string
	// CallID is the call through which this client reads the file; empty for its own upload.
	CallID string
	// Name is text that the uploader chose. It can have slashes, but does not leave a folder to which you join it.
	Name, MediaType string
	Size            int64
	SHA256          []byte

	from transfers
}

// Upload is a new file.
type Upload struct {
	// MediaType defaults to that of the name's extension.
	Name, MediaType string
	// Content is read from its start, and again after a lost connection.
	Content io.ReadSeeker
	// Workspace is that of the calls that can contain the file. It defaults to the client's.
	Workspace string
}

// Upload streams a file to the gateway, for [WithFiles] or a reply. The file expires with its last call,
// or after an hour without one. CodePayloadTooLarge: it exceeds files.max_size, and no byte was sent.
func (c *Client) Upload(ctx context.Context, u Upload) (*File, error) {
	endUser, e := endUserOf(ctx)
	if e != nil {
		return nil, e
	}
	x := transfers{c: c, endUser: endUser}
	if call := c.handlerCall(ctx); call != nil && !isClosed(call.turn.handled) {
		x.call = call.ID
	}
	return x.store(ctx, u)
}

func (x transfers) store(ctx context.Context, u Upload) (*File, error) {
	if e := cmp.Or(checkText("Name", u.Name, maxTaskText), checkText("MediaType", u.MediaType, maxTaskText), checkText("Workspace", u.Workspace, maxAddress)); e != nil {
		return nil, e
	}
	if x.workspace = u.Workspace; u.Content == nil {
		return nil, refused(CodeInvalidArgument, "the upload has no Content")
	}
	ref, err := x.upload(ctx, u.Name, cmp.Or(u.MediaType, media.TypeByName(u.Name)), u.Content)
	if err != nil {
		return nil, err
	}
	return x.files(ref)[0], nil
}

// File returns an own upload, or a file of a call or of the earlier calls of its conversation. Any other
// is CodeNotFound. A file of an end user's call needs [WithEndUser].
func (c *Client) File(ctx context.Context, id, callID string) (*File, error) {
	endUser, e := endUserOf(ctx)
	if e := cmp.Or(e, checkText("the file's id", id, maxID), checkText("the call's id", callID, maxID)); e != nil {
		return nil, e
	}
	if callID != "" && endUser == "" && c.opts.Identity.kind == kindService {
		info, err := c.Task(ctx, callID)
		if err != nil {
			return nil, err
		}
		if c.needsEndUser(info) {
			return nil, errEndUsersCall()
		}
	}
	x := transfers{c: c, endUser: endUser}
	t, err := x.request(ctx, aetherv1.FileRequest_OP_TYPE_DOWNLOAD, &aetherv1.FileRef{Id: id, TaskId: callID})
	if err != nil {
		return nil, err
	}
	return x.files(t.GetFile())[0], nil
}

// WithFiles attaches up to 32 files to a call. CodePermissionDenied: the client may not read one of them.
func WithFiles(files ...*File) CallOption {
	return func(r *aetherv1.CreateTaskRequest) { r.Call.Files = append(r.Call.Files, refsOf(files...)...) }
}

// Download streams the file to w, across reconnects.
func (f *File) Download(ctx context.Context, w io.Writer) error {
	return f.from.download(ctx, refsOf(f)[0], w)
}

// Bytes returns the whole file.
func (f *File) Bytes(ctx context.Context) ([]byte, error) {
	all := bytes.NewBuffer(make([]byte, 0, f.Size))
	if err := f.Download(ctx, all); err != nil {
		return nil, err
	}
	return all.Bytes(), nil
}

// Link returns a URL that downloads the file without a credential, for ten minutes.
func (f *File) Link(ctx context.Context) (string, error) {
	t, err := f.from.request(ctx, aetherv1.FileRequest_OP_TYPE_DOWNLOAD, refsOf(f)[0])
	return t.GetUrl(), err
}

// Discard deletes an own upload, unless a call contains it.
func (f *File) Discard(ctx context.Context) error {
	_, err := f.from.request(ctx, aetherv1.FileRequest_OP_TYPE_DISCARD, refsOf(f)[0])
	return err
}

// WriteFile uploads a file, and adds it to the output. A replay that skips it uploads nothing.
func (call *Call) WriteFile(ctx context.Context, u Upload) error {
	return call.writeUploaded("", func() ([]*aetherv1.FileRef, error) {
		f, err := call.transfers().store(ctx, u)
		return refsOf(f), err
	})
}

// AttachFile adds a stored file to the output.
func (call *Call) AttachFile(f *File) error {
	return call.writeUploaded("", func() ([]*aetherv1.FileRef, error) { return refsOf(f), nil })
}

// WriteSharedData is [Call.WriteData] for data that many calls write. f must have the same bytes, and gives the media
// type. The call stores only a reference to f, and readers get the data as usual. If the gateway rejects f, for
// example because it has expired, the call stores the data.
func (call *Call) WriteSharedData(name string, data []byte, f *File) error {
	sum := sha256.Sum256(data)
	if f == nil || !bytes.Equal(f.SHA256, sum[:]) {
		return refused(CodeInvalidArgument, "the file does not have the bytes of the data")
	}
	shared := refsOf(f)
	shared[0].Content = true
	return call.writeData(name, f.MediaType, data, shared)
}

// isShared reports whether an event has both its data and a file with that data. The gateway stores only the latter.
func isShared(e *aetherv1.StoredEvent) bool { return len(e.GetFiles()) > 0 && len(e.GetData()) > 0 }

// unshared returns the events with their data in place of the shared files.
func unshared(events []*aetherv1.StoredEvent) (own []*aetherv1.StoredEvent) {
	for _, e := range events {
		if isShared(e) {
			e = proto.CloneOf(e)
			e.Files = nil
		}
		own = append(own, e)
	}
	return own
}

func (call *Call) writeUploaded(name string, upload func() ([]*aetherv1.FileRef, error)) error {
	step, done := call.writing()
	defer done()
	skipped, err := call.out.skipFile(step, name)
	if skipped || err != nil {
		return err
	}
	files, err := upload()
	if err != nil {
		return err
	}
	return call.out.whole(step, &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_DATA, Name: name, Files: files})
}

func (call *Call) transfers() transfers {
	return transfers{c: call.c, call: call.ID, turn: call.turn}
}

// fetch completes a request or reply that has files.
func (call *Call) fetch(ctx context.Context) (err error) {
	if refs := call.turn.files; len(refs) > 0 {
		call.Files, err = call.transfers().fetch(ctx, refs, &call.MediaType, &call.Data)
		call.Text = textOf(call.MediaType, call.Data)
	}
	return err
}

func refsOf(files ...*File) (refs []*aetherv1.FileRef) {
	for _, f := range files {
		f = cmp.Or(f, &File{}) // the gateway rejects it
		refs = append(refs, &aetherv1.FileRef{Id: f.ID, TaskId: f.CallID, Name: f.Name, MediaType: f.MediaType, Sha256: f.SHA256})
	}
	return refs
}

func (x transfers) files(refs ...*aetherv1.FileRef) (files []*File) {
	for _, r := range refs {
		files = append(files, &File{
			ID: r.GetId(), CallID: r.GetTaskId(), Name: r.GetName(), MediaType: r.GetMediaType(), Size: int64(r.GetSize()), SHA256: r.GetSha256(), from: x,
		})
	}
	return files
}

// spill uploads content that exceeds the payload limit, and then empties it. It returns the upload, if any.
func (x transfers) spill(ctx context.Context, mediaType *string, data *[]byte) ([]*aetherv1.FileRef, error) {
	if len(*data) <= x.c.payloadLimit() {
		return nil, nil
	}
	ref, err := x.upload(ctx, "", *mediaType, bytes.NewReader(*data))
	if err != nil {
		return nil, err
	}
	ref.Content, *mediaType, *data = true, "", nil
	return []*aetherv1.FileRef{ref}, nil
}

// spillRequest uploads the content of a new call if that exceeds the payload limit. The caller calls done after
// the creation.
func (c *Client) spillRequest(ctx context.Context, r *aetherv1.CreateTaskRequest, parent string) (done func(), err error) {
	x := transfers{c: c, endUser: r.GetCall().GetEndUser(), workspace: r.GetWorkspace(), call: parent}
	content, err := x.spill(ctx, &r.Call.MediaType, &r.Payload)
	r.Call.Files = slices.Concat(content, r.GetCall().GetFiles())
	return func() { x.abandon(ctx, content...) }, err
}

// fetch replaces the placeholder of content that has travelled as a file, and returns the other files.
func (x transfers) fetch(ctx context.Context, refs []*aetherv1.FileRef, mediaType *string, data *[]byte) (_ []*File, err error) {
	if len(refs) > 0 && refs[0].GetContent() {
		*data, err = x.files(refs[0])[0].Bytes(ctx)
		*mediaType, refs = refs[0].GetMediaType(), refs[1:]
	}
	return x.files(refs...), err
}

// event converts a stored event, and fetches its content.
func (x transfers) event(ctx context.Context, w *aetherv1.StoredEvent) (e AnswerEvent, err error) {
	e = newEvent(w)
	refs := w.GetFiles()
	if len(refs) > 0 && refs[0].GetContent() {
		e.DataFile = x.files(refs[0])[0]
	}
	e.Files, err = x.fetch(ctx, refs, &e.MediaType, &e.Data)
	return e, err
}

// maxFetched bounds the large content in a page of a conversation, in bytes.
const maxFetched = 128 << 20

// events converts a call of a conversation. Content beyond room stays a placeholder with its file.
func (x transfers) events(ctx context.Context, entry *aetherv1.ConversationEntry, room *uint64) (events []AnswerEvent, err error) {
	for _, w := range append([]*aetherv1.StoredEvent{entry.GetRequest()}, entry.GetEvents()...) {
		if refs := w.GetFiles(); len(refs) > 0 && refs[0].GetContent() {
			if refs[0].Content = refs[0].GetSize() <= *room; refs[0].GetContent() {
				*room -= refs[0].GetSize()
			}
		}
		e, err := x.event(ctx, w)
		if err != nil {
			return nil, err
		}
		events = append(events, e)
	}
	return events, nil
}
