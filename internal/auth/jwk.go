package auth

import (
	"cmp"
	"crypto"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/go-jose/go-jose/v4"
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
var errForeign = errors.New("it is not for the signatures of a supported algorithm")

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
		case addAlgorithm(keys, k):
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

// addAlgorithm reports whether k repeats one of the RSA keys for another algorithm, and then adds that algorithm to the
// earlier key. The order of the entries does not affect the algorithm to which the key's id is pinned.
func addAlgorithm(keys []Key, k Key) bool {
	i := slices.IndexFunc(keys, func(other Key) bool { return other.id == k.id && other.sum.value() == k.sum.value() })
	if i < 0 || keys[i].supports(k.alg) {
		return false
	}
	keys[i].published = slices.Concat(keys[i].published, k.published)
	keys[i].alg = slices.Min(keys[i].published)
	return true
}

// key converts the entry. The key type determines the algorithm, and an `alg` that does not
// fit the type makes the entry foreign. A key without a `kid` gets its thumbprint as its id.
func (j *jwk) key() (Key, error) {
	if j.Type == "oct" || j.Secret != "" || j.Private != "" {
		return Key{}, errors.New("it is a symmetric secret, which is not accepted from a public key set")
	}
	if j.Use != "" && j.Use != "sig" || j.Operations != nil && !slices.Contains(j.Operations, "verify") {
		return Key{}, errForeign
	}
	var members map[string]string
	switch {
	case j.Type == "RSA" && (j.Algorithm == "" || slices.Contains(rsaAlgorithms, j.Algorithm)):
		members = map[string]string{"n": j.N, "e": j.E}
	case j.Type == "EC" && curveAlgorithms[j.Curve] != "" && (j.Algorithm == "" || j.Algorithm == curveAlgorithms[j.Curve]):
		members = map[string]string{"x": j.X, "y": j.Y}
	case j.Type == "OKP" && j.Curve == "Ed25519" && (j.Algorithm == "" || j.Algorithm == EdDSA || j.Algorithm == "Ed25519"):
		members = map[string]string{"x": j.X}
	default:
		return Key{}, errForeign
	}
	public, thumbprint, ok := j.decode(members)
	if !ok {
		return Key{}, errors.New("its parameters are not valid for its key type")
	}
	k, err := NewPublicKey(cmp.Or(j.ID, thumbprint), public)
	if k.alg == RS256 {
		k.published = rsaAlgorithms
		if j.Algorithm != "" {
			k.alg, k.published = j.Algorithm, []string{j.Algorithm}
		}
	}
	return k, err
}

// go-jose's default is 4096 bits.
func init() { jose.MaxRSAModulusBits = maxRSA }

// decode returns the public key and its RFC 7638 thumbprint. go-jose gets only the members that define
// the key, because it rejects a key for a fault in those that the gateway ignores, such as x5c and x5t.
func (j *jwk) decode(members map[string]string) (public crypto.PublicKey, thumbprint string, ok bool) {
	for name, text := range members {
		// go-jose allows stray bits, any number of leading zeros, and exponents that crypto/rsa rejects.
		b, err := base64.RawURLEncoding.Strict().DecodeString(text)
		if err != nil || len(b) > maxRSA/8+1 || name == "e" && (len(b) > 4 || len(b) == 4 && b[0] >= 0x80) {
			return nil, "", false
		}
	}
	members["kty"], members["crv"] = j.Type, j.Curve
	document, _ := json.Marshal(members) // strings always encode
	var key jose.JSONWebKey
	if key.UnmarshalJSON(document) != nil {
		return nil, "", false
	}
	sum, err := key.Thumbprint(crypto.SHA256)
	return key.Key, base64.RawURLEncoding.EncodeToString(sum), err == nil
}
