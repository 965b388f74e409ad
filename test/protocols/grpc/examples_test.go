//go:build release && unix

package grpc

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

const page = "docs/integrate/grpc.md"

func inCheckout(t *testing.T, name string) string {
	t.Helper()
	path, err := filepath.Abs(filepath.Join(root, name))
	must(t, err)
	return path
}

func TestGrpcurl(t *testing.T) {
	r := newReader(t, page, "grpcurl")
	prefix := inCheckout(t, ".cache/grpcurl")
	t.Setenv("PATH", os.Getenv("PATH")+":"+prefix+"/bin")
	if _, err := exec.LookPath("grpcurl"); err != nil {
		r.run(fmt.Sprintf("micromamba create --quiet --yes --prefix %q --channel conda-forge grpcurl", prefix))
	}
	r.prepare()
	r.check()

	withoutReflection := regexp.MustCompile("If it is off, add `(.+?)`").FindStringSubmatch(r.section)
	if withoutReflection == nil {
		t.Fatal("the page does not say what to do without reflection")
	}
	r.edit("$ grpcurl ", "$ grpcurl "+withoutReflection[1]+" ")
	r.check()
}

// The agent's project also compiles the code for all other messages and services.
func TestJava(t *testing.T) {
	r := newReader(t, page, "Java and Kotlin")
	writeJVMCopy(t, filepath.Join(r.dir, "dist"))
	r.prepare()
	r.check()
}

func TestKotlinBuildersCompile(t *testing.T) {
	r := newReader(t, page, "Java and Kotlin")
	writeJVMCopy(t, filepath.Join(r.dir, "dist"))
	r.edit("<artifactId>protobuf-java<", "<artifactId>protobuf-kotlin<")
	r.edit("<configuration>", "<configuration><kotlinEnabled>true</kotlinEnabled>")
	r.section, _, _ = strings.Cut(r.section, "```sh")
	r.prepare()
	r.run(`tar -xf dist/aether-gateway-jvm-protos.tar -C hello
		MAVEN_OPTS=-Xmx3g mvn -q -f hello compile org.jetbrains.kotlin:kotlin-maven-plugin:2.4.21:compile \
			-Dkotlin.compiler.jvmTarget=17 -Dkotlin.compiler.daemon=false
		test -f hello/target/classes/io/github/aethergateway/v1/TaskHibernatedKt.class`)
}

func TestGrpcWeb(t *testing.T) {
	t.Run("text mode", func(t *testing.T) {
		r := newReader(t, page, "grpc-web")
		browser := openInbox(t, r)
		r.check()
		must(t, browser.Await("the message", func() bool { return strings.Contains(browser.Output(), "console: Hello, browser\n") }))
	})
	// If this fails with a newer grpc-web, the page's limit may be gone.
	t.Run("binary mode hangs", func(t *testing.T) {
		r := newReader(t, page, "grpc-web")
		r.edit(`format: "text"`, `format: "binary"`)
		browser := openInbox(t, r)
		sent := r.run("bin/gateway send --as ag::demo::news::1 --to us::alice::web --text Hello --track first --timeout 3s || true")
		if !strings.Contains(sent, "timed") || strings.Contains(browser.Output(), "console:") {
			t.Errorf("the sender printed %q, and the browser:\n%s", sent, browser.Output())
		}
	})
}

// openInbox builds the section's script, and runs it in Chromium until the gateway has accepted its stream.
func openInbox(t *testing.T, r *reader) *testservices.Child {
	t.Helper()
	r.prepare()
	site := http.NewServeMux()
	site.Handle("/bundle.js", http.FileServer(http.Dir(filepath.Join(r.dir, "inbox"))))
	site.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `<!doctype html><script src="bundle.js"></script>`)
	})
	server := testservices.HTTPServer(t, site)
	t.Cleanup(server.Close)
	r.run(fmt.Sprintf("%q", inCheckout(t, "scripts/npm.sh")))
	browser := r.start(fmt.Sprintf("AETHER_TOKEN=$(bin/gateway token create --kind user --user alice --workspace demo) node %q %s",
		inCheckout(t, "test/protocols/grpc/testdata/visit.mjs"), server.URL))
	must(t, browser.Await("the stream", func() bool { return strings.Contains(browser.Output(), "/Subscribe 200\n") }))
	return browser
}
