package ops

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
)

// Check returns nil if a dependency is healthy, and otherwise the reason. It must return when its
// context ends.
type Check func(context.Context) error

const (
	// checkTimeout bounds one check. One that takes longer has failed.
	checkTimeout = 2 * time.Second
	// checkAge is how long a result is cached, so that frequent unauthenticated probes do not load
	// the dependencies.
	checkAge = 500 * time.Millisecond
)

// ErrDraining reports that the gateway is shutting down.
var ErrDraining = errors.New("the gateway is shutting down")

// ErrStarting reports that the gateway has not started yet.
var ErrStarting = errors.New("the gateway is starting")

// Result is the outcome of one check.
type Result struct {
	Name string
	Err  error // nil if it passed
}

// Dependency returns the first word of the name, which all checks of one dependency share.
func (r Result) Dependency() string {
	name, _, _ := strings.Cut(r.Name, " ")
	return name
}

// Health tracks whether a gateway is ready: it has started, every check passes, and it is not
// shutting down. It is safe for concurrent use. The zero value is usable and reports "starting".
type Health struct {
	// OnChange, if set before use, is called at each change of readiness, on the goroutine that
	// noticed it.
	OnChange func(ready bool)

	mu       sync.Mutex
	names    []string
	checks   map[string]Check
	secrets  []string
	phase    error // overrides the checks; nil when serving
	serving  bool
	wasReady bool

	checking sync.Mutex // serialises runs of the checks; guards last and lastEnd
	last     []Result
	lastEnd  time.Time
	clock    func() time.Time
}

// Register adds a check, or replaces the check of that name.
func (h *Health) Register(name string, c Check) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.checks == nil {
		h.checks = map[string]Check{}
	}
	if _, ok := h.checks[name]; !ok {
		h.names = append(h.names, name)
	}
	h.checks[name] = c
}

// Unregister removes a check, if it is registered.
func (h *Health) Unregister(name string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.checks, name)
	h.names = slices.DeleteFunc(h.names, func(n string) bool { return n == name })
}

// Hide sets secrets to redact from reasons, because a dependency's client library may include them
// in its errors. Call it before the first use. It ignores empty texts.
func (h *Health) Hide(secrets ...string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range secrets {
		if s != "" {
			h.secrets = append(h.secrets, s)
		}
	}
}

// Redact returns err without the secrets of [Health.Hide].
func (h *Health) Redact(err error) error {
	if err == nil {
		return nil
	}
	text := err.Error()
	hidden := text
	for _, s := range h.secrets {
		hidden = strings.ReplaceAll(hidden, s, "***")
	}
	if hidden == text {
		return err
	}
	return errors.New(hidden)
}

// Last returns the latest results without running the checks; nil before the first run.
func (h *Health) Last() []Result {
	h.checking.Lock()
	defer h.checking.Unlock()
	return h.last
}

// Serving marks the gateway as started. From then on the checks decide its readiness.
func (h *Health) Serving() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.serving = true
}

// Drain marks the gateway as shutting down. It is unready from then on.
func (h *Health) Drain() {
	h.mu.Lock()
	h.phase = ErrDraining
	h.mu.Unlock()
	h.changed(false)
}

func (h *Health) state() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.phase == nil && !h.serving {
		return ErrStarting
	}
	return h.phase
}

// Ready reports whether the gateway is ready, and the result of each check. A draining gateway runs
// no checks.
func (h *Health) Ready(ctx context.Context) (bool, []Result) {
	switch err := h.state(); {
	case errors.Is(err, ErrStarting):
		return false, append([]Result{{Name: "gateway", Err: err}}, h.runChecks(ctx)...)
	case err != nil:
		return false, []Result{{Name: "gateway", Err: err}}
	}
	results := h.runChecks(ctx)
	ready := true
	for _, r := range results {
		ready = ready && r.Err == nil
	}
	// It may have begun to drain meanwhile.
	if err := h.state(); err != nil {
		return false, []Result{{Name: "gateway", Err: err}}
	}
	h.changed(ready)
	return ready, results
}

func (h *Health) changed(ready bool) {
	h.mu.Lock()
	if h.phase != nil {
		ready = false
	}
	change := ready != h.wasReady
	h.wasReady = ready
	notify := h.OnChange
	h.mu.Unlock()
	if change && notify != nil {
		notify(ready)
	}
}

// runChecks runs all checks concurrently, or returns their cached results.
func (h *Health) runChecks(ctx context.Context) []Result {
	h.checking.Lock()
	defer h.checking.Unlock()
	now := h.clock
	if now == nil {
		now = time.Now
	}
	if h.last != nil && now().Sub(h.lastEnd) < checkAge {
		return h.last
	}
	h.mu.Lock()
	results := make([]Result, len(h.names))
	checks := make([]Check, len(h.names))
	for i, name := range h.names {
		results[i].Name, checks[i] = name, h.checks[name]
	}
	h.mu.Unlock()

	// The caller may cancel, but other callers share the result.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), checkTimeout)
	defer cancel()
	var wg sync.WaitGroup
	for i := range checks {
		wg.Go(func() { results[i].Err = h.Redact(run(ctx, checks[i])) })
	}
	wg.Wait()
	h.last, h.lastEnd = results, now()
	return results
}

func run(ctx context.Context, c Check) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("the check failed: %v", r)
		}
	}()
	err = c(ctx)
	if err != nil && ctx.Err() != nil {
		return fmt.Errorf("no response within %s", checkTimeout)
	}
	return err
}
