package s3

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
)

// test/infra uses a real server.
func TestServerThatIgnoresRangesAndKeepsVersions(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body := "abcdef"
		if r.URL.Query().Has("versioning") {
			body = "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"
		}
		w.Header().Set("Last-Modified", "Mon, 02 Jan 2006 15:04:05 GMT")
		_, _ = io.WriteString(w, body)
	}))
	defer server.Close()
	b, err := New("s3://key:secret@files?region=r&endpoint="+server.URL, func(string) string { return "" })
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	content, err := b.Open(t.Context(), "a", 4)
	if err != nil {
		t.Fatal(err)
	}
	defer content.Close()
	if got, err := io.ReadAll(content); string(got) != "ef" {
		t.Errorf("the download continues with %q, %v", got, err)
	}
	if keeps, err := b.KeepsVersions(t.Context()); !keeps || err != nil {
		t.Error("the versioning is not reported")
	}
}

func TestUploadFromMemoryIsRetried(t *testing.T) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		if !bytes.Contains(body, []byte("the content")) {
			t.Errorf("the body is %q", body)
		}
		if requests.Add(1) == 1 {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	defer server.Close()
	b, err := New("s3://key:secret@files?region=r&endpoint="+server.URL, func(string) string { return "" })
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	content := bytes.NewReader([]byte("the content"))
	if err := b.Put(t.Context(), "a", content, content.Size()); err != nil {
		t.Error(err)
	}
}

func TestVariablesMayHaveQuotesAndCarriageReturns(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if got := r.Header.Get("Authorization"); !strings.Contains(got, "Credential=key/") || !strings.Contains(got, "/north/") {
			t.Errorf("the request is signed with %s", got)
		}
		w.WriteHeader(http.StatusNoContent)
	}))
	defer server.Close()
	env := map[string]string{"AWS_ACCESS_KEY_ID": `"key"`, "AWS_SECRET_ACCESS_KEY": "secret\r", "AWS_REGION": "'north'\r"}
	b, err := New("s3://files?endpoint="+server.URL, func(name string) string { return env[name] })
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	if err := b.Delete(t.Context(), "a"); err != nil {
		t.Error(err)
	}
}

func TestObjectEndsBeforeTheOffset(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusRequestedRangeNotSatisfiable)
	}))
	defer server.Close()
	b, err := New("s3://key:secret@files?region=r&endpoint="+server.URL, func(string) string { return "" })
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	content, err := b.Open(t.Context(), "a", 4)
	if err != nil {
		t.Fatal(err)
	}
	defer content.Close()
	if got, err := io.ReadAll(content); len(got) != 0 || err != nil {
		t.Errorf("the download continues with %q, %v", got, err)
	}
}

// Each connection goes to the test's server, whatever its name.
func TestRegionalEndpointKeepsItsName(t *testing.T) {
	requests := make(chan *http.Request, 1)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests <- r
		w.WriteHeader(http.StatusNoContent)
	}))
	defer server.Close()
	for _, c := range []struct{ bucket, endpoint, host, region string }{
		{"files", "s3.eu-west-1.amazonaws.com", "files.s3.eu-west-1.amazonaws.com", "eu-west-1"},
		{"files", "s3.dualstack.eu-west-1.amazonaws.com", "files.s3.dualstack.eu-west-1.amazonaws.com", "eu-west-1"},
		{"files", "s3-eu-west-1.amazonaws.com", "files.s3-eu-west-1.amazonaws.com", "eu-west-1"},
		{"files", "s3.cn-north-1.amazonaws.com.cn", "files.s3.cn-north-1.amazonaws.com.cn", "cn-north-1"},
		{"files", "s3-fips.us-gov-west-1.amazonaws.com", "files.s3-fips.us-gov-west-1.amazonaws.com", "us-gov-west-1"},
		{"files", "s3.eu-future-9.amazonaws.com:8443", "files.s3.eu-future-9.amazonaws.com:8443", "eu-future-9"},
		{"my.files", "s3.eu-west-1.amazonaws.com", "my.files.s3.eu-west-1.amazonaws.com", "eu-west-1"},
		{"my.files", "s3.dualstack.eu-west-1.amazonaws.com", "my.files.s3.dualstack.eu-west-1.amazonaws.com", "eu-west-1"},
		{"files", "s3.amazonaws.com", "files.s3.dualstack.us-west-2.amazonaws.com", "us-west-2"}, // it names no region
	} {
		env := map[string]string{"AWS_REGION": "us-west-2"}
		b, err := New("s3://key:secret@"+c.bucket+"?endpoint=http://"+c.endpoint, func(name string) string { return env[name] })
		if err != nil {
			t.Fatal(err)
		}
		b.transport.Proxy = nil
		b.transport.DialContext = func(ctx context.Context, network, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, network, server.Listener.Addr().String())
		}
		if err := b.Delete(t.Context(), "a"); err != nil {
			t.Fatalf("%s: %v", c.endpoint, err)
		}
		r := <-requests
		if signature := r.Header.Get("Authorization"); r.Host != c.host || !strings.Contains(signature, "/"+c.region+"/") {
			t.Errorf("the request for %s goes to %s, signed with %s", c.endpoint, r.Host, signature)
		}
		b.Close()
	}
}
