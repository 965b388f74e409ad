package console

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/rpc"
)

const (
	// CodeLife is how long an unused code is valid.
	CodeLife = 5 * time.Minute
	// maxCodes bounds the unused codes. Keep rejects further ones.
	maxCodes = 64
	// secretBytes is the length of a code before it is encoded.
	secretBytes = 18
	// kindTake is the RPC request that takes the sealed credentials of a code from a gateway.
	kindTake = "console.take"
)

// ErrTooMany reports that the limit of unused codes is reached.
var ErrTooMany = errors.New("too many unused console codes; the oldest expires within five minutes")

// Credentials are the tokens that a code is exchanged for. One may be empty.
type Credentials struct {
	// Operator is an operator's token, and User the token of the user who chats.
	Operator string `json:"operator,omitempty"`
	User     string `json:"user,omitempty"`
}

// Codes stores credentials for browsers, each set for one use and for [CodeLife]. It encrypts them
// with a key derived from the code, and does not store the code. Neither a gateway's memory nor the
// requests between gateways therefore contain a usable credential. The zero value is ready to use,
// and it is safe for concurrent use.
type Codes struct {
	clock func() time.Time // nil: time.Now

	mu    sync.Mutex
	kept  map[codeID]sealed
	peers Peers // nil: no other gateways
}

// Peers sends requests to all gateways of a deployment, including this one; see [rpc.Peers].
type Peers interface {
	// Handle registers the handler of a kind of request.
	Handle(kind string, f rpc.Handler)
	// CallAll sends a request to all gateways, and returns within seconds.
	CallAll(ctx context.Context, kind string, request []byte) (responses []rpc.Response, certain bool)
}

var _ Peers = (*rpc.Peers)(nil)

// codeID is a one-way hash of a code.
type codeID [sha256.Size]byte

type sealed struct {
	text    []byte
	expires time.Time
}

// Join makes the codes of every gateway of a deployment valid at all of them.
func (c *Codes) Join(p Peers) {
	c.mu.Lock()
	c.peers = p
	c.mu.Unlock()
	p.Handle(kindTake, func(_ context.Context, request []byte) []byte {
		if len(request) != len(codeID{}) {
			return nil
		}
		return c.takeLocal(codeID(request))
	})
}

func (c *Codes) now() time.Time {
	if c.clock != nil {
		return c.clock()
	}
	return time.Now()
}

// Keep stores credentials under a new code. It returns [ErrTooMany] at the limit.
func (c *Codes) Keep(x Credentials) (code string, expires time.Time, err error) {
	secret := make([]byte, secretBytes)
	_, _ = rand.Read(secret) // it never fails
	id, box, err := derive(secret)
	if err != nil {
		return "", time.Time{}, err
	}
	text, err := json.Marshal(x)
	if err != nil {
		return "", time.Time{}, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.now()
	for id, s := range c.kept {
		if !now.Before(s.expires) {
			delete(c.kept, id)
		}
	}
	if len(c.kept) >= maxCodes {
		return "", time.Time{}, ErrTooMany
	}
	if c.kept == nil {
		c.kept = map[codeID]sealed{}
	}
	expires = now.Add(CodeLife)
	// Each key encrypts only one text, so the nonce can be a constant.
	c.kept[id] = sealed{box.Seal(nil, make([]byte, box.NonceSize()), text, id[:]), expires}
	return base64.RawURLEncoding.EncodeToString(secret), expires, nil
}

// Take returns the credentials of a code and invalidates it. ok is false if the code is unknown,
// used or expired.
func (c *Codes) Take(ctx context.Context, code string) (x Credentials, ok bool) {
	secret, err := base64.RawURLEncoding.DecodeString(code)
	if err != nil || len(secret) != secretBytes {
		return x, false
	}
	id, box, err := derive(secret)
	if err != nil {
		return x, false
	}
	if text := c.takeLocal(id); len(text) > 0 {
		return open(box, id, text)
	}
	c.mu.Lock()
	others := c.peers
	c.mu.Unlock()
	if others == nil {
		return x, false
	}
	responses, _ := others.CallAll(ctx, kindTake, id[:])
	for _, a := range responses {
		if a.Err == nil && len(a.Payload) > 0 {
			return open(box, id, a.Payload)
		}
	}
	return x, false
}

// takeLocal removes and returns the sealed credentials that this gateway holds under an id, or nil.
// Ids are hashes, so the lookup's timing reveals nothing about the codes.
func (c *Codes) takeLocal(id codeID) []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	s, ok := c.kept[id]
	delete(c.kept, id)
	if !ok || !c.now().Before(s.expires) {
		return nil
	}
	return s.text
}

// derive returns the lookup id of a code, and the cipher for its credentials.
func derive(secret []byte) (id codeID, box cipher.AEAD, err error) {
	found, err := hkdf.Key(sha256.New, secret, nil, "aether console: id", len(id))
	if err != nil {
		return id, nil, err
	}
	key, err := hkdf.Key(sha256.New, secret, nil, "aether console: key", 32)
	if err != nil {
		return id, nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return id, nil, err
	}
	box, err = cipher.NewGCM(block)
	return codeID(found), box, err
}

func open(box cipher.AEAD, id codeID, text []byte) (x Credentials, ok bool) {
	plain, err := box.Open(nil, make([]byte, box.NonceSize()), text, id[:])
	if err == nil {
		err = json.Unmarshal(plain, &x)
	}
	return x, err == nil
}
