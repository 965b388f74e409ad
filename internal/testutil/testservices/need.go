package testservices

import (
	"fmt"
	"os/exec"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// Need fails the test unless the programs are installed. Each is a path, or a name
// in PATH. Like the other functions of this file, it installs nothing, and is for the test's own goroutine.
func Need(tb testing.TB, programs ...string) {
	tb.Helper()
	testtier.NeedIntegration(tb)
	for _, program := range programs {
		_, err := exec.LookPath(program)
		if err != nil {
			failAsMissing(tb, missing(program))
		}
	}
}

// NeedServers is [Need] for RabbitMQ, PostgreSQL and Redis. The functions that start a server check for it
// themselves, so call it only in a test that starts one late, or in another goroutine or process.
func NeedServers(tb testing.TB) {
	tb.Helper()
	needRabbitMQ(tb)
	needPostgres(tb)
	Need(tb, "redis-server")
}

func needRabbitMQ(tb testing.TB) {
	tb.Helper()
	_, _, err := findRabbitMQ()
	if err != nil {
		failAsMissing(tb, err)
	}
	Need(tb, "erl")
}

func needPostgres(tb testing.TB) {
	tb.Helper()
	_, err := findPostgres()
	if err == nil {
		_, err = postgresUser()
	}
	if err != nil {
		failAsMissing(tb, err)
	}
}

// NeedNode is [Need] for Node with the packages of package-lock.json.
func NeedNode(tb testing.TB) {
	tb.Helper()
	needOutput(tb, "Node with the packages of scripts/npm.sh", "scripts/npm.sh", "installed")
}

// NeedPython is [Need] for the environment with the packages of tools/python.txt. It returns the interpreter.
func NeedPython(tb testing.TB) string {
	tb.Helper()
	return needOutput(tb, "the Python environment of scripts/python.sh", "scripts/python.sh", "installed")
}

// NeedSystemPython is [Need] for /usr/bin/python3 with the system's packages that the SDK imports.
func NeedSystemPython(tb testing.TB) {
	tb.Helper()
	needOutput(tb, "/usr/bin/python3 with gRPC and webencodings", "/usr/bin/python3", "-c", "import grpc, google.protobuf, webencodings")
}

// neededOutputs maps the subject of needOutput to a func() ([]byte, error).
var neededOutputs sync.Map

// needOutput returns the output of a command that succeeds if its subject is installed. It runs the command once,
// at the top of the checkout.
func needOutput(tb testing.TB, subject, program string, args ...string) string {
	tb.Helper()
	testtier.NeedIntegration(tb)
	top, err := checkoutDir()
	if err != nil {
		tb.Fatalf("testservices: %v", err)
	}
	cmd := exec.Command(program, args...)
	cmd.Dir = top
	once, _ := neededOutputs.LoadOrStore(subject, sync.OnceValues(cmd.Output))
	output, err := once.(func() ([]byte, error))()
	if err != nil {
		failAsMissing(tb, missing(subject))
	}
	return strings.TrimSpace(string(output))
}

// failAsMissing ends a test whose server or tool is not installed.
func failAsMissing(tb testing.TB, cause error) {
	tb.Helper()
	tb.Fatalf("%v; make check and make release-check install what their tests need", cause)
}

// missing returns the error for a program that is not installed.
func missing(program string) error {
	return fmt.Errorf("%s is not installed on this machine", program)
}
