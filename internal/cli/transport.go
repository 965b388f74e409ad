package cli

import (
	"crypto/tls"
	"fmt"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// certificateFlag is the credential's source for a command that connects with a certificate.
const certificateFlag = "--cert"

// tlsFlags configure a command's TLS.
type tlsFlags struct {
	CA        string `name:"ca" placeholder:"FILE" help:"CA certificate (PEM) for verifying the gateway (default: AETHER_CA, else the system roots)."`
	Cert      string `placeholder:"FILE" help:"Client certificate (PEM) to authenticate with instead of a token (default: AETHER_CERT)."`
	Key       string `placeholder:"FILE" help:"The private key of --cert (default: AETHER_KEY)."`
	Plaintext bool   `help:"Allow sending the credential unencrypted to a remote host."`
}

// transport returns the TLS settings of the flags and the environment, and reports whether the
// client presents a certificate. Without any, a local gateway's configuration decides. With nil,
// the SDK chooses: plain text to this machine, TLS to others.
func (f *tlsFlags) transport(p *program, to *target) (config *tls.Config, own bool, err error) {
	ca := p.file(f.CA, "AETHER_CA")
	cert, key := p.file(f.Cert, "AETHER_CERT"), p.file(f.Key, "AETHER_KEY")
	switch {
	case (cert == "") != (key == ""):
		return nil, false, usagef("--cert and --key must be used together")
	case ca == "" && cert == "" && !f.Plaintext && to.from != "--addr" && to.from != "AETHER_ADDR":
		config, err = p.configuredTLS()
		return config, false, err
	case ca == "" && cert == "":
		return nil, false, nil
	case f.Plaintext:
		return nil, false, usagef("--plaintext disables TLS and cannot be used with --ca or --cert")
	}
	config = &tls.Config{MinVersion: tls.VersionTLS12}
	if ca != "" {
		config.RootCAs, err = input.ReadCertPool(ca)
		if err != nil {
			return nil, false, fmt.Errorf("--ca: %w", err)
		}
	}
	if cert != "" {
		pair, err := input.ReadKeyPair(cert, key)
		if err != nil {
			return nil, false, fmt.Errorf("--cert and --key: %w", err)
		}
		config.Certificates = []tls.Certificate{pair}
	}
	return config, cert != "", nil
}
