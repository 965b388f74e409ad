package input

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// MaxPEM bounds a PEM file, in bytes. It leaves room for a system's CA bundle in UTF-16.
const MaxPEM = 4 << 20

// TooLargeError reports input above its limit.
type TooLargeError struct {
	Limit int // bytes
}

func (e *TooLargeError) Error() string {
	if e.Limit%(1<<10) == 0 {
		return fmt.Sprintf("it is larger than %d KiB", e.Limit>>10)
	}
	return fmt.Sprintf("it is larger than %d bytes", e.Limit)
}

// ReadAll returns the undecoded bytes of r. More than limit bytes are a [TooLargeError].
func ReadAll(r io.Reader, limit int) ([]byte, error) {
	raw, err := io.ReadAll(io.LimitReader(r, int64(limit)+1))
	if err != nil {
		return nil, err
	}
	if len(raw) > limit {
		return nil, &TooLargeError{limit}
	}
	return raw, nil
}

// ReadFile returns the undecoded bytes of a file of at most limit bytes. It
// resolves the path with [Path]. Every error is an [fs.PathError].
func ReadFile(path string, limit int) ([]byte, error) {
	path = Path(path)
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	raw, err := ReadAll(f, limit)
	if _, large := errors.AsType[*TooLargeError](err); large {
		err = &fs.PathError{Op: "read", Path: path, Err: err}
	}
	return raw, err
}

// readAs returns the content of a file after decode. Every error is an [fs.PathError].
func readAs[T any](path string, limit int, decode func([]byte) (T, error)) (content T, err error) {
	raw, err := ReadFile(path, limit)
	if err != nil {
		return content, err
	}
	if content, err = decode(raw); err != nil {
		err = &fs.PathError{Op: "read", Path: Path(path), Err: err}
	}
	return content, err
}

// ReadText returns the [Text] of a file, such as YAML or JSON.
func ReadText(path string, limit int) ([]byte, error) { return readAs(path, limit, Text) }

// ReadValue returns the [Value] of a file, such as a token.
func ReadValue(path string, limit int) (string, error) { return readAs(path, limit, Value) }

// ReadSecret returns the [Secret] of a file.
func ReadSecret(path string, limit int) ([]byte, error) { return readAs(path, limit, Secret) }

// ReadPEM returns the [PEM] of a file.
func ReadPEM(path string) ([]byte, error) { return readAs(path, MaxPEM, PEM) }

// ReadCertPool returns the CA certificates of a PEM file.
func ReadCertPool(path string) (*x509.CertPool, error) {
	text, err := ReadPEM(path)
	if err != nil {
		return nil, err
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("%s contains no PEM certificate", path)
	}
	return pool, nil
}

// ReadKeyPair returns a certificate chain and its private key from PEM files.
func ReadKeyPair(certFile, keyFile string) (tls.Certificate, error) {
	cert, err := ReadPEM(certFile)
	if err != nil {
		return tls.Certificate{}, err
	}
	key, err := ReadPEM(keyFile)
	if err != nil {
		return tls.Certificate{}, SecretError(err)
	}
	return tls.X509KeyPair(cert, key)
}
