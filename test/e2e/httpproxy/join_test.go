//go:build integration

package httpproxy

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// serverVariable makes the test program a server at the address that it holds.
const serverVariable = "HTTPPROXY_TEST_SERVER"

func runServer() {
	http.HandleFunc("/pid", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, os.Getpid()) })
	http.HandleFunc("/env", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, os.Environ()) })
	http.HandleFunc("/hang", hang(make(chan struct{}, 8)))
	http.HandleFunc("/crash", func(w http.ResponseWriter, _ *http.Request) {
		w.(http.Flusher).Flush()
		os.Exit(3)
	})
	panic(http.ListenAndServe(os.Getenv(serverVariable), nil))
}

// start runs `gateway join`, and waits until it has joined as address.
func (s *site) start(address string, env []string, args ...string) *testservices.Child {
	s.t.Helper()
	shell := testgateway.Bare(s.t, env...).With("AETHER_ADDR=" + s.far.Addr)
	c := testservices.Background(s.t, shell.Command(joinArguments(args)...))
	s.t.Cleanup(func() { _ = c.Stop(syscall.SIGTERM) }) // so that it stops its server
	if line, err := c.FirstLine(); line != "joined as "+address {
		s.t.Fatalf("the command printed %q, %v", line, err)
	}
	return c
}

func joinArguments(args []string) []string {
	return append([]string{"join", "--timeout", "60s"}, args...)
}

const joined = "sv::joined::1"

func (s *site) join(env []string, args ...string) *testservices.Child {
	s.t.Helper()
	c := s.start(joined, append(env, "AETHER_TOKEN="+s.serviceToken("joined", "shop"), "AETHER_JWT_KEY_FILE=/key", "AETHER_POSTGRES_URL=postgres://a:b@db"), append([]string{"--as", joined}, args...)...)
	s.awaitOnline(joined)
	return c
}

// onDemand returns the environment and the arguments for a server that the connector starts.
func onDemand(t *testing.T, flags ...string) (env, args []string) {
	self, err := os.Executable()
	must(t, err)
	addr := "127.0.0.1:" + strconv.Itoa(testservices.FreePort(t))
	return []string{serverVariable + "=" + addr}, append(flags, "--http", "http://"+addr, "--", self)
}

func (s *site) pid(caller *client.Client, target string) int {
	s.t.Helper()
	got, err := s.get(caller, target, "/pid")
	must(s.t, err)
	pid, err := strconv.Atoi(got)
	must(s.t, err)
	return pid
}

func gone(pid int) bool { return errors.Is(syscall.Kill(pid, 0), syscall.ESRCH) }

func TestJoinedServerAcrossTwoGateways(t *testing.T) {
	t.Parallel()
	s := connectedGateways(t)
	file, ended := random(5, 20_000_000), make(chan struct{}, 1)
	mux := http.NewServeMux()
	mux.HandleFunc("/api/who", showHeaders)
	mux.HandleFunc("/api/file", func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(file))
	})
	mux.HandleFunc("/api/upload", func(w http.ResponseWriter, r *http.Request) {
		got, err := io.ReadAll(r.Body)
		fmt.Fprint(w, bytes.Equal(got, file), r.ContentLength, err)
	})
	mux.HandleFunc("/api/events", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		io.WriteString(w, "data: 1\n\n")
		hang(ended)(w, r)
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	s.join(nil, "--http", server.URL+"/api")
	caller := s.agent("shop", "caller")
	transport := caller.HTTPTransport("sv::joined")

	req := s.forged()
	req.URL.Path = "/who"
	got, err := text(transport.RoundTrip(req))
	must(t, err)
	wantHeaders(t, got, map[string]string{"X-Auth-User-ID": caller.Address(), client.HTTPCallerHeader: caller.Address()})
	if got, err := s.get(caller, joined, "/file"); got != string(file) {
		t.Errorf("the download has %d other bytes, %v", len(got), err)
	}
	if head, err := transport.RoundTrip(s.request("HEAD", "/file", nil)); err != nil || head.ContentLength != int64(len(file)) {
		t.Errorf("HEAD: %v, %v", head, err)
	}
	if got, err := text(transport.RoundTrip(s.request("POST", "/upload", bytes.NewReader(file)))); got != "true 20000000 <nil>" {
		t.Errorf("the upload: %q, %v", got, err)
	}
	events := s.open(caller, joined, "/events")
	if line, err := bufio.NewReader(events.Body).ReadString('\n'); line != "data: 1\n" {
		t.Errorf("the first event: %q, %v", line, err)
	}
	events.Body.Close()
	await(s, "the server to see the cancellation", ended)
}

func TestJoinCallsOnlyItsURL(t *testing.T) {
	t.Parallel()
	s := oneGateway(t)
	var strayed atomic.Int32
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { strayed.Add(1) }))
	t.Cleanup(other.Close)
	otherHost := other.Listener.Addr().String()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/api/away":
			http.Redirect(w, r, other.URL, http.StatusFound)
		case "/api/moved":
			http.Redirect(w, r, "http://"+r.Host+"/api/new?a=1", http.StatusFound)
		default:
			io.WriteString(w, r.RequestURI)
		}
	}))
	t.Cleanup(server.Close)
	s.join([]string{"HTTP_PROXY=" + other.URL}, "--http", server.URL+"/api")
	caller := s.agent("shop", "caller")
	web := &http.Client{Transport: caller.HTTPTransport(joined)}
	for path, want := range map[string]string{
		"/": "/api", "/a%2Fb?x=1;y": "/api/a%2Fb?x=1;y", "/moved": "/api/new?a=1", "/a..b": "/api/a..b", "//" + otherHost + "/": "/api//" + otherHost + "/",
	} {
		req := s.request("GET", path, nil)
		req.Header.Set("Host", otherHost)
		if got, err := text(web.Do(req)); got != want {
			t.Errorf("%s: %q, %v; want %q", path, got, err, want)
		}
	}
	for _, path := range []string{"/../secret", "/a/../../secret", "/%2e%2e/secret", "/..%2fsecret", "/..%5csecret", "/..;/secret"} {
		if response := s.open(caller, joined, path); response.StatusCode != http.StatusBadRequest {
			t.Errorf("%s: %s", path, response.Status)
		}
	}
	if response := s.open(caller, joined, "/away"); response.StatusCode != http.StatusFound || response.Header.Get("Location") != other.URL {
		t.Errorf("a redirect to another origin: %v", response)
	}
	_, err := web.Do(s.request("GET", "/away", nil))
	wantError(t, err, client.CodeInvalidArgument, "")
	if strayed.Load() != 0 {
		t.Error("the connector called another origin")
	}
}

func TestJoinReportsABrokenServer(t *testing.T) {
	t.Parallel()
	s := oneGateway(t)
	server := testservices.HTTPServer(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		conn, _, _ := w.(http.Hijacker).Hijack()
		defer conn.Close()
		switch r.URL.Path {
		case "/nonsense":
			io.WriteString(conn, "\x00\x01 nonsense\r\n\r\n")
		case "/short":
			io.WriteString(conn, "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nhalf")
		case "/cut":
			io.WriteString(conn, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n")
		case "/hang":
			io.Copy(io.Discard, conn)
		}
	}))
	t.Cleanup(server.Close)
	s.join(nil, "--http", server.URL)
	caller := s.agent("shop", "caller")
	for _, path := range []string{"/nonsense", "/short", "/cut", "/closed"} {
		_, err := s.get(caller, joined, path)
		wantError(t, err, client.CodeHTTPFailed, "UPSTREAM_RESET")
	}
	hurried := s.base(s.near, "hurried")
	hurried.send(&request{RequestId: "1", TargetTopic: joined, Method: "GET", Path: "/hang", TimeoutMs: 1})
	hurried.wantError(t, "1", httpcall.Timeout)
	server.Close()
	// A process that another test is starting holds a copy of the listener until its exec.
	testwait.Eventually(s.t, "the port to be closed", func() bool {
		conn, err := net.Dial("tcp", server.Listener.Addr().String())
		if err == nil {
			conn.Close()
		}
		return errors.Is(err, syscall.ECONNREFUSED)
	})
	_, err := s.get(caller, joined, "/")
	wantError(t, err, client.CodeHTTPFailed, "DIAL_FAILED")
}

func TestJoinFailsACallToAServerThatHangs(t *testing.T) {
	t.Parallel()
	s := oneGateway(t)
	l, err := net.Listen("tcp", "127.0.0.1:0") // the kernel accepts the connections
	must(t, err)
	defer l.Close()
	url := "http://" + l.Addr().String() + "/api"
	c := s.join(nil, "--http", url+"?key=secret", "--response-timeout", "50ms")
	_, err = s.get(s.agent("shop", "caller"), joined, "/")
	if wantError(t, err, client.CodeHTTPFailed, "TIMEOUT"); !strings.Contains(fmt.Sprint(err), "no response within 50ms") {
		t.Errorf("got %v", err)
	}
	must(t, c.Await("the second line", func() bool { return strings.Count(c.Stdout(), "\n") >= 2 }))
	if line := strings.Split(c.Stdout(), "\n")[1]; line != "forwarding to "+url {
		t.Errorf("the command printed %q", line)
	}
}

func TestJoinStartsAndStopsItsCommand(t *testing.T) {
	t.Parallel()
	s := oneGateway(t)
	env, args := onDemand(t, "--idle", "200ms")
	c := s.join(env, args...)
	if conn, err := net.Dial("tcp", strings.TrimPrefix(env[0], serverVariable+"=")); err == nil {
		conn.Close()
		t.Fatal("the server runs before the first call")
	}
	caller := s.agent("shop", "caller")
	streams := make([]*http.Response, 8)
	var first sync.WaitGroup
	for i := range streams {
		first.Go(func() {
			var err error
			if streams[i], err = caller.HTTPTransport(joined).RoundTrip(s.request("GET", "/hang", nil)); err != nil {
				t.Error(err)
			}
		})
	}
	if first.Wait(); t.Failed() {
		return
	}
	pid := s.pid(caller, joined)
	if got, _ := s.get(caller, joined, "/env"); !strings.Contains(got, serverVariable) || !strings.Contains(got, "AETHER_ADDR=") || strings.Count(got, "AETHER_") != 1 {
		t.Errorf("the server's environment is %s", got)
	}
	time.Sleep(400 * time.Millisecond) // longer than --idle
	if s.pid(caller, joined) != pid {
		t.Error("the server was stopped during a call")
	}
	for _, stream := range streams {
		stream.Body.Close()
	}
	testwait.Eventually(s.t, "the idle server to stop", func() bool { return gone(pid) })

	stream := s.open(caller, joined, "/hang")
	pid = s.pid(caller, joined)
	_, err := s.get(caller, joined, "/crash")
	wantError(t, err, client.CodeHTTPFailed, "UPSTREAM_RESET")
	stream.Body.Close()
	testwait.Eventually(s.t, "the crashed server to be started again", func() bool {
		got, err := s.get(caller, joined, "/pid")
		return err == nil && got != strconv.Itoa(pid)
	})

	pid = s.pid(caller, joined)
	if err := c.Stop(syscall.SIGTERM); err != nil || !gone(pid) {
		t.Errorf("the connector ended with %v; its server is gone: %t", err, gone(pid))
	}
}

func TestALaunchedConnectorExitsWhenIdle(t *testing.T) {
	t.Parallel()
	s := oneGateway(t)
	const target = "ag::shop::web::1"
	caller := s.agent("shop", "caller")
	_, err := s.operator(s.near).RegisterImplementation(s.ctx, &adminv1.RegisterImplementationRequest{Implementation: &adminv1.Implementation{Implementation: "web", Workspace: "shop", Profile: "local"}})
	must(t, err)
	launches := make(chan *client.Assignment, 4)
	orchestrator, err := client.Connect(s.ctx, client.Options{
		Addr: s.near.Addr, Identity: client.Orchestrator("local", "1", "local"),
		Token: s.near.Token(auth.Claims{Kind: auth.KindOrchestrator, Impl: "local", Spec: "1", Workspaces: []string{"shop"}}),
		OnNotice: func(n client.Notice) {
			if a, ok := n.(client.Assigned); ok {
				launches <- a.Assignment
			}
		},
	})
	must(t, err)
	defer cutOff(orchestrator)
	_, err = caller.Call(s.ctx, target, "wake up")
	must(t, err)
	launch := await(s, "the launch", launches)

	c := s.start(target, []string{"AETHER_TASK_TOKEN=" + launch.Token, "AETHER_IDENTITY=" + launch.Identity}, "--idle", "200ms", "--http", "http://127.0.0.1:"+strconv.Itoa(testservices.FreePort(t)))
	if err := c.Wait(); err != nil {
		t.Errorf("the connector ended with %v", err)
	}
	testwait.Eventually(s.t, "the launch to be completed", func() bool {
		task, err := s.operator(s.near).GetTask(s.ctx, &adminv1.GetTaskRequest{TaskId: launch.TaskID})
		must(t, err)
		return task.GetTask().GetStatus() == "completed"
	})
}

func TestJoinExplainsBadArguments(t *testing.T) {
	t.Parallel()
	s := oneGateway(t)
	url := "http://127.0.0.1:" + strconv.Itoa(testservices.FreePort(t))
	env := []string{"AETHER_ADDR=" + s.far.Addr, "AETHER_TOKEN=" + s.near.AgentToken("other", "web")}
	for args, want := range map[string]string{
		"--as sv::a::1":                                      "protocol",
		"--as sv::a::1 --http 127.0.0.1:9000":                "--http: expected an http or https URL",
		"--as sv::a::1 --http http://me:secret@127.0.0.1":    "must not contain a user name or password",
		"--as tb::shop::pool --http URL":                     "needs one of these kinds of address: sv, ag, tu",
		"--as sv::a::1 --http URL --idle 5m":                 "--idle needs a command",
		"--as sv::a::1 --http URL --idle soon -- true":       `--idle: "soon" is not a duration`,
		"--as sv::a::1 --http URL -- no-such-command --flag": "cannot run the command",
		"--as sv::a::1 --http URL --response-timeout soon":   `--response-timeout: "soon" is not a duration`,
		"--as sv::a::1 --http URL true x":                    "put -- before the server's command",
		"--as sv::a::1 --http URL true -- x":                 "unexpected argument",
		"--as ag::shop::web::2 --http URL":                   "nothing listens at the URL",
		"--as ag::shop::web::1 --http URL":                   "the credential must cover ag::shop::web::1",
	} {
		stdout, stderr, code, err := testgateway.Bare(t, env...).Try(joinArguments(strings.Fields(strings.Replace(args, "URL", url, 1)))...)
		must(t, err)
		if out := stdout + stderr; code == 0 || !strings.Contains(out, want) || strings.Contains(out, "secret") {
			t.Errorf("join %s: exit code %d, %s; want %q", args, code, out, want)
		}
	}
}
