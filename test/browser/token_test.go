//go:build integration

package browser

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testkey"
)

// secret signs the tokens of this test binary, which runs one deployment at a time.
var secret = testkey.New()

var minted atomic.Int64

// mint returns a token with the claims that expires after life.
func mint(life time.Duration, claims map[string]any) (string, error) {
	now := time.Now()
	all := map[string]any{
		"sub": "test", "jti": fmt.Sprint("browser-", minted.Add(1)),
		"iss": "aether", "aud": "aether", "iat": now.Unix(), "exp": now.Add(life).Unix(),
	}
	maps.Copy(all, claims)
	body, err := json.Marshal(all)
	if err != nil {
		return "", err
	}
	text := base64.RawURLEncoding.EncodeToString([]byte(`{"alg":"HS256","typ":"JWT"}`)) + "." + base64.RawURLEncoding.EncodeToString(body)
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(text))
	return text + "." + base64.RawURLEncoding.EncodeToString(mac.Sum(nil)), nil
}

// operatorToken returns a token that is valid for all operator commands.
func operatorToken() (string, error) {
	return mint(time.Hour, map[string]any{"kind": "operator", "workspaces": "*"})
}
