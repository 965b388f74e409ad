//go:build release

package compose

import (
	"crypto/x509"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// testDemo types the three commands of the manual's demo.
func testDemo(t *testing.T, c clone) {
	block := regexp.MustCompile("(?s)### The demo\n.*?```sh\n(.*?)\n```").FindStringSubmatch(readPage(t, "docs/operate/deployment.md"))[1]
	if !strings.Contains(readPage(t, "README.md"), block) {
		t.Error("the README has other commands")
	}
	commands := strings.Split(block, "\n")
	c.run(t, "sh", "-c", commands[0])

	reply := c.run(t, "sh", "-c", commands[1])
	task := regexp.MustCompile(`started task ([0-9a-f-]+)`).FindStringSubmatch(reply)
	if task == nil {
		t.Fatalf("the reply is %s", reply)
	}
	if watched := c.gateway(t, "tasks watch "+task[1]); !strings.Contains(watched, "completed") {
		t.Errorf("tasks watch prints:\n%s", watched)
	}
	testwait.Succeeds(t, func() error {
		if shown := c.gateway(t, "tasks show "+task[1]); !strings.Contains(shown, "wrote page 20 of 20") {
			return fmt.Errorf("the last report is missing:\n%s", shown)
		}
		return nil
	})
	testwait.Eventually(t, "the launch in the log", func() bool {
		return strings.Contains(c.compose(t, "logs", "demo-launcher"), "connected addr=balancer:50051 identity=ag::demo::reporter::acme")
	})

	link := c.run(t, "sh", "-c", commands[2])
	site, code, _ := strings.Cut(link, "/#code=")
	if site != fmt.Sprint("http://127.0.0.1:", c.http) {
		t.Fatalf("the link is %s", link)
	}
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, site+"/console/exchange", strings.NewReader(`{"code":"`+code+`"}`))
	must(t, err)
	request.Header.Set("Content-Type", "application/json")
	request.Close = true
	response, err := http.DefaultClient.Do(request)
	must(t, err)
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		t.Errorf("the link's code gets %s", response.Status)
	}
}

// testConfiguration gives one gateway settings that its health check and its commands must know too.
func testConfiguration(t *testing.T, c clone) {
	authority := tlstest.New(t, "ca")
	cert, key := authority.Issue("localhost", x509.ExtKeyUsageServerAuth)
	const url = "postgres://aether@postgres:5432/aether?sslmode=prefer&sslrootcert=/etc/aether/ca.pem"
	for name, text := range map[string]string{
		"ca.pem": authority.PEM(), "cert.pem": cert, "key.pem": key,
		"gateway.yaml": "tls: {cert_file: /etc/aether/cert.pem, key_file: /etc/aether/key.pem}\npostgres.url: '" + url + "'\n",
	} {
		path := filepath.Join(c.dir, "deploy/gateway", name)
		must(t, os.WriteFile(path, []byte(text), 0o600))
		must(t, os.Chmod(path, 0o644))
	}
	must(t, os.WriteFile(filepath.Join(c.dir, ".env"), []byte("AETHER_POSTGRES_URL=\n"), 0o600))

	c.compose(t, "run", "--rm", "--no-deps", "migrate")
	c.compose(t, "up", "--wait", "--no-deps", "--force-recreate", "gateway-1")
	if list := c.gateway(t, "workspace list"); !strings.Contains(list, "demo") {
		t.Errorf("the workspaces are:\n%s", list)
	}
	c.gateway(t, "migrate finalize")
}
