package client

import (
	"cmp"
	"crypto/tls"
	"os"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// adoptEnvironment completes the options, also with the identity and the task token that a launcher has set. It changes
// nothing if Addr is set, so the environment's credential goes only to the environment's gateway.
func (o *Options) adoptEnvironment(getenv func(string) string) error {
	if o.Addr != "" {
		return nil
	}
	if identity := getenv("AETHER_IDENTITY"); identity != "" && o.Identity.kind == kindNone {
		if o.Identity = workerIdentity(identity); o.Identity.kind == kindNone {
			return refused(CodeInvalidArgument, "AETHER_IDENTITY is %q, which is not a tb, ta, ag or tu address", identity)
		}
	}
	if !o.hasCredential() {
		o.TaskToken = getenv("AETHER_TASK_TOKEN")
	}
	return o.readEnvironment(getenv)
}

// ReadEnvironment completes the options from AETHER_ADDR, AETHER_TOKEN, AETHER_CA and AETHER_PLAINTEXT, as
// [Connect] does. The address defaults to 127.0.0.1:50051. It changes nothing if Addr is set.
func (o *Options) ReadEnvironment() error {
	if o.Addr != "" {
		return nil
	}
	return o.readEnvironment(os.Getenv)
}

func (o *Options) hasCredential() bool {
	return o.Token != "" || o.TokenSource != nil || o.APIKey != "" || o.TaskToken != ""
}

func (o *Options) readEnvironment(getenv func(string) string) error {
	addrs := strings.Split(strings.ReplaceAll(cmp.Or(getenv("AETHER_ADDR"), "127.0.0.1:50051"), " ", ""), ",")
	o.Addr, o.Others = addrs[0], append(addrs[1:], o.Others...)
	if !o.hasCredential() {
		o.Token = strings.TrimSpace(getenv("AETHER_TOKEN"))
	}
	o.AllowPlaintext = o.AllowPlaintext || getenv("AETHER_PLAINTEXT") == "true"
	if file := getenv("AETHER_CA"); file != "" && o.TLS == nil {
		roots, err := input.ReadCertPool(file)
		if err != nil {
			return refused(CodeInvalidArgument, "AETHER_CA: %v", err)
		}
		o.TLS = &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: roots}
	}
	return nil
}

// workerIdentity returns the identity of a worker at an address, or the zero value.
func workerIdentity(address string) Identity {
	switch s := strings.Split(address, "::"); {
	case len(s) == 3 && s[0] == "tb", len(s) == 4 && s[0] == "ta":
		return Task(s[1], s[2])
	case len(s) == 4 && s[0] == "ag":
		return Agent(s[1], s[2], s[3])
	case len(s) == 4 && s[0] == "tu":
		return UniqueTask(s[1], s[2], s[3])
	}
	return Identity{}
}
