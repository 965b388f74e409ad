package mainjob

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestMessageLaunchesAnOfflineAgent(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	const greeter = "ag::demo::greeter::1"
	launcher := testservices.Background(t, s.command("run", "--as", greeter, "--replicas", "0..1", "--", agentProgram(t), agentArgument))

	reply, err := s.user("alice").Request(s.ctx, greeter, []byte("world"))
	must(t, err)
	if reply.Source != greeter || string(reply.Payload) != "hello, world" {
		t.Errorf("the reply is %q from %s", reply.Payload, reply.Source)
	}
	must(t, launcher.Stop(syscall.SIGTERM))
}

func TestCreatorOfATaskSeesItsProgress(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	assigned, reports := make(chan client.TaskAssigned, 1), make(chan client.Progress, 16)
	worker := s.worker("counter", client.Options{OnNotice: func(n client.Notice) {
		if task, ok := n.(client.TaskAssigned); ok {
			assigned <- task
		}
	}})
	boss := s.agent("boss", client.Options{OnNotice: func(n client.Notice) {
		if report, ok := n.(client.Progressed); ok {
			reports <- report.Progress
		}
	}})
	id, err := boss.CreateTask(s.ctx, client.TaskSpec{Pool: "counter", Type: "count", Payload: []byte("two words"), Attempts: 1})
	must(t, err)
	// reported skips the gateway's notices about other states.
	reported := func(state string) client.Progress {
		for {
			report := next(s, "the state "+state, reports)
			if report.TaskID == id && report.State == state {
				return report
			}
		}
	}

	task := next(s, "the assignment", assigned)
	if task.ID != id || string(task.Payload) != "two words" {
		t.Fatalf("the worker got the task %s with %q", task.ID, task.Payload)
	}
	_, err = worker.ClaimTask(s.ctx, id)
	must(t, err)
	must(t, worker.Report(s.ctx, client.Progress{TaskID: id, State: "counting", Completion: 0.5, Summary: "one of two"}))
	if report := reported("counting"); report.Completion != 0.5 || report.Summary != "one of two" {
		t.Errorf("the creator got the report %+v", report)
	}
	_, err = worker.CompleteTask(s.ctx, id)
	must(t, err)
	reported("completed")
}

func TestCallSurvivesAKillOfItsAgentAndTheGateway(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	startAgent := func() *testservices.Child {
		env := []string{"AETHER_ADDR=" + s.gateway.GRPC, "AETHER_IDENTITY=tb::demo::refund", "AETHER_TOKEN=" + s.token("--kind task --impl refund")}
		return testservices.Background(t, testservices.Command(s.dir, env, agentProgram(t), agentArgument))
	}
	agent := startAgent()
	asking, err := s.user("alice").Call(s.ctx, "tb::demo::refund", "40 EUR")
	must(t, err)
	_, err = asking.Text(s.ctx)
	if client.CodeOf(err) != client.CodeNeedsInput {
		t.Fatalf("the call ended with %v, want a question", err)
	}

	agent.Kill()
	s.crash()
	startAgent()

	answer, err := s.user("alice").Attach(s.ctx, asking.ID)
	must(t, err)
	must(t, answer.ReplyTo(s.ctx, asking.Question(), "yes"))
	text, err := answer.Text(s.ctx)
	must(t, err)
	if want := "alice said yes to 40 EUR."; text != want {
		t.Errorf("the answer is %q, want %q", text, want)
	}
	steps, err := os.ReadFile(filepath.Join(s.dir, ledger))
	must(t, err)
	if string(steps) != "reserve\nsettle\n" {
		t.Errorf("these steps have run, want each once:\n%s", steps)
	}
}
