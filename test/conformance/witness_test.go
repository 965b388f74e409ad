//go:build integration

package conformance

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// witness is a user in the test's process. She records each frame and HTTP response, including what an SDK would not show.
type witness struct {
	*client.Client
	w     *world
	token string

	mu   sync.Mutex
	seen []string
}

type witnessedStream struct {
	grpc.ClientStream
	by *witness
}

func (s witnessedStream) RecvMsg(m any) error {
	err := s.ClientStream.RecvMsg(m)
	s.by.record(fmt.Sprint(m))
	return err
}

func (w *world) witness(name string) *witness {
	u := &witness{w: w, token: w.deployment.token(w.T, "us::"+name, w.ws, time.Now().Add(time.Hour))}
	intercept := func(ctx context.Context, d *grpc.StreamDesc, c *grpc.ClientConn, method string, open grpc.Streamer, o ...grpc.CallOption) (grpc.ClientStream, error) {
		stream, err := open(ctx, d, c, method, o...)
		return witnessedStream{stream, u}, err
	}
	var err error
	u.Client, err = client.Connect(w.Context(), client.Options{
		Addr: w.deployment.gateways[0].GRPC, Identity: client.User(name, "tab"), Workspace: w.ws, Token: u.token,
		ConnectTimeout: longestWait, DialOptions: []grpc.DialOption{grpc.WithChainStreamInterceptor(intercept)},
	})
	u.check(err)
	w.Cleanup(func() { _ = u.Close(w.Context()) })
	return u
}

func (u *witness) check(err error) {
	u.w.Helper()
	if err != nil {
		u.w.Fatal(err)
	}
}

func (u *witness) record(text string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.seen = append(u.seen, text)
}

// find returns the first record that contains all the texts, or "".
func (u *witness) find(texts ...string) string {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, record := range u.seen {
		if !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(record, text) }) {
			return record
		}
	}
	return ""
}

func (u *witness) await(texts ...string) string {
	u.w.Helper()
	waits.Await(u.w.T, fmt.Sprint("a frame with ", texts), func() bool { return u.find(texts...) != "" })
	return u.find(texts...)
}

// askAboutMessage repeats its request while the gateway throttles it.
func (u *witness) askAboutMessage(id string) {
	request := &aetherv1.UpstreamMessage_WhereIs{WhereIs: &aetherv1.MessageStatusRequest{RequestId: id, MessageId: id}}
	waits.Await(u.w.T, "the message's status", func() bool {
		u.check(u.SendFrame(u.w.Context(), &aetherv1.UpstreamMessage{Payload: request}))
		return u.find("message_status:", id) != ""
	})
}

// askAboutTask waits until a task has failed or is held, and then reads it, its events and her list of tasks.
func (u *witness) askAboutTask(id string) {
	ctx := u.w.Context()
	_, err := u.FollowTask(ctx, id, true)
	u.check(err)
	waits.Await(u.w.T, "the task's failure", func() bool {
		task, err := u.Task(ctx, id)
		u.check(err)
		return task.Status == client.TaskFailed || task.Held
	})
	_, _, err = u.Tasks(ctx, client.TaskFilter{})
	u.check(err)
}

// get records a resource of the workspace in the HTTP API.
func (u *witness) get(path string) {
	request, err := http.NewRequestWithContext(u.w.Context(), http.MethodGet, "http://"+u.w.deployment.gateways[0].HTTP+"/v1/ws/"+u.w.ws+path, nil)
	u.check(err)
	request.Header, request.Close = http.Header{"Authorization": {"Bearer " + u.token}}, true
	response, err := http.DefaultClient.Do(request)
	u.check(err)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	u.check(err)
	equal(u.w.T, "the status of "+path, response.StatusCode, http.StatusOK)
	u.record(string(body))
}
