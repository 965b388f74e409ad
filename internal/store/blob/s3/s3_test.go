package s3

import (
	"io"
	"net/http"
	"net/http/httptest"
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
	if !b.KeepsVersions(t.Context()) {
		t.Error("the versioning is not reported")
	}
}
