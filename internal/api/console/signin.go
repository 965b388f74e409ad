package console

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/oauth2"

	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	// SignInPath is where the page lists the providers (GET), and begins, finishes or renews a sign-in (POST).
	SignInPath = "/console/signin"
	// maxSignInRequest bounds a request, in bytes.
	maxSignInRequest = 16 << 10
	// maxSignIns bounds the concurrent requests to providers. Further requests get status 429.
	maxSignIns = 64
)

// Verifier checks a provider's token. It must be safe for concurrent use.
type Verifier interface {
	Verify(ctx context.Context, token string) (*auth.Credential, error)
}

// SignIn runs the authorization code flow with PKCE for the page, which may call only its own origin.
// The browser tab keeps the state of a sign-in, so any gateway can finish it. SignIn is safe for
// concurrent use.
type SignIn struct {
	log      *slog.Logger
	failures *auth.Failures
	busy     chan struct{} // a semaphore of maxSignIns
	trust    atomic.Pointer[signInTrust]
}

type signInTrust struct {
	verifier  Verifier
	providers []*Provider
}

// signInRequest finishes a sign-in if it has a code, renews one if it has a refresh token, and begins one otherwise.
type signInRequest struct {
	Issuer string `json:"issuer"`
	// Path is that of the page, to which the provider returns.
	Path string `json:"path"`
	// Prompt asks the provider to authenticate the user again.
	Prompt   bool   `json:"prompt"`
	Code     string `json:"code"`
	Verifier string `json:"verifier"`
	// Responder is the parameter iss of the authorization response.
	Responder string `json:"iss"`
	Refresh   string `json:"refresh"`
}

// NewSignIn returns a handler that rejects requests until [SignIn.Use].
func NewSignIn(log *slog.Logger) *SignIn {
	return &SignIn{log: log, failures: auth.NewFailures(auth.FailuresOptions{Rate: guessesPerSecond}), busy: make(chan struct{}, maxSignIns)}
}

// Use sets the providers, and the verifier of their tokens.
func (s *SignIn) Use(v Verifier, providers []*Provider) { s.trust.Store(&signInTrust{v, providers}) }

// ServeHTTP implements [http.Handler].
func (s *SignIn) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	protect(w.Header())
	w.Header().Set("Cache-Control", "no-store")
	switch trust := s.trust.Load(); {
	case trust == nil:
		writeError(w, http.StatusServiceUnavailable, "the gateway is starting; try again in a moment")
	case r.Method == http.MethodGet:
		list := []map[string]string{}
		for _, p := range trust.providers {
			list = append(list, map[string]string{"name": p.Name, "issuer": p.Issuer})
		}
		writeJSON(w, http.StatusOK, list)
	case r.Method != http.MethodPost:
		w.Header().Set("Allow", "GET, POST")
		writeError(w, http.StatusMethodNotAllowed, "only GET and POST are allowed")
	case !sameOrigin(r) || r.Header.Get("Origin") == "":
		writeError(w, http.StatusForbidden, "only the console's own page may sign in")
	default:
		s.post(w, r, trust)
	}
}

func (s *SignIn) post(w http.ResponseWriter, r *http.Request, trust *signInTrust) {
	var q signInRequest
	if json.NewDecoder(http.MaxBytesReader(w, r.Body, maxSignInRequest)).Decode(&q) != nil {
		writeError(w, http.StatusBadRequest, "malformed request")
		return
	}
	i := slices.IndexFunc(trust.providers, func(p *Provider) bool { return p.Issuer == q.Issuer })
	if i < 0 {
		writeError(w, http.StatusNotFound, "auth.providers has no such provider with a client_id")
		return
	}
	if wait := s.failures.Admit(peerOf(r)); wait > 0 {
		writeThrottled(w, wait)
		return
	}
	select {
	case s.busy <- struct{}{}:
		defer func() { <-s.busy }()
	default:
		writeThrottled(w, time.Second)
		return
	}
	result, err := q.perform(r.Context(), trust.providers[i], trust.verifier, r.Header.Get("Origin"))
	if err == nil {
		writeJSON(w, http.StatusOK, result)
		return
	}
	_, _ = s.failures.Failed(peerOf(r)) // the next request is throttled
	if errors.Is(err, errDenied) {
		writeError(w, http.StatusForbidden, err.Error())
		return
	}
	s.log.Warn("sign-in failed", "issuer", q.Issuer, "error", err)
	writeError(w, http.StatusBadGateway, "the identity provider is unavailable; the gateway's log has the cause")
}

// errDenied marks the errors that the user may read.
var errDenied = errors.New("the sign-in was denied")

func (q *signInRequest) perform(ctx context.Context, p *Provider, v Verifier, origin string) (map[string]any, error) {
	d, err := p.discover(ctx)
	if err != nil {
		return nil, fmt.Errorf("discovery: %w", err)
	}
	client := p.config(d, origin+strings.TrimSuffix(path.Clean("/"+q.Path), "/")+"/")
	ctx = context.WithValue(ctx, oauth2.HTTPClient, p.client())
	var tokens *oauth2.Token
	switch {
	case q.Refresh != "":
		tokens, err = p.refresh(ctx, client, q.Refresh)
	case q.Code == "":
		state, verifier := rand.Text(), oauth2.GenerateVerifier()
		options := append(asOptions(p.authorizationParameters(q.Prompt)), oauth2.S256ChallengeOption(verifier))
		return map[string]any{"url": client.AuthCodeURL(state, options...), "state": state, "verifier": verifier}, nil
	case q.Verifier == "":
		return nil, fmt.Errorf("%w: the PKCE verifier is missing", errDenied)
	case q.Responder != p.Issuer && (q.Responder != "" || d.NamesIssuer):
		return nil, fmt.Errorf("%w: the response is from another provider", errDenied)
	default:
		tokens, err = client.Exchange(ctx, q.Code, append(asOptions(p.tokenParameters()), oauth2.VerifierOption(q.Verifier))...)
	}
	if e, ok := errors.AsType[*oauth2.RetrieveError](err); ok {
		// The error's own text has the response's body, which must stay out of the log.
		if e.ErrorCode == "" || e.Response.StatusCode >= http.StatusInternalServerError {
			return nil, fmt.Errorf("the token endpoint responded with status %d", e.Response.StatusCode)
		}
		return nil, fmt.Errorf("%w by the provider: %.64s %.256s", errDenied, e.ErrorCode, e.ErrorDescription)
	} else if err != nil {
		return nil, err
	}
	return accept(ctx, v, tokens)
}

// accept returns the access token, or else the ID token, with the identity that the gateway derives from it.
func accept(ctx context.Context, v Verifier, tokens *oauth2.Token) (map[string]any, error) {
	id, _ := tokens.Extra("id_token").(string)
	token := tokens.AccessToken
	c, accessErr := v.Verify(ctx, token)
	if accessErr != nil {
		var err error
		if c, err = v.Verify(ctx, id); err != nil {
			return nil, fmt.Errorf("%w: the gateway accepts neither the access token (%w) nor the ID token (%w)", errDenied, accessErr, err)
		}
		token = id
	}
	if c.Kind != auth.KindUser && !c.IsStaff() {
		return nil, fmt.Errorf("%w: the token is of kind %s, and the console needs a viewer, a user or an operator", errDenied, c.Kind)
	}
	return map[string]any{"token": token, "idToken": id, "refresh": tokens.RefreshToken, "role": c.Kind, "user": c.User, "workspaces": c.Workspaces}, nil
}
