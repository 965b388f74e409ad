//go:build integration && !race

// The race detector makes these responses ten times slower, so these tests run only without it.

package a2a_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/wire/budget"
)

func TestUnreadResponsesHoldOnlyTheirCallersShare(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, httpapi.Options{WriteTimeout: 2 * testtier.HangGuard}).serve()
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
	s := connectShop(t, &client.Card{}, httpapi.Options{ReadTimeout: 2 * testtier.HangGuard}).serve()
	const uploads, size = 16, 2_000_000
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

// objects is a JSON array of 240 kB that takes 10 MB once it is decoded.
var objects = "[" + strings.Repeat(`{"a":1},`, 30_000) + "1]"

func liveHeap() int64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.GC() // the second empties the pools
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}

// The test measures the heap, so it is not parallel.
func TestWaitingRequestHoldsNoMoreThanItsCharge(t *testing.T) {
	s := connectShop(t, &client.Card{}, httpapi.Options{})
	parts := `"parts":[{"kind":"text","text":"t"},{"kind":"data","data":{"list":` + objects + `}}]`
	current := func(id string) string {
		return `{"message":{"messageId":"` + id + `","role":"ROLE_USER",` + parts + `}}`
	}
	old := func(id string) string { return `{"message":{"messageId":"` + id + `","role":"user",` + parts + `}}` }
	for i, c := range [][3]string{
		{"", "1.0", rpc("SendMessage", current("1"))},
		{"", "1.0", rpc("SendStreamingMessage", current("2"))},
		{"message:send", "1.0", current("3")},
		{"message:stream", "1.0", current("4")},
		{"", "0.3", rpc("message/send", old("5"))},
		{"", "0.3", rpc("message/stream", old("6"))},
	} {
		before := liveHeap()
		conn := a2atest.Must(net.Dial("tcp", strings.TrimPrefix(s.URL, "http://")))(t)
		t.Cleanup(func() { conn.Close() })
		fmt.Fprintf(conn, "POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nA2A-Version: %s\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\n%s",
			a2atest.Path+c[0], c[1], s.UserToken("alice", "shop"), len(c[2]), c[2])
		go func() { _, _ = io.Copy(io.Discard, conn) }() // it ends with the connection
		for stored := fmt.Sprintf(`"totalSize":%d`, i+1); !strings.Contains(s.await(request{body: rpc("ListTasks", `{"historyLength":0}`)}, 200), stored); {
			time.Sleep(10 * time.Millisecond)
		}
		// The charge is three times the body. The rest allows for the gateway's caches.
		for held := liveHeap() - before; held > int64(5*len(c[2])); held = liveHeap() - before {
			if time.Sleep(50 * time.Millisecond); s.Ctx.Err() != nil {
				t.Fatalf("%.70s holds %d bytes", c, held)
			}
		}
	}
}

func TestLongHistoryOfDataIsReadable(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, httpapi.Options{})
	id := s.Submit(s.As("alice"), "first").ID
	const messages = 14 // decoded, they would exceed the limit of a request
	for i := range messages {
		parts := `{"data":` + objects + `}` + strings.Repeat(`,{"text":"t"}`, i%2)
		s.expect("a further message", request{body: rpc("SendMessage", fmt.Sprintf(
			`{"configuration":{"returnImmediately":true,"historyLength":0},"message":{"messageId":"%d","taskId":%q,"role":"ROLE_USER","parts":[%s]}}`, i, id, parts))}, 200, "SUBMITTED")
	}
	for version, method := range map[string]string{"1.0": "GetTask", "0.3": "tasks/get"} {
		_, status, body := s.do(request{body: rpc(method, fmt.Sprintf(`{"id":%q}`, id)), header: map[string]string{"A2A-Version": version}})
		if got := strings.Count(body, objects); got != messages {
			t.Errorf("%s: status %d with %d messages: %.200s", method, status, got, body)
		}
	}
}

func TestDeepCardIsNotIndented(t *testing.T) {
	t.Parallel()
	schema := `{"enum":` + strings.Repeat("[", 2000) + strings.Repeat("]", 2000) + "}"
	s := connectShop(t, &client.Card{InputSchema: schema}, httpapi.Options{})
	s.expect("the card", request{method: "GET"}, 200, schema)
}

func TestStreamContinuesWhenItsCallerHasMemoryAgain(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, httpapi.Options{})
	// Beside this claim, only small events fit for alice.
	other := s.Sessions.Claim(s.Ctx, session.Requester{Authorization: []string{"Bearer " + s.UserToken("alice", "shop")}}).Unread()
	other.Adjust(100 << 20)
	answer := strings.Repeat("a", 200_000) + strings.Repeat("b", 200_000)
	var all sync.WaitGroup
	t.Cleanup(all.Wait)
	all.Go(func() {
		_ = s.agent.Serve(s.Ctx, func(_ context.Context, call *client.Call) error {
			_, err := call.WriteString(answer)
			return err
		})
	})
	streamed := make(chan string, 1)
	all.Go(func() {
		_, _, body := s.do(request{body: rpc("SendStreamingMessage", message("write"))})
		streamed <- body
	})
	for !strings.Contains(s.await(request{body: rpc("ListTasks", `{"historyLength":0}`)}, 200), "COMPLETED") {
		time.Sleep(10 * time.Millisecond)
	}
	if len(streamed) > 0 {
		t.Fatalf("the stream did not pause: %.300s", <-streamed)
	}
	other.Release()
	body := <-streamed
	if got := strings.Join(pieces.FindAllString(body, -1), ""); got != answer || !strings.Contains(body, "COMPLETED") {
		t.Errorf("got %d bytes of the answer in %.300s", len(got), body)
	}
}

func TestStreamPassesTheUnreadOutputOfOtherCallers(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, httpapi.Options{}).serve()
	s.Sessions.Claim(s.Ctx, session.Requester{Authorization: []string{"Bearer " + s.UserToken("bob", "shop")}}).Unread().Adjust(budget.Default)
	_, _, body := s.do(request{body: rpc("SendStreamingMessage", message(strings.Repeat("x", 400_000)))})
	if !strings.Contains(body, "COMPLETED") {
		t.Errorf("the stream ended with %s", body[max(len(body)-300, 0):])
	}
}

var pieces = regexp.MustCompile(`[ab]{40,}`)
