// Package access is for a backend that admits its users to a gateway. It signs their tokens, and adds
// the access rules that open an agent to one user.
//
// It needs one of the gateway's HS256 signing keys, with which a program can act as any client or
// operator. So use it in your backend, and never in an agent.
package access

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"crypto/tls"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const minSecret, maxKeyFile = 32, 64 << 10

// Options configure an [Issuer]. The defaults fit a `gateway dev` in the working directory.
type Options struct {
	// KeyFile has an HS256 secret of the gateway's jwt.key_file. The default is .aether/aether-dev.hs256.
	KeyFile string
	// Issuer and Audience are the gateway's auth.issuer and auth.audience. Both default to "aether".
	Issuer, Audience string
	// Addr is the gateway's gRPC address, or a comma-separated list to try in order. The default is
	// 127.0.0.1:50051. Only [Issuer.Allow] connects to it.
	Addr string
	// TLS and AllowPlaintext are those of [client.Options].
	TLS            *tls.Config
	AllowPlaintext bool
}

// Issuer signs tokens and adds access rules. It is safe for concurrent use.
type Issuer struct {
	o      Options
	secret func() []byte // a closure, so that printing an Issuer cannot show the secret
	now    func() time.Time

	mu    sync.Mutex
	added map[rule]addedRule // the gateway's rules.max bounds the entries
}

// New reads the signing key.
func New(o Options) (*Issuer, error) {
	o.Issuer, o.Audience, o.Addr = cmp.Or(o.Issuer, "aether"), cmp.Or(o.Audience, "aether"), cmp.Or(o.Addr, "127.0.0.1:50051")
	secret, err := input.ReadSecret(cmp.Or(o.KeyFile, ".aether/aether-dev.hs256"), maxKeyFile)
	if err != nil {
		return nil, invalid("cannot read the signing key (KeyFile or AETHER_JWT_KEY_FILE): %v", input.SecretError(err))
	}
	if len(secret) < minSecret || bytes.Contains(secret, []byte("-----BEGIN")) {
		return nil, invalid("the signing key must be an HS256 secret of at least %d bytes; for a key pair, use a JWT library", minSecret)
	}
	return &Issuer{o: o, secret: func() []byte { return secret }, now: time.Now, added: map[rule]addedRule{}}, nil
}

// FromEnvironment is [New] with the options of the variables AETHER_JWT_KEY_FILE, whose first file
// signs, AETHER_AUTH_ISSUER, AETHER_AUTH_AUDIENCE, AETHER_ADDR, AETHER_CA and AETHER_PLAINTEXT.
func FromEnvironment() (*Issuer, error) {
	first, _, _ := strings.Cut(os.Getenv("AETHER_JWT_KEY_FILE"), ",")
	o := Options{
		KeyFile: strings.TrimPrefix(strings.TrimSpace(first), "HS256:"),
		Issuer:  os.Getenv("AETHER_AUTH_ISSUER"), Audience: os.Getenv("AETHER_AUTH_AUDIENCE"),
		Addr: os.Getenv("AETHER_ADDR"), AllowPlaintext: os.Getenv("AETHER_PLAINTEXT") == "true",
	}
	if file := os.Getenv("AETHER_CA"); file != "" {
		roots, err := input.ReadCertPool(file)
		if err != nil {
			return nil, invalid("AETHER_CA: %v", err)
		}
		o.TLS = &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: roots}
	}
	return New(o)
}

// Claims say which identities a token covers. docs/build/tokens.md describes them.
type Claims struct {
	// Kind is "user", "agent", "service" or another kind of `gateway token create`.
	Kind           string
	Workspaces     []string
	User           string
	Implementation string
	Specifier      string
	// Subject names the holder in the audit log. The default is the user, the implementation or the kind.
	Subject string
	// Roles are a user's roles in all of Workspaces. Call rules and auth.user_agents can name them, and
	// handlers see them.
	Roles []string
}

// Sign returns a JWT that is valid for ttl. It rejects a user id that is empty or cannot be part of
// an address. The gateway checks the other claims when a client connects.
func (i *Issuer) Sign(c Claims, ttl time.Duration) (string, error) {
	if c.Kind == "" || ttl < time.Second {
		return "", invalid("a token needs a Kind, and a lifetime of at least a second")
	}
	if c.Kind == "user" {
		if err := checkUser(c.User); err != nil {
			return "", err
		}
	}
	now := time.Now()
	claims := jwt.MapClaims{
		"iss": i.o.Issuer, "aud": i.o.Audience, "jti": rand.Text(), "iat": now.Unix(), "exp": now.Add(ttl).Unix(),
		"kind": c.Kind, "sub": cmp.Or(c.Subject, c.User, c.Implementation, c.Kind),
	}
	for name, value := range map[string]string{"user": c.User, "impl": c.Implementation, "spec": c.Specifier} {
		if value != "" {
			claims[name] = value
		}
	}
	if len(c.Workspaces) > 0 {
		claims["workspaces"] = c.Workspaces
	}
	if len(c.Roles) > 0 {
		claims["roles"] = c.Roles
	}
	return jwt.NewWithClaims(jwt.SigningMethodHS256, claims).SignedString(i.secret())
}

func checkUser(user string) error {
	if err := address.ValidSegment(user); err != nil {
		return invalid("the user id is invalid: %v", err)
	}
	return nil
}

func invalid(format string, args ...any) error {
	return &client.Error{Code: client.CodeInvalidArgument, Message: fmt.Sprintf(format, args...)}
}
