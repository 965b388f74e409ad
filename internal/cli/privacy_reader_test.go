//go:build integration

package cli

import (
	"bufio"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// markPattern finds a mark, which names a person and a kind of her data.
var markPattern = regexp.MustCompile(`mark-([a-z]+)-[a-z]+`)

// reader is a client with one credential. The test fails if anything that it receives has a mark that it may not read.
type reader struct {
	t              *testing.T
	g              *process
	name           string
	token, endUser string
	// mayRead lists the people whose marks it may get.
	mayRead []string

	peer     *gatewaytest.Peer // nil without a session
	received []string          // all frames of the session
	requests int
}

// inspect reports the first mark in a response that the reader may not read, and returns the response.
func (r *reader) inspect(request, response string) string {
	r.t.Helper()
	for _, mark := range markPattern.FindAllStringSubmatch(response, -1) {
		if !slices.Contains(r.mayRead, mark[1]) {
			r.t.Errorf("%s has got %s\nafter: %s\nin: %.600s", r.name, mark[0], request, response)
			break
		}
	}
	return response
}

// fetch sends "METHOD PATH BODY", and returns the status and the body up to its first line with a mark.
// Equal requests have the same idempotency key, also if they come from different people.
func (r *reader) fetch(request string) string {
	r.t.Helper()
	parts := append(strings.SplitN(request, " ", 3), "")
	post := a2atest.Must(http.NewRequestWithContext(r.t.Context(), parts[0], "http://"+r.g.http+parts[1], strings.NewReader(parts[2])))(r.t)
	post.Header = http.Header{
		"Authorization": {"Bearer " + r.token}, "Content-Type": {"application/json"}, "Accept": {"application/json, text/event-stream"},
		"A2a-Version": {"1.0"}, "Aether-Conversation": {"notes"},
	}
	if strings.HasPrefix(parts[1], "/v1/") {
		post.Header.Set("Idempotency-Key", fmt.Sprintf("%x", sha256.Sum256([]byte(request))))
	}
	if r.endUser != "" {
		post.Header.Set("Aether-End-User", r.endUser)
	}
	response := a2atest.Must((&http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: testtier.HangGuard}).Do(post))(r.t)
	defer response.Body.Close()
	text := fmt.Sprint(response.StatusCode, " ")
	for body := bufio.NewReader(response.Body); ; {
		line, err := body.ReadString('\n')
		text += line
		if err != nil && !errors.Is(err, io.EOF) {
			r.t.Errorf("%s: %s: %v", r.name, request, err)
		}
		if err != nil || markPattern.MatchString(line) { // the stream of an open call does not end
			return r.inspect(request, text)
		}
	}
}

// invoke calls an RPC, and returns its first response and its error.
func (r *reader) invoke(conn *grpc.ClientConn, m protoreflect.MethodDescriptor, request proto.Message) string {
	r.t.Helper()
	ctx := metadata.AppendToOutgoingContext(gatewaytest.Within(r.t, testtier.HangGuard), "authorization", "Bearer "+r.token)
	response := dynamicpb.NewMessage(m.Output())
	err := conn.Invoke(ctx, fmt.Sprintf("/%s/%s", m.Parent().FullName(), m.Name()), request, response)
	return r.inspect(fmt.Sprintf("%s{%v}", m.Name(), request), fmt.Sprint(response, err))
}

// dial opens a session at a gRPC address, or over gRPC-Web at a URL. identity is a part of an init in text format.
func (r *reader) dial(addr, identity string) (err error) {
	r.t.Helper()
	init := parseFrame(r.t, "init{delivery{ack_mode:ACK_MODE_CLIENT} "+identity+"}").GetInit()
	for name := range strings.FieldsSeq("jobs flow tasks calls apps live files journal reports viewers watchers inbox schedules") {
		init.Extensions = append(init.Extensions, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:" + name, Required: true})
	}
	r.received = nil
	r.peer, err = gatewaytest.Dial(r.t, addr, r.token, init)
	return err
}

// leave ends the session, and inspects its last frames.
func (r *reader) leave() {
	r.peer.CloseSend()
	_ = r.peer.Ended(func(m *aetherv1.DownstreamMessage) { r.inspect("the end of the session", m.String()) })
	r.peer = nil
}

// await returns the session's first frame that has all the texts. after names the cause of the frames in a failure.
func (r *reader) await(after string, texts ...string) string {
	r.t.Helper()
	matches := func(frame string) bool {
		return !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(frame, text) })
	}
	if i := slices.IndexFunc(r.received, matches); i >= 0 {
		return r.received[i]
	}
	hung := time.AfterFunc(testtier.HangGuard, r.peer.Cancel) // heartbeats would keep Recv going
	defer hung.Stop()
	for {
		m, err := r.peer.Recv()
		if err != nil {
			r.t.Fatalf("%s lacks a frame with %q after %s: %v\nits last frames: %.2000s", r.name, texts, after, err, r.received[max(0, len(r.received)-3):])
		}
		frame := r.inspect(after, m.String())
		r.received = append(r.received, frame)
		if matches(frame) {
			return frame
		}
	}
}

// request sends a frame until the gateway does not throttle it, and returns its request id in quotes and its response.
// change may alter the request first, or be nil.
func (r *reader) request(text string, change func(protoreflect.Message)) (id, response string) {
	r.t.Helper()
	testwait.Eventually(r.t, "the gateway accepts "+text, func() bool {
		id, response = r.requestOnce(text, change)
		return !strings.Contains(response, "ERR_RATE_LIMITED")
	})
	return id, response
}

func (r *reader) requestOnce(text string, change func(protoreflect.Message)) (id, response string) {
	r.t.Helper()
	r.requests++
	id = fmt.Sprint("request-", r.requests)
	frame := parseFrame(r.t, strings.ReplaceAll(text, "$ID", id))
	request := requestIn(frame)
	if change != nil {
		change(request)
	}
	for _, name := range []protoreflect.Name{"request_id", "client_request_id"} {
		if field := request.Descriptor().Fields().ByName(name); field != nil {
			request.Set(field, protoreflect.ValueOfString(id))
		}
	}
	r.peer.Up(frame)
	id = `"` + id + `"`
	return id, r.await(frame.String(), id)
}

// do sends a frame that must succeed, and returns its response.
func (r *reader) do(text string) string {
	r.t.Helper()
	_, response := r.request(text, nil)
	if strings.Contains(response, "error") {
		r.t.Fatalf("%s: %s: %s", r.name, text, response)
	}
	return response
}

// post makes a request that must succeed, and returns its response.
func (r *reader) post(request string) string {
	r.t.Helper()
	response := r.fetch(request)
	if !strings.HasPrefix(response, "20") {
		r.t.Fatalf("%s: %s: %s", r.name, request, response)
	}
	return response
}
