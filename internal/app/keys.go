package app

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
)

// KeyFiles converts the configured key files for package auth.
func KeyFiles(cfg *config.Config) []auth.KeyFile {
	files := make([]auth.KeyFile, len(cfg.JWT.KeyFiles))
	for i, f := range cfg.JWT.KeyFiles {
		files[i] = auth.KeyFile{Path: f.Path, Algorithm: f.Alg}
	}
	return files
}

// MaxTokenFile bounds a token's file, in any encoding.
const MaxTokenFile = 8 * auth.MaxToken

// ExposedKeys lists the key files that other users can read or write.
func ExposedKeys(files []auth.KeyFile) (paths []string) {
	for _, f := range files {
		if exposedFile(f.Path) {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// ExposedText returns the warning for a secret file that other users can read.
func ExposedText(path string) string {
	return fmt.Sprintf("every user of this machine can read or change the signing key %s: chmod 600 %s", path, path)
}

// devKey returns the key of a data directory. It creates a missing one.
func devKey(dir string) (auth.KeyFile, error) {
	path := filepath.Join(dir, DevKeyFile)
	if input.Exists(path) { // an attempt to create it would fail on a full disk
		return auth.KeyFile{Path: path}, nil
	}
	if err := auth.CreateKeyFile(path); err != nil && !errors.Is(err, fs.ErrExist) {
		return auth.KeyFile{}, fmt.Errorf("creating the signing key: %w", err)
	}
	return auth.KeyFile{Path: path}, nil
}

// ReadToken reads a file that holds only a token.
func ReadToken(path string) (string, error) {
	value, err := input.ReadValue(path, MaxTokenFile)
	return value, input.SecretError(err)
}
