//go:build integration

package session_test

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/encoding/gzip"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/server"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func manyEntries(n int) map[string]string {
	entries := make(map[string]string, n)
	for i := range n {
		entries[strconv.Itoa(i)] = ""
	}
	return entries
}

func taskWith(entries map[string]string) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: &aetherv1.CreateTaskRequest{
		TaskType: "job", Workspace: "w", RequestId: "id", Metadata: entries,
	}}}
}

func TestFrameThatDecodesToFarMoreIsRejected(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	m := gatewaytest.Chat(gatewaytest.Echo, "", "id")
	m.Metadata = manyEntries(140_000)
	for i, addr := range []string{g.Addr, g.Web(nil, server.WebOptions{})} {
		user := gatewaytest.MustDial(t, addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", strconv.Itoa(i)))
		for _, frame := range []*aetherv1.UpstreamMessage{sendFrame(m), taskWith(m.GetMetadata())} {
			user.Up(frame)
			if e := user.Error(); e.GetCode() != "ERR_PAYLOAD_TOO_LARGE" || e.GetRequestId() != "id" || !strings.Contains(e.GetMessage(), "map entries") {
				t.Errorf("%s: %v", addr, e)
			}
		}
		user.Heartbeat()
	}
}

func TestQueuedRequestIsChargedForItsDecodedForm(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.RequestBytes = 1 << 20 })
	a := gatewaytest.DialTaskAgent(t, g, "a", "1")
	a.Up(taskWith(manyEntries(5000))) // 50 kB on the wire
	if e := a.Error(); e.GetCode() != "ERR_PAYLOAD_TOO_LARGE" || !strings.Contains(e.GetMessage(), "bytes of memory") {
		t.Errorf("got %v", e)
	}
	// Together these exceed the budget, so each must return its charge.
	for range 20 {
		a.Up(taskWith(manyEntries(500)))
		if got := a.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetCreateTask() != nil || m.GetError() != nil }); strings.Contains(got.String(), "memory") {
			t.Fatalf("got %v", got)
		}
	}
}

func TestStalledWebUploadsHoldOnlyTheirCallersShare(t *testing.T) {
	t.Parallel()
	const uploads, size = 9, 4_000_000
	g := gatewaytest.Start(t)
	url := g.Web(nil, server.WebOptions{ReadTimeout: 2 * testtier.HangGuard})
	part, ended := strings.Repeat(" ", size), make(chan string, uploads)
	var all sync.WaitGroup
	t.Cleanup(all.Wait)
	for range uploads {
		conn, err := net.Dial("tcp", strings.TrimPrefix(url, "http://"))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { conn.Close() })
		fmt.Fprintf(conn, "POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/grpc-web\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\n",
			aetherv1.AetherBrowser_Send_FullMethodName, g.UserToken("ann", "w"), size+1)
		all.Go(func() {
			_, _ = io.WriteString(conn, part) // the gateway may close the connection, which can also discard the response
			line, _ := bufio.NewReader(conn).ReadString('\n')
			ended <- line
		})
	}
	if line := <-ended; strings.Contains(line, " 408 ") {
		t.Fatal("no upload was throttled")
	}
	bob := gatewaytest.MustDial(t, url, g.UserToken("bob", "w"), gatewaytest.UserInit("bob", "1"))
	if code := gatewaytest.SendCode(bob, gatewaytest.Chat(gatewaytest.Echo, part[:999_000], "id")); code != "" {
		t.Errorf("another user got %s", code)
	}
}

// stall begins a call with a frame of 4 MB that lacks its last byte, and reports the status of the call.
func stall(t *testing.T, transport *http.Transport, addr, method, token string, before []byte) string {
	t.Helper()
	rest, _ := io.Pipe()
	defer context.AfterFunc(t.Context(), func() { rest.Close() })()
	head := binary.BigEndian.AppendUint32(append(slices.Clone(before), 0), uint32(len(zeros)+1))
	body := struct {
		io.Reader
		io.Closer
	}{io.MultiReader(bytes.NewReader(head), bytes.NewReader(zeros), rest), rest}
	r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://"+addr+method, body) // the URL is valid
	if r.Header.Set("Content-Type", "application/grpc"); token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	response, err := transport.RoundTrip(r)
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()
	_, _ = io.Copy(io.Discard, response.Body) // the status reports a failure
	return fmt.Sprint(response.Header["Grpc-Message"], response.Trailer["Grpc-Message"])
}

var zeros = make([]byte, 4_000_000)

func TestArrivingFramesHoldOnlyTheirCallersShare(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ method, user string }{
		{aetherv1.AetherGateway_Connect_FullMethodName, "ann"},
		{aetherv1.AetherBrowser_Subscribe_FullMethodName, "ann"},
		{aetherv1.AetherBrowser_Send_FullMethodName, ""},
		{"/grpc.health.v1.Health/Check", ""},
	} {
		t.Run(c.method, func(t *testing.T) {
			t.Parallel()
			g := gatewaytest.Start(t, func(o *gateway.Options) { o.RequestBytes = 16 << 20 })
			transport := &http.Transport{Protocols: new(http.Protocols)}
			transport.Protocols.SetUnencryptedHTTP2(true)
			t.Cleanup(transport.CloseIdleConnections)
			const streams = 4
			ended := make(chan string, streams)
			var all sync.WaitGroup
			t.Cleanup(all.Wait)
			for i := range streams {
				var token string
				var first []byte
				if c.user != "" {
					token = g.UserToken(c.user, "w")
				}
				if c.method == aetherv1.AetherGateway_Connect_FullMethodName {
					first, _ = proto.Marshal(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: gatewaytest.UserInit(c.user, strconv.Itoa(i))}})
					first = append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(first))), first...)
				}
				all.Go(func() { ended <- stall(t, transport, g.Addr, c.method, token, first) })
			}
			// The share holds two frames at most.
			for range streams - 2 {
				select {
				case got := <-ended:
					if !strings.Contains(got, "share of the memory") {
						t.Fatalf("a call ended with %s", got)
					}
				case <-time.After(testtier.HangGuard):
					t.Fatal("no call was throttled")
				}
			}
			// Together these exceed the budget, so each must return its charge.
			bob := gatewaytest.MustDial(t, g.Addr, g.UserToken("bob", "w"), gatewaytest.UserInit("bob", "1"))
			for range 5 {
				if code := gatewaytest.SendCode(bob, gatewaytest.Chat(gatewaytest.Echo, string(zeros), "id")); code != "ERR_PAYLOAD_TOO_LARGE" {
					t.Errorf("another user's frame got %q", code)
				}
			}
		})
	}
}

func TestCompressedFrameIsChargedForItsContent(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.RequestBytes = 4 << 20 })
	conn, err := grpc.NewClient(g.Addr, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	for size, want := range map[int]string{1: "unknown service", 200_000: "unknown service", 3 << 20: "bytes of memory"} {
		_, err := healthpb.NewHealthClient(conn).Check(t.Context(), &healthpb.HealthCheckRequest{Service: strings.Repeat("x", size)}, grpc.UseCompressor(gzip.Name))
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%d bytes: got %v, want %s", size, err, want)
		}
	}
}

// The agents of one token ask for a large key, and do not read.
func TestUnreadResponsesHoldOnlyTheirCallersShare(t *testing.T) {
	t.Parallel()
	const agents, size = 12, 1_000_000
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.RequestBytes = 8 << 20 })
	get := &aetherv1.KVOperation{Key: "large", RequestId: "r"}
	writer := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "a"), gatewaytest.AgentInit("w", "a", "writer"))
	if _, e := gatewaytest.KVRequest(t, writer, gatewaytest.KVPut("large", string(zeros[:size]))); e != nil {
		t.Fatal(e)
	}
	// A fixed window keeps gRPC's client from reading ahead.
	conn, err := grpc.NewClient(g.Addr, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithStaticStreamWindowSize(64<<10))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()
	token := g.AgentToken("w", "a")
	var streams []grpc.BidiStreamingClient[aetherv1.UpstreamMessage, aetherv1.DownstreamMessage]
	for i := range agents {
		init := gatewaytest.AgentInit("w", "a", strconv.Itoa(i))
		init.Credentials = map[string]string{"authorization": "Bearer " + token}
		st, err := aetherv1.NewAetherGatewayClient(conn).Connect(ctx)
		if err == nil {
			err = st.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: init}})
		}
		for range 2 { // the ConnectionAck and the configuration
			if err == nil {
				_, err = st.Recv()
			}
		}
		if err == nil {
			err = st.Send(gatewaytest.KVFrame(get))
		}
		if err != nil {
			t.Fatal(err)
		}
		streams = append(streams, st)
		// Another caller's request is served, and gives this one the time to run.
		if r, e := gatewaytest.KVRequest(t, writer, get); len(r.GetValue()) != size {
			t.Fatalf("another caller got %v", e)
		}
	}
	if _, e := gatewaytest.KVRequest(t, writer, gatewaytest.KVPut("large", "small")); e != nil {
		t.Fatal(e)
	}
	var held atomic.Int64
	var readers sync.WaitGroup
	for _, st := range streams {
		readers.Go(func() {
			m, err := st.Recv()
			for m.GetHeartbeat() != nil {
				m, err = st.Recv()
			}
			if m.GetKv() == nil {
				t.Errorf("got %v, %v", m, err)
			}
			held.Add(int64(len(m.GetKv().GetValue())))
		})
	}
	if readers.Wait(); held.Load() > 9*size { // the share, and the requests that run at once
		t.Errorf("the unread responses held %d bytes", held.Load())
	}
}

func TestBrowserReplyIsChargedUntilItIsSent(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.RequestBytes = 4 << 20 })
	token := g.AgentToken("w", "a")
	if _, e := gatewaytest.KVRequest(t, gatewaytest.MustDial(t, g.Addr, token, gatewaytest.AgentInit("w", "a", "writer")), gatewaytest.KVPut("large", string(zeros[:900_000]))); e != nil {
		t.Fatal(e)
	}
	window := gatewaytest.MustDial(t, g.Web(nil, server.WebOptions{}), token, gatewaytest.AgentInit("w", "a", "1"))
	conn, err := grpc.NewClient(g.Addr, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	_, err = aetherv1.NewAetherBrowserClient(conn).Send(metadata.AppendToOutgoingContext(t.Context(), "authorization", "Bearer "+token),
		&aetherv1.BrowserSend{SessionId: window.SessionID(), Sequence: 1, Frame: gatewaytest.KVFrame(&aetherv1.KVOperation{Key: "large", RequestId: "r"})})
	if !strings.Contains(fmt.Sprint(err), "bytes of memory") {
		t.Errorf("got %v", err)
	}
}
