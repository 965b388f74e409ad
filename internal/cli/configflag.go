package cli

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
)

// configFlag lets a command take its defaults from a gateway's configuration.
type configFlag struct {
	Config string `placeholder:"FILE" help:"The gateway's YAML file, which gives its data directory, keys and address; flags and variables override it (default: AETHER_CONFIG)."`
}

// configSource is the source of an address or a credential that the configuration has given.
const configSource = "--config"

// configurable is a command that embeds [configFlag].
type configurable interface{ loadConfig(p *program) error }

// serverSections hold settings that these commands do not use. Their secrets are often only in the
// gateway's own environment.
var serverSections = []string{"postgres", "rabbitmq", "redis", "files", "hooks", "webhooks"}

// loadConfig sets p.config if the flag or the environment names a file.
func (f *configFlag) loadConfig(p *program) error {
	if first(f.Config, p.getenv(config.FileVariable)) == "" {
		return nil
	}
	cfg, err := config.Load(config.Options{Mode: config.Dev, File: f.Config, Environ: p.environ}) // dev requires no servers
	problems, _ := errors.AsType[config.Problems](err)
	for _, problem := range problems {
		if !slices.ContainsFunc(serverSections, func(section string) bool { return strings.HasPrefix(problem.Key, section) }) {
			return err
		}
	}
	p.config = *cfg
	return nil
}

// configuredTLS returns settings that trust only the configured certificate, or nil if there is
// none. A command dials the listen address, which that certificate rarely names.
func (p *program) configuredTLS() (*tls.Config, error) {
	if p.config.TLS.CertFile == "" {
		return nil, nil
	}
	text, err := input.ReadPEM(p.config.TLS.CertFile)
	if err != nil {
		return nil, fmt.Errorf("tls.cert_file: %w", err)
	}
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if leaf, err := x509.ParseCertificate(block.Bytes); err == nil {
			settings := &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: x509.NewCertPool()}
			settings.RootCAs.AddCert(leaf)
			if len(leaf.DNSNames) > 0 {
				settings.ServerName = strings.Replace(leaf.DNSNames[0], "*", "gateway", 1)
			}
			return settings, nil
		}
	}
	return nil, fmt.Errorf("tls.cert_file: %s has no certificate", p.config.TLS.CertFile)
}
