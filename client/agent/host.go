package agent

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// The defaults of [HostOptions].
const (
	DefaultIdle      = time.Minute
	DefaultMaxAgents = 10_000
)

const (
	// hostProfile matches no registration, so the host gets only the launches for which it has reported room.
	hostProfile = "::host"
	// hostMaxBackoff brings the host back well within the grace window, after which the gateway would end its agents.
	hostMaxBackoff = 2 * time.Second
)

// HostOptions configure [Host]. The zero value is valid.
type HostOptions struct {
	// Client has the gateway's address and the host's credential. If Addr is empty, they come from AETHER_ADDR,
	// AETHER_TOKEN, AETHER_CA and AETHER_PLAINTEXT. Identity must be empty. The other fields apply to each agent.
	Client client.Options
	// Idle is how long an agent stays connected without a message, task, call or HTTP request; 0 means DefaultIdle.
	// A broadcast counts only if a handler takes it.
	Idle time.Duration
	// Max is the number of agents that run at once; 0 means DefaultMaxAgents. At the maximum, the host closes the
	// agent that has been idle longest. An agent whose [State] waits for a quota counts as idle for that, and
	// returns later. If all are busy, further agents wait for this host or another one.
	Max int
	// Name is the specifier of the host's own identity, and must be unique. By default, the host generates one that
	// its token covers. Set it only with an API key whose specifier is not "*".
	Name string
}

// Host runs the agents of an implementation in this process, each with its own session and task token, on
// shared connections. When an offline ag or tu address of the implementation gets work, Host calls create, and connects
// the result. It closes an agent that is idle, and calls create again for its next work. Calls of create can be
// concurrent. If create panics or returns nil, the agent's work waits, and the gateway retries the launch with a
// backoff of at most 30 s.
//
// The implementation must be registered with `gateway impl register --impl NAME --hosted`. The credential is that of
// a launcher, and the host serves all workspaces and specifiers that it covers. Several hosts share the agents.
//
// At SIGTERM, at SIGINT or when ctx ends, Host lets the running handlers finish as [client.Run] does, and returns
// nil. It returns an error if it cannot connect, if the implementation is not registered, or if it loses its
// credential. Without a Logger, it logs to [slog.Default].
//
// A token with `--spec 'eu-*'` serves the specifiers that begin with "eu-". A host runs no workers of a pool, and
// gets no launches for an address that a launcher serves. While all hosts are full, launches wait in order. Those
// of a sender who wakes many agents wait behind the others, and those of timers come last. A launch counts against
// tasks.max_open while it runs, and is deleted 15 minutes after its end unless it has failed.
//
// If a message keeps crashing hosts, they try the suspected agents one by one, so that only the guilty message
// becomes a dead letter.
func Host(ctx context.Context, implementation string, o HostOptions, create func(Address) *Agent) error {
	switch {
	case create == nil:
		return invalid("the function that creates the agents is nil")
	case o.Idle < 0 || o.Max < 0:
		return invalid("Idle and Max must not be negative")
	case o.Client.Identity != client.Identity{}:
		return invalid("Client.Identity is set, but a host chooses its own identity and those of its agents")
	}
	if err := o.Client.ReadEnvironment(); err != nil {
		return err
	}
	o.Idle, o.Max, o.Client.Logger = cmp.Or(o.Idle, DefaultIdle), cmp.Or(o.Max, DefaultMaxAgents), cmp.Or(o.Client.Logger, slog.Default())
	o.Client.Connections = cmp.Or(o.Client.Connections, new(client.Connections))
	ctx, stop := signal.NotifyContext(ctx, syscall.SIGTERM, os.Interrupt)
	defer stop()
	context.AfterFunc(ctx, stop) // a second signal ends the program

	h := newHost(o, create)
	defer close(h.done)
	c, err := client.Connect(ctx, h.ownOptions(ctx, implementation))
	switch {
	case err == nil:
		return h.run(ctx, c)
	case ctx.Err() != nil:
		return nil //nolint:nilerr // the host was stopped before it had an agent
	case client.CodeOf(err) == client.CodePermissionDenied, client.CodeOf(err) == client.CodeUnauthenticated:
		return fmt.Errorf("%w\n`gateway token create --kind orchestrator --workspace WORKSPACE --impl %s --spec '*'` creates a host's credential", err, implementation)
	}
	return err
}

// ownOptions returns the options of the host's own connection.
func (h *host) ownOptions(ctx context.Context, implementation string) client.Options {
	o := &h.Client
	name := h.Name
	if name == "" {
		name = strings.ReplaceAll(cmp.Or(specifierOfToken(ctx, o), "*"), "*", strings.ToLower(rand.Text()[:12]))
	}
	return client.Options{
		Addr: o.Addr, Others: o.Others, TLS: o.TLS, AllowPlaintext: o.AllowPlaintext, DialOptions: o.DialOptions,
		Token: o.Token, TokenSource: o.TokenSource, APIKey: o.APIKey, Identity: client.Orchestrator(implementation, name, hostProfile),
		ConnectTimeout: o.ConnectTimeout, WaitForIdentity: o.WaitForIdentity, MaxBackoff: hostMaxBackoff,
		OnNotice: h.onNotice, Logger: o.Logger, Name: o.Name,
	}
}

// specifierOfToken returns the pattern of specifiers in a JWT, or "" for any other credential. The gateway verifies it.
func specifierOfToken(ctx context.Context, o *client.Options) string {
	token := o.Token
	if o.TokenSource != nil {
		ctx, cancel := context.WithTimeout(ctx, cmp.Or(o.ConnectTimeout, client.DefaultConnectTimeout))
		defer cancel()
		token, _ = o.TokenSource(ctx) // Connect calls it again, and reports its error
	}
	_, rest, _ := strings.Cut(token, ".")
	encoded, _, _ := strings.Cut(rest, ".")
	payload, err := base64.RawURLEncoding.DecodeString(encoded)
	var claims struct {
		Spec string `json:"spec"`
	}
	if err != nil || json.Unmarshal(payload, &claims) != nil {
		return ""
	}
	return claims.Spec
}
