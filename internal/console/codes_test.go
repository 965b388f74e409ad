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

// A code is good once, also if two show it at the same time, and nothing that is kept
// has a credential in it.
func TestCodeIsGoodOnce(t *testing.T) {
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
		t.Errorf("it was good %d times", n)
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
		t.Error("it is good after its life")
	}
}

// Codes are bounded; those that have expired make room.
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
			t.Errorf("%q is good", bad)
		}
	}
	if _, ok := c.Take(context.Background(), code); !ok {
		t.Error("the right one is not")
	}
}

// lobby is several gateways that ask each other; it hears what is said.
type lobby struct {
	answerers []rpc.Handler
	heard     [][]byte
}

func (l *lobby) Handle(_ string, f rpc.Handler) { l.answerers = append(l.answerers, f) }

func (l *lobby) CallAll(ctx context.Context, _ string, question []byte) (answers []rpc.Response, certain bool) {
	for _, f := range l.answerers {
		a := rpc.Response{Payload: f(ctx, question)}
		l.heard = append(l.heard, question, a.Payload)
		answers = append(answers, a)
	}
	return append(answers, rpc.Response{Err: rpc.ErrTimeout}), false
}

// A code that one gateway made is good at another, once, and what they say to each
// other on the way is of no use to who listens.
func TestCodeAtAnotherGateway(t *testing.T) {
	t.Parallel()
	l, a, b := &lobby{}, &Codes{}, &Codes{}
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
		t.Error("it is good again")
	}
	if _, ok := a.Take(t.Context(), code); ok {
		t.Error("it is good again where it was made")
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
	if got := l.answerers[0](t.Context(), []byte("short")); got != nil {
		t.Errorf("a question that is none: %q", got)
	}
}
