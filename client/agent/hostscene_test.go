package agent_test

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client/agent"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The first use of package signal starts goroutines, which must not belong to a test in virtual time.
func TestMain(m *testing.M) {
	first := make(chan os.Signal, 1)
	signal.Notify(first, syscall.SIGTERM)
	signal.Stop(first)
	os.Exit(m.Run())
}

// receiveFromHost notes the room that a host reports. Its first report gets it the launch of ann.
func (g *gateway) receiveFromHost(s *session, frame *upstream) {
	report := frame.GetLauncherReport()
	if report == nil {
		return
	}
	if g.room == nil {
		launch := &aetherv1.TaskAssignment{
			TaskId: "launch", AssignedTo: ann, Workspace: "w", TargetImplementation: "account", Specifier: "ann",
			Profile: "host", LaunchParams: map[string]string{"auth_token": "token"},
		}
		s.frames <- &downstream{Payload: &aetherv1.DownstreamMessage_TaskAssignment{TaskAssignment: launch}}
	}
	g.room = report.GetHost()
	s.frames <- &downstream{Payload: &aetherv1.DownstreamMessage_LauncherStatus{LauncherStatus: &aetherv1.LauncherStatus{RequestId: report.GetRequestId()}}}
}

// startHost runs an agent in a host that has no other place. stop waits until the host has returned.
func (s *scene) startHost(a *agent.Agent) (stop func()) {
	ctx, cancel := context.WithCancel(s.t.Context())
	p, result := &process{}, make(chan error, 1)
	s.locked(func() { s.processes = append(s.processes, p) })
	o := agent.HostOptions{Client: s.options(p), Max: 1, Idle: time.Hour}
	go func() { result <- agent.Host(ctx, "account", o, func(agent.Address) *agent.Agent { return a }) }()
	time.Sleep(settled)
	return func() {
		cancel()
		s.check(<-result)
	}
}

// offersPlace reports whether the host would close its agent for another one.
func (s *scene) offersPlace() (offers bool) {
	s.locked(func() { offers = s.room.GetIdle() > 0 })
	return offers
}
