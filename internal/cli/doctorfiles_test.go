//go:build integration

package cli

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/blob/s3"
)

func TestDoctorExaminesABucket(t *testing.T) {
	t.Parallel()
	const denied = "denied"
	for name, c := range map[string]struct {
		versioning string
		missingKey int
		wantFix    string
	}{
		"sound":              {"", http.StatusNotFound, ""},
		"versioned":          {"Enabled", http.StatusNotFound, "expire noncurrent versions with a lifecycle rule"},
		"once versioned":     {"Suspended", http.StatusNotFound, "expire noncurrent versions with a lifecycle rule"},
		"unknown versioning": {denied, http.StatusNotFound, "allow s3:GetBucketVersioning"},
		"no right to list":   {"", http.StatusForbidden, "allow s3:ListBucket"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				switch {
				case !r.URL.Query().Has("versioning"):
					w.WriteHeader(c.missingKey)
				case c.versioning == denied:
					w.WriteHeader(http.StatusForbidden)
				default:
					fmt.Fprintf(w, "<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>", c.versioning)
				}
			}))
			defer server.Close()
			bucket, err := s3.New("s3://key:secret@files?region=r&endpoint="+server.URL, func(string) string { return "" })
			if err != nil {
				t.Fatal(err)
			}
			defer bucket.Close()
			var r report
			examineBucket(t.Context(), &r, bucket)
			var fixes []string
			for _, f := range r.findings {
				fixes = append(fixes, f.Fix)
			}
			if strings.Join(fixes, "; ") != c.wantFix {
				t.Errorf("got %v, want the fix %q", r.findings, c.wantFix)
			}
		})
	}
}
