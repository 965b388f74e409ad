package console

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/internal/cluster/rpc"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var someone = Credentials{Operator: "eyJ.operator.x", User: "eyJ.user.x"}

// A code is valid once, even if two clients present it concurrently. No credential is stored in
// plain text.
func TestCodeIsValidOnce(t *testing.T) {
	t.Parallel()
	c := &Codes{}
	code, expires, err := c.Keep(someone)
	if err != nil || time.Until(expires) > CodeLife {
		t.Fatal(err, expires)
	}
	for _, s := range c.kept {
		if bytes.Contains(s.text, []byte("eyJ")) {
			t.Error("a credential is kept in plain text")
		}
	}
	var good atomic.Int32
	var showing sync.WaitGroup
	for range 8 {
		showing.Go(func() {
			if x, ok := c.Take(t.Context(), code); ok {
				good.Add(1)
				if x != someone {
					t.Errorf("got %+v", x)
				}
			}
		})
	}
	showing.Wait()
	if n := good.Load(); n != 1 {
		t.Errorf("the code was accepted %d times", n)
	}
}

func TestCodeExpires(t *testing.T) {
	t.Parallel()
	now := time.Unix(1e9, 0)
	c := &Codes{clock: func() time.Time { return now }}
	code, _, err := c.Keep(someone)
	if err != nil {
		t.Fatal(err)
	}
	now = now.Add(CodeLife)
	if _, ok := c.Take(t.Context(), code); ok {
		t.Error("an expired code was accepted")
	}
}

// The number of codes is bounded, and expired ones free their place.
func TestCodesAreBounded(t *testing.T) {
	t.Parallel()
	now := time.Unix(1e9, 0)
	c := &Codes{clock: func() time.Time { return now }}
	for range maxCodes {
		if _, _, err := c.Keep(someone); err != nil {
			t.Fatal(err)
		}
	}
	if _, _, err := c.Keep(someone); !errors.Is(err, ErrTooMany) {
		t.Errorf("one too many: %v", err)
	}
	now = now.Add(CodeLife)
	if _, _, err := c.Keep(someone); err != nil || len(c.kept) != 1 {
		t.Errorf("%v; %d are kept", err, len(c.kept))
	}
}

func TestOtherCodes(t *testing.T) {
	t.Parallel()
	c := &Codes{}
	code, _, err := c.Keep(someone)
	if err != nil {
		t.Fatal(err)
	}
	other := base64.RawURLEncoding.EncodeToString(make([]byte, secretBytes))
	for _, bad := range []string{"", "x", other, code + "A", code[:len(code)-1], " " + code, code + "="} {
		if _, ok := c.Take(t.Context(), bad); ok {
			t.Errorf("%q was accepted", bad)
		}
	}
	if _, ok := c.Take(context.Background(), code); !ok {
		t.Error("the valid code was rejected")
	}
}

// fakePeers connects several gateways and records their requests and responses.
type fakePeers struct {
	handlers []rpc.Handler
	heard    [][]byte
}

func (l *fakePeers) Handle(_ string, f rpc.Handler) { l.handlers = append(l.handlers, f) }

func (l *fakePeers) CallAll(ctx context.Context, _ string, request []byte) (answers []rpc.Response, certain bool) {
	for _, f := range l.handlers {
		a := rpc.Response{Payload: f(ctx, request)}
		l.heard = append(l.heard, request, a.Payload)
		answers = append(answers, a)
	}
	return append(answers, rpc.Response{Err: rpc.ErrTimeout}), false
}

// A code of one gateway is valid once at another, and their traffic reveals no credential.
func TestCodeAtAnotherGateway(t *testing.T) {
	t.Parallel()
	l, a, b := &fakePeers{}, &Codes{}, &Codes{}
	a.Join(l)
	b.Join(l)
	code, _, err := a.Keep(someone)
	if err != nil {
		t.Fatal(err)
	}
	if x, ok := b.Take(t.Context(), code); !ok || x != someone {
		t.Errorf("%+v, %v", x, ok)
	}
	if _, ok := b.Take(t.Context(), code); ok {
		t.Error("the code was accepted twice")
	}
	if _, ok := a.Take(t.Context(), code); ok {
		t.Error("the code was accepted again by its own gateway")
	}
	secret, err := base64.RawURLEncoding.DecodeString(code)
	if err != nil {
		t.Fatal(err)
	}
	for _, said := range l.heard {
		if bytes.Contains(said, secret) || bytes.Contains(said, []byte("eyJ")) {
			t.Errorf("heard %q", said)
		}
	}
	if got := l.handlers[0](t.Context(), []byte("short")); got != nil {
		t.Errorf("a malformed request: %q", got)
	}
}
