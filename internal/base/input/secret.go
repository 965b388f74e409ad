package input

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
)

// SecretPath returns the path of a secret's file for output. It replaces the part that does not exist with "***",
// because a user may have given the secret itself in place of its path. A name with a key file's extension is no secret.
func SecretPath(path string) string {
	resolved := Path(path)
	extension := filepath.Ext(path)
	namesKeyFile := extension == ".pem" || strings.HasPrefix(extension, ".hs256")
	if path == "" || Exists(resolved) || namesKeyFile {
		return path
	}
	dir := filepath.Dir(resolved)
	for dir != filepath.Dir(dir) && !Exists(dir) {
		dir = filepath.Dir(dir)
	}
	return filepath.Join(dir, "***")
}

// SecretError applies [SecretPath] to the error of reading a secret's file. It keeps nil.
func SecretError(err error) error {
	failed, ok := errors.AsType[*fs.PathError](err)
	if !ok || SecretPath(failed.Path) == failed.Path {
		return err
	}
	return fmt.Errorf("%s %s: %w; the name is omitted, because it may be the secret itself", failed.Op, SecretPath(failed.Path), failed.Err)
}
