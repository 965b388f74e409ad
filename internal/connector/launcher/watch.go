package launcher

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// maxWatched bounds the files and directories that one scan visits.
const maxWatched = 20_000

// sourceExtensions leaves out the formats that a replica commonly writes, which would restart it in a loop.
var sourceExtensions = []string{".py", ".js", ".mjs", ".cjs", ".jsx", ".ts", ".mts", ".cts", ".tsx", ".go", ".sh", ".toml", ".yaml", ".yml", ".env"}

// IsSource reports whether a file has the name of source code or of a configuration.
func IsSource(name string) bool { return slices.Contains(sourceExtensions, filepath.Ext(name)) }

// Watcher finds changed files. It polls, which also works in the mounts of containers and on network file
// systems. It is not safe for concurrent use.
type Watcher struct {
	sources string
	paths   []string
	// applied are the files that the replicas run, and seen those of the last scan.
	applied, seen map[string]fileVersion
}

type fileVersion struct{ size, modified int64 }

// Watch watches the source files below a directory, unless that is "", and all files at or below some paths.
func Watch(sources string, paths []string) (*Watcher, error) {
	for _, path := range paths {
		if _, err := os.Stat(path); err != nil {
			return nil, err
		}
	}
	w := &Watcher{sources: sources, paths: paths}
	files, complete := w.scan()
	if !complete {
		return nil, fmt.Errorf("there are more than %d files to watch; use only --watch-path, with smaller directories", maxWatched)
	}
	w.applied, w.seen = files, files
	return w, nil
}

// Changed returns a file that was added, changed or removed, or "". It reports a change once two scans in
// a row agree, so that a checkout or a build causes one restart.
func (w *Watcher) Changed() string {
	files, _ := w.scan()
	settled := maps.Equal(files, w.seen)
	w.seen = files
	if !settled {
		return ""
	}
	before := w.applied
	w.applied = files
	for _, either := range []map[string]fileVersion{files, before} {
		for path := range either {
			if files[path] != before[path] {
				return path
			}
		}
	}
	return ""
}

func (w *Watcher) scan() (files map[string]fileVersion, complete bool) {
	s := scanner{files: map[string]fileVersion{}}
	for _, path := range w.paths {
		s.add(path, func(name string) bool { return !strings.HasSuffix(name, "~") })
	}
	if w.sources != "" {
		s.add(w.sources, IsSource)
	}
	return s.files, s.visited <= maxWatched
}

type scanner struct {
	files   map[string]fileVersion
	visited int
}

// add records a file, or the wanted files below a directory. What it cannot read counts as absent.
func (s *scanner) add(path string, wanted func(name string) bool) {
	info, err := os.Stat(path)
	if err != nil {
		return
	}
	if !info.IsDir() {
		s.files[path] = fileVersion{info.Size(), info.ModTime().UnixNano()}
		return
	}
	entries, _ := os.ReadDir(path)
	if slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() == "pyvenv.cfg" }) {
		return
	}
	for _, e := range entries {
		s.visited++
		if s.visited <= maxWatched && !ignored(e.Name()) && (e.IsDir() || wanted(e.Name())) {
			s.add(filepath.Join(path, e.Name()), wanted)
		}
	}
}

func ignored(name string) bool {
	return strings.HasPrefix(name, ".") && name != ".env" || name == "node_modules" || name == "__pycache__"
}
