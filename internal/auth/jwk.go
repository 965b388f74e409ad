package auth

import (
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"math/big"
	"slices"
)

const (
	maxJWKEntries = 100 // entries in one document
	maxJWKSKeys   = 32  // usable keys in one document
)

// jwk is an entry of a JSON Web Key Set.
type jwk struct {
	Type       string   `json:"kty"`
	Use        string   `json:"use"`
	Operations []string `json:"key_ops"`
	Algorithm  string   `json:"alg"`
	ID         string   `json:"kid"`
	Curve      string   `json:"crv"`
	N          string   `json:"n"`
	E          string   `json:"e"`
	X          string   `json:"x"`
	Y          string   `json:"y"`
	Secret     string   `json:"k"` // of a symmetric key
	Private    string   `json:"d"` // of a key pair
}

// errForeign marks an entry for another use or algorithm.
var errForeign = errors.New("it is not for RS256, PS256, ES256 or EdDSA signatures")

// parseJWKS reads a set of public keys. It skips foreign entries silently, and lists invalid
// ones in problems. A set without a usable key is an error.
func parseJWKS(document []byte) (keys []Key, problems []string, err error) {
	var set struct {
		Keys []json.RawMessage `json:"keys"`
	}
	if json.Unmarshal(document, &set) != nil || set.Keys == nil {
		return nil, nil, errors.New("it is not a JSON Web Key Set")
	}
	if len(set.Keys) > maxJWKEntries {
		return nil, nil, fmt.Errorf("it contains %d keys; the limit is %d", len(set.Keys), maxJWKEntries)
	}
	count := map[string]int{}
	for i, raw := range set.Keys {
		var entry jwk
		if json.Unmarshal(raw, &entry) != nil {
			problems = append(problems, fmt.Sprintf("entry %d is not a JSON Web Key", i+1))
			continue
		}
		k, err := entry.key()
		switch {
		case errors.Is(err, errForeign):
		case err != nil:
			problems = append(problems, fmt.Sprintf("entry %d, %.64q: %v", i+1, entry.ID, err))
		default:
			keys = append(keys, k)
			count[k.id]++
		}
	}
	keys = slices.DeleteFunc(keys, func(k Key) bool { return count[k.id] > 1 })
	for id, n := range count {
		if n > 1 {
			problems = append(problems, fmt.Sprintf("%d keys have the id %.64q; none of them is accepted", n, id))
		}
	}
	slices.Sort(problems)
	switch {
	case len(keys) > maxJWKSKeys:
		return nil, problems, fmt.Errorf("it contains %d usable keys; the limit is %d", len(keys), maxJWKSKeys)
	case len(keys) == 0 && len(problems) > 0:
		return nil, problems, fmt.Errorf("it contains no usable key: %s", problems[0])
	case len(keys) == 0:
		return nil, problems, errors.New("it contains no usable key")
	}
	return keys, problems, nil
}

// key converts the entry. The key type determines the algorithm, and an `alg` that does not
// fit the type makes the entry foreign.
func (j *jwk) key() (Key, error) {
	if j.Type == "oct" || j.Secret != "" || j.Private != "" {
		return Key{}, errors.New("it is a symmetric secret, which is not accepted from a public key set")
	}
	if j.Use != "" && j.Use != "sig" || j.Operations != nil && !slices.Contains(j.Operations, "verify") {
		return Key{}, errForeign
	}
	var (
		public any
		thumb  string
		err    error
	)
	switch {
	case j.Type == "RSA" && (j.Algorithm == "" || j.Algorithm == RS256 || j.Algorithm == PS256):
		public, thumb, err = j.rsa()
	case j.Type == "EC" && j.Curve == "P-256" && (j.Algorithm == "" || j.Algorithm == ES256):
		public, thumb, err = j.ecdsa()
	case j.Type == "OKP" && j.Curve == "Ed25519" && (j.Algorithm == "" || j.Algorithm == EdDSA || j.Algorithm == "Ed25519"):
		public, thumb, err = j.ed25519()
	default:
		return Key{}, errForeign
	}
	if err != nil {
		return Key{}, err
	}
	id := j.ID
	if id == "" {
		id = thumb
	}
	k, err := NewPublicKey(id, public)
	k.anyPadding = k.alg == RS256 && j.Algorithm == ""
	if err == nil && j.Algorithm == PS256 {
		k.alg = PS256
	}
	return k, err
}

var errMember = errors.New("its parameters are not valid for its key type")

func member(text string, limit int) ([]byte, error) {
	b, err := base64.RawURLEncoding.Strict().DecodeString(text)
	if err != nil || len(b) == 0 || len(b) > limit {
		return nil, errMember
	}
	return b, nil
}

func (j *jwk) rsa() (public any, thumb string, err error) {
	n, err := member(j.N, maxRSA/8+1)
	if err != nil {
		return nil, "", err
	}
	e, err := member(j.E, 4)
	if err != nil {
		return nil, "", err
	}
	exponent := new(big.Int).SetBytes(e).Int64()
	if exponent > 1<<31-1 {
		return nil, "", errMember
	}
	p := &rsa.PublicKey{N: new(big.Int).SetBytes(n), E: int(exponent)}
	return p, thumbprint(`{"e":%q,"kty":"RSA","n":%q}`, new(big.Int).SetBytes(e).Bytes(), p.N.Bytes()), nil
}

func (j *jwk) ecdsa() (public any, thumb string, err error) {
	const size = 32
	x, err := member(j.X, size)
	if err != nil {
		return nil, "", err
	}
	y, err := member(j.Y, size)
	if err != nil || len(x) != size || len(y) != size {
		return nil, "", errMember
	}
	p, err := ecdsa.ParseUncompressedPublicKey(elliptic.P256(), append(append([]byte{4}, x...), y...))
	if err != nil { // not on the curve
		return nil, "", errMember
	}
	return p, thumbprint(`{"crv":"P-256","kty":"EC","x":%q,"y":%q}`, x, y), nil
}

func (j *jwk) ed25519() (public any, thumb string, err error) {
	x, err := member(j.X, ed25519.PublicKeySize)
	if err != nil || len(x) != ed25519.PublicKeySize {
		return nil, "", errMember
	}
	return ed25519.PublicKey(x), thumbprint(`{"crv":"Ed25519","kty":"OKP","x":%q}`, x), nil
}

// thumbprint returns the RFC 7638 thumbprint, which is the id of a key without a kid.
func thumbprint(format string, members ...[]byte) string {
	texts := make([]any, len(members))
	for i, m := range members {
		texts[i] = base64.RawURLEncoding.EncodeToString(m)
	}
	sum := sha256.Sum256([]byte(fmt.Sprintf(format, texts...)))
	return base64.RawURLEncoding.EncodeToString(sum[:])
}
