package config

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestPathsSurviveTheUpdateOfAKubernetesVolume(t *testing.T) {
	t.Parallel()
	volume := t.TempDir()
	in := func(names ...string) string { return filepath.Join(volume, filepath.Join(names...)) }
	const first, second = "..2026_12_31_09_00_00.1234567890", "..2026_12_31_10_00_00.987654321"
	publish := func(version string) error {
		return errors.Join(
			os.MkdirAll(in(version, "conf"), 0o700),
			os.WriteFile(in(version, "conf", "gateway.yaml"), []byte("paths_from_file: true\njwt:\n  key_file: signing.hs256\n"), 0o600),
			os.WriteFile(in(version, "conf", "signing.hs256"), []byte(version), 0o600),
			os.Symlink(version, in("..data_tmp")), os.Rename(in("..data_tmp"), in("..data")),
		)
	}
	elsewhere := filepath.Join(t.TempDir(), "gateway.yaml")
	if err := errors.Join(publish(first), os.Symlink("..data/conf", in("conf")), os.Symlink(in("conf", "gateway.yaml"), elsewhere)); err != nil {
		t.Fatal(err)
	}
	c, err := Load(Options{Mode: Dev, File: elsewhere})
	if err := errors.Join(err, publish(second), os.RemoveAll(in(first))); err != nil {
		t.Fatal(err)
	}
	if key, err := os.ReadFile(c.JWT.KeyFiles[0].Path); string(key) != second {
		t.Errorf("after the update, the key is %q: %v", key, err)
	}
}
