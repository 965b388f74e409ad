//go:build integration

package redis

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log/slog"
	"math/big"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// status starts a gateway on a URL, and returns the reason why it is unavailable.
func status(t *testing.T, w *world, url string) *presence.UnavailableError {
	t.Helper()
	m := w.start("gw", realTimeout, func(o *Options) { o.URL = url }) // Redis does not answer a TLS handshake
	err := m.Status()
	var unavailableErr *presence.UnavailableError
	if !errors.As(err, &unavailableErr) {
		t.Fatalf("%s: %v", url, err)
	}
	if strings.Contains(err.Error(), "pw-hidden") {
		t.Errorf("the password is shown: %v", err)
	}
	return unavailableErr
}

func TestPermanentErrors(t *testing.T) {
	t.Parallel()
	w := setup(t)
	addr := w.server.Addr()
	// The first load of the system's CA certificates can exceed the call timeout.
	if _, err := x509.SystemCertPool(); err != nil {
		t.Fatal(err)
	}
	for name, tt := range map[string]struct{ url, want string }{
		"a user that does not exist":     {"redis://absent:pw-hidden@" + addr + "/0", "WRONGPASS"},
		"a database that does not exist": {"redis://" + addr + "/4000", "DB index"},
		"TLS, which the server lacks":    {"rediss://" + addr + "/0", "does not use TLS"},
		"an untrusted certificate":       {"rediss://" + selfSignedServer(t) + "/0", "certificate"},
	} {
		t.Run(name, func(t *testing.T) {
			if unavailableErr := status(t, w, tt.url); !unavailableErr.Permanent || !strings.Contains(unavailableErr.Reason, tt.want) {
				t.Errorf("permanent %v, reason %q; want %q", unavailableErr.Permanent, unavailableErr.Reason, tt.want)
			}
		})
	}
	if err := w.raw.ConfigSet(t.Context(), "requirepass", "pw-right").Err(); err != nil {
		t.Fatal(err)
	}
	for url, want := range map[string]string{
		"redis://" + addr + "/0":            "NOAUTH",
		"redis://:pw-hidden@" + addr + "/0": "WRONGPASS",
		"rediss://" + addr + "/0":           "does not use TLS",
	} {
		if unavailableErr := status(t, w, url); !unavailableErr.Permanent || !strings.Contains(unavailableErr.Reason, want) {
			t.Errorf("%s: permanent %v, reason %q; want %q", url, unavailableErr.Permanent, unavailableErr.Reason, want)
		}
	}
}

func TestTransientErrors(t *testing.T) {
	t.Parallel()
	w := setup(t)
	w.server.Kill()
	for name, url := range map[string]string{
		"no server":           w.server.URL(),
		"no server, with TLS": "rediss://" + w.server.Addr() + "/0",
		"no such name":        "redis://host.invalid:6379/0",
		"loading":             "redis://" + replying(t, "-LOADING Redis is loading the dataset in memory\r\n") + "/0",
		"a replica":           "redis://" + replying(t, "-READONLY You can't write against a read only replica.\r\n") + "/0",
		"memory full":         "redis://" + replying(t, "-OOM command not allowed when used memory > 'maxmemory'.\r\n") + "/0",
	} {
		if unavailableErr := status(t, w, url); unavailableErr.Permanent {
			t.Errorf("%s: permanent, reason %q", name, unavailableErr.Reason)
		}
	}
}

// An evicted lease could be granted twice.
func TestEvictionPolicyLogsAWarning(t *testing.T) {
	t.Parallel()
	w := setup(t)
	begin := func() string {
		log := &lockedLog{}
		w.start("gw", func(o *Options) { o.Logger = slog.New(slog.NewTextHandler(log, nil)) })
		return log.String()
	}
	if log := begin(); strings.Contains(log, "evict") {
		t.Errorf("an unexpected warning:\n%s", log)
	}
	w.server.Kill() // the next gateway takes the same name
	w.server.Start()
	if err := w.raw.ConfigSet(t.Context(), "maxmemory-policy", "allkeys-lru").Err(); err != nil {
		t.Fatal(err)
	}
	if log := begin(); !strings.Contains(log, "maxmemory-policy=allkeys-lru") {
		t.Errorf("not warned:\n%s", log)
	}
}

type lockedLog struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (l *lockedLog) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(p)
}

func (l *lockedLog) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.String()
}

// serving accepts connections until the test ends.
func serving(t *testing.T, l net.Listener, serve func(net.Conn)) string {
	t.Helper()
	testservices.Accept(t, l, serve)
	return l.Addr().String()
}

// replying starts a server that gives every request the same response.
func replying(t *testing.T, answer string) string {
	t.Helper()
	l, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	return serving(t, l, func(conn net.Conn) {
		buf := make([]byte, 4096)
		for {
			if _, err := conn.Read(buf); err != nil {
				return
			}
			if _, err := io.WriteString(conn, answer); err != nil {
				return
			}
		}
	})
}

// selfSignedServer starts a TLS server with a self-signed certificate.
func selfSignedServer(t *testing.T) string {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	l, err := tls.Listen("tcp4", "127.0.0.1:0", &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}})
	if err != nil {
		t.Fatal(err)
	}
	return serving(t, l, func(conn net.Conn) { _, _ = io.Copy(io.Discard, conn) })
}
