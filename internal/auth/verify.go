package auth

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// MaxToken is the maximum size of a token, in bytes.
	MaxToken = 16 << 10

	// DefaultLeeway and MaxLeeway bound the clock skew between issuer and gateway.
	DefaultLeeway = 10 * time.Second
	MaxLeeway     = 30 * time.Second
)

// Options configure a Verifier.
type Options struct {
	// Keys verify the signatures of tokens. It is required.
	Keys KeySource
	// Providers verify the tokens of their issuers, in place of Keys.
	Providers []*Provider
	// APIKeys looks up API keys. Nil rejects them all.
	APIKeys APIKeys
	// Certificates lists the client certificates that count as credentials. It may be nil.
	Certificates *Certificates
	// Anonymous lets agents, tasks and users on loopback connect without a
	// credential.
	Anonymous bool
	// Issuer and Audience are the required iss and aud claims. They default to DefaultIssuer
	// and DefaultAudience. A key may have its own issuer.
	Issuer, Audience string
	// Leeway is the tolerance for exp and nbf when connecting. Zero means DefaultLeeway, and a
	// negative value means none. More than MaxLeeway is an error.
	Leeway time.Duration
	// Clock defaults to time.Now.
	Clock func() time.Time
}

// Verifier checks credentials. It is immutable and safe for concurrent use.
type Verifier struct {
	keys             KeySource
	apiKeys          APIKeys
	taskTokens       TaskTokens   // nil rejects them all
	deleted          DeletedSince // may be nil
	certificates     *Certificates
	anonymous        bool
	issuer, audience string
	providers        map[string]*Provider // by issuer
	leeway           time.Duration
	clock            func() time.Time
	parser           *jwt.Parser
}

// NewVerifier checks the options and returns a Verifier.
func NewVerifier(o Options) (*Verifier, error) {
	if o.Keys == nil {
		return nil, errors.New("auth: a verifier needs keys")
	}
	if o.Leeway > MaxLeeway {
		return nil, fmt.Errorf("auth: a leeway of %s is more than the allowed %s", o.Leeway, MaxLeeway)
	}
	v := &Verifier{
		keys: o.Keys, apiKeys: o.APIKeys, certificates: o.Certificates, anonymous: o.Anonymous,
		issuer: o.Issuer, audience: o.Audience, leeway: max(o.Leeway, 0), clock: o.Clock,
		providers: map[string]*Provider{},
		// This package validates the claims, so that each failure has its own error.
		parser: jwt.NewParser(jwt.WithStrictDecoding(), jwt.WithoutClaimsValidation()),
	}
	for _, p := range o.Providers {
		v.providers[p.Issuer()] = p
	}
	if v.issuer == "" {
		v.issuer = DefaultIssuer
	}
	if v.audience == "" {
		v.audience = DefaultAudience
	}
	if o.Leeway == 0 {
		v.leeway = DefaultLeeway
	}
	if v.clock == nil {
		v.clock = time.Now
	}
	return v, nil
}

// Verify checks an API key, a task token or a JWT, which it distinguishes by prefix. For a JWT
// it checks the size and form, then the algorithm, key and signature, and then the claims.
// Before the signature is verified, it reads only the issuer claim, to choose a provider's
// keys.
//
// It may wait a few seconds for a remote key set or the store.
func (v *Verifier) Verify(ctx context.Context, token string) (*Credential, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if isAPIKey(token) {
		return v.verifyAPIKey(ctx, token)
	}
	if isTaskToken(token) {
		return v.verifyTaskToken(ctx, token)
	}
	t, err := v.open(ctx, token)
	if err != nil {
		return nil, err
	}
	var m Mapping
	if t.provider != nil {
		m, err = v.providerClaims(t)
	} else {
		m.Claims, err = v.ownClaims(t)
	}
	if err != nil {
		return nil, err
	}
	c := v.issuedCredential(&m.Claims, TypeToken)
	if t.provider != nil {
		c.roles = v.mappedRoles(t.provider, &m)
	}
	c.KeyID, c.Fingerprint, c.mapped = t.key.id, fingerprint(token), t.provider != nil
	key, source := t.key, t.source // the credential must not keep the payload
	c.trusted = func() bool { return source.Holds(key) }
	return c, nil
}

// signedToken is a token with a verified signature.
type signedToken struct {
	payload  json.RawMessage
	key      Key
	source   KeySource
	provider *Provider // nil if the token has the gateway's own claims
}

// open verifies the signature.
func (v *Verifier) open(ctx context.Context, token string) (*signedToken, error) {
	if err := checkForm(token); err != nil {
		return nil, err
	}
	var payload rawClaims
	t, parts, err := v.parser.ParseUnverified(token, &payload)
	if err != nil {
		// The library's errors may quote the token, so do not wrap them.
		if errors.Is(err, jwt.ErrTokenUnverifiable) { // an unknown algorithm
			return nil, ErrAlgorithm
		}
		return nil, ErrMalformedToken
	}
	signature, err := v.parser.DecodeSegment(parts[2])
	if err != nil {
		return nil, ErrMalformedToken
	}
	opened := &signedToken{payload: payload.raw, source: v.keys}
	opened.provider = v.providerOf(payload.raw)
	if opened.provider != nil {
		opened.source = opened.provider.keys
	}
	keys, err := candidates(ctx, opened.source, t)
	if errors.Is(err, ErrUnknownKey) && opened.provider == nil && len(v.providers) > 0 {
		err = fmt.Errorf("%w, and its iss claim matches no "+wireerr.PhraseNoProvider, err)
	}
	if err != nil {
		return nil, err
	}
	signed := token[:len(parts[0])+1+len(parts[1])]
	for _, k := range keys {
		if k.verifies(t.Method, signed, signature) {
			opened.key = k
			return opened, nil
		}
	}
	return nil, ErrSignature
}

// providerOf returns the provider that a payload names as its issuer, or nil.
func (v *Verifier) providerOf(payload []byte) *Provider {
	if len(v.providers) == 0 {
		return nil
	}
	var (
		claims map[string]json.RawMessage
		issuer string
	)
	if json.Unmarshal(payload, &claims) != nil || json.Unmarshal(claims["iss"], &issuer) != nil {
		return nil
	}
	return v.providers[issuer]
}

// candidates returns the keys that match the token's kid and are pinned to its algorithm.
func candidates(ctx context.Context, source KeySource, t *jwt.Token) ([]Key, error) {
	if _, critical := t.Header["crit"]; critical {
		// crit lists extensions that a verifier must support, and this one supports none.
		return nil, ErrMalformedToken
	}
	if _, supported := methods[t.Method.Alg()]; !supported {
		return nil, ErrAlgorithm
	}
	value, named := t.Header["kid"]
	kid, text := value.(string)
	if named && !text {
		return nil, ErrMalformedToken
	}
	if len(kid) > maxKeyID {
		return nil, ErrUnknownKey
	}
	from, err := source.Lookup(ctx, kid, named)
	if err != nil {
		return nil, err
	}
	var matching []Key
	for _, k := range from {
		if k.supports(t.Method.Alg()) {
			matching = append(matching, k)
		}
	}
	if len(matching) == 0 {
		return nil, ErrAlgorithm
	}
	return matching, nil
}

// ownClaims reads and checks a token that has the gateway's own claims.
func (v *Verifier) ownClaims(t *signedToken) (Claims, error) {
	c, err := parseClaims(t.payload)
	if err != nil {
		return c, err
	}
	if err := v.checkTimes(&c); err != nil {
		return c, err
	}
	switch {
	case c.Issuer != cmp.Or(t.key.issuer, v.issuer):
		return c, ErrIssuer
	case !slices.Contains(c.Audience, v.audience):
		return c, ErrAudience
	}
	if err := c.check(); err != nil {
		return c, err
	}
	return c, allowKind(t.key.kinds, c.Kind)
}

// providerClaims maps and checks a provider's token.
func (v *Verifier) providerClaims(t *signedToken) (Mapping, error) {
	m, err := t.provider.Map(t.payload)
	if err != nil {
		return Mapping{}, err
	}
	return m, v.checkTimes(&m.Claims)
}

func (v *Verifier) checkTimes(c *Claims) error {
	switch now := v.clock(); {
	case c.ExpiresAt.IsZero():
		return ErrNoExpiry
	case !now.Before(c.ExpiresAt.Add(v.leeway)):
		return ErrExpired
	case !c.NotBefore.IsZero() && now.Add(v.leeway).Before(c.NotBefore):
		return ErrNotYetValid
	}
	return nil
}

// checkForm checks the token's size and alphabet before any parsing.
func checkForm(token string) error {
	if len(token) > MaxToken {
		return ErrTokenTooLarge
	}
	for i := range len(token) {
		switch c := token[i]; {
		case 'a' <= c && c <= 'z', 'A' <= c && c <= 'Z', '0' <= c && c <= '9', c == '-', c == '_', c == '.':
		default: // base64 decoders skip line breaks, which would give one token several spellings
			return ErrMalformedToken
		}
	}
	return nil
}

// rawClaims keeps the payload undecoded until the signature is verified. The embedded claims
// only make it a jwt.Claims, and stay empty.
type rawClaims struct {
	jwt.RegisteredClaims
	raw json.RawMessage
}

// UnmarshalJSON implements json.Unmarshaler.
func (c *rawClaims) UnmarshalJSON(b []byte) error {
	c.raw = slices.Clone(b)
	return nil
}

// MarshalJSON implements json.Marshaler.
func (c *rawClaims) MarshalJSON() ([]byte, error) { return c.raw, nil }
