package hook

import (
	"encoding/base64"
	"encoding/hex"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"
)

func TestFormsOfASignature(t *testing.T) {
	t.Parallel()
	h := newHook(t, Format{Scheme: "hmac", Header: "s"}, "an earlier secret", fromGitHub.secret, "a later secret")
	inHex := strings.TrimPrefix(fromGitHub.signature, "sha256=")
	sum, _ := hex.DecodeString(inHex)
	inBase64, wrong := base64.StdEncoding.EncodeToString(sum), strings.Repeat("0", 64)
	accepts := func(signature string) bool {
		return h.Verify(http.Header{"S": {signature}}, []byte(fromGitHub.body), time.Time{}) == nil
	}
	for _, signature := range []string{inHex, strings.ToUpper(inHex), "sha256 " + inHex, "v1=" + wrong + ",v1=" + inHex, inBase64, "sha256=" + inBase64, base64.RawURLEncoding.EncodeToString(sum)} {
		if !accepts(signature) {
			t.Errorf("%q is rejected", signature)
		}
	}
	for _, signature := range []string{"", "sha256=", wrong, inHex[:62], inHex + "00", strings.ToLower(inBase64)} {
		if accepts(signature) {
			t.Errorf("%q is accepted", signature)
		}
	}
}

func TestFormsOfASignedTime(t *testing.T) {
	t.Parallel()
	h := newHook(t, Format{Scheme: "hmac", Header: "S", Prefix: "{Id}.{At}.", Time: "At"}, "secret", "a later secret")
	for _, at := range []string{"1700000000", "1700000000123", "2023-11-14T23:13:20.5+01:00", ""} {
		header := http.Header{"Id": {"7"}, "At": {at}, "S": {hexHMAC("secret", "7."+at+".", nil)}}
		if err := h.Verify(header, nil, time.Unix(1700000300, 0)); (err == nil) != (at != "") {
			t.Errorf("%q after five minutes: %v", at, err)
		}
		if err := h.Verify(header, nil, time.Unix(1700000301, 0)); err == nil || errors.Is(err, errStale) != (at != "") {
			t.Errorf("%q a second later: %v", at, err)
		}
	}
}

func FuzzHMACAcceptsOnlyTheSignedBody(f *testing.F) {
	f.Add(fromGitHub.signature, "\xff\xfe{")
	f.Add("=,==", `payload={"type":1}`)
	f.Fuzz(func(t *testing.T, signature, body string) {
		h, header := newHook(t, Format{Scheme: "hmac", Header: "S"}, fromGitHub.secret), http.Header{"S": {signature}}
		if h.Verify(header, []byte(body), time.Time{}) == nil && body != fromGitHub.body {
			t.Errorf("%q is accepted for %q", signature, body)
		}
		h.Event(header, []byte(body))
	})
}
