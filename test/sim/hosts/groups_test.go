//go:build integration

package hosts

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// job is the payload of a task. Its result is its name, a space, and that many bytes.
type job struct {
	Name  string
	Takes time.Duration
	Bytes int
}

// newReviewer returns an agent whose message "review" replaces its group. Its state lists its joins.
func newReviewer(agent.Address) *agent.Agent {
	a := agent.New()
	state := agent.NewState[[]string](a)
	agent.OnTx(state, "review", func(_ context.Context, tx *agent.Tx[[]string], jobs []job) (struct{}, error) {
		tx.CancelTasks("review")
		agent.StartTasks(tx, "review", client.TaskSpec{Pool: "worker", Type: "job"}, jobs)
		return struct{}{}, nil
	})
	agent.OnTasksEnded(state, "review", func(_ context.Context, tx *agent.Tx[[]string], ends []agent.TaskEnd[string]) error {
		var names []string
		for _, end := range ends {
			name, _, _ := strings.Cut(end.Result, " ")
			if end.Err != nil {
				name = string(end.Status)
			}
			names = append(names, name)
		}
		tx.State = append(tx.State, strings.Join(names, " "))
		return nil
	})
	return a
}

// startWorker starts a worker whose jobs begin when release is closed.
func (s scene) startWorker(release <-chan struct{}) {
	a := agent.New()
	agent.OnTaskResult(a, "job", func(ctx context.Context, _ *client.TaskRun, j job) (string, error) {
		select {
		case <-release:
		case <-ctx.Done():
		}
		select {
		case <-time.After(j.Takes):
		case <-ctx.Done():
		}
		return j.Name + " " + strings.Repeat("<", j.Bytes), ctx.Err()
	})
	o := client.Options{Identity: client.Task(world.Workspace, "worker"), MaxTasks: 1000, Logger: slog.New(slog.DiscardHandler)}
	a.Configure(&o)
	s.w.Host("worker").MustConnect(o)
}

// shortIdle lets a reviewer close between two ends.
const shortIdle = 2 * time.Second

// keepHosting runs the host of one reviewer, and replaces it after a crash. Only its work launches the reviewer again.
// crashes gets each step of the reviewer, and reports whether the host crashes before or after it.
func (s scene) keepHosting(specifier string, crashes func(step string) (before, after bool)) {
	claims := auth.Claims{Kind: auth.KindOrchestrator, Subject: specifier, Workspaces: []string{auth.AllWorkspaces}, Impl: "cart", Spec: specifier}
	token := s.w.Token(claims)
	go func() {
		for s.Context().Err() == nil {
			process := s.w.Host(specifier)
			tap := func(ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn, method string, open grpc.Streamer, opts ...grpc.CallOption) (grpc.ClientStream, error) {
				stream, err := open(ctx, desc, conn, method, opts...)
				return crashingStream{stream, process, crashes}, err
			}
			o := agent.HostOptions{Idle: shortIdle, Client: process.Options(client.Options{Token: token, Logger: slog.New(slog.DiscardHandler)})}
			o.Client.DialOptions = append(o.Client.DialOptions, grpc.WithChainStreamInterceptor(tap))
			_ = agent.Host(process.Context(), "cart", o, newReviewer) // it ends with the crash
			time.Sleep(atOnce)
		}
	}()
}

type crashingStream struct {
	grpc.ClientStream
	process *world.Host
	crashes func(step string) (before, after bool)
}

func (s crashingStream) SendMsg(message any) error {
	frame, _ := message.(*aetherv1.UpstreamMessage)
	for _, f := range append([]*aetherv1.UpstreamMessage{frame}, frame.GetBatch()...) {
		if step := stepOf(f); step != "" && s.process.Alive() {
			switch before, after := s.crashes(step); {
			case before:
				s.process.Crash()
			case after: // the gateway has the frame by then, but the host has no response
				time.AfterFunc(world.Latency+world.Latency/2, s.process.Crash)
			}
		}
	}
	return s.ClientStream.SendMsg(message)
}

func stepOf(f *aetherv1.UpstreamMessage) string {
	switch {
	case f.GetKvOp() != nil:
		return strings.TrimPrefix(f.GetKvOp().GetOp().String(), "OP_TYPE_")
	case f.GetCreateTask() != nil:
		return "CREATE"
	case f.GetTaskQuery().GetFilter().GetKeyPrefix() != "":
		return "FIND"
	case f.GetTaskOp().GetOp() == aetherv1.TaskOperation_OP_TYPE_CANCEL:
		return "CANCEL"
	case f.GetAck() != nil:
		return "ACK"
	}
	return ""
}

func (s scene) review(specifier string, jobs ...job) {
	s.Helper()
	_, err := agent.Send(s.Context(), s.boss, carts+specifier, "review", jobs)
	s.check(err)
}

// outcomeOf describes a reviewer without launching it: its joins, its open groups, and the statuses of its tasks.
func (s scene) outcomeOf(specifier string) string {
	s.Helper()
	operator := s.w.Operator(s.w.Gateways[0])
	stored, err := operator.GetAgentState(s.Context(), &adminv1.GetAgentStateRequest{Address: carts + specifier})
	if status.Code(err) != codes.NotFound {
		s.check(err)
	}
	list, err := operator.ListTasks(s.Context(), &adminv1.ListTasksRequest{TaskType: "job", Identity: carts + specifier})
	s.check(err)
	statuses := map[string]int{}
	for _, task := range list.GetTasks() {
		statuses[task.GetStatus()]++
	}
	return fmt.Sprint(stored.GetState().GetJson(), " ", stored.GetState().GetGroups(), " ", statuses)
}

// crashPoints exceeds the steps of an undisturbed reviewer in crashAtEachStep.
const crashPoints = 28

func TestACrashOfTheHostAtAnyStepOfAGroupChangesNothing(t *testing.T) {
	o := world.Options{Settings: map[string]string{"limits.stored_bytes_per_workspace": "16MiB"}, Logger: slog.New(slog.DiscardHandler)}
	for seed := range testtier.Size[uint64](2, 12) {
		atFullQuota := seed%4 == 1 || seed%4 == 2
		t.Run(fmt.Sprintf("seed %d, full quota %v", seed, atFullQuota), func(t *testing.T) {
			inScene(t, o, func(s scene) { crashAtEachStep(s, seed, atFullQuota) })
		})
	}
}

// crashAtEachStep gives each step a reviewer whose host crashes there, and again at a random later step. The crashes come
// before and after the steps in turn, and the next seed swaps them. A reviewer's second review cancels its first.
func crashAtEachStep(s scene, seed uint64, atFullQuota bool) {
	release := make(chan struct{})
	s.startWorker(release)
	random := rand.New(rand.NewPCG(seed, 0))
	specifiers := numbered("reviewer", crashPoints)
	var crashedAt record
	for i, specifier := range specifiers {
		points, early := []int64{int64(i), int64(i) + 1 + random.Int64N(12)}, (uint64(i)+seed)%2 == 0
		var steps atomic.Int64
		s.keepHosting(specifier, func(step string) (before, after bool) {
			if !slices.Contains(points, steps.Add(1)-1) {
				return false, false
			}
			crashedAt.add(step)
			return early, !early
		})
	}
	time.Sleep(atOnce)
	for _, specifier := range specifiers {
		s.review(specifier, job{Name: "old", Takes: 24 * time.Hour}, job{Name: "old", Takes: 24 * time.Hour})
		var jobs []job
		for _, name := range []string{"a", "b", "c"} {
			jobs = append(jobs, job{Name: name, Takes: time.Duration(random.IntN(3)) * shortIdle})
		}
		s.review(specifier, jobs...)
	}
	s.awaitOutcomes(specifiers, "map[cancelled:2 running:3]")
	if atFullQuota {
		s.fillQuota()
	}
	close(release)
	s.awaitOutcomes(specifiers, `["a b c"] [] map[cancelled:2 completed:3]`)

	for _, step := range []string{"ACK", "CANCEL", "COMPARE_AND_SET", "CREATE", "DELETE_ENDS", "FIND", "GET", "LIST", "PUT"} {
		if !slices.Contains(crashedAt.all(), step) {
			s.Errorf("no host has crashed at %s", step)
		}
	}
}

// awaitOutcomes waits until the outcome of each reviewer ends with a text.
func (s scene) awaitOutcomes(specifiers []string, want string) {
	s.Helper()
	deadline := time.Now().Add(15 * time.Minute)
	for _, specifier := range specifiers {
		for got := ""; !strings.HasSuffix(got, want); got = s.outcomeOf(specifier) {
			if time.Now().After(deadline) {
				s.Fatalf("%s: got %s, want %s", specifier, got, want)
			}
			if got != "" {
				time.Sleep(5 * time.Second)
			}
		}
	}
}

// fillQuota stores keys until the workspace has no room for one more.
func (s scene) fillQuota() {
	keys := s.boss.Keys(client.KeySpace{})
	for i, size := 0, 512<<10; size > 0; i++ {
		err := keys.Put(s.Context(), fmt.Sprint("filler", i), make([]byte, size), 0)
		if client.CodeOf(err) == client.CodeQuotaExceeded {
			size /= 8
			continue
		}
		s.check(err)
	}
}

// The results and their stored ends exceed the quota together, and the limit of keys has room only for the state.
func TestAGroupWhoseEndsFillTheQuotaIsJoined(t *testing.T) {
	o := world.Options{Settings: map[string]string{"limits.stored_bytes_per_workspace": "8MiB", "limits.keys_per_workspace": "1"}}
	inScene(t, o, func(s scene) {
		release := make(chan struct{})
		close(release)
		s.startWorker(release)
		s.keepHosting("ann", func(string) (before, after bool) { return false, false })
		var jobs []job
		names := numbered(strings.Repeat("j", 200), 30) // so that the join needs room too
		for i, name := range names {
			jobs = append(jobs, job{Name: name, Takes: time.Duration(i) * 2 * shortIdle, Bytes: 200 << 10})
		}
		s.review("ann", jobs...)
		time.Sleep(5 * shortIdle)
		if got := strings.Join(strings.Fields(s.outcomeOf("ann")), " "); !strings.Contains(got, `name:"review" tasks:30 ended:3`) {
			s.Errorf("the open group is %s", got)
		}
		time.Sleep(30 * 2 * shortIdle)
		// The last tasks complete without their results.
		got := s.outcomeOf("ann")
		if !strings.HasPrefix(got, `["`+strings.Join(names[:15], " ")) || !strings.HasSuffix(got, ` completed"] [] map[completed:30]`) {
			s.Errorf("got %s", got)
		}
	})
}
