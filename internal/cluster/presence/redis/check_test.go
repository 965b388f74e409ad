//go:build integration

package redis

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/presencetest"
)

func TestMissingRightsAreNamedAtTheStart(t *testing.T) {
	t.Parallel()
	for without, want := range map[string]string{
		"": "", "-info": "run INFO", "resetchannels": "subscribe", "-subscribe": "subscribe", "-publish": "run PUBLISH ",
		"-@scripting": "run scripts", "resetkeys": "run scripts", "-zrangebylex -time": "run TIME, ZRANGEBYLEX ",
	} {
		t.Run(without, func(t *testing.T) {
			t.Parallel()
			w := setup(t)
			var command []any
			for word := range strings.FieldsSeq("ACL SETUSER user on >hidden " + ACL + " " + without) {
				command = append(command, word)
			}
			if err := w.raw.Do(t.Context(), command...).Err(); err != nil {
				t.Fatal(err)
			}
			a := w.start("a", func(o *Options) { o.URL = "redis://user:hidden@" + w.server.Addr() + "/1" })
			w.Advance(presence.TTL + time.Second)
			if want == "" {
				presencetest.Take(t, a, claim("one", "agent::x"))
				return
			}
			unavailableErr, ok := errors.AsType[*presence.UnavailableError](a.Status())
			if !ok || !unavailableErr.Permanent || !strings.Contains(unavailableErr.Reason, want) || !strings.Contains(unavailableErr.Reason, ACL) {
				t.Errorf("status %v; want a permanent error with %q and the ACL rules", a.Status(), want)
			}
		})
	}
}

func TestRightsScriptTriesEveryCommand(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("lua/*.lua")
	if err != nil || len(files) == 0 {
		t.Fatalf("no scripts: %v", err)
	}
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile(`\bcall\(('\w+')`).FindAllStringSubmatch(string(source), -1) {
			if !strings.Contains(rightsSource, "{ "+m[1]) {
				t.Errorf("%s uses %s, which rights.lua does not try", file, m[1])
			}
		}
	}
}
