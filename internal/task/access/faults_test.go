package access_test

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

var errDown = errors.New("the store is down")

// A fault fails one call that a request makes of the stores. It travels in the request's context, so that background
// work is not affected.
type fault struct {
	// method limits the fault to one method, unless it is empty. failing counts the calls from 1.
	method         string
	failing, calls int
	err            error
	// withResults makes a failed read return its results too, as a query does that fails after some rows.
	withResults bool
}

type faultKey struct{}

func (f *fault) in(ctx context.Context) context.Context { return context.WithValue(ctx, faultKey{}, f) }

// withFault makes a call of a store, subject to the request's fault.
func withFault(ctx context.Context, method string, call func() error) error {
	f, _ := ctx.Value(faultKey{}).(*fault)
	if f == nil || cmp.Or(f.method, method) != method {
		return call()
	}
	if f.calls++; f.calls != f.failing {
		return call()
	}
	if f.withResults {
		_ = call()
	}
	return f.err
}

// wantUnlessAStoreFails checks the result of a request. It first fails each of the request's calls once, and expects
// that failure instead. The request must be safe to repeat.
func (s *scene) wantUnlessAStoreFails(what string, want wireerr.Code, request func(context.Context) error) {
	s.t.Helper()
	for _, withResults := range []bool{false, true} {
		for failing := 1; ; failing++ {
			f := &fault{failing: failing, err: errDown, withResults: withResults}
			err := request(f.in(s.t.Context()))
			if f.calls < failing {
				s.want(what, err, want)
				break
			}
			s.want(fmt.Sprintf("%s, when call %d fails", what, failing), err, wireerr.Unavailable)
		}
	}
}

// callsOf counts the calls that a request makes of the stores.
func (s *scene) callsOf(request func(context.Context)) int {
	f := &fault{}
	request(f.in(s.t.Context()))
	return f.calls
}

type (
	healthyTasks = store.Tasks
	healthyFiles = store.Files
	faultyTasks  struct{ healthyTasks }
	faultyFiles  struct{ healthyFiles }
)

func (s faultyTasks) Task(ctx context.Context, id string) (t store.Task, ok bool, err error) {
	err = withFault(ctx, "Task", func() error {
		t, ok, err = s.healthyTasks.Task(ctx, id)
		return err
	})
	return t, ok, err
}

func (s faultyTasks) ExistingTask(ctx context.Context, like *store.Task) (t store.Task, ok bool, err error) {
	err = withFault(ctx, "ExistingTask", func() error {
		t, ok, err = s.healthyTasks.ExistingTask(ctx, like)
		return err
	})
	return t, ok, err
}

func (s faultyTasks) Tasks(ctx context.Context, f store.TaskFilter, after store.TaskPage, limit int) (tasks []store.Task, err error) {
	err = withFault(ctx, "Tasks", func() error {
		tasks, err = s.healthyTasks.Tasks(ctx, f, after, limit)
		return err
	})
	return tasks, err
}

func (s faultyFiles) Files(ctx context.Context, q store.FileQuery) (files []store.File, err error) {
	err = withFault(ctx, "Files", func() error {
		files, err = s.healthyFiles.Files(ctx, q)
		return err
	})
	return files, err
}

func (s faultyFiles) AddFile(ctx context.Context, f store.File, handledCall string) error {
	return withFault(ctx, "AddFile", func() error { return s.healthyFiles.AddFile(ctx, f, handledCall) })
}

func (s faultyFiles) LinkFile(ctx context.Context, id, taskID string, role store.FileRole, now time.Time) error {
	return withFault(ctx, "LinkFile", func() error { return s.healthyFiles.LinkFile(ctx, id, taskID, role, now) })
}

// blobs is a file store in memory, for one request at a time.
type blobs struct {
	content map[string][]byte
	// open counts the readers that are not closed.
	open int
	// onDelete runs during each deletion; it may be nil.
	onDelete func()
}

func (b *blobs) Put(_ context.Context, id string, r io.Reader, _ int64) (err error) {
	b.content[id], err = io.ReadAll(r)
	return err
}

func (b *blobs) Open(_ context.Context, id string, offset int64) (io.ReadCloser, error) {
	content, ok := b.content[id]
	if !ok {
		return nil, blob.ErrNotFound
	}
	b.open++
	return blobReader{bytes.NewReader(content[offset:]), b}, nil
}

func (b *blobs) Delete(_ context.Context, id string) error {
	if b.onDelete != nil {
		b.onDelete()
	}
	delete(b.content, id)
	return nil
}

type blobReader struct {
	io.Reader
	blobs *blobs
}

func (r blobReader) Close() error {
	r.blobs.open--
	return nil
}
