package client

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// welcomeWithout accepts the next stream as a gateway that does not support some extensions.
func (g *gateway) welcomeWithout(uris ...string) *peer {
	g.t.Helper()
	return g.welcomeWith(func(ack *aetherv1.ConnectionAck) {
		for _, e := range ack.GetNegotiatedExtensions() {
			e.Supported = !slices.Contains(uris, e.GetUri())
		}
	})
}

// wantFinalRefusal checks that an error names the missing extensions, and that the client does not try again.
func (g *gateway) wantFinalRefusal(err error, missing ...string) {
	g.t.Helper()
	want := "the gateway is older than 1.0.0, which this SDK requires: it lacks " + strings.Join(missing, ", ") + "; upgrade the gateway"
	if e, ok := errors.AsType[*Error](err); !ok || e.Code != CodeNotImplemented || e.Retryable || e.Message != want {
		g.t.Errorf("got %v, want %q", err, want)
	}
	pass(time.Minute)
	noneOf(g.t, g.streams)
}

func (g *gateway) connectInBackground(o Options) <-chan error {
	result := make(chan error, 1)
	go func() {
		_, err := Connect(g.t.Context(), o)
		result <- err
	}()
	return result
}

func TestConnectNamesTheExtensionsThatTheGatewayLacks(t *testing.T) {
	for name, c := range map[string]struct {
		configure func(*Options)
		missing   []string
	}{
		"any client":      {func(*Options) {}, []string{"urn:aether:inbox", "urn:aether:watchers"}},
		"an HTTP server":  {func(o *Options) { o.HTTPHandler = http.NotFoundHandler() }, []string{"urn:aether:http:server"}},
		"an orchestrator": {func(o *Options) { o.Identity = Orchestrator("echo", "1", "*") }, []string{"urn:aether:launcher"}},
		"an agent":        {func(*Options) {}, []string{"urn:aether:recovery"}},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				o := g.options()
				c.configure(&o)
				result := g.connectInBackground(o)
				g.welcomeWithout(c.missing...)
				g.wantFinalRefusal(expect(t, result), c.missing...)
			})
		})
	}
}

func TestConnectRefusesAServerThatIgnoresExtensions(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		result := g.connectInBackground(g.options())
		g.welcomeWith(func(ack *aetherv1.ConnectionAck) { ack.Reset() })
		g.wantFinalRefusal(expect(t, result), append(slices.Clone(commonExtensions), "urn:aether:recovery")...)
	})
}

func TestAReconnectToAGatewayWithoutAnExtensionEndsTheClient(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcome)
		unconfirmed := sendAsync(t, c, "ag::demo::x::1", "")
		p.nextSend()
		g.cut()
		p = g.welcomeWithout("urn:aether:inbox")
		expect(t, c.Done())
		g.wantFinalRefusal(c.Err(), "urn:aether:inbox")
		if got := outcomeOf(t, unconfirmed); CodeOf(got.err) != CodeUnknownOutcome {
			t.Errorf("the unconfirmed send: %+v", got)
		}
		p.quiet()
		_ = c.Close(t.Context()) // it repeats the failure
	})
}

// These extensions change what the gateway does, so a client that does not use them must not declare them.
func TestAPlainClientDeclaresNoExtensionOfAnOption(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o := g.options()
		o.Identity = Task("demo", "echo")
		c, p := g.connect(o, g.welcome)
		for _, declared := range p.init.GetExtensions() {
			if slices.Contains([]string{"urn:aether:http:server", "urn:aether:launcher", "urn:aether:recovery"}, declared.GetUri()) || declared.GetRequired() {
				t.Errorf("the client declares %v", declared)
			}
		}
		g.close(c, p)
	})
}

func TestAClientWorksWithoutItsOptionalExtensions(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), func() *peer { return g.welcomeWithout(optionalExtensions...) })
		for _, uri := range optionalExtensions {
			if !slices.ContainsFunc(p.init.GetExtensions(), func(d *aetherv1.ExtensionDeclaration) bool { return d.GetUri() == uri }) {
				t.Errorf("the client does not declare %s", uri)
			}
		}
		g.close(c, p)
	})
}
