package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/config"
)

// The files that dev leaves in its data directory for the other commands.
const (
	devOperatorFile = "operator.jwt"
	devAddressFile  = "address"
)

// keyFlags select the key that signs or verifies a token.
type keyFlags struct {
	configFlag
	DataDir  string `placeholder:"DIR" help:"The data directory of gateway dev (default: .aether)."`
	KeyFile  string `placeholder:"FILE" help:"A key file to use instead of the data directory's key: *.hs256, HS256:PATH, a PEM private key, or PS256:PATH."`
	Issuer   string `placeholder:"ISS" help:"The iss claim (default: aether)."`
	Audience string `placeholder:"AUD" help:"The aud claim (default: aether)."`
}

// dataDir returns the directory that the flags, the environment or the configuration name.
func (f *keyFlags) dataDir(p *program) string {
	return first(p.file(f.DataDir, "AETHER_DATA_DIR"), p.config.DataDir, ".aether")
}

func (f *keyFlags) issuer(p *program) string {
	return first(f.Issuer, p.getenv("AETHER_AUTH_ISSUER"), p.config.Auth.Issuer, auth.DefaultIssuer)
}

func (f *keyFlags) audience(p *program) string {
	return first(f.Audience, p.getenv("AETHER_AUTH_AUDIENCE"), p.config.Auth.Audience, auth.DefaultAudience)
}

// source names where load reads the key.
func (f *keyFlags) source(p *program) string {
	switch {
	case f.KeyFile != "":
		return "the key from --key-file"
	case f.DataDir == "" && p.getenv("AETHER_JWT_KEY_FILE") != "":
		return "the key from AETHER_JWT_KEY_FILE"
	case len(p.config.JWT.KeyFiles) > 0:
		return "the key from jwt.key_file"
	}
	return "the key in the data directory " + f.dataDir(p)
}

// load reads the key from the first of: --key-file, AETHER_JWT_KEY_FILE unless there is --data-dir,
// the configuration, the data directory.
func (f *keyFlags) load(p *program) (*auth.Keys, error) {
	if f.KeyFile != "" && f.DataDir != "" {
		return nil, usagef("--key-file and --data-dir are mutually exclusive")
	}
	text := f.KeyFile
	if text == "" && f.DataDir == "" {
		text = p.getenv("AETHER_JWT_KEY_FILE")
	}
	files := app.KeyFiles(&p.config)
	if text != "" {
		parsed, err := config.ParseKeyFiles(text)
		if err != nil {
			return nil, fmt.Errorf("key file: %w", err)
		}
		files = make([]auth.KeyFile, len(parsed))
		for i, k := range parsed {
			files[i] = auth.KeyFile{Path: p.file(k.Path, ""), Algorithm: k.Alg}
		}
	}
	if len(files) > 0 {
		for _, path := range app.ExposedKeys(files) {
			fmt.Fprintf(p.stderr, "gateway: warning: %s\n", app.ExposedText(path))
		}
		return auth.LoadKeys(files...)
	}
	dir := f.dataDir(p)
	keys, err := auth.LoadKeyFiles(filepath.Join(dir, app.DevKeyFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("there is no key in %s: give the gateway's file with --config, its directory with --data-dir or its key with --key-file; for a new gateway, run `gateway dev --data-dir %s` once", dir, dir)
	}
	return keys, err
}

// writePrivate replaces a file atomically. Only its owner can read it.
func writePrivate(path, content string) error {
	f, err := os.CreateTemp(filepath.Dir(path), ".new-*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	if _, err = f.WriteString(content); err == nil {
		err = f.Sync()
	}
	if closeErr := f.Close(); err == nil {
		err = closeErr
	}
	if err == nil {
		err = os.Rename(f.Name(), path)
	}
	return err
}
