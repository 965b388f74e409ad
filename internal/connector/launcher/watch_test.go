package launcher

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestChangeRestartsEachReplicaOnce(t *testing.T) {
	t.Parallel()
	withLauncher(t, 2, 2, func(t *testing.T, p *pool) {
		p.with(func() { p.changed = "agent.py" })
		p.expect(t, idle, 2, 4)
		if failure := p.reportedFailure(); failure != "" {
			t.Errorf("the restart counts as the failure %q", failure)
		}
	})
}

func TestWatcherSeesSourcesAndNotWhatAReplicaWrites(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	write := func(name, text string) {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{"agent.py", "prompts/system.txt", "env/pyvenv.cfg"} {
		write(name, "")
	}
	w, err := Watch(dir, []string{filepath.Join(dir, "prompts")})
	if err != nil {
		t.Fatal(err)
	}
	check := func(name string, restarts bool) {
		first, second, third := w.Changed(), w.Changed(), w.Changed()
		if first+third != "" || (second != "") != restarts {
			t.Errorf("%s: the scans found %q, %q and %q", name, first, second, third)
		}
	}
	for name, restarts := range map[string]bool{
		"agent.py": true, "tools/new.ts": true, ".env": true, "prompts/system.txt": true,
		"agent.log": false, "memory.json": false, ".#agent.py": false, "env/lib/x.py": false, "node_modules/x/index.js": false,
	} {
		write(name, "changed")
		check(name, restarts)
	}
	os.Remove(filepath.Join(dir, "agent.py"))
	check("a removed file", true)
}
