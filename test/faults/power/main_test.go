//go:build release && linux

package power

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

const (
	root = "../../.."
	// isolated is set once the tests are in their namespaces.
	isolated = "AETHER_TEST_POWER_ISOLATED"
)

var (
	cuts     = flag.Int("cuts", 10, "the number of power failures of each deployment")
	rabbitMQ = flag.String("rabbitmq", "", "the directory with Erlang in bin, and RabbitMQ in lib/rabbitmq")

	nextRabbitMQ = flag.String("next-rabbitmq", "", "such a directory with the next minor release of RabbitMQ")

	// patience covers the broker's start on a busy machine.
	patience = testwait.Patience{Limit: 5 * time.Minute}
)

func TestMain(m *testing.M) {
	if os.Getenv(isolated) != "" {
		os.Exit(testservices.Main(m))
	}
	const isolate = `exec unshare --mount --net --pid --kill-child --mount-proc sh -ec 'ip link set lo up; exec "$@"' sh "$@"`
	err := syscall.Exec("/bin/sh", append([]string{"sh", "-c", isolate, "sh"}, os.Args...), append(os.Environ(), isolated+"=1"))
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// output runs a command, and returns its standard output.
func output(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", cmd, err, out, &stderr)
	}
	return strings.TrimSpace(string(out))
}

func run(t *testing.T, program string, args ...string) string {
	t.Helper()
	return output(t, exec.Command(program, args...))
}

func readFile(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	must(t, err)
	return string(data)
}
