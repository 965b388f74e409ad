package auth

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
)

// keyFilePollInterval lets two polls fit in one second. It takes two to distinguish a
// half-written file from an invalid one.
const keyFilePollInterval = 500 * time.Millisecond

// FileKeys is a key set that follows its files. A changed, added or removed file takes effect
// within a second. Without files, the set is empty. It is safe for concurrent use.
//
// A missing or unusable file keeps its old key for one more poll, because it may be in the
// middle of a replacement. If two files have the same key id, neither key is accepted.
type FileKeys struct {
	files   []KeyFile
	log     *slog.Logger
	changed func()
	keys    atomic.Pointer[Keys]

	mu      sync.Mutex // serialises polls; Lookup does not take it
	loaded  map[string]keyFileState
	problem string // the last logged conflict between files
}

// keyFileState is the result of the last poll of one file.
type keyFileState struct {
	file   KeyFile
	sum    [sha256.Size]byte
	key    Key
	usable bool
	// stale means that the file is missing or unusable, and key is from the poll before.
	stale bool
}

var _ KeySource = (*FileKeys)(nil)

// OpenKeys reads key files like LoadKeys, with the same errors. [FileKeys.Job] follows their
// changes. log may be nil.
func OpenKeys(log *slog.Logger, files ...KeyFile) (*FileKeys, error) {
	if log == nil {
		log = slog.New(slog.DiscardHandler)
	}
	keys, err := LoadKeys(files...)
	if err != nil {
		return nil, err
	}
	f := &FileKeys{files: slices.Clone(files), log: log}
	f.keys.Store(keys)
	f.Look()
	return f, nil
}

// Current returns the current key set.
func (f *FileKeys) Current() *Keys { return f.keys.Load() }

// OnChange sets a callback that runs in the polling goroutine after the keys have changed.
// Call it before [FileKeys.Job] starts.
func (f *FileKeys) OnChange(changed func()) { f.changed = changed }

// Holds implements KeySource.
func (f *FileKeys) Holds(k Key) bool { return f.Current().Holds(k) }

// Lookup implements KeySource. It never waits.
func (f *FileKeys) Lookup(ctx context.Context, kid string, named bool) ([]Key, error) {
	return f.Current().Lookup(ctx, kid, named)
}

// Job returns the job that follows changes of the files.
func (f *FileKeys) Job() maintenance.Job {
	return maintenance.Job{Name: "reload key files", Every: keyFilePollInterval, Run: maintenance.Func(f.Look)}
}

// Look polls the files once and applies their changes.
func (f *FileKeys) Look() {
	f.mu.Lock()
	defer f.mu.Unlock()
	var keys []Key
	states := map[string]keyFileState{}
	add := func(file KeyFile) {
		if state, present := f.poll(file); present {
			states[file.Path] = state
			if state.usable {
				keys = append(keys, state.key)
			}
		}
	}
	for _, file := range f.files {
		found, err := expand(file)
		if err != nil {
			f.log.Error("cannot read a key directory; its keys are not accepted", "directory", file.Path, "error", err)
		}
		for _, one := range found {
			add(one)
		}
	}
	for path, previous := range f.loaded {
		if _, present := states[path]; !present { // removed from a directory
			add(previous.file)
		}
	}
	f.loaded = states
	keys, problem := withoutConflicts(keys)
	if problem != f.problem && problem != "" {
		f.log.Error("the key files conflict: " + problem)
	}
	f.problem = problem
	set, err := newKeys(keys, maxKeys)
	if err != nil { // unreachable after withoutConflicts
		set = &Keys{}
	}
	old := f.keys.Swap(set)
	if old.same(set) {
		return
	}
	f.log.Info("token verification keys changed", "before", old.String(), "now", set.String())
	if f.changed != nil {
		f.changed()
	}
}

// poll reads one file. present is false if the file is missing and has no key left.
func (f *FileKeys) poll(file KeyFile) (state keyFileState, present bool) {
	previous, known := f.loaded[file.Path]
	content, err := readKeyFile(file.Path)
	if gone := errors.Is(err, fs.ErrNotExist); gone && (!known || !previous.usable || previous.stale) {
		return keyFileState{}, false
	}
	sum := sha256.Sum256(content)
	if known && err == nil && previous.sum == sum && !previous.stale {
		return previous, true
	}
	var key Key
	if err == nil {
		key, err = file.parse(content)
	}
	switch {
	case err == nil:
		if known {
			f.log.Info("a key file has a new key", "file", file.Path)
		}
		return keyFileState{file: file, sum: sum, key: key, usable: true}, true
	case known && previous.usable && !previous.stale:
		return keyFileState{file: file, sum: sum, key: previous.key, usable: true, stale: true}, true
	case !known || previous.usable:
		f.log.Error("unusable key file; its keys are not accepted", "file", file.Path, "error", err)
	}
	return keyFileState{file: file, sum: sum}, true
}

// withoutConflicts drops the keys with duplicate ids or beyond the limit, and describes the
// last such problem.
func withoutConflicts(keys []Key) (accepted []Key, problem string) {
	count := map[string]int{}
	for _, k := range keys {
		count[k.id]++
	}
	for _, k := range keys {
		switch {
		case count[k.id] > 1:
			problem = fmt.Sprintf("several keys have the id %q; none of them is accepted", k.id)
		case len(accepted) == maxKeys:
			problem = fmt.Sprintf("only the first %d are accepted", maxKeys)
		default:
			accepted = append(accepted, k)
		}
	}
	return accepted, problem
}
