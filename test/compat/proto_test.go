package compat

import (
	"path/filepath"
	"strings"
	"testing"
)

// releasedProto is the compiled protocol of a release. It stays as it is,
// whereas `make generate` moves proto/baseline.binpb forward.
const releasedProto = "interfaces/proto.binpb"

// bufBreaking compares a copy of the protocol files, changed by edit, with a
// release.
func bufBreaking(t *testing.T, r *release, edit func(dir string)) error {
	t.Helper()
	dir := t.TempDir()
	check(t, copyPaths(dir, root, "buf.yaml", "proto"))
	edit(dir)
	_, err := output(root, "scripts/buf.sh", "breaking", dir, "--against", try(filepath.Abs(r.file(releasedProto))).or(t))
	return err
}

func TestProtocolIsCompatible(t *testing.T) {
	slow(t)
	eachRelease(t, 0, func(t *testing.T, r *release) {
		if *update && r == newest() {
			check(t, copyFile(r.file(releasedProto), filepath.Join(try(r.tree()).or(t), "proto/baseline.binpb")))
		}
		check(t, bufBreaking(t, r, func(string) {}))
	})

	t.Run("the guard reports a renumbered field", func(t *testing.T) {
		err := bufBreaking(t, releases[0], func(dir string) {
			replaceInFile(t, filepath.Join(dir, "proto/aether/v1/task.proto"), "bool wake_on_any = 6;", "bool wake_on_any = 6000;")
		})
		if err == nil || !strings.Contains(err.Error(), `field "6" with name "wake_on_any"`) {
			t.Errorf("got %v, want a report of the field", err)
		}
	})
}
