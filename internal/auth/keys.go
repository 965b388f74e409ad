package auth

import (
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"

	"github.com/golang-jwt/jwt/v5"
)

// The supported algorithms. HS256 uses a secret. The others use key pairs: RSA with either
// padding, ECDSA on a NIST curve, and Ed25519.
const (
	HS256 = "HS256"
	RS256 = "RS256"
	RS384 = "RS384"
	RS512 = "RS512"
	PS256 = "PS256"
	PS384 = "PS384"
	PS512 = "PS512"
	ES256 = "ES256"
	ES384 = "ES384"
	ES512 = "ES512"
	EdDSA = "EdDSA"
)

// methods maps each supported algorithm to its implementation.
var methods = map[string]jwt.SigningMethod{
	HS256: jwt.SigningMethodHS256, EdDSA: jwt.SigningMethodEdDSA,
	RS256: jwt.SigningMethodRS256, RS384: jwt.SigningMethodRS384, RS512: jwt.SigningMethodRS512,
	PS256: jwt.SigningMethodPS256, PS384: jwt.SigningMethodPS384, PS512: jwt.SigningMethodPS512,
	ES256: jwt.SigningMethodES256, ES384: jwt.SigningMethodES384, ES512: jwt.SigningMethodES512,
}

// rsaAlgorithms are those that fit an RSA key.
var rsaAlgorithms = []string{RS256, RS384, RS512, PS256, PS384, PS512}

// curveAlgorithms maps the name of each supported curve to its only algorithm.
var curveAlgorithms = map[string]string{"P-256": ES256, "P-384": ES384, "P-521": ES512}

const (
	minSecret = 32  // bytes
	maxKeyID  = 128 // bytes of a kid
	maxKeys   = 16  // per set; a token without a kid is tried against each key

	// A smaller RSA key is breakable, and a larger one makes verification expensive.
	minRSA, maxRSA = 2048, 8192 // bits
)

// Key is a key that is pinned to its algorithm. It prints as its id and algorithm, without the
// secret. The zero value is invalid.
type Key struct {
	id, alg string
	// issuer is the only issuer for which the key is valid. "" means the Verifier's.
	issuer string
	// kinds are those of [JWKSOptions].
	kinds []string
	// published has the algorithms for which a key set offers an RSA key: all of them, if it names none.
	published []string
	// check verifies signatures, and is a secret's bytes or a public key. sign is nil for a
	// public key.
	check, sign sealed[any]
	// sum is the hash of the key material, for comparisons.
	sum sealed[[sha256.Size]byte]
}

// NewKey returns an HS256 key with a copy of the secret. The secret must have at least 32
// bytes and must not look like a public key; see [LoadKeys].
func NewKey(id string, secret []byte) (Key, error) {
	if err := checkKeyID(id); err != nil {
		return Key{}, err
	}
	if err := checkSecret(secret); err != nil {
		return Key{}, err
	}
	material := seal[any](slices.Clone(secret))
	return Key{id: id, alg: HS256, check: material, sign: material, sum: seal(sha256.Sum256(secret))}, nil
}

// NewSigner returns a key that both signs and verifies. Its type determines the algorithm, as
// in [NewPublicKey].
func NewSigner(id string, private crypto.Signer) (Key, error) {
	k, err := NewPublicKey(id, private.Public())
	if err == nil {
		k.sign = seal[any](private)
	}
	return k, err
}

// NewPublicKey returns a key that only verifies. The algorithm is RS256 for an *rsa.PublicKey
// of 2048 to 8192 bits, ES256, ES384 or ES512 for an *ecdsa.PublicKey on P-256, P-384 or
// P-521, and EdDSA for an ed25519.PublicKey.
func NewPublicKey(id string, public crypto.PublicKey) (Key, error) {
	if err := checkKeyID(id); err != nil {
		return Key{}, err
	}
	k := Key{id: id, check: seal[any](public)}
	switch p := public.(type) {
	case *rsa.PublicKey:
		bits := p.N.BitLen()
		if bits < minRSA || bits > maxRSA || p.E < 3 || p.E&1 == 0 {
			return Key{}, fmt.Errorf("%w: RSA keys have %d to %d bits and an odd exponent, this one has %d and %d", ErrKeyAlgorithm, minRSA, maxRSA, bits, p.E)
		}
		k.alg = RS256
	case *ecdsa.PublicKey:
		if k.alg = curveAlgorithms[p.Params().Name]; k.alg == "" {
			return Key{}, fmt.Errorf("%w: the supported elliptic curves are P-256, P-384 and P-521", ErrKeyAlgorithm)
		}
	case ed25519.PublicKey:
		if len(p) != ed25519.PublicKeySize {
			return Key{}, fmt.Errorf("%w: an Ed25519 key has %d bytes", ErrKeyAlgorithm, ed25519.PublicKeySize)
		}
		k.alg = EdDSA
	default:
		return Key{}, ErrKeyAlgorithm
	}
	der, err := x509.MarshalPKIXPublicKey(public)
	if err != nil {
		return Key{}, ErrKeyAlgorithm
	}
	k.sum = seal(sha256.Sum256(der))
	return k, nil
}

func checkKeyID(id string) error {
	if id == "" || len(id) > maxKeyID {
		return fmt.Errorf("%w: the key id must have 1 to %d bytes", ErrKeyFile, maxKeyID)
	}
	return nil
}

// ID returns the key's kid.
func (k Key) ID() string { return k.id }

// Algorithm returns the algorithm to which the key is pinned.
func (k Key) Algorithm() string { return k.alg }

// supports reports whether the key may verify tokens of the algorithm.
func (k Key) supports(alg string) bool { return alg == k.alg || slices.Contains(k.published, alg) }

// verifies reports whether the signature is valid under the key.
func (k Key) verifies(method jwt.SigningMethod, signed string, signature []byte) bool {
	return method.Verify(signed, signature, k.check.value()) == nil
}

// Signs reports whether the key can sign tokens. A public key cannot.
func (k Key) Signs() bool { return k.sign.value() != nil }

// String implements fmt.Stringer without the secret.
func (k Key) String() string { return fmt.Sprintf("%s key %q", k.alg, k.id) }

// GoString keeps the secret out of %#v as well.
func (k Key) GoString() string { return k.String() }

// KeySource supplies a Verifier's keys. It must be safe for concurrent use.
type KeySource interface {
	// Lookup returns the candidate keys for a token. named reports whether the token has a
	// kid. The error is ErrUnknownKey if no key matches, and ErrKeysUnavailable if the keys are
	// unavailable. Lookup may wait for a fetch, for a bounded time.
	Lookup(ctx context.Context, kid string, named bool) ([]Key, error)
	// Holds reports whether a key from Lookup is still accepted. It reports false for another
	// source's key, and true while the source cannot know. It never blocks.
	Holds(k Key) bool
}

// Keys is a set of keys by id. It is immutable and safe for concurrent use.
type Keys struct {
	list []Key
	byID map[string]Key
}

var _ KeySource = (*Keys)(nil)

// NewKeys returns a set of 1 to 16 keys with distinct ids.
func NewKeys(keys ...Key) (*Keys, error) {
	if len(keys) == 0 {
		return nil, fmt.Errorf("%w: a key set holds 1 to %d keys, not 0", ErrKeyFile, maxKeys)
	}
	return newKeys(keys, maxKeys)
}

// newKeys is NewKeys with another limit, and allows an empty set.
func newKeys(keys []Key, limit int) (*Keys, error) {
	if len(keys) > limit {
		return nil, fmt.Errorf("%w: a key set holds 1 to %d keys, not %d", ErrKeyFile, limit, len(keys))
	}
	set := &Keys{list: slices.Clone(keys), byID: make(map[string]Key, len(keys))}
	for _, k := range keys {
		if k.alg == "" {
			return nil, fmt.Errorf("%w: a key without an algorithm", ErrKeyFile)
		}
		if _, duplicate := set.byID[k.id]; duplicate {
			return nil, fmt.Errorf("%w: two keys have the id %q", ErrKeyFile, k.id)
		}
		set.byID[k.id] = k
	}
	return set, nil
}

// Lookup implements KeySource. It never waits.
func (s *Keys) Lookup(_ context.Context, kid string, named bool) ([]Key, error) {
	if !named {
		if len(s.list) == 0 {
			return nil, ErrUnknownKey
		}
		return s.list, nil
	}
	k, ok := s.byID[kid]
	if !ok {
		return nil, ErrUnknownKey
	}
	return []Key{k}, nil
}

// Holds implements KeySource.
func (s *Keys) Holds(k Key) bool {
	own, ok := s.byID[k.id]
	return ok && own.alg == k.alg && own.issuer == k.issuer && own.sum.value() == k.sum.value()
}

// same reports whether two sets hold the same keys.
func (s *Keys) same(other *Keys) bool {
	return len(s.list) == len(other.list) && !slices.ContainsFunc(s.list, func(k Key) bool { return !other.Holds(k) })
}

// All returns the keys in their order.
func (s *Keys) All() []Key { return slices.Clone(s.list) }

// First returns the first key of the set.
func (s *Keys) First() Key { return s.list[0] }

// Signer returns the first key that can sign tokens, or ErrCannotSign.
func (s *Keys) Signer() (Key, error) {
	for _, k := range s.list {
		if k.Signs() {
			return k, nil
		}
	}
	return Key{}, ErrCannotSign
}

// String lists the keys without their secrets.
func (s *Keys) String() string { return fmt.Sprint(s.list) }

// GoString keeps the secrets out of %#v as well.
func (s *Keys) GoString() string { return s.String() }

// Len is the number of keys.
func (s *Keys) Len() int { return len(s.list) }

// Sources combines key sources, which it searches in order.
type Sources []KeySource

var _ KeySource = Sources(nil)

// Lookup implements KeySource. A kid belongs to the first source that has it. For a token
// without a kid, it returns the keys of all sources.
func (s Sources) Lookup(ctx context.Context, kid string, named bool) ([]Key, error) {
	var all []Key
	err := ErrUnknownKey
	for _, source := range s {
		keys, sourceErr := source.Lookup(ctx, kid, named)
		switch {
		case sourceErr != nil:
			if errors.Is(err, ErrUnknownKey) {
				err = sourceErr
			}
		case named:
			return keys, nil
		default:
			all = append(all, keys...)
		}
	}
	if len(all) == 0 {
		return nil, err
	}
	return all, nil
}

// Holds implements KeySource.
func (s Sources) Holds(k Key) bool {
	return slices.ContainsFunc(s, func(source KeySource) bool { return source.Holds(k) })
}
