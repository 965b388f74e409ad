package cli

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestACommandDoesNotGetTheKeyOfAConfiguredBucket(t *testing.T) {
	t.Parallel()
	const key = "AWS_SECRET_ACCESS_KEY=secret"
	for settings, inherits := range map[string]bool{"files: {url: 's3://files'}": false, "log: {level: info}": true} {
		c, p := &runCmd{}, &program{environ: []string{key, "AWS_ACCESS_KEY_ID=id"}}
		c.Config = filepath.Join(t.TempDir(), "gateway.yaml")
		if err := os.WriteFile(c.Config, []byte(settings), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := c.loadConfig(p); err != nil {
			t.Fatal(err)
		}
		env, err := c.environment(p, "", "")
		if err != nil || slices.Contains(env, key) != inherits {
			t.Errorf("with %s, the command gets %q: %v", settings, env, err)
		}
	}
}
