//go:build integration

package cli

import (
	"errors"
	"net"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/internal/telemetry/ops"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// closedAddr returns an address that is reserved for the test and refuses connections.
func closedAddr(t *testing.T) string {
	t.Helper()
	return net.JoinHostPort("127.0.0.1", strconv.Itoa(testservices.FreePort(t)))
}

// A gateway that accepts connections but never responds leaves time for the next one.
func TestSendPassesAHangingGateway(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	hangs, err := net.Listen("tcp", "127.0.0.1:0") // never accepts
	if err != nil {
		t.Fatal(err)
	}
	defer hangs.Close()
	succeed(t, nil, "send", "--data-dir", dir, "--timeout", "20s", "--addr", hangs.Addr().String()+","+g.grpc,
		"--as", "us::alice::cli", "--to", "ag::w::i::s", "--text", "x")
	g.stop(t)
}

func TestATimeoutDoesNotHideAnEarlierCause(t *testing.T) {
	t.Parallel()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var answered sync.Map // by token: each run of the command gets one answer
	server := grpc.NewServer(grpc.UnknownServiceHandler(func(_ any, s grpc.ServerStream) error {
		if _, again := answered.LoadOrStore(metadata.ValueFromIncomingContext(s.Context(), "authorization")[0], true); again {
			<-s.Context().Done()
			return status.FromContextError(s.Context().Err()).Err()
		}
		return status.Error(codes.Unavailable, ops.NotGRPC)
	}))
	go func() { _ = server.Serve(l) }()
	defer server.Stop()
	// A slow machine may need longer for the first attempt.
	for timeout := time.Second; ; timeout *= 2 {
		_, _, stderr := command(nil, "", "sessions", "list", "--addr", l.Addr().String(), "--token", timeout.String(), "--timeout", timeout.String())
		if strings.Contains(stderr, "is the HTTP port") {
			return
		}
		if timeout > testtier.HangGuard/4 {
			t.Fatal(stderr)
		}
	}
}

// On a busy machine, a plaintext client may still be writing when the TLS server closes the
// connection. It must get the advice about TLS then, too.
func TestTLSAdviceWhereverTheHandshakeBreaks(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]bool{
		`connection error: desc = "error reading server preface: EOF"`:                           true,
		"write tcp 127.0.0.1:2->127.0.0.1:1: write: broken pipe":                                 true,
		"write tcp 127.0.0.1:2->127.0.0.1:1: write: connection reset by peer":                    true,
		`connection error: desc = "transport: Error while dialing: connect: connection refused"`: false,
	} {
		advice := (&target{addr: "127.0.0.1:1"}).explain(errors.New(text)).Error()
		if got := strings.Contains(advice, "--ca"); got != want {
			t.Errorf("advice about TLS is %v, want %v: %s", got, want, advice)
		}
	}
}

func TestAddressAdvice(t *testing.T) {
	t.Parallel()
	both := &target{addr: "a:1,b:1", from: "--addr", name: "gateway"}
	if how := both.howToStart(); strings.Contains(how, "dev") {
		t.Errorf("several gateways: %s", how)
	}
	if _, _, err := (&clientFlags{Addr: "127.0.0.1:1,"}).address(&program{}); err == nil || !strings.Contains(err.Error(), "separate addresses with commas") {
		t.Errorf("an empty address: %v", err)
	}
}
