package task

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The RPCs to the gateway of a replica.
const (
	kindActivity = "task.activity" // describe the work of these sessions
	kindExited   = "task.exited"   // the process of this session has exited
)

// replicaTimeout bounds those RPCs, so that a dead gateway does not stall a launcher.
const replicaTimeout = time.Second

// StartReplica stores the launch of a replica that the caller starts itself. The caller must be allowed to.
// The token is empty if the identity has another launch.
func (s *Service) StartReplica(ctx context.Context, c *Caller, a address.Address) (t store.Task, token string, err error) {
	t = store.Task{
		Type: machine.TypeReplica, Mode: store.TaskStart, Workspace: a.Workspace(), Implementation: a.Implementation(),
		Creator: c.Identity, Target: a.String(), Launch: a.String(), Spec: new(machine.Spec).Encode(),
	}
	if err := s.initialise(&t); err != nil {
		return t, "", err
	}
	if machine.LaunchedIdentity(&t) == "" {
		return t, "", wireerr.New(wireerr.InvalidArgument, "the address of a worker of %s would be too long", a)
	}
	token, hash := s.o.NewToken()
	if err := s.step(&t, machine.StartReplica{Launcher: s.actor(c).Holder, TokenHash: hash}); err != nil {
		return t, "", err
	}
	t, created, err := s.Create(ctx, t)
	if err != nil || !created {
		return t, "", err
	}
	s.recordStart(c, &t, a)
	return t, token, nil
}

// EndReplica moves the work of a replica whose process has exited, and revokes its token. It can be repeated.
func (s *Service) EndReplica(ctx context.Context, replica *store.Task, failure string) error {
	if !replica.StartedAt.IsZero() {
		if err := s.moveWork(ctx, replica); err != nil {
			return err
		}
	}
	exited := machine.ReplicaExited{Failure: failure}
	ended, err := s.Change(ctx, replica.ID, exited)
	if err == nil && failure != "" && ended.Reason != failure {
		_, err = s.Change(ctx, replica.ID, exited) // adds the output, without a status event
	}
	if !lostRace(err) {
		return err
	}
	return nil
}

func (s *Service) moveWork(ctx context.Context, replica *store.Task) error {
	if replica.HolderGateway != "" {
		// A proxy can keep the session open, and the work would return to it. If this fails, revokeTokens ends the session.
		bounded, cancel := context.WithTimeout(ctx, replicaTimeout)
		_, _ = s.o.Peers.Call(bounded, replica.HolderGateway, kindExited, []byte(replica.HolderSession))
		cancel()
	}
	exited := machine.WorkerExited{Identity: machine.LaunchedIdentity(replica), Session: replica.HolderSession, Why: "its worker exited"}
	held, err := s.o.Store.AssignedTasks(ctx, []string{exited.Identity}, s.openCeiling())
	for i := range held {
		if _, err := s.Change(ctx, held[i].ID, exited); err != nil && !lostRace(err) {
			return err
		}
	}
	return err
}

func (s *Service) handleExited(_ context.Context, session []byte) []byte {
	s.workers.mu.Lock()
	w := s.workers.sessions[string(session)]
	s.workers.mu.Unlock()
	if w != nil && w.Token.Task != "" {
		w.Leave()
		w.Revoke("its launcher has reported its exit")
	}
	return nil
}

// Activity describes the work of a session.
type Activity struct {
	// Load counts the work that it holds. Total rises whenever it gets work.
	Load  int    `json:"load"`
	Total uint64 `json:"total"`
}

// Activities returns the activity of running replicas, by session. It omits those that are offline, or
// whose gateway does not respond.
func (s *Service) Activities(ctx context.Context, replicas []store.Task) map[string]Activity {
	ctx, cancel := context.WithTimeout(ctx, replicaTimeout)
	defer cancel()
	sessions := map[string][]string{}
	for i := range replicas {
		if t := &replicas[i]; t.State == store.TaskRunning && t.HolderGateway != "" {
			sessions[t.HolderGateway] = append(sessions[t.HolderGateway], t.HolderSession)
		}
	}
	var (
		all   = map[string]Activity{}
		mu    sync.Mutex
		calls sync.WaitGroup
	)
	for gateway, list := range sessions {
		calls.Go(func() {
			if response, err := s.o.Peers.Call(ctx, gateway, kindActivity, encode(list)); err == nil {
				mu.Lock()
				defer mu.Unlock()
				_ = json.Unmarshal(response, &all) // a malformed response counts as none
			}
		})
	}
	calls.Wait()
	return all
}

func (s *Service) handleActivity(_ context.Context, request []byte) []byte {
	var sessions []string
	if json.Unmarshal(request, &sessions) != nil {
		return nil
	}
	all := map[string]Activity{}
	for _, session := range sessions {
		if w, a := s.workers.activity(session); w != nil {
			if w.Traffic != nil {
				other := w.Traffic()
				a.Load, a.Total = a.Load+other.Load, a.Total+other.Total
			}
			all[session] = a
		}
	}
	return encode(all)
}

// activity returns the worker of a live session with its tasks and calls, or nil.
func (ws *workers) activity(session string) (*Worker, Activity) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w := ws.sessions[session]
	if w == nil || ws.byIdentity[w.Identity] != w {
		return nil, Activity{}
	}
	calls := &w.lanes[laneCalls]
	return w, Activity{Load: w.lanes[laneTasks].used + calls.used + calls.lingering, Total: w.taken}
}

// ServesCalls reports whether a worker of a pool serves calls on this gateway. It does not block.
func (s *Service) ServesCalls(pool store.Pool) bool {
	return s.workers.occupancy(demand{Queue: store.CallQueue{Pool: pool}}, false).Serving
}
