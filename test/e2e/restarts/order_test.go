//go:build integration

package restarts

import (
	"context"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// createInOrder creates n tasks of a pool on one session, 64 at a time. It uses the protocol, because concurrent calls
// of an SDK have no order. The type of each task is its number.
func (s *studio) createInOrder(pool string, n int) {
	const window = 64
	conn, err := grpc.NewClient(s.gateways[0].GRPC, grpc.WithTransportCredentials(insecure.NewCredentials()))
	must(s.t, err)
	defer conn.Close()
	stream, err := aetherv1.NewAetherGatewayClient(conn).Connect(s.t.Context())
	must(s.t, err)
	hello := gatewaytest.AgentInit(workspace, "boss", pool)
	hello.Credentials = map[string]string{"bearer_token": s.Token(s.t, auth.Claims{Kind: auth.KindAgent, Workspaces: []string{workspace}, Impl: "boss", Spec: pool})}
	must(s.t, stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: hello}}))
	for sent, confirmed := 0, 0; confirmed < n; {
		for ; sent < min(n, confirmed+window); sent++ {
			number := strconv.Itoa(sent)
			must(s.t, stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: &aetherv1.CreateTaskRequest{
				RequestId: number, TaskType: number, AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: pool,
			}}}))
		}
		frame, err := stream.Recv()
		must(s.t, err)
		if response := frame.GetCreateTask(); response != nil || frame.GetError() != nil {
			if !response.GetSuccess() || response.GetRequestId() != strconv.Itoa(confirmed) {
				s.t.Fatalf("creation %d got %v", confirmed, frame)
			}
			confirmed++
		}
	}
}

func TestTasksOfOneSessionReachOneSlotInOrder(t *testing.T) {
	t.Parallel()
	s := newEmptyStudio(t, testservices.NewVirtualHost(t).URL())
	for gateway, pool := range []string{"near", "far"} { // from the creator's gateway
		n := testtier.Size(300, 10_000)
		var next atomic.Int64
		started := make(chan struct{}, 2*n)
		s.connectAt(gateway, client.Options{Identity: client.Task(workspace, pool), MaxTasks: 1, TaskHandler: func(_ context.Context, task *client.TaskRun) error {
			if want := strconv.FormatInt(next.Add(1)-1, 10); task.Type != want {
				t.Errorf("in the pool %s, task %s has started in place of %s", pool, task.Type, want)
			}
			started <- struct{}{}
			return nil
		}}, auth.Claims{Kind: auth.KindTask, Impl: pool})
		s.createInOrder(pool, n)
		for i := range n {
			select {
			case <-started:
			case <-time.After(patience):
				t.Fatalf("only %d of %d tasks have started", i, n)
			}
		}
	}
}
