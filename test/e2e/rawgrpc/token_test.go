//go:build integration

package rawgrpc

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testkey"
)

// keyFile returns a file with the signing key of a test's gateways.
func keyFile(tb testing.TB) string { return testkey.File(tb, testkey.Of(tb)) }

// tokens caches the output of `gateway token create`.
var tokens struct {
	sync.Mutex
	made map[string]func() (string, error)
}

// createToken returns the token from `gateway token create`. It runs the command once for each set
// of flags.
func createToken(tb testing.TB, flags ...string) (string, error) {
	name := strings.Join(flags, " ")
	id := testkey.Of(tb) + name
	tokens.Lock()
	if tokens.made == nil {
		tokens.made = map[string]func() (string, error){}
	}
	get := tokens.made[id]
	if get == nil {
		get = sync.OnceValues(func() (string, error) {
			args := append([]string{"token", "create", "--key-file", keyFile(tb)}, flags...)
			stdout, stderr, code, err := command(nil, args...)
			if err != nil || code != 0 {
				return "", fmt.Errorf("gateway token create %s: exit %d, %w\n%s", name, code, err, stderr)
			}
			token, ok := strings.CutSuffix(stdout, "\n")
			if !ok || strings.ContainsAny(token, " \n") {
				return "", fmt.Errorf("gateway token create %s printed %q, not the token alone", name, stdout)
			}
			return token, nil
		})
		tokens.made[id] = get
	}
	tokens.Unlock()
	return get()
}

// firstOfKind holds the kinds for which [identityToken] has run the command.
var firstOfKind sync.Map

// identityToken returns a token for the flags of an [identity]. Starting the
// program for every identity would cost more than most scenarios. So the
// first token of each kind comes from `gateway token create`, and the others are
// signed here with the same claims.
func identityToken(tb testing.TB, flags []string) (string, error) {
	kind, name := flags[1], strings.Join(flags, " ")
	if first, _ := firstOfKind.LoadOrStore(kind, testkey.Of(tb)+name); first == testkey.Of(tb)+name {
		return createToken(tb, flags...)
	}
	now := time.Now()
	claims := map[string]any{
		"workspaces": "*", "iss": "aether", "aud": "aether", "iat": now.Unix(), "exp": now.Add(24 * time.Hour).Unix(),
	}
	var subject, workspaces []string
	for pair := range slices.Chunk(flags, 2) {
		if claim := strings.TrimPrefix(pair[0], "--"); claim != "workspace" {
			claims[claim], subject = pair[1], append(subject, pair[1])
		} else if pair[1] != "*" {
			workspaces = append(workspaces, pair[1])
			claims["workspaces"] = workspaces
		}
	}
	claims["sub"], claims["jti"] = strings.Join(subject, "/"), fmt.Sprintf("%x", sha256.Sum256([]byte(name)))[:32]
	return forged{header: map[string]any{"alg": "HS256", "typ": "JWT"}, claims: claims, key: testkey.Of(tb)}.sign(), nil
}

// forged is a token that a test can make invalid or expired.
type forged struct {
	header map[string]any
	claims map[string]any
	key    string
}

// agentClaims returns a valid, unsigned token for ag::{ws}::i::{any}.
func agentClaims(tb testing.TB, ws string) forged {
	now := time.Now()
	return forged{
		header: map[string]any{"alg": "HS256", "typ": "JWT"},
		claims: map[string]any{
			"sub": "test", "kind": "agent", "workspaces": []string{ws}, "impl": "i", "spec": "*", "jti": "1",
			"iss": "aether", "aud": "aether", "iat": now.Unix(), "exp": now.Add(time.Hour).Unix(),
		},
		key: testkey.Of(tb),
	}
}

// sign encodes the token and signs it with an HMAC, regardless of the algorithm in the header.
func (f forged) sign() string {
	part := func(v any) string {
		b, err := json.Marshal(v)
		if err != nil {
			panic(err)
		}
		return base64.RawURLEncoding.EncodeToString(b)
	}
	text := part(f.header) + "." + part(f.claims)
	if f.header["alg"] == "none" {
		return text + "."
	}
	mac := hmac.New(sha256.New, []byte(f.key))
	mac.Write([]byte(text))
	return text + "." + base64.RawURLEncoding.EncodeToString(mac.Sum(nil))
}
