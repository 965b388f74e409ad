package auth

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"encoding/json"
	"testing"

	"github.com/golang-jwt/jwt/v5"
)

// pairOfEachAlgorithm returns a key pair for each RS, PS and ES algorithm.
func pairOfEachAlgorithm(t *testing.T) map[string]crypto.Signer {
	t.Helper()
	all := map[string]crypto.Signer{}
	for bits, curve := range map[string]elliptic.Curve{"256": elliptic.P256(), "384": elliptic.P384(), "512": elliptic.P521()} {
		all["RS"+bits], all["PS"+bits] = pairs()[RS256], pairs()[RS256]
		all["ES"+bits] = must[*ecdsa.PrivateKey](t)(ecdsa.GenerateKey(curve, rand.Reader))
	}
	return all
}

func TestProviderMaySignWithAnyRSPSOrESAlgorithm(t *testing.T) {
	t.Parallel()
	all := pairOfEachAlgorithm(t)
	for alg, pair := range all {
		for _, named := range []string{alg, ""} {
			entry := published("k", pair)
			entry["alg"] = named
			issuer := serveIssuer(t, entry, nil)
			v, _ := setup(t, func(o *Options) {
				o.Providers = []*Provider{must[*Provider](t)(NewProvider(ProviderOptions{Keys: JWKSOptions{Issuer: issuer}, Audiences: []string{"api"}}))}
			})
			for used, signer := range all {
				token := jwt.NewWithClaims(jwt.GetSigningMethod(used), jwt.MapClaims{"iss": issuer, "aud": "api", "sub": "jo", "exp": now.Unix() + 60})
				token.Header["kid"] = "k"
				_, err := v.Verify(t.Context(), must[string](t)(token.SignedString(signer)))
				if want := used == alg || named == "" && signer == pair; (err == nil) != want {
					t.Errorf("a key for %s with alg %q, and a token with %s: %v", alg, named, used, err)
				}
			}
		}
	}
}

func TestKeyFileMayBeForAnyRSPSOrESAlgorithm(t *testing.T) {
	t.Parallel()
	for alg, pair := range pairOfEachAlgorithm(t) {
		key, err := (&KeyFile{Path: "k.pem", Algorithm: alg}).parse([]byte(privatePEM(t, pair)))
		if err != nil || key.Algorithm() != alg {
			t.Errorf("%s: %v, %v", alg, key, err)
			continue
		}
		if _, err := verifierOf(t, key).Verify(t.Context(), mint(t, key, agentClaims())); err != nil {
			t.Errorf("%s: %v", alg, err)
		}
	}
}

func TestKeySetMayListAnRSAKeyOnceForEachAlgorithm(t *testing.T) {
	t.Parallel()
	var pinned []string
	for _, algorithms := range [][]string{{"RS256", "RS512"}, {"RS512", "RS256"}} {
		var entries []any
		for _, alg := range algorithms {
			entry := published("k", pairs()[RS256])
			entry["alg"] = alg
			entries = append(entries, entry)
		}
		keys, problems, err := parseJWKS(must[[]byte](t)(json.Marshal(map[string]any{"keys": entries})))
		if err != nil || len(problems) > 0 || len(keys) != 1 {
			t.Fatalf("%v: %v, %v, %v", algorithms, keys, problems, err)
		}
		if k := keys[0]; !k.supports("RS256") || !k.supports("RS512") || k.supports("PS256") {
			t.Errorf("the key does not support exactly %v", algorithms)
		}
		pinned = append(pinned, keys[0].Algorithm())
	}
	if pinned[0] != pinned[1] {
		t.Errorf("the order of the entries changes the pin: %v", pinned)
	}
}
