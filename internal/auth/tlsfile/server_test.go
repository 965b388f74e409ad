package tlsfile

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func check[T any](t testing.TB) func(T, error) T {
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// fixture is a server that echoes over TLS, and its files.
type fixture struct {
	*Server
	ca   *tlstest.Authority
	dir  string
	log  *bytes.Buffer
	addr string
}

func (f *fixture) put(t *testing.T, name, content string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(f.dir, name), []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
}

// renew writes a new certificate with this name, and its key.
func (f *fixture) renew(t *testing.T, name string) {
	t.Helper()
	cert, key := f.ca.Issue(name, x509.ExtKeyUsageServerAuth)
	f.put(t, "cert.pem", cert)
	f.put(t, "key.pem", key)
}

func setup(t *testing.T, clients string) *fixture {
	t.Helper()
	f := &fixture{ca: tlstest.New(t, "servers"), dir: t.TempDir(), log: new(bytes.Buffer)}
	f.renew(t, "one")
	files := Files{Cert: filepath.Join(f.dir, "cert.pem"), Key: filepath.Join(f.dir, "key.pem")}
	if clients != "" {
		f.put(t, "clients.pem", clients)
		files.ClientCA = filepath.Join(f.dir, "clients.pem")
	}
	f.Server = check[*Server](t)(Open(slog.New(slog.NewTextHandler(f.log, nil)), files))
	lis := check[net.Listener](t)(tls.Listen("tcp", "127.0.0.1:0", f.Config("echo")))
	f.addr = lis.Addr().String()
	var wg sync.WaitGroup
	wg.Go(func() {
		for {
			c, err := lis.Accept()
			if err != nil {
				return
			}
			wg.Go(func() {
				defer c.Close()
				_, _ = io.Copy(c, c)
			})
		}
	})
	t.Cleanup(func() {
		_ = lis.Close()
		wg.Wait()
	})
	return f
}

// dial connects and checks the echo.
func (f *fixture) dial(t *testing.T, own ...tls.Certificate) (*tls.Conn, error) {
	t.Helper()
	config := &tls.Config{RootCAs: f.ca.Pool(), NextProtos: []string{"echo"}}
	if len(own) > 0 { // send it even if the server asks for another CA
		config.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &own[0], nil }
	}
	c, err := tls.Dial("tcp", f.addr, config)
	if err != nil {
		return nil, err
	}
	t.Cleanup(func() { _ = c.Close() })
	return c, echo(c)
}

func echo(c net.Conn) error {
	_ = c.SetDeadline(time.Now().Add(20 * time.Second))
	if _, err := c.Write([]byte("hello")); err != nil {
		return err
	}
	_, err := io.ReadFull(c, make([]byte, 5))
	return err
}

func serverName(c *tls.Conn) string {
	return c.ConnectionState().PeerCertificates[0].Subject.CommonName
}

// New connections get the new certificate, open ones continue, and invalid files change nothing.
func TestReload(t *testing.T) {
	t.Parallel()
	f := setup(t, "")
	old := check[*tls.Conn](t)(f.dial(t))
	if name := serverName(old); name != "one" || old.ConnectionState().NegotiatedProtocol != "echo" || old.ConnectionState().Version < tls.VersionTLS12 {
		t.Fatalf("%s, %+v", name, old.ConnectionState())
	}
	f.renew(t, "two")
	f.Look()
	if name := serverName(check[*tls.Conn](t)(f.dial(t))); name != "two" {
		t.Errorf("the new certificate is not in use: %s", name)
	}
	for name, corrupt := range map[string]func(){
		"rubbish":       func() { f.put(t, "cert.pem", "rubbish") },
		"another's key": func() { _, key := f.ca.Issue("x", x509.ExtKeyUsageServerAuth); f.put(t, "key.pem", key) },
		"half":          func() { cert, _ := f.ca.Issue("x", x509.ExtKeyUsageServerAuth); f.put(t, "cert.pem", cert[:100]) },
		"empty":         func() { f.put(t, "key.pem", "") },
		"gone":          func() { _ = os.Remove(filepath.Join(f.dir, "key.pem")) },
		"too large":     func() { f.put(t, "cert.pem", strings.Repeat("x", input.MaxPEM+1)) },
	} {
		f.renew(t, "two")
		f.Look()
		f.log.Reset()
		corrupt()
		f.Look()
		if f.log.Len() > 0 {
			t.Errorf("%s: logged on the first poll: %s", name, f.log)
		}
		f.Look()
		f.Look()
		if n := strings.Count(f.log.String(), "invalid TLS files"); n != 1 || strings.Contains(f.log.String(), "BEGIN") {
			t.Errorf("%s: logged %d times: %s", name, n, f.log)
		}
		if c, err := f.dial(t); err != nil || serverName(c) != "two" {
			t.Errorf("%s: %v", name, err)
		}
	}
	f.renew(t, "three")
	f.Look()
	if c, err := f.dial(t); err != nil || serverName(c) != "three" {
		t.Errorf("the repaired files are not in use: %v", err)
	}
	if err := echo(old); err != nil {
		t.Errorf("the first connection was broken: %v", err)
	}
}

// A client certificate must come from a trusted authority. A client without one passes the
// handshake and authenticates later.
func TestClientCertificates(t *testing.T) {
	t.Parallel()
	good, other := tlstest.New(t, "clients"), tlstest.New(t, "others")
	f := setup(t, good.PEM())
	if _, err := f.dial(t); err != nil {
		t.Errorf("no certificate: %v", err)
	}
	if _, err := f.dial(t, good.Client("c")); err != nil {
		t.Errorf("a good certificate: %v", err)
	}
	if _, err := f.dial(t, other.Client("c")); err == nil {
		t.Error("a certificate of another authority is accepted")
	}
	cert, key := good.Issue("c", x509.ExtKeyUsageServerAuth)
	if _, err := f.dial(t, check[tls.Certificate](t)(tls.X509KeyPair([]byte(cert), []byte(key)))); err == nil {
		t.Error("a server's certificate is accepted of a client")
	}
	chain := []*x509.Certificate{good.Client("c").Leaf}
	if err := f.VerifyClient(chain); err != nil {
		t.Error(err)
	}
	f.put(t, "clients.pem", other.PEM())
	f.Look()
	if f.VerifyClient(chain) == nil || f.VerifyClient(nil) == nil {
		t.Error("a certificate of an authority that was dropped is accepted")
	}
	if _, err := f.dial(t, good.Client("c")); err == nil {
		t.Error("an authority that was dropped is accepted")
	}
	if _, err := f.dial(t, other.Client("c")); err != nil {
		t.Errorf("a new authority: %v", err)
	}
	if setup(t, "").VerifyClient(chain) == nil {
		t.Error("without authorities a certificate is accepted")
	}
}

func TestOldVersionsAreRejected(t *testing.T) {
	t.Parallel()
	f := setup(t, "")
	c, err := tls.Dial("tcp", f.addr, &tls.Config{InsecureSkipVerify: true, MinVersion: tls.VersionTLS10, MaxVersion: tls.VersionTLS11})
	if err == nil {
		_ = c.Close()
		t.Error("TLS 1.1 is accepted")
	}
}

func TestOpenRejectsUnusableFiles(t *testing.T) {
	t.Parallel()
	f := setup(t, "")
	ca := tlstest.New(t, "clients")
	cert, key := filepath.Join(f.dir, "cert.pem"), filepath.Join(f.dir, "key.pem")
	file := func(content string) string {
		path := filepath.Join(t.TempDir(), "f.pem")
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	for name, files := range map[string]Files{
		"no certificate":          {Cert: filepath.Join(f.dir, "none"), Key: key},
		"no key":                  {Cert: cert, Key: filepath.Join(f.dir, "none")},
		"the wrong way round":     {Cert: key, Key: cert},
		"a key as an authority":   {Cert: cert, Key: key, ClientCA: key},
		"no authority":            {Cert: cert, Key: key, ClientCA: file("")},
		"a damaged authority":     {Cert: cert, Key: key, ClientCA: file(ca.PEM()[:200])},
		"a damaged second one":    {Cert: cert, Key: key, ClientCA: file(ca.PEM() + ca.PEM()[:200])},
		"rubbish as an authority": {Cert: cert, Key: key, ClientCA: file("-----BEGIN CERTIFICATE-----\ncnViYmlzaA==\n-----END CERTIFICATE-----\n")},
	} {
		if s, err := Open(nil, files); err == nil || s != nil {
			t.Errorf("%s is accepted", name)
		}
	}
	if _, err := Open(nil, Files{Cert: cert, Key: key, ClientCA: file(ca.PEM() + f.ca.PEM())}); err != nil {
		t.Error(err)
	}
}

// FuzzAuthorities checks that any content yields either a pool or an error.
func FuzzAuthorities(f *testing.F) {
	f.Add([]byte(tlstest.New(f, "a").PEM()))
	f.Add([]byte("-----BEGIN CERTIFICATE-----"))
	f.Fuzz(func(t *testing.T, content []byte) {
		if pool, err := authorities(content); (err == nil) != (pool != nil) {
			t.Fatal(err)
		}
	})
}

func TestRenewedCertificateIsInUseWithinASecond(t *testing.T) {
	t.Parallel()
	f := setup(t, "")
	f.renew(t, "two")
	synctest.Test(t, func(t *testing.T) {
		jobs := maintenance.New(nil, nil)
		defer jobs.Close()
		jobs.Add(f.Job())
		time.Sleep(time.Second)
		synctest.Wait()
	})
	if name := serverName(check[*tls.Conn](t)(f.dial(t))); name != "two" {
		t.Errorf("the certificate %s is in use", name)
	}
}
