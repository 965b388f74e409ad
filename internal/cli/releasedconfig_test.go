//go:build integration

package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The files are those that init, the templates and deploy/recommended.env of that release have left in deployments.
func TestTheConfigurationsOfRelease100StillServe(t *testing.T) {
	t.Parallel()
	released := func(name string) string { return readFile(t, "internal/cli/testdata/1.0.0/"+name) }
	recommended := regexp.MustCompile(`(?m)^AETHER_\w+=.*$`).FindAllString(released("recommended.env"), -1)
	const paths = "paths_from_file: true\ndata_dir: data\njwt.key_file: [signing.hs256]\n"
	for name, c := range map[string]struct {
		file    string
		environ []string
	}{
		"init":            {file: released("init.yaml")},
		"template app":    {file: paths + released("app.yaml")},
		"template shop":   {file: released("shop.yaml")},
		"recommended.env": {file: paths, environ: append(recommended, "AETHER_AUTH_SCOPE_METRICS=true")},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := initSite(t).with(c.environ...)
			write(t, s.config(), c.file)
			key, err := os.ReadFile(filepath.Join(s.dir, "signing.hs256"))
			noError(t, err)
			noError(t, os.Mkdir(filepath.Join(s.dir, "secrets"), 0o700))
			write(t, filepath.Join(s.dir, "secrets", "signing.hs256"), string(key))
			write(t, filepath.Join(s.dir, "secrets", "hooks"), "whsec_"+strings.Repeat("c2VjcmV0", 6))

			g := s.serve()
			s.operate(g, "workspace", "create", "w")
			g.stop(t)
			printed := succeed(t, s.environ, "config", "print", s.config())
			for _, kept := range []string{`isolate: true`, `member_grace: "?1d`} {
				if !regexp.MustCompile(kept).MatchString(printed) {
					t.Errorf("the configuration has lost %s:\n%s", kept, printed)
				}
			}
		})
	}
}
