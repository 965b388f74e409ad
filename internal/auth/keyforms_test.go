package auth

import (
	"crypto/x509"
	"encoding/pem"
	"errors"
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
		if _, err := verifierOf(t, key).Verify(t.Context(), forge(t, header(HS256), goodPayload(), testSecret)); err != nil {
			t.Errorf("%s: a token of the secret: %v", form, err)
		}
		clean, _ := setup(t)
		if _, err := clean.Verify(t.Context(), mint(t, key, agentClaims())); err != nil {
			t.Errorf("%s: a new token, verified with the clean file: %v", form, err)
		}
		if exact := strings.TrimSuffix(string(content), "\n"); exact != testSecret {
			assertRejected(t, verifierOf(t, key), form+": a token of the file's bytes", forge(t, header(HS256), goodPayload(), exact), ErrSignature)
		}
	}
}

func TestABinarySecretKeepsItsBytes(t *testing.T) {
	t.Parallel()
	file, secret := KeyFile{Path: "k1.hs256"}, " \x01\xfe"+testSecret+"\r"
	v := verifierOf(t, testKey(t, "k1", secret))
	if _, err := v.Verify(t.Context(), mint(t, must[Key](t)(file.parse([]byte(secret+"\n"))), agentClaims())); err != nil {
		t.Error(err)
	}
}

func TestWhiteSpaceDoesNotLengthenASecret(t *testing.T) {
	t.Parallel()
	file := KeyFile{Path: "k1.hs256"}
	if _, err := file.parse([]byte(strings.Repeat("s", minSecret-1) + "\r\n")); !errors.Is(err, ErrKeyFile) || !strings.Contains(err.Error(), "this one has 31") {
		t.Error(err)
	}
}

func TestAKeyFileInAnotherEncodingIsRejected(t *testing.T) {
	t.Parallel()
	public := string(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: must[[]byte](t)(x509.MarshalPKIXPublicKey(pairs()[RS256].Public()))}))
	for _, tt := range []struct{ path, text string }{{"k.hs256", testSecret + "\n"}, {"k.pem", public}, {"k.hs256", public}} {
		for form, content := range inputtest.Rejected(tt.text) {
			if _, err := (&KeyFile{Path: tt.path}).parse(content); !errors.Is(err, ErrKeyFile) || !strings.Contains(err.Error(), "save the file as UTF-8") {
				t.Errorf("%s in %s: %v", tt.path, form, err)
			}
		}
	}
	for form, content := range inputtest.Forms(public) {
		if _, err := (&KeyFile{Path: "k.hs256"}).parse(content); !errors.Is(err, ErrKeyFile) || !strings.Contains(err.Error(), "looks like PEM") {
			t.Errorf("a public key in %s as a secret: %v", form, err)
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
