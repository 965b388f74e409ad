// The race detector makes these responses ten times slower, so scripts/test.sh runs the tests without it.

//go:build !race

package a2a_test

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/front"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestUnreadResponsesHoldOnlyTheirCallersShare(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, front.Options{WriteTimeout: 2 * testtier.HangGuard}).serve()
	var id a2a.TaskID
	size := 0
	for event, err := range s.As("alice").SendStreamingMessage(s.Ctx, ask("large", "")) {
		id = a2atest.Must(event, err)(t).TaskInfo().TaskID
		if update, ok := event.(*a2a.TaskArtifactUpdateEvent); ok {
			if size += len(update.Artifact.Parts[0].Text()); size == 15<<20 {
				break
			}
		}
	}
	// admitted repeats a request until it is not throttled, and reads only the head of the response. No
	// socket's buffer holds the whole task.
	admitted := func(method string) (*bufio.Reader, net.Conn) {
		t.Helper()
		for body := rpc(method, fmt.Sprintf(`{"id":%q}`, id)); ; time.Sleep(20 * time.Millisecond) {
			conn := s.open(len(body), body)
			response := bufio.NewReader(conn)
			if strings.Contains(a2atest.Must(response.ReadString('\n'))(t), " 200 ") {
				return response, conn
			}
			conn.Close()
		}
	}
	// A stream holds nothing once its task has been read, so two more responses fit into the share.
	stream, _ := admitted("SubscribeToTask")
	a2atest.Must(stream.Discard(size))(t) // the buffers take the rest
	admitted("GetTask")
	_, stalled := admitted("GetTask")
	for _, method := range []string{"GetTask", "ListTasks"} {
		if s.expect(method, request{body: rpc(method, fmt.Sprintf(`{"id":%q}`, id))}, 429, "ERR_RATE_LIMITED").Get("Retry-After") == "" {
			t.Error("the refusal has no Retry-After")
		}
	}
	want(t, s.Send(s.As("alice"), ask("small", "")), a2a.TaskStateCompleted, "<small>", "")
	s.expect("another caller", request{token: s.UserToken("bob", "shop"), body: rpc("SendMessage", message(strings.Repeat("x", 999_000)))}, 200, "COMPLETED")
	stalled.Close()
	admitted("GetTask")
}

func TestStalledUploadsHoldOnlyTheirCallersShare(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, front.Options{ReadTimeout: 2 * testtier.HangGuard}).serve()
	const uploads, size = 9, 2_000_000
	part, ended := strings.Repeat(" ", size), make(chan string, uploads)
	var all sync.WaitGroup
	t.Cleanup(all.Wait)
	for range uploads {
		conn := s.open(size+1, "")
		all.Go(func() {
			_, _ = io.WriteString(conn, part) // the gateway may close the connection, which can also discard the response
			line, _ := bufio.NewReader(conn).ReadString('\n')
			ended <- line
		})
	}
	if line := <-ended; s.Ctx.Err() != nil || line != "" && !strings.Contains(line, " 429 ") {
		t.Fatalf("no upload was throttled: %q", line)
	}
	s.expect("another caller", request{token: s.UserToken("bob", "shop"), body: rpc("ListTasks", "{}") + part}, 200, `"tasks"`)
}
