//go:build integration

package compat

import (
	"path/filepath"
	"strings"
	"testing"
)

// releasedProto is the compiled protocol of a release. It stays as it is,
// whereas `make generate` moves proto/baseline.binpb forward.
const releasedProto = "interfaces/proto.binpb"

// bufBreaking compares a copy of the protocol files, changed by edit, with the
// newest release.
func bufBreaking(t *testing.T, edit func(dir string)) error {
	t.Helper()
	dir := t.TempDir()
	check(t, copyPaths(dir, root, "buf.yaml", "proto"))
	edit(dir)
	_, err := output(root, "scripts/buf.sh", "breaking", dir, "--against", try(filepath.Abs(newest().file(releasedProto))).or(t))
	return err
}

func TestProtocolIsCompatible(t *testing.T) {
	slow(t)
	if *update {
		check(t, copyFile(newest().file(releasedProto), filepath.Join(try(newest().tree()).or(t), "proto/baseline.binpb")))
	}
	check(t, bufBreaking(t, func(string) {}))

	t.Run("the guard reports a renumbered field", func(t *testing.T) {
		err := bufBreaking(t, func(dir string) {
			replaceInFile(t, filepath.Join(dir, "proto/aether/v1/task.proto"), "bool wake_on_any = 6;", "bool wake_on_any = 6000;")
		})
		if err == nil || !strings.Contains(err.Error(), `field "6" with name "wake_on_any"`) {
			t.Errorf("got %v, want a report of the field", err)
		}
	})
}
