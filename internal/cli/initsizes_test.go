package cli

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/config"
)

func TestInitialSizesFitTheDisk(t *testing.T) {
	t.Parallel()
	for room, want := range map[int64]string{0: "128MiB 64MiB", 19 << 30: "1920MiB 960MiB", 100 << 30: "10GiB 5GiB", 1 << 50: "64GiB 32GiB"} {
		if s := fitSizes(room, 5); s.stream.String()+" "+s.quota.String() != want {
			t.Errorf("%d bytes get %s and %s, want %s", room, s.stream, s.quota, want)
		}
	}
	if out := succeed(t, nil, "doctor", "--config", initSite(t).config()); !strings.Contains(out, "the disk has room for") || strings.Contains(out, "finished messages count") {
		t.Errorf("doctor:\n%s", out)
	}
}

func TestInitShrinksNoStream(t *testing.T) {
	t.Parallel()
	for _, size := range []string{"1000TiB", "0"} {
		data := t.TempDir()
		launchDev(t, data, "--config", write(t, t.TempDir()+"/dev.yaml", "streams.retention.max_bytes: "+size)).stop(t)
		cfg, err := config.Load(config.Options{Mode: config.Serve, File: initSite(t, "--data-dir", data).config()})
		noError(t, err)
		if got := cfg.Streams.Retention.MaxBytes.String(); got != size {
			t.Errorf("streams of %s get %s", size, got)
		}
	}
}
