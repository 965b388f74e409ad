package mcpjoin

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/base/version"
)

const (
	// handshakePatience is how long one handshake may be unanswered before the server also gets the other.
	handshakePatience = 5 * time.Second
	// maxPrepared bounds the resources that a link subscribes to, and maxPages the pages of a list.
	maxPrepared = 10_000
	maxPages    = 100
)

func self() object {
	return object{"name": encode("aether-gateway-join"), "version": encode(version.Version())}
}

// ownParams returns the parameters for a request of the connector's own.
func ownParams(isModern bool) object {
	if !isModern {
		return object{}
	}
	return object{}.with("_meta", map[string]any{metaVersion: modern, metaClient: self(), metaCapabilities: object{}})
}

// handshake begins the session in the preferred revision, or else in the other. A server that is silent
// is either still starting or ignores the method, so the first attempt stays open during the second.
func (l *link) handshake(ctx context.Context, preferModern bool) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	type outcome struct {
		modern bool
		about  object
		err    error
	}
	outcomes := make(chan outcome, 2)
	try := func(isModern bool) {
		about, err := l.greet(ctx, isModern)
		outcomes <- outcome{isModern, about, err}
	}
	go try(preferModern)
	var failures []error
	for second := time.After(handshakePatience); len(failures) < 2; {
		select {
		case <-second:
		case o := <-outcomes:
			if o.err == nil {
				l.modern, l.about = o.modern, o.about
				return l.begin(ctx)
			}
			failures = append(failures, o.err)
		}
		if second != nil {
			second = nil
			go try(!preferModern)
		}
	}
	if errors.Is(failures[0], failures[1]) {
		return failures[0]
	}
	return errors.Join(failures...)
}

// greet returns the server's description, in the form of the result of initialize.
func (l *link) greet(ctx context.Context, isModern bool) (object, error) {
	if !isModern {
		// Any host may call later, so the connector declares all that it can pass on.
		capabilities := map[string]any{"sampling": object{}, "elicitation": map[string]object{"form": {}, "url": {}}}
		if l.owner != "" {
			capabilities["roots"] = map[string]bool{"listChanged": true}
		}
		return l.ask(ctx, "initialize", object{"protocolVersion": encode(legacy), "capabilities": encode(capabilities), "clientInfo": encode(self())})
	}
	found, err := l.ask(ctx, "server/discover", ownParams(true))
	if err != nil {
		return nil, err
	}
	if !slices.Contains(member[[]string](found, "supportedVersions"), modern) {
		return nil, errors.New("the server does not have the revision " + modern)
	}
	about := found.without("supportedVersions", "resultType", "ttlMs", "cacheScope", "_meta")
	if about["serverInfo"] = found.child("_meta")[metaServer]; about["serverInfo"] == nil {
		about["serverInfo"] = encode(map[string]string{"name": "unnamed", "version": ""})
	}
	return about, nil
}

// begin ends the handshake. A server of the modern revision reports changes only on request.
func (l *link) begin(ctx context.Context) error {
	if !l.modern {
		return l.send(ctx, message{Method: "notifications/initialized"})
	}
	if filter := offered(l.about, filter{Tools: true, Prompts: true, Resources: true}); filter.Tools || filter.Prompts || filter.Resources {
		return l.send(ctx, message{ID: encode("lists"), Method: methodListen, Params: ownParams(true).with("notifications", filter)})
	}
	return nil
}

// once runs a setting of the server, unless it has succeeded before.
func (l *link) once(setting string, run func() error) error {
	l.mu.Lock()
	done, full := l.prepared[setting], len(l.prepared) >= maxPrepared
	l.mu.Unlock()
	switch {
	case done:
		return nil
	case full:
		return errorf(codeInvalidParams, "the server has %d subscriptions already", maxPrepared)
	}
	err := run()
	if err == nil {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.prepared[setting] = true
	}
	return err
}

// enableLog asks a server for all its log messages. Each host gets those of its own level.
func (l *link) enableLog(ctx context.Context) {
	if !l.modern && l.about.child("capabilities")["logging"] != nil {
		_ = l.once("log", func() error { // the call proceeds without a log
			_, err := l.ask(ctx, "logging/setLevel", object{"level": encode("debug")})
			return err
		})
	}
}

// watch subscribes to a resource for as long as the link lasts.
func (l *link) watch(ctx context.Context, uri string) error {
	key := "resource " + digest(uri)
	return l.once(key, func() error {
		if l.modern {
			return l.send(ctx, message{ID: encode(key), Method: methodListen, Params: ownParams(true).with("notifications", filter{URIs: []string{uri}})})
		}
		_, err := l.ask(ctx, "resources/subscribe", object{"uri": encode(uri)})
		return err
	})
}
