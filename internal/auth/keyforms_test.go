package auth

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/base/input/inputtest"
)

func verifierOf(t *testing.T, key Key) *Verifier {
	t.Helper()
	v, _ := setup(t, func(o *Options) { o.Keys = must[*Keys](t)(NewKeys(key)) })
	return v
}

func TestASecretFileInAnyFormIsTheSameSecret(t *testing.T) {
	t.Parallel()
	file := KeyFile{Path: "k1.hs256"}
	for form, content := range inputtest.Forms(testSecret + "\n") {
		key := must[Key](t)(file.parse(content))
		exact := string(bytes.TrimSuffix(content, []byte("\n")))
		for name, secret := range map[string]string{"clean": testSecret, "exact": exact} {
			if _, err := verifierOf(t, key).Verify(t.Context(), forge(t, header(HS256), goodPayload(), secret)); err != nil {
				t.Errorf("%s: a token of the %s secret: %v", form, name, err)
			}
		}
		clean, _ := setup(t)
		if _, err := clean.Verify(t.Context(), mint(t, key, agentClaims())); err != nil {
			t.Errorf("%s: a new token, verified with the clean file: %v", form, err)
		}
		if warned := key.Warning() != ""; warned != (exact != testSecret) || strings.Contains(key.Warning(), testSecret) {
			t.Errorf("%s: the warning is %q", form, key.Warning())
		}
	}
}

func TestSecretsThatKeepTheirExactBytes(t *testing.T) {
	t.Parallel()
	file := KeyFile{Path: "k1.hs256"}
	for name, secret := range map[string]string{
		"binary":            " \x01\xfe" + testSecret + "\r",
		"too short as text": strings.Repeat("s", minSecret-1) + "\r",
	} {
		v, _ := setup(t, func(o *Options) { o.Keys = must[*Keys](t)(NewKeys(testKey(t, "k1", secret))) })
		if _, err := v.Verify(t.Context(), mint(t, must[Key](t)(file.parse([]byte(secret+"\n"))), agentClaims())); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAPEMKeyInAnyForm(t *testing.T) {
	t.Parallel()
	pair := pairs()[RS256]
	text := string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: must[[]byte](t)(x509.MarshalPKCS8PrivateKey(pair))}))
	want := must[*Keys](t)(NewKeys(must[Key](t)(NewSigner("k", pair))))
	inputtest.Each(t, "k.pem", text, func(t *testing.T, path string) {
		if keys, err := LoadKeyFiles(path); err != nil || !keys.same(want) {
			t.Errorf("%v, %v", keys, err)
		}
	})
	pss := must[Key](t)((&KeyFile{Path: "k.pem", Algorithm: PS256}).parse([]byte(text)))
	if _, err := verifierOf(t, pss).Verify(t.Context(), mint(t, pss, agentClaims())); err != nil || pss.Algorithm() != PS256 {
		t.Errorf("%s: %v", pss, err)
	}
	assertRejected(t, verifierOf(t, pss), "the other padding", mint(t, want.First(), agentClaims()), ErrAlgorithm)
}
