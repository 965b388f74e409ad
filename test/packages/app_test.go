//go:build integration

package packages

import (
	"net/http"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// runApp runs the commands of the README of the template app.
func runApp(t *testing.T, p project) {
	t.Run("make run", func(t *testing.T) { useAppInBrowser(t, p) })
	if testtier.Long() {
		t.Run("go test", func(t *testing.T) {
			run(t, p.dir, p.env, "go", "test", "-vet=off")
		})
	}
}

func useAppInBrowser(t *testing.T, p project) {
	p.env = append(p.env, "LISTEN="+testservices.FreeAddr(t))
	url := p.serve(t, "run", appIsReady)
	env := []string{"APP=" + url, "GATEWAY_URL=http://" + p.httpAddr, "SHOTS=" + t.ArtifactDir(), "PATIENCE=120000"}
	run(t, root+"/test/browser", env, "node", "scenarios/application.mjs")

	for _, customer := range []string{"", "*", "bob::tab"} {
		response, err := http.Post(url+"/session?customer="+customer, "", nil)
		must(t, err)
		response.Body.Close()
		if response.StatusCode != http.StatusUnauthorized {
			t.Errorf("the customer %q gets %s", customer, response.Status)
		}
	}
}
