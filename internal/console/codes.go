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
	// CodeLife is how long a code is good, unless it is used.
	CodeLife = 5 * time.Minute
	// maxCodes bounds the codes that wait to be used; more are refused.
	maxCodes = 64
	// secretBytes is the length of a code before it is encoded.
	secretBytes = 18
	// askTake asks a gateway for what it keeps under the id of a code.
	askTake = "console.take"
)

// ErrTooMany is the refusal of one code too many.
var ErrTooMany = errors.New("too many unused console codes; the oldest expires within five minutes")

// Credentials are what a code stands for. One may be empty.
type Credentials struct {
	// Operator is an operator's, User that of the user who chats.
	Operator string `json:"operator,omitempty"`
	User     string `json:"user,omitempty"`
}

// Codes keeps credentials for browsers, each set for one use and for [CodeLife]. What
// is kept cannot be opened without its code, of which nothing is kept: neither the
// memory of a gateway nor what gateways tell each other has a credential in it. The
// zero value is ready to use; it is safe for concurrent use.
type Codes struct {
	clock func() time.Time // nil: time.Now

	mu    sync.Mutex
	kept  map[codeID]sealed
	peers Peers // nil: this gateway alone
}

// Peers are the gateways of a deployment, this one included: a [rpc.Peers].
type Peers interface {
	// Handle makes f the answerer of a kind of question.
	Handle(kind string, f rpc.Handler)
	// CallAll asks all of them, and returns within seconds.
	CallAll(ctx context.Context, kind string, question []byte) (answers []rpc.Response, certain bool)
}

var _ Peers = (*rpc.Peers)(nil)

// codeID is made of a code, which cannot be had back from it.
type codeID [sha256.Size]byte

type sealed struct {
	text    []byte
	expires time.Time
}

// Join has the codes of all gateways of a deployment be good at each.
func (c *Codes) Join(p Peers) {
	c.mu.Lock()
	c.peers = p
	c.mu.Unlock()
	p.Handle(askTake, func(_ context.Context, question []byte) []byte {
		if len(question) != len(codeID{}) {
			return nil
		}
		return c.takeOwn(codeID(question))
	})
}

func (c *Codes) now() time.Time {
	if c.clock != nil {
		return c.clock()
	}
	return time.Now()
}

// Keep keeps credentials under a new code. [ErrTooMany] refuses it.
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
	// The key is used for this one text, so that the nonce may be a constant.
	c.kept[id] = sealed{box.Seal(nil, make([]byte, box.NonceSize()), text, id[:]), expires}
	return base64.RawURLEncoding.EncodeToString(secret), expires, nil
}

// Take returns what a code stands for, once; false if the code is not, or no longer,
// a good one.
func (c *Codes) Take(ctx context.Context, code string) (x Credentials, ok bool) {
	secret, err := base64.RawURLEncoding.DecodeString(code)
	if err != nil || len(secret) != secretBytes {
		return x, false
	}
	id, box, err := derive(secret)
	if err != nil {
		return x, false
	}
	if text := c.takeOwn(id); len(text) > 0 {
		return open(box, id, text)
	}
	c.mu.Lock()
	others := c.peers
	c.mu.Unlock()
	if others == nil {
		return x, false
	}
	answers, _ := others.CallAll(ctx, askTake, id[:])
	for _, a := range answers {
		if a.Err == nil && len(a.Payload) > 0 {
			return open(box, id, a.Payload)
		}
	}
	return x, false
}

// takeOwn takes what this gateway keeps under an id; nil if that is nothing. Ids are
// derived, so that how long the search takes says nothing of the codes that are kept.
func (c *Codes) takeOwn(id codeID) []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	s, ok := c.kept[id]
	delete(c.kept, id)
	if !ok || !c.now().Before(s.expires) {
		return nil
	}
	return s.text
}

// derive makes of a code what it is found by and what opens it.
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
