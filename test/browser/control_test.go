//go:build integration

package browser

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
)

// control is the server through which scenarios change a page's environment. A request is POST
// /verb with a JSON object. The response is JSON, or status 500 with an error text.
type control struct {
	stage    stage
	gateways map[string]*gateway // by name
	ca       *tls.Config
	wanted   chan struct{} // closed when a scenario first needs a gateway of the pair
	once     sync.Once
}

// request holds the fields common to all verbs.
type request struct {
	Gateway string `json:"gateway"`
}

func (c *control) handler() http.Handler {
	mux := http.NewServeMux()
	handle(mux, c, "gateway", func(_ context.Context, g *gateway, _ struct{}) (any, error) {
		return map[string]string{"name": g.name, "origin": g.origin(), "grpc": g.GRPC, "program": g.Program}, nil
	})
	handle(mux, c, "token", func(_ context.Context, _ *gateway, q struct {
		Claims map[string]any `json:"claims"`
	},
	) (any, error) {
		return mint(time.Hour, q.Claims)
	})
	handle(mux, c, "run", c.run)
	handle(mux, c, "sessions", c.sessions)
	handle(mux, c, "log", func(ctx context.Context, g *gateway, q struct {
		Fits string `json:"fits"`
	},
	) (any, error) {
		return g.awaitLog(ctx, q.Fits)
	})
	handle(mux, c, "start", func(_ context.Context, g *gateway, _ struct{}) (any, error) { return nil, g.start() })
	handle(mux, c, "stop", func(_ context.Context, g *gateway, _ struct{}) (any, error) { return nil, g.stop(syscall.SIGTERM) })
	handle(mux, c, "kill", func(_ context.Context, g *gateway, _ struct{}) (any, error) { return nil, g.stop(syscall.SIGKILL) })
	handle(mux, c, "network", func(_ context.Context, g *gateway, q struct {
		Fault string `json:"fault"`
	},
	) (any, error) {
		return nil, g.fault(q.Fault)
	})
	handle(mux, c, "connections", func(_ context.Context, g *gateway, _ struct{}) (any, error) { return g.link.Count(), nil })
	handle(mux, c, "enter", func(ctx context.Context, g *gateway, p part) (any, error) {
		return c.stage.enter(ctx, g, c.trust(g), p)
	})
	handle(mux, c, "leave", func(ctx context.Context, _ *gateway, p part) (any, error) { return nil, c.stage.leave(ctx, p.As) })
	handle(mux, c, "say", func(ctx context.Context, _ *gateway, l line) (any, error) { return c.stage.say(ctx, l) })
	handle(mux, c, "cue", func(ctx context.Context, _ *gateway, q cue) (any, error) { return nil, c.stage.cue(ctx, q) })
	handle(mux, c, "report", func(ctx context.Context, _ *gateway, s step) (any, error) { return nil, c.stage.report(ctx, s) })
	handle(mux, c, "create", func(ctx context.Context, _ *gateway, t task) (any, error) { return c.stage.create(ctx, t) })
	handle(mux, c, "received", func(ctx context.Context, _ *gateway, q struct {
		As string `json:"as"`
		N  int    `json:"n"`
	},
	) (any, error) {
		a, err := c.stage.actor(q.As)
		if err != nil {
			return nil, err
		}
		return a.received(ctx, q.N)
	})
	return mux
}

// handle registers a verb. Its timeout is patience.
func handle[Q any](mux *http.ServeMux, c *control, verb string, do func(context.Context, *gateway, Q) (any, error)) {
	mux.HandleFunc("POST /"+verb, func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(r.Context(), patience)
		defer cancel()
		answer, err := func() (any, error) {
			var body bytes.Buffer
			if _, err := body.ReadFrom(r.Body); err != nil {
				return nil, err
			}
			var base request
			var q Q
			if err := errors.Join(json.Unmarshal(body.Bytes(), &base), json.Unmarshal(body.Bytes(), &q)); err != nil {
				return nil, err
			}
			g := c.gateways[base.Gateway]
			if g == nil {
				return nil, fmt.Errorf("there is no gateway %q", base.Gateway)
			}
			if g.ca != "" {
				c.once.Do(func() { close(c.wanted) })
			}
			select {
			case <-g.begun:
			case <-ctx.Done():
				return nil, fmt.Errorf("gateway %s has not been started: %w", g.name, ctx.Err())
			}
			return do(ctx, g, q)
		}()
		if err != nil {
			http.Error(w, fmt.Sprintf("%s: %v", verb, err), http.StatusInternalServerError)
			return
		}
		w.Header().Set("content-type", "application/json")
		_ = json.NewEncoder(w).Encode(answer)
	})
}

// trust returns the TLS configuration for a gateway's agents, or nil for plaintext.
func (c *control) trust(g *gateway) *tls.Config {
	if g.ca == "" {
		return nil
	}
	return c.ca
}

// run runs an operator's command against a gateway and returns its output.
func (c *control) run(_ context.Context, g *gateway, q struct {
	Args []string `json:"args"`
},
) (any, error) {
	token, err := operatorToken()
	if err != nil {
		return nil, err
	}
	shell := testgateway.Deployment{Program: g.Program, Dir: g.Dir, Env: []string{"AETHER_TOKEN=" + token, "AETHER_CA=" + g.ca}}
	out, said, code, err := shell.Try(append(q.Args, "--addr", g.GRPC, "--timeout", patience.String())...)
	if err != nil {
		return nil, err
	}
	if code != 0 {
		return nil, fmt.Errorf("gateway %s: exit status %d\n%s%s", strings.Join(q.Args, " "), code, out, said)
	}
	return out, nil
}

// sessions lists the connected sessions as an operator.
func (c *control) sessions(ctx context.Context, g *gateway, q struct {
	Prefix string `json:"prefix"`
},
) (any, error) {
	token, err := operatorToken()
	if err != nil {
		return nil, err
	}
	conn, err := grpc.NewClient(g.GRPC, grpc.WithTransportCredentials(client.Transport(g.GRPC, c.trust(g), false)))
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	ctx = metadata.AppendToOutgoingContext(ctx, "authorization", "Bearer "+token)
	all, err := adminv1.NewAdminClient(conn).ListSessions(ctx, &adminv1.ListSessionsRequest{IdentityPrefix: q.Prefix})
	names := []string{}
	for _, s := range all.GetSessions() {
		names = append(names, s.GetIdentity())
	}
	return names, err
}

// fault breaks or restores the network between pages and the gateway.
func (g *gateway) fault(kind string) error {
	switch kind {
	case "cut": // reset open connections and refuse new ones
		g.link.Refuse(true)
		g.link.Cut()
	case "break": // reset open connections
		g.link.Cut()
	case "hole": // keep connections open but forward nothing
		g.link.Blackhole(true)
	case "mute": // forward only the requests
		g.link.HoldDown(true)
	case "none":
		g.link.HoldDown(false)
		g.link.Blackhole(false)
		g.link.Refuse(false)
	default:
		return fmt.Errorf("there is no fault %q", kind)
	}
	return nil
}

// awaitLog waits until the current process logs a match for pattern, and returns the match.
func (g *gateway) awaitLog(ctx context.Context, pattern string) (string, error) {
	fits, err := regexp.Compile(pattern)
	if err != nil {
		return "", err
	}
	g.mu.Lock()
	p, started := g.Child, g.started
	g.mu.Unlock()
	if !started || p == nil {
		return "", fmt.Errorf("gateway %s does not run", g.name)
	}
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for {
		if found := fits.Find([]byte(p.Log())); found != nil {
			return string(found), nil
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return "", fmt.Errorf("gateway %s does not say %q:\n%s", g.name, pattern, p.Tail())
		}
	}
}
