// Package taskkey knows for which work a handler creates tasks, and which idempotency keys one run of that handler has
// used. It makes no request, and does not look into a task: its callers name a task's content by a digest.
package taskkey

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
)

// Work is a message, a firing of a timer, a task, a call or a step.
type Work interface {
	// Key is the same in every run of the work.
	Key() string
}

// Name is the work that has this key.
type Name string

// Key implements [Work].
func (n Name) Key() string { return string(n) }

// Run is the context of one run of a handler, or of one try of a step. Its methods are safe for concurrent use, and
// accept nil.
type Run struct {
	context.Context
	work      Work
	storedMS  int64
	call      *Run // the run that encloses a step, or nil
	automatic atomic.Bool

	mu      sync.Mutex
	numbers map[string]*numbering // by content
	bound   map[string]*binding   // by key; a call has those of its steps too
}

// numbering counts the equal tasks of a run.
type numbering struct {
	last  int
	freed []int // ascending
}

// binding is the content for which a run uses a key.
type binding struct {
	content  string
	by       *Run
	requests int // that are open or have succeeded
}

type (
	runKey      struct{}
	drawnKey    struct{}
	originalKey struct{}
)

// Begin begins a run whose tasks get no automatic keys.
func Begin(ctx context.Context, work Work) *Run { return &Run{Context: ctx, work: work} }

// BeginAutomatic begins a run whose tasks get automatic keys until [Run.End]. storedMS tells apart two messages with one key.
func BeginAutomatic(ctx context.Context, work Work, storedMS int64) *Run {
	r := &Run{Context: ctx, work: work, storedMS: storedMS}
	r.automatic.Store(true)
	return r
}

// BeginAgain begins another run of the work of ctx, which gets the same keys as the first.
func BeginAgain(ctx context.Context, work Work) *Run {
	if first := Of(ctx); first != nil && first.automatic.Load() {
		return BeginAutomatic(ctx, work, first.storedMS)
	}
	return Begin(ctx, work)
}

// BeginStep begins a try of a step in the run of a call.
func BeginStep(ctx context.Context, step Work) *Run {
	return &Run{Context: ctx, work: step, call: Of(ctx)}
}

// Of returns the run to which a context belongs, or nil.
func Of(ctx context.Context) *Run {
	r, _ := ctx.Value(runKey{}).(*Run)
	return r
}

// Value implements [context.Context].
func (r *Run) Value(key any) any {
	if key == (runKey{}) {
		return r
	}
	return r.Context.Value(key)
}

// End ends the automatic keys. A goroutine that outlives its handler is no part of the work.
func (r *Run) End() { r.automatic.Store(false) }

// Number returns a name that every run of the work gives to its nth task with some content, or "" if the run has no
// automatic keys. The caller calls undo if its request fails, so that a retry gets the same name.
func (r *Run) Number(content string) (name string, undo func()) {
	if r == nil || !r.automatic.Load() {
		return "", nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.numbers == nil {
		r.numbers = map[string]*numbering{}
	}
	equal := r.numbers[content]
	if equal == nil {
		equal = &numbering{}
		r.numbers[content] = equal
	}
	n := equal.take()
	return strings.Join([]string{r.work.Key(), strconv.FormatInt(r.storedMS, 10), content, strconv.Itoa(n)}, " "), func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		equal.freed = append(equal.freed, n)
		slices.Sort(equal.freed)
	}
}

func (e *numbering) take() (n int) {
	if len(e.freed) > 0 {
		n, e.freed = e.freed[0], e.freed[1:]
		return n
	}
	e.last++
	return e.last
}

// IsIn reports whether a key contains that of the run's work, or of the call of its step.
func (r *Run) IsIn(key string) bool {
	return r != nil && (strings.Contains(key, r.work.Key()) || r.call.IsIn(key))
}

// Bind reserves a key for some content, and reports false if the run uses it for other content. A further try of a step
// replaces what an earlier one has reserved. The caller calls undo if its request fails.
func (r *Run) Bind(key, content string) (undo func(), ok bool) {
	whole := r
	if r.call != nil {
		whole = r.call
	}
	whole.mu.Lock()
	defer whole.mu.Unlock()
	if whole.bound == nil {
		whole.bound = map[string]*binding{}
	}
	b := whole.bound[key]
	if b == nil || b.requests == 0 || b.by != r && b.by.work.Key() == r.work.Key() {
		b = &binding{content: content, by: r}
		whole.bound[key] = b
	}
	if b.content != content {
		return nil, false
	}
	b.requests++
	return func() {
		whole.mu.Lock()
		defer whole.mu.Unlock()
		b.requests--
	}, true
}

// Drawn returns a context whose task has a key that the SDK has drawn at random, even if that key is explicit.
func Drawn(ctx context.Context) context.Context { return context.WithValue(ctx, drawnKey{}, true) }

// IsDrawn reports whether a context comes from [Drawn].
func IsDrawn(ctx context.Context) bool { return ctx.Value(drawnKey{}) != nil }

// Shortened returns a context whose task has a digest as its key, in place of the program's longer key.
func Shortened(ctx context.Context, original string) context.Context {
	return context.WithValue(ctx, originalKey{}, original)
}

// Original returns the key that [Shortened] has noted, or "".
func Original(ctx context.Context) string {
	key, _ := ctx.Value(originalKey{}).(string)
	return key
}
