package auth

import (
	"bytes"
	"crypto/rand"
	"encoding/asn1"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// KeyFile names a key file, or a directory of them.
type KeyFile struct {
	Path string
	// ID is the kid. It defaults to the file name without its extension, and is ignored for a
	// directory.
	ID string
	// Algorithm is the required algorithm, or "" for any. HS256 marks the file as a secret
	// whatever its name, and an RS or PS algorithm selects an RSA key's padding and hash.
	Algorithm string
}

const (
	secretExt  = ".hs256"
	pemExt     = ".pem"
	maxKeyFile = 64 << 10 // bytes; a larger file is not a key

	secretHint = "if it holds an HS256 secret, name it *" + secretExt + " or write HS256: before its path"
)

// LoadKeyFiles is LoadKeys for files that need no options.
func LoadKeyFiles(paths ...string) (*Keys, error) {
	files := make([]KeyFile, len(paths))
	for i, p := range paths {
		files[i].Path = p
	}
	return LoadKeys(files...)
}

// LoadKeys reads key files into a set, in order. A file named *.hs256, or with the algorithm
// HS256, holds a secret of at least 32 bytes; see [input.Secret]. A secret that looks like
// PEM, DER or JSON is rejected, so that a public key never becomes an HMAC secret. Any other
// file is PEM with one public or private key, whose type determines the algorithm: RSA is
// RS256, P-256 is ES256, P-384 is ES384, P-521 is ES512, and Ed25519 is EdDSA.
//
// In a directory, LoadKeys reads *.hs256 and *.pem, sorted by name. It reports all problems at
// once. Errors wrap ErrKeyFile or ErrKeyAlgorithm, and never quote a file's content.
func LoadKeys(files ...KeyFile) (*Keys, error) {
	if len(files) == 0 {
		return nil, fmt.Errorf("%w: no key file is specified", ErrKeyFile)
	}
	var (
		keys     []Key
		problems []error
	)
	for _, f := range files {
		found, err := expand(f)
		if err == nil && len(found) == 0 {
			err = fmt.Errorf("%w: the directory contains no file *%s or *%s", ErrKeyFile, pemExt, secretExt)
		}
		if err != nil {
			problems = append(problems, fmt.Errorf("%s: %w", f.Path, err))
		}
		for _, one := range found {
			k, err := loadKey(one)
			if err != nil {
				problems = append(problems, fmt.Errorf("%s: %w", input.SecretPath(one.Path), err))
				continue
			}
			keys = append(keys, k)
		}
	}
	if len(problems) > 0 {
		return nil, errors.Join(problems...)
	}
	return NewKeys(keys...)
}

// expand returns the key files in a directory, or f itself if it is not a directory.
func expand(f KeyFile) ([]KeyFile, error) {
	if !isDirectory(f.Path) {
		return []KeyFile{f}, nil
	}
	entries, err := os.ReadDir(f.Path)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrKeyFile, withoutPath(err))
	}
	var files []KeyFile
	for _, e := range entries {
		ext := filepath.Ext(e.Name())
		if ext != secretExt && ext != pemExt || strings.HasPrefix(e.Name(), ".") {
			continue
		}
		// One file beyond the limit is enough to report the excess.
		if files = append(files, KeyFile{Path: filepath.Join(f.Path, e.Name()), Algorithm: f.Algorithm}); len(files) > maxKeys {
			break
		}
	}
	return files, nil
}

// isDirectory ignores errors, because reading the path as a file reports them.
func isDirectory(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

func loadKey(f KeyFile) (Key, error) {
	content, err := readKeyFile(f.Path)
	if err != nil {
		return Key{}, fmt.Errorf("%w: %w", ErrKeyFile, err)
	}
	return f.parse(content)
}

// parse decodes the file's content.
func (f *KeyFile) parse(content []byte) (Key, error) {
	id := f.ID
	if id == "" {
		name := filepath.Base(f.Path)
		if id = strings.TrimSuffix(name, filepath.Ext(name)); id == "" {
			id = name
		}
	}
	switch _, known := methods[f.Algorithm]; {
	case f.Algorithm != "" && !known:
		return Key{}, ErrKeyAlgorithm
	case f.Algorithm == HS256, f.Algorithm == "" && filepath.Ext(f.Path) == secretExt:
		return secretKey(id, content)
	}
	text, err := input.PEM(content)
	if err != nil {
		return Key{}, fmt.Errorf("%w: it is not PEM: %w; %s", ErrKeyFile, err, secretHint)
	}
	k, err := parsePEM(id, text)
	if k.alg == RS256 && slices.Contains(rsaAlgorithms, f.Algorithm) {
		k.alg = f.Algorithm
	}
	if err == nil && f.Algorithm != "" && k.alg != f.Algorithm {
		return Key{}, fmt.Errorf("%w: it contains a key for %s, not for %s", ErrKeyFile, k.alg, f.Algorithm)
	}
	return k, err
}

// secretKey decodes a secret's file.
func secretKey(id string, content []byte) (Key, error) {
	if isDER(content) { // its last byte may be a newline, without which it would pass for a secret
		return Key{}, checkSecret(content)
	}
	secret, err := input.Secret(content)
	if err != nil {
		return Key{}, fmt.Errorf("%w: %w", ErrKeyFile, err)
	}
	return NewKey(id, secret)
}

func readKeyFile(path string) ([]byte, error) {
	content, err := input.ReadFile(path, maxKeyFile)
	return content, withoutPath(err)
}

// withoutPath removes the path from an error, for callers that print the path themselves.
func withoutPath(err error) error {
	if pe, ok := errors.AsType[*os.PathError](err); ok {
		return pe.Err
	}
	return err
}

// checkSecret rejects a secret that is too short or looks like a public key.
func checkSecret(secret []byte) error {
	switch {
	case len(secret) < minSecret:
		return fmt.Errorf("%w: a secret needs at least %d bytes, this one has %d", ErrKeyFile, minSecret, len(secret))
	case bytes.Contains(secret, []byte("BEGIN")):
		return fmt.Errorf("%w: it contains BEGIN and looks like PEM, not like a secret", ErrKeyFile)
	case isDER(secret):
		return fmt.Errorf("%w: it parses as DER and looks like a key or a certificate, not like a secret", ErrKeyFile)
	case json.Valid(bytes.TrimPrefix(secret, []byte("\ufeff"))):
		return fmt.Errorf("%w: it parses as JSON and looks like a JWK, not like a secret", ErrKeyFile)
	case isEncodedDER(secret):
		return fmt.Errorf("%w: it is DER in base64 and looks like a key or a certificate, not like a secret", ErrKeyFile)
	case bytes.HasPrefix(secret, []byte("ssh-")), bytes.HasPrefix(secret, []byte("ecdsa-sha2-")):
		return fmt.Errorf("%w: it looks like an SSH public key, not like a secret", ErrKeyFile)
	}
	return nil
}

// isDER reports whether b is one ASN.1 sequence of elements, like a key or certificate. It
// parses the inner elements too: the outer element alone would match one random secret in 256,
// and the whole matches one in many millions.
func isDER(b []byte) bool {
	var outer asn1.RawValue
	rest, err := asn1.Unmarshal(b, &outer)
	if err != nil || len(bytes.TrimSpace(rest)) > 0 || outer.Tag != asn1.TagSequence || !outer.IsCompound || len(outer.Bytes) == 0 {
		return false
	}
	for inner := outer.Bytes; len(inner) > 0; {
		var element asn1.RawValue
		if inner, err = asn1.Unmarshal(inner, &element); err != nil {
			return false
		}
	}
	return true
}

// isEncodedDER is isDER for base64 text, such as a PEM body without its header and footer.
func isEncodedDER(b []byte) bool {
	text := strings.Join(strings.Fields(string(b)), "")
	for _, encoding := range []*base64.Encoding{base64.StdEncoding, base64.RawStdEncoding, base64.URLEncoding, base64.RawURLEncoding} {
		if raw, err := encoding.DecodeString(text); err == nil && isDER(raw) {
			return true
		}
	}
	return false
}

// CreateKeyFile atomically writes a new random secret to a file with mode 0600. The name must
// end in .hs256. If the file exists, it stays unchanged and the error wraps fs.ErrExist.
func CreateKeyFile(path string) (err error) {
	if filepath.Ext(path) != secretExt {
		return fmt.Errorf("%w: %s: the file name of a secret must end in %s", ErrKeyFile, path, secretExt)
	}
	secret := make([]byte, minSecret)
	_, _ = rand.Read(secret) // never fails
	// CreateTemp uses mode 0600.
	temp, err := os.CreateTemp(filepath.Dir(path), ".key-*")
	if err != nil {
		return fmt.Errorf("creating a key file: %w", err)
	}
	defer func() { _ = os.Remove(temp.Name()) }()
	_, err = temp.WriteString(hex.EncodeToString(secret) + "\n")
	if err == nil {
		err = temp.Sync()
	}
	if closeErr := temp.Close(); err == nil {
		err = closeErr
	}
	if err == nil {
		err = os.Link(temp.Name(), path) // unlike a rename, a link never overwrites
	}
	if err != nil {
		return fmt.Errorf("creating a key file: %w", err)
	}
	return nil
}
