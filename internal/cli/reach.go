package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// reachTimeout is how long a client command waits for a gateway without --timeout.
	reachTimeout = 5 * time.Second
	// waitingAfter is when it prints that it is waiting.
	waitingAfter = time.Second
	// attemptTimeout bounds one attempt if there are several gateways, so that one that hangs
	// leaves time for the next.
	attemptTimeout = 2 * time.Second
)

// target describes a client command's connection, for error messages.
type target struct {
	addr string
	// from is the flag or the variable that gave the address, "" for a default.
	from string
	who  string
	// token is the flag or the variable that gave the credential. It is "" if the command signed
	// one with the key from keyFrom.
	token, keyFrom string
	// apiKey reports that the credential is an API key.
	apiKey bool
	// name is the command by which the user calls the program.
	name string
}

// place returns the address, and its source if it was configured.
func (t *target) place() string {
	if t.from == "" {
		return t.addr
	}
	return t.addr + " (" + t.from + ")"
}

// address returns the gateway's address: from --addr or AETHER_ADDR, or else that of a local
// gateway.
func (f *clientFlags) address(p *program) (addr, from string, err error) {
	switch env := p.getenv("AETHER_ADDR"); {
	case f.Addr != "":
		addr, from = f.Addr, "--addr"
	case env != "":
		addr, from = env, "AETHER_ADDR"
	default:
		addr, from = f.localAddress(p)
		return addr, from, nil
	}
	addr = strings.ReplaceAll(input.Unquote(addr), ", ", ",")
	for one := range strings.SplitSeq(addr, ",") {
		if one == "" {
			return addr, from, usagef("%s %s: an address is empty; separate addresses with commas, such as 10.0.0.1:50051,10.0.0.2:50051", from, addr)
		}
		if err := checkTarget(one, from); err != nil {
			return addr, from, err
		}
	}
	return addr, from, nil
}

// localAddress returns the address of a data directory's gateway, or of one that the environment
// or --config configures.
func (f *clientFlags) localAddress(p *program) (addr, from string) {
	if f.DataDir == "" {
		addr, from = p.getenv("AETHER_GRPC_ADDR"), "AETHER_GRPC_ADDR"
	}
	if addr == "" && (p.config.IsSet("grpc_addr") || p.config.IsSet("listen_host")) {
		addr, from = p.config.GRPCAddr, configSource
	}
	if host, port, err := net.SplitHostPort(addr); err == nil && port != "0" {
		if ip := net.ParseIP(host); host == "" || ip != nil && ip.IsUnspecified() {
			host = "127.0.0.1"
		}
		return net.JoinHostPort(host, port), from
	}
	if a, err := input.ReadValue(filepath.Join(f.dataDir(p), devAddressFile), 256); err == nil {
		return a, ""
	}
	return defaultAddr, ""
}

// checkTarget rejects an address that gRPC would misread.
func checkTarget(addr, from string) error {
	if strings.Contains(addr, ":///") || strings.HasPrefix(addr, "unix:") || strings.HasPrefix(addr, "unix-abstract:") {
		return nil // a gRPC target
	}
	if scheme, rest, found := strings.Cut(addr, "://"); found {
		return usagef("%s %s: expected HOST:PORT, without %s://, such as %s", from, addr, scheme, strings.TrimRight(rest, "/"))
	}
	if _, port, err := net.SplitHostPort(addr); err != nil || port == "" {
		return usagef("%s %s: expected HOST:PORT, such as %s", from, addr, net.JoinHostPort(strings.Trim(strings.TrimSuffix(addr, ":"), "[]"), "50051"))
	}
	return nil
}

// timeoutOr returns --timeout, or def without it.
func (f *clientFlags) timeoutOr(def time.Duration) (time.Duration, error) {
	if f.Timeout == "" {
		return def, nil
	}
	return positiveDuration("--timeout", f.Timeout)
}

func positiveDuration(flag, text string) (time.Duration, error) {
	d, err := config.ParseDuration(text)
	if err != nil || d <= 0 {
		return 0, usagef("%s: %q is not a positive duration", flag, text)
	}
	return d, nil
}

// reach connects, and prints a note if that takes a while.
func (f *clientFlags) reach(ctx context.Context, p *program, t *target, o client.Options) (*client.Client, error) {
	timeout, err := f.timeoutOr(cmp.Or(p.defaultTimeout, reachTimeout))
	if err != nil {
		return nil, err
	}
	if n := len(o.Others); n > 0 {
		// Leave time for the delays between the attempts.
		o.ConnectTimeout = min(attemptTimeout, timeout/time.Duration(n+2))
	}
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	connected := make(chan struct{})
	var teller sync.WaitGroup
	teller.Go(func() {
		wait := time.NewTimer(waitingAfter)
		defer wait.Stop()
		select {
		case <-wait.C:
			fmt.Fprintf(p.stderr, "waiting for the gateway at %s\n", t.place())
		case <-connected:
		case <-limited.Done():
		}
	})
	o.Logger = cmp.Or(o.Logger, slog.New(slog.DiscardHandler)) // the commands print their own errors
	c, err := client.Connect(limited, o)
	close(connected)
	teller.Wait()
	switch {
	case err == nil:
		return c, nil
	case ctx.Err() != nil && errors.Is(context.Cause(ctx), errInterrupted):
		return nil, errInterrupted
	}
	return nil, t.explain(err)
}

// explain adds advice to an error of the SDK.
func (t *target) explain(err error) error {
	todo := ""
	switch code := client.CodeOf(err); {
	case client.IsUnauthenticated(err):
		todo = t.credentialRefused(err.Error())
	case client.IsDuplicateIdentity(err):
		todo = "end the other session, or connect as another identity (for a user, another window); if its gateway just crashed, retry in 5 s"
	case strings.Contains(err.Error(), ops.NotGRPC):
		todo = t.wrongPort()
	case closedInHandshake(err.Error()):
		todo = "if the gateway at " + t.place() + " uses TLS, pass its CA certificate with --ca or AETHER_CA"
	case unreachable(err, code):
		todo = "is a gateway running at " + t.place() + "? " + t.howToStart() + ", or set another address with --addr or AETHER_ADDR"
	case code == client.CodeUnavailable:
		todo = "there is a gateway at " + t.place() + ", but it is not ready: check its log and /readyz on its ops port"
	}
	if todo == "" {
		return err
	}
	return fmt.Errorf("%w\n%s", err, todo)
}

// wrongPort returns advice for a target that is a gateway's HTTP port.
func (t *target) wrongPort() string {
	return t.place() + " is the HTTP port; use the gateway's grpc_addr, which has port 50051 by default"
}

// howToStart returns advice for starting a gateway at the target. An address from the environment
// of serve is not where dev listens.
func (t *target) howToStart() string {
	switch t.from {
	case "--addr", "AETHER_ADDR":
		return "start it"
	case "AETHER_GRPC_ADDR":
		return "start it with `" + t.name + " serve`"
	}
	return "start one with `" + t.name + " dev`"
}

// explainClaim is explain for a connect, where a denial concerns the identity.
func (t *target) explainClaim(err error) error {
	switch {
	case !client.IsPermission(err):
		return err
	case strings.Contains(err.Error(), wireerr.PhraseNoMembership):
		return fmt.Errorf("%w\nan operator removed the user, which overrides the credential: `%s workspace members WORKSPACE` shows the override, and --clear-override USER clears it", err, t.name)
	}
	return fmt.Errorf("%w\nthe credential must cover %s; %s", err, t.who, t.otherCredential())
}

// credentialRefused returns advice for a rejected credential.
func (t *target) credentialRefused(why string) string {
	switch {
	case t.apiKey:
		return "the API key from " + t.token + " is revoked, expired or unknown: `" + t.name + " key list` shows an operator the valid keys, and `" +
			t.name + " key create` creates a new one" + t.unset()
	case strings.Contains(why, wireerr.PhraseRevoked) && t.token == "":
		return "an operator just revoked the tokens signed with " + t.keyFrom + " for " + t.who + "; retry in a second to use a new token"
	case strings.Contains(why, wireerr.PhraseRevoked):
		return "an operator revoked the credential from " + t.token + ": `" + t.name + " token create` creates a new one" + t.unset()
	case t.token != "" && (strings.Contains(why, wireerr.PhraseNoProvider) || strings.Contains(why, wireerr.PhraseOtherAudience)):
		return "`" + t.name + " token inspect --config FILE` shows why the gateway's configuration rejects the credential from " + t.token
	case t.token == certificateFlag:
		return "the certificate from " + certificateFlag + " is accepted as a credential only if auth.certificates of the gateway at " + t.place() + " has an entry for it"
	case t.token == "":
		return "the credential was signed with " + t.keyFrom + ", which is not a key of the gateway at " + t.place() +
			": specify the gateway's key with --key-file or --data-dir, or pass a credential with --token or AETHER_TOKEN"
	case strings.Contains(why, wireerr.PhraseExpired):
		return "the credential from " + t.token + " has expired: create a new one with `" + t.name + " token create`" + t.unset()
	}
	return "the credential from " + t.token + " must be signed with a key of the gateway at " + t.place() + ": `" + t.name +
		" token create` with its --data-dir or --key-file creates one" + t.unset()
}

// otherCredential returns advice for getting a credential that covers the principal.
func (t *target) otherCredential() string {
	if t.token == "" {
		return "it was signed with " + t.keyFrom
	}
	return "this one came from " + t.token + ": create another with `" + t.name + " token create`" + t.unset()
}

// unset returns advice for an environment variable that was meant for another command.
func (t *target) unset() string {
	if t.token != "AETHER_TOKEN" {
		return ""
	}
	return ", or `unset AETHER_TOKEN` to use a token signed with " + t.keyFrom
}

// closedInHandshake reports whether a gRPC error says that the server closed a
// new connection, as a TLS server does to a plaintext client. The client notices
// that when it reads the server's preface or, if it is slow, while it still writes.
func closedInHandshake(text string) bool {
	return strings.Contains(text, "server preface") ||
		strings.Contains(text, "write: broken pipe") || strings.Contains(text, "write: connection reset")
}

// unreachable reports whether no gateway responded, as opposed to one that rejected the client.
func unreachable(err error, code client.Code) bool {
	if code == client.CodeConnection {
		return true
	}
	return code == client.CodeUnavailable && dialFailed(err.Error())
}

// dialFailed reports whether a gRPC error says that no connection was made. The library keeps only the cause's text.
func dialFailed(text string) bool {
	return strings.Contains(text, "connection error:") || strings.Contains(text, "name resolver error")
}
