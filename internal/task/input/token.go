package input

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The token of a callback is CALL.LIST[.repeats].SIGNATURE. Nothing is stored for it, so each run and each gateway makes
// the same one, also after the database has lost commits. A wrong token costs no statement.

const (
	// Path precedes the token in the URL of a callback.
	Path = "/v1/callbacks/"
	// MaxBody bounds the body of a callback, in bytes.
	MaxBody = 1 << 20

	listBytes      = 12
	signatureBytes = 20
)

// Callback names the list of one callback. With Repeats, its URL also stores equal bodies.
type Callback struct {
	CallID, List string
	Repeats      bool
}

// ListOf returns the list of a callback. It does not show the name, which may be a user's text.
func ListOf(name string) string {
	sum := sha256.Sum256([]byte(name))
	return hex.EncodeToString(sum[:listBytes])
}

// Tokens makes and checks the tokens of callbacks. It is safe for concurrent use.
type Tokens struct {
	Store store.CallInputs
	key   atomic.Pointer[string] // nil until it is read
}

// Sign returns the token of a callback.
func (t *Tokens) Sign(ctx context.Context, c Callback) (string, error) {
	if t.key.Load() == nil {
		key, err := t.Store.CallbackKey(ctx)
		if err != nil {
			return "", err
		}
		t.key.Store(&key)
	}
	signed := c.CallID + "." + c.List
	if c.Repeats {
		signed += ".repeats"
	}
	mac := hmac.New(sha256.New, []byte(*t.key.Load()))
	mac.Write([]byte(signed))
	return signed + "." + hex.EncodeToString(mac.Sum(nil)[:signatureBytes]), nil
}

// Verify returns the callback of a token from [Tokens.Sign]. Any other text is ERR_NOT_FOUND.
func (t *Tokens) Verify(ctx context.Context, token string) (Callback, error) {
	id, rest, _ := strings.Cut(token, ".")
	list, rest, _ := strings.Cut(rest, ".")
	c := Callback{CallID: id, List: list, Repeats: strings.HasPrefix(rest, "repeats.")}
	valid, err := t.Sign(ctx, c)
	if err != nil {
		return Callback{}, err
	}
	if !hmac.Equal([]byte(token), []byte(valid)) {
		return Callback{}, wireerr.New(wireerr.NotFound, "there is no such callback")
	}
	return c, nil
}
