package admin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"
	"unicode/utf8"

	"google.golang.org/grpc"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// exportChunk is the size of a response, and exportValues the number of keys that one query reads.
	exportChunk  = 256 << 10
	exportValues = 16
)

// record is a line of an archive's JSON Lines file.
type record map[string]any

// with adds content as "text", or as "base64" if it is not UTF-8.
func (r record) with(content []byte) record {
	if utf8.Valid(content) {
		r["text"] = string(content)
	} else {
		r["base64"] = content
	}
	return r
}

// export streams the data of one person. A path has only fixed names and ids that the gateway has made.
type export struct {
	*Service
	person
	stream   grpc.ServerStreamingServer[adminv1.ExportUserResponse]
	internal bool
	counts   *adminv1.UserData
	// failed is the first error of the stream.
	failed error

	files      []store.File
	seenFiles  map[string]bool
	workspaces []string
}

// ExportUser implements the service.
func (s *Service) ExportUser(r *adminv1.ExportUserRequest, stream grpc.ServerStreamingServer[adminv1.ExportUserResponse]) error {
	p, err := parsePerson(r.GetUser())
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(stream.Context())
	defer cancel()
	defer context.AfterFunc(s.closing, cancel)()
	x := &export{Service: s, person: p, stream: stream, internal: r.GetInternal(), seenFiles: map[string]bool{}}
	parts := []func(context.Context) error{x.writeCalls, x.writeConversations, x.writeFiles, x.writeKeys, x.writeSchedules}
	if !p.endUser {
		parts = append(parts, x.writeViewed, x.writePrivateReports, x.writeAccess)
	}
	x.counts, err = s.userData(ctx, p)
	for i := 0; i < len(parts) && err == nil; i++ {
		err = parts[i](ctx)
	}
	if err == nil {
		x.send(&adminv1.ExportUserResponse{Exported: x.counts})
		err = x.failed
	} else {
		err = s.storeError("read the user's data", err)
	}
	s.recordAction(ctx, audit.Operate, "users export", x.counts.GetUser(), err)
	return err
}

func (x *export) send(r *adminv1.ExportUserResponse) {
	if x.failed == nil {
		x.failed = x.stream.Send(r)
	}
}

func (x *export) begin(path string) { x.send(&adminv1.ExportUserResponse{Path: path}) }

// Write continues the current file.
func (x *export) Write(data []byte) (int, error) {
	for chunk := range slices.Chunk(data, exportChunk) {
		x.send(&adminv1.ExportUserResponse{Data: slices.Clone(chunk)})
	}
	return len(data), x.failed
}

func (x *export) line(r any) {
	encoder := json.NewEncoder(x)
	encoder.SetEscapeHTML(false)
	x.failed = encoder.Encode(r)
}

func (x *export) writeCalls(ctx context.Context) error {
	for _, f := range x.person.tasks() {
		f.Roots = !x.internal
		err := x.o.Tasks.Writer.EachPage(ctx, f, func(tasks []store.Task) error {
			for i := range tasks {
				if err := x.writeCall(ctx, &tasks[i]); err != nil && !errors.Is(err, store.ErrNotFound) { // it may just have expired
					return err
				}
			}
			return x.failed
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (x *export) writeCall(ctx context.Context, t *store.Task) error {
	info, events, err := x.o.Tasks.Operator.Transcript(ctx, t)
	if err != nil {
		return err
	}
	if x.counts.Calls++; !slices.Contains(x.workspaces, t.Workspace) {
		x.workspaces = append(x.workspaces, t.Workspace)
	}
	x.begin("calls/" + t.ID + ".jsonl")
	x.line(record{
		"kind": "call", "id": t.ID, "workspace": t.Workspace, "to": info.GetTargetTopic(), "context_id": t.ContextID, "parent_id": t.ParentID,
		"status": statusName(info.GetStatus()), "reason": t.Reason, "metadata": info.GetMetadata(), "at": t.CreatedAt.UTC(),
	})
	x.writeReport(t.ID, t.Workspace, t.LastReport)
	kinds := map[string]string{"KIND_INPUT": "input", "KIND_TEXT": "output", "KIND_DATA": "output", "KIND_STATUS": "question"}
	for _, e := range events {
		r := record{"kind": kinds[e.GetKind().String()], "name": e.GetName(), "media_type": e.GetMediaType(), "at": time.UnixMilli(e.GetAtMs()).UTC()}
		if q := e.GetQuestion(); q != nil {
			r["choices"], r["data"] = q.GetChoices(), record{"media_type": q.GetMediaType()}.with(q.GetData())
		}
		if e.GetNote()+e.GetDecision() != "" {
			r["note"], r["decision"] = e.GetNote(), e.GetDecision()
		}
		if e.GetUnread() {
			r["unread"] = true
		}
		if len(e.GetFiles()) > 0 {
			r["files"] = e.GetFiles()
		}
		x.line(r.with(e.GetData()))
	}
	if x.internal {
		err = errors.Join(x.writeSteps(ctx, t.ID), x.writeJournal(ctx, t.ID), x.writeCallbacks(ctx, t.ID), x.writeState(ctx, t.ID))
	}
	return errors.Join(err, x.findFiles(ctx, store.FileQuery{TaskID: t.ID, Steps: x.internal}))
}

func (x *export) writeSteps(ctx context.Context, id string) error {
	for first := ""; ; {
		steps, next, rejected := x.o.Tasks.Operator.Steps(ctx, id, first, maxPage, true)
		for _, s := range steps {
			x.line(record{"kind": "step", "name": s.Name, "media_type": s.MediaType, "failed": s.Failed}.with(s.Data))
		}
		if first = next; next == "" {
			return taskStatus(rejected)
		}
	}
}

func (x *export) writeState(ctx context.Context, id string) error {
	for after := ""; ; {
		entries, err := x.o.Store.WrittenState(ctx, id, after, exportValues)
		for _, e := range entries {
			x.line(record{"kind": "state", "name": e.Key}.with(e.Value))
			after = e.Key
		}
		if len(entries) < exportValues {
			return err
		}
	}
}

func (x *export) writeConversations(ctx context.Context) error {
	x.begin("conversations.jsonl")
	for _, workspace := range x.workspaces {
		for after, more := (store.TaskPage{}), true; more; {
			page, err := x.o.Store.ListConversations(ctx, workspace, x.caller, after, maxPage)
			if err != nil {
				return err
			}
			for _, c := range page {
				x.line(record{"workspace": workspace, "context_id": c.ContextID, "title": string(c.Title), "used_at": c.UsedAt.UTC()})
				after = store.TaskPage{CreatedAt: c.UsedAt, ID: c.LastID}
			}
			more = len(page) == maxPage
		}
	}
	return nil
}

func (x *export) findFiles(ctx context.Context, q store.FileQuery) error {
	return x.eachFile(ctx, q, func(f store.File) {
		if !x.seenFiles[f.ID] {
			x.files, x.seenFiles[f.ID] = append(x.files, f), true
		}
	})
}

func (s *Service) eachFile(ctx context.Context, q store.FileQuery, visit func(store.File)) error {
	for q.Limit = maxPage; ; {
		page, err := s.o.Files.List(ctx, q)
		for _, f := range page {
			visit(f)
			q.After = f.ID
		}
		if len(page) < q.Limit {
			return err
		}
	}
}

func (x *export) writeFiles(ctx context.Context) error {
	if err := x.findFiles(ctx, store.FileQuery{Uploader: x.caller}); err != nil {
		return err
	}
	x.counts.Files = int64(len(x.files))
	x.begin("files.jsonl")
	for _, f := range x.files {
		x.line(record{"path": "files/" + f.ID, "name": f.Name, "media_type": f.MediaType, "size": f.Size, "sha256": f.SHA256})
	}
	for _, f := range x.files {
		content, err := x.o.Files.Open(ctx, f.ID)
		if err != nil {
			return fmt.Errorf("file %s: %w", f.ID, err)
		}
		x.begin("files/" + f.ID)
		_, err = io.Copy(x, content)
		if err := errors.Join(err, content.Close()); err != nil {
			return err
		}
	}
	return nil
}

func (x *export) writeKeys(ctx context.Context) error {
	agents, err := x.agentsOf(ctx, x.person, nil)
	if err != nil {
		return err
	}
	x.counts.Agents = addressTexts(agents.all())
	x.begin("keys.jsonl")
	err = x.writeKeysOf(ctx, store.KeyOwner(x.caller), nil)
	for i := 0; i < len(agents.given) && err == nil; i++ {
		a := agents.given[i]
		err = x.writeKeysOf(ctx, a.String(), record{"agent": a.String(), "implementation": a.Implementation()})
	}
	return err
}

// writeKeysOf writes the keys of an owner, each with some further fields.
func (x *export) writeKeysOf(ctx context.Context, owner string, fields record) error {
	for after := (store.OwnedKey{}); ; {
		keys, err := x.o.Store.OwnedKeys(ctx, owner, after, exportValues)
		for _, after = range keys {
			r := record{"workspace": after.Workspace, "implementation": after.Implementation, "key": after.Key}
			maps.Copy(r, fields)
			x.line(r.with(after.Value))
			x.counts.Keys++
		}
		if len(keys) < exportValues {
			return err
		}
	}
}

// writeAccess writes the memberships, and the API keys without their secrets.
func (x *export) writeAccess(ctx context.Context) error {
	memberships, err := x.o.Store.MembershipsOf(ctx, x.name)
	if err != nil {
		return err
	}
	x.begin("memberships.jsonl")
	for _, m := range memberships {
		if !m.Until.IsZero() || m.Override != store.NoOverride {
			x.line(record{"workspace": m.Workspace, "member": m.Member(x.o.Now()), "override": m.Override.String(), "until": unix(m.Until)})
			x.counts.Memberships++
		}
	}
	keys, err := x.apiKeysOf(ctx, x.name)
	x.begin("api-keys.jsonl")
	for i := range keys {
		x.line(keyMessage(keys[i]))
	}
	return err
}
