package config

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func loadFilesURL(value string) (*Config, error) {
	return Load(Options{Mode: Serve, Environ: append([]string{"AETHER_FILES_URL=" + value}, required...)})
}

func TestUnescapedSecretIsNotShown(t *testing.T) {
	t.Parallel()
	for _, secret := range []string{"/hidden", "12/hidden", "a/hidden", "?hidden", "a@hidden/hidden", "%2Fhidden"} {
		c, err := loadFilesURL("s3://KEY:" + secret + "@files")
		if strings.Contains(fmt.Sprint(c.Entries(), c.Notes(), err), "hidden") {
			t.Errorf("the secret %s is shown", secret)
		}
	}
	if _, err := loadFilesURL("s3://KEY:/secret@files"); err == nil || !strings.Contains(err.Error(), "escaped with %") {
		t.Errorf("got %v, want advice to escape the secret", err)
	}
	const harmless = "s3://files/team@home"
	if got := RedactURL(harmless); got != harmless {
		t.Errorf("a URL without a secret is shown as %s", got)
	}
}

func TestCommentMakesNoDirectory(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "files # shared")
	if _, err := loadFilesURL(path); err == nil || !strings.Contains(err.Error(), "comment") {
		t.Errorf("got %v, want an error about the comment", err)
	}
	if err := os.Mkdir(path, 0o700); err != nil {
		t.Fatal(err)
	}
	if _, err := loadFilesURL(path); err != nil {
		t.Errorf("an existing directory of that name must stay in use: %v", err)
	}
}
