//go:build integration

package testservices

import (
	"os"
	"path/filepath"
	"testing"
)

func TestSweepKeepsTheLiving(t *testing.T) {
	t.Parallel()
	tmp := t.TempDir()
	mine := filepath.Join(tmp, dirPrefix+"mine")
	beingMade := filepath.Join(tmp, dirPrefix+"new")
	for _, dir := range []string{mine, beingMade} {
		if err := os.Mkdir(dir, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	lock, err := lockDir(mine)
	if err != nil {
		t.Fatal(err)
	}
	defer lock.Close()
	sweep(tmp)
	for _, dir := range []string{mine, beingMade} {
		if _, err := os.Stat(dir); err != nil {
			t.Error(err)
		}
	}
}
