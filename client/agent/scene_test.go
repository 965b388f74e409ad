package agent_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// settled is the time in which an undisturbed agent finishes a few messages. It is less than a quiet spell.
const settled = 200 * time.Millisecond

type none = struct{}

// list collects values from other goroutines.
type list[T any] struct {
	mu    sync.Mutex
	items []T
}

func (l *list[T]) add(item T) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.items = append(l.items, item)
}

func (l *list[T]) all() []T {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.items)
}

// logLines is the output of a logger.
type logLines struct{ list[string] }

func (l *logLines) Write(line []byte) (int, error) {
	l.add(string(line))
	return len(line), nil
}

func (l *logLines) String() string { return strings.Join(l.all(), "") }

func (l *logLines) count(text string) int { return strings.Count(l.String(), text) }

// scene is a test of the agent ann in virtual time. Its methods take the gateway's lock.
type scene struct {
	gateway
	t         *testing.T
	log       logLines
	processes []*process
}

// inScene runs a test. Such tests are not parallel, because the process remembers its warnings.
func inScene(t *testing.T, test func(*scene)) {
	t.Helper()
	agent.ForgetFieldWarnings()
	synctest.Test(t, func(t *testing.T) {
		defer time.AfterFunc(4*time.Hour, func() { panic("the test hangs") }).Stop()
		s := &scene{t: t}
		s.keys, s.seen, s.maxDelayed = map[string]*aetherv1.KVOperation{}, map[string]bool{}, math.MaxInt
		s.launch, s.faultOf = func() {}, func(string, *upstream) fault { return fault{} }
		defer time.Sleep(time.Minute) // a goroutine that outlasts this fails the test
		defer s.locked(func() {
			s.launch = func() {}
			for _, p := range s.processes {
				s.endProcess(p, errCrash)
			}
		})
		test(s)
	})
}

func (s *scene) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// want compares the printed forms.
func (s *scene) want(what string, got, want any) {
	s.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		s.t.Errorf("%s: got %.500s, want %v", what, fmt.Sprint(got), want)
	}
}

func (s *scene) wantText(what string, got any, part string) {
	s.t.Helper()
	if !strings.Contains(fmt.Sprint(got), part) {
		s.t.Errorf("%s: got %.500q, want it to contain %q", what, fmt.Sprint(got), part)
	}
}

func (s *scene) options(p *process) client.Options {
	noNetwork := grpc.WithContextDialer(func(context.Context, string) (net.Conn, error) { return nil, errors.New("the test has no network") })
	return client.Options{
		Addr: "passthrough:///localhost:1", Token: "token",
		DialOptions: []grpc.DialOption{noNetwork, s.streamsOf(p)},
		Logger:      slog.New(slog.NewTextHandler(&s.log, &slog.HandlerOptions{Level: slog.LevelWarn})),
	}
}

func (s *scene) connect(p *process, a *agent.Agent, changes ...func(*client.Options)) (err error) {
	defer close(p.connected)
	o := s.options(p)
	o.Identity = client.Agent("w", "account", "ann")
	for _, change := range changes {
		change(&o)
	}
	a.Configure(&o)
	p.Client, err = client.Connect(context.Background(), o)
	return err
}

// start runs a process, and waits until it has read its record.
func (s *scene) start(a *agent.Agent, changes ...func(*client.Options)) *process {
	s.t.Helper()
	p := &process{connected: make(chan struct{})}
	s.locked(func() { s.processes = append(s.processes, p) })
	s.check(s.connect(p, a, changes...))
	time.Sleep(20 * latency)
	return p
}

// launchOnDemand starts a process whenever the agent has work and none is alive, as a host does.
func (s *scene) launchOnDemand(a *agent.Agent) {
	launch := func() {
		if slices.ContainsFunc(s.processes, func(p *process) bool { return !p.ended }) {
			return
		}
		p := &process{connected: make(chan struct{})}
		s.processes = append(s.processes, p)
		go func() { _ = s.connect(p, a) }() // it may crash at once
	}
	s.locked(func() { s.launch = launch })
}

func (s *scene) crash(p *process) { s.locked(func() { s.endProcess(p, errCrash) }) }

// stop closes a process, which must not take long.
func (s *scene) stop(p *process) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), time.Second)
	defer cancel()
	s.check(p.Close(ctx))
}

// failWith applies a fault to each frame of a kind, until the test calls the result.
func (s *scene) failWith(kind string, f fault) (mend func()) {
	return s.failIf(f, func(other string, _ *upstream) bool { return other == kind })
}

// failOnce applies a fault to the next frame of a kind.
func (s *scene) failOnce(kind string, f fault) {
	met := false
	s.failIf(f, func(other string, _ *upstream) bool {
		first := other == kind && !met
		met = met || first
		return first
	})
}

func (s *scene) failIf(f fault, selects func(kind string, frame *upstream) bool) (mend func()) {
	mended := false
	s.locked(func() {
		others := s.faultOf
		s.faultOf = func(kind string, frame *upstream) fault {
			if !mended && selects(kind, frame) {
				return f
			}
			return others(kind, frame)
		}
	})
	return func() { s.locked(func() { mended = true }) }
}

type message = aetherv1.IncomingMessage

func asRequest(m *message) { m.Metadata = map[string]string{client.ReplyTo: sender} }

func (s *scene) newMessage(subject string, value any, changes []func(*message)) *message {
	payload, err := json.Marshal(value)
	s.check(err)
	s.ids++
	m := &message{SourceTopic: sender, Topic: ann, MessageId: fmt.Sprint("message-", s.ids), Subject: subject, Payload: payload, TimestampMs: time.Now().UnixMilli()}
	for _, change := range changes {
		change(m)
	}
	return m
}

// send puts a message into the agent's inbox.
func (s *scene) send(subject string, value any, changes ...func(*message)) *delivery {
	d := &delivery{}
	s.locked(func() {
		d.message = s.newMessage(subject, value, changes)
		s.inbox = append(s.inbox, d)
	})
	return d
}

// broadcast gives the connected agent a message that is never redelivered.
func (s *scene) broadcast(subject string, value any) {
	s.locked(func() {
		m := s.newMessage(subject, value, nil)
		m.Topic = "ga::w"
		s.session.frames <- &downstream{Payload: &aetherv1.DownstreamMessage_Msg{Msg: m}}
	})
}

// redeliver reopens a message, as a gateway does that has crashed before it has stored the ack.
func (s *scene) redeliver(d *delivery) { s.locked(func() { d.result, d.session = "", nil }) }

func (s *scene) resultOf(d *delivery) (result string) {
	s.locked(func() { result = d.result })
	return result
}

// await returns the result of a message, or "" if it is still open after ten minutes.
func (s *scene) await(d *delivery) string {
	for pause := 10 * latency; s.resultOf(d) == "" && pause < 10*time.Minute; pause *= 2 {
		time.Sleep(pause)
	}
	return s.resultOf(d)
}

// request returns the reply, or the message's result if that is no ack.
func (s *scene) request(subject string, value any, changes ...func(*message)) string {
	d := s.send(subject, value, append([]func(*message){asRequest}, changes...)...)
	result := s.await(d)
	for _, m := range s.sends() {
		if result == "acked" && m.GetMetadata()[client.CorrelationID] == d.message.GetMessageId() {
			return string(m.GetPayload())
		}
	}
	return result
}

func (s *scene) sends() (sent []*aetherv1.SendMessage) {
	s.locked(func() { sent = slices.Clone(s.sent) })
	return sent
}

// said returns the subjects and payloads of the agent's messages, without its replies.
func (s *scene) said() (texts []string) {
	for _, m := range s.sends() {
		if m.GetMetadata()[client.CorrelationID] == "" {
			texts = append(texts, strings.TrimSpace(m.GetSubject()+" "+string(m.GetPayload())))
		}
	}
	return texts
}

// count returns how many frames of each kind the agent has written.
func (s *scene) count(kinds ...string) []int {
	counts := make([]int, len(kinds))
	s.locked(func() {
		for _, frame := range s.calls {
			if i := slices.Index(kinds, kindOf(frame)); i >= 0 {
				counts[i]++
			}
		}
	})
	return counts
}

var (
	agentsKey  = keyName(client.ScopeExclusive, "", "aether.state")
	usersScope = keyName(client.ScopeUserWorkspace, "ann", "")
	usersKey   = usersScope + "aether.state/" + ann
)

func (s *scene) stored(key string) (value string) {
	s.locked(func() { value = string(s.keys[key].GetValue()) })
	return value
}

// store writes a key behind the agent's back. The value "" erases it.
func (s *scene) store(key, value string) {
	s.locked(func() { s.keys[key] = &aetherv1.KVOperation{Value: []byte(value)} })
}

// part returns a member of the agent's record, or "".
func (s *scene) part(name string) string {
	var record map[string]json.RawMessage
	s.check(json.Unmarshal([]byte(s.stored(agentsKey)), &record))
	return string(record[name])
}

func (s *scene) latestProcess() (p *process) {
	s.locked(func() { p = s.processes[len(s.processes)-1] })
	<-p.connected
	return p
}

func (s *scene) forgetMessageIDs() { s.locked(func() { clear(s.seen) }) }

// addTask creates a task for the agent, and returns its id.
func (s *scene) addTask(taskType, creator, payload string) (id string) {
	s.locked(func() {
		request := &aetherv1.CreateTaskRequest{TaskType: taskType, Payload: []byte(payload), IdempotencyKey: fmt.Sprint(s.ids)}
		id = s.createTask(request, creator).GetTaskId()
	})
	return id
}

// tasksThatAre returns the tasks of one status, oldest first.
func (s *scene) tasksThatAre(status aetherv1.TaskStatus) (found []*aetherv1.TaskInfo) {
	s.locked(func() {
		for _, t := range s.tasks {
			if t.GetStatus() == status {
				found = append(found, proto.CloneOf(t.TaskInfo))
			}
		}
	})
	return found
}

// openTasks returns in how many seconds each open task is due.
func (s *scene) openTasks() (due []time.Duration) {
	s.locked(func() {
		for _, t := range s.tasks {
			if t.open() {
				due = append(due, max(time.Until(t.due), 0).Round(time.Second))
			}
		}
	})
	return due
}
