package agent

import (
	"bytes"
	"context"
	"encoding/json"
	"reflect"
	"sync"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/internal/jsonfields"
)

// State is a value of type T that the gateway stores for an agent's address, with the agent's timers and tasks.
//
// Its handlers run one at a time, and get their messages in order. A handler's changes of the state, its sends, its reply,
// its timers and the tasks that it starts are stored together, once for each message. If the handler fails, none of them takes effect.
// A handler can run more than once for a message, so its effects on other systems must be idempotent; see [Tx.Key].
//
// T is stored as JSON, and starts as its zero value. The state, the timers and one handler's sends and tasks may take 960 KiB.
//
// A later release can add fields to T, because the agent keeps the stored fields that T lacks. It keeps them in structs
// at every depth, also behind pointers, in maps, and in each element of a list that is unchanged or has a member "id".
// They go with the pointer, the entry or the element that a handler removes. It keeps nothing inside a type that has an
// UnmarshalJSON method. See [KeepUnknownFields] for how to remove a field.
//
// For a group of tasks, the state's key has only an id and a size, and the agent creates the tasks with the
// idempotency keys aether.group/ID/INDEX. Each end waits in the stored key aether.ends/ID/INDEX until the group's
// handler has run, and counts only against the storage quota. If an end has expired unread, or has found the quota
// full, the agent reads it from its task.
type State[T any] struct {
	agent      *Agent
	committers *committers
}

// A StateOption changes how [NewState] stores the state.
type StateOption func(*stateConfig)

// stateConfig is the part of a State that does not depend on its type. It is read-only once the agent runs.
type stateConfig struct {
	user    string // "" without ForUser
	timers  []timerRoute
	groups  []groupRoute
	retired []string // from KeepUnknownFields
}

// ForUser stores the state in that user's scope [client.ScopeUserWorkspace], so that `gateway users export` and
// `gateway users erase` cover it. An agent that a {user} entry of auth.user_agents gives her does not need that.
// With ForUser, the agent reads the stored key before each handler, to notice an erasure.
// If an earlier release has stored the state without ForUser, the agent moves it there when it next connects.
//
// All agents of the implementation in the workspace share that scope, so each can read and change the states of the
// others. Do not use ForUser for an agent that runs a user's code.
//
// ForUser panics if user is empty.
func ForUser(user string) StateOption {
	if user == "" {
		panic("agent: ForUser needs the id of a user")
	}
	return func(config *stateConfig) { config.user = user }
}

// NewState gives an agent a state, and turns [client.Options.InOrder] on for all its message handlers. So the agent
// cannot be a pool's worker. NewState panics if the agent has a state already, or if T has a struct with only
// unexported fields. JSON stores no such field.
func NewState[T any](a *Agent, opts ...StateOption) *State[T] {
	if a.committers != nil {
		panic("agent: the agent already has a state")
	}
	if err := jsonfields.CheckStored[T](); err != nil {
		panic("agent: the state cannot be stored as JSON: " + err.Error())
	}
	all := &committers{byClient: map[*client.Client]*committer{}}
	for _, opt := range opts {
		opt(&all.config)
	}
	a.committers = all
	OnTask(a, timerTaskType, func(ctx context.Context, task *client.TaskRun, order timerOrder) error {
		return all.of(task.Client()).runTimerTask(ctx, task, order)
	})
	return &State[T]{agent: a, committers: all}
}

// OnTx is [OnMessage] for a handler that uses the state. If the message is a request, the handler's result is its
// reply, by the rules of [OnRequest]. Otherwise the result is ignored.
//
// If the handler returns [client.Drop], the agent remembers that, and also drops a redelivery of the message. After
// [client.DeadLetter] it remembers nothing, so that an operator can replay the message.
//
// If the request has a [client.WithRequestKey], the agent stores the reply with the state. For up to a day, a repeat of
// the request gets that reply, and runs no handler.
//
// The agent recognises at least its last 512 messages. That covers the redeliveries after a crash, but not an
// operator's `gateway backlog replay`.
func OnTx[T, M, R any](s *State[T], pattern string, handler func(context.Context, *Tx[T], M) (R, error)) {
	OnMessage(s.agent, pattern, func(ctx context.Context, m *client.Message, value M) error {
		if err := checkReplyTo(m); err != nil {
			return err
		}
		return s.committers.of(m.Client()).handleMessage(ctx, m, onDraft(func(ctx context.Context, tx *Tx[T]) error {
			result, err := handler(ctx, tx, value)
			if err != nil {
				return err
			}
			if isRequest(m) {
				tx.draft.addReply(result)
			}
			if key := replyKeyOf(m); key != nil {
				tx.draft.saveReply(key, result)
			}
			return nil
		}))
	})
}

// OnTimer handles the timers whose name matches a pattern, which is as in [OnMessage]. The timer is removed when the
// handler returns nil, unless the handler sets it again.
//
// After an error or a panic, the timer fires again, with a backoff from a second to an hour or after
// [client.RetryAfter]. [client.Drop] and [client.DeadLetter] remove it. Each failure is logged, and fails a task of the
// type "aether.timer", so that operators see it. Other timers and messages continue meanwhile.
//
// Timers fire in a task, so they wait while the agent has [client.Options.MaxTasks] other tasks.
//
// A timer fires only after the agent has finished all messages that were stored before its time, including one that is
// being retried. A later message can still be handled first. The timer stops waiting if the state grows by 256 KiB
// meanwhile, because it may be the one that empties the state. [FireTimer] does not wait for messages.
//
// A timer whose handler hangs blocks the later timers of its agent.
//
// To retire an agent that still has timers, run `gateway agents pause`, and then `gateway tasks cancel --to ADDRESS
// --type aether.timer --yes`.
//
// If an agent with timers also runs long tasks, raise [client.Options.MaxTasks], or give those tasks to a pool.
//
// When the agent stops its last timer, or moves its earliest one forward, the former task for its timers is listed
// as cancelled.
func (s *State[T]) OnTimer(pattern string, handler func(context.Context, *Tx[T]) error) {
	s.committers.config.addTimerRoute(timerRoute{pattern: pattern, handle: onDraft(handler)})
}

// OnDeadline is [State.OnTimer] for a timer that keeps waiting for earlier messages, however much the state grows.
func (s *State[T]) OnDeadline(pattern string, handler func(context.Context, *Tx[T]) error) {
	s.committers.config.addTimerRoute(timerRoute{pattern: pattern, handle: onDraft(handler), isDeadline: true})
}

// draftHandler is a handler without the type of its state.
type draftHandler func(context.Context, *draft) error

// onDraft gives a handler a fresh copy of the state, so that a failed run leaves nothing behind.
func onDraft[T any](handler func(context.Context, *Tx[T]) error) draftHandler {
	return func(ctx context.Context, d *draft) error {
		state, known, err := decodeState[T](d.next.State)
		if err != nil {
			return err
		}
		tx := &Tx[T]{State: state, Message: d.message, Timer: d.timer, Tasks: d.group, draft: d}
		d.traceparent = client.TraceparentFromContext(ctx)
		err = handler(ctx, tx)
		if err != nil || d.readOnly {
			return err
		}
		encoded, err := encode("state", &tx.State)
		d.fail(err)
		if known != nil {
			encoded = d.committer.withUnknownFields(reflect.TypeFor[T](), versions{stored: d.next.State, before: known, after: encoded})
		}
		d.next.State = encoded
		if bytes.Equal(encoded, assemble(new(T))) { // the zero value needs no storage
			d.next.State = nil
		}
		return d.committer.checkGroupsAllowed(ctx, d)
	}
}

// decodeState returns the zero value for nil. If the stored state has fields that T lacks, known is its encoding
// without them. Otherwise it is nil.
func decodeState[T any](stored json.RawMessage) (state T, known json.RawMessage, err error) {
	if stored == nil {
		return state, nil, nil
	}
	strict := json.NewDecoder(bytes.NewReader(stored))
	strict.DisallowUnknownFields()
	if strict.Decode(&state) == nil {
		return state, nil, nil
	}
	state, err = decode[T]("stored state", stored)
	if err != nil {
		return state, nil, err
	}
	known, err = json.Marshal(&state)
	if err != nil {
		known = json.RawMessage("null") // the handler may yet repair the value that the type cannot encode
	}
	return state, known, nil
}

// committers has a committer for each live client of an agent. It is safe for concurrent use.
type committers struct {
	config stateConfig

	mu       sync.Mutex
	byClient map[*client.Client]*committer
}

func (all *committers) of(c *client.Client) *committer {
	all.mu.Lock()
	defer all.mu.Unlock()
	cm := all.byClient[c]
	if cm == nil {
		cm = newCommitter(c, &all.config)
		all.byClient[c] = cm
		go func() {
			cm.clearWhenQuiet()
			all.mu.Lock()
			defer all.mu.Unlock()
			delete(all.byClient, c)
		}()
	}
	return cm
}

// configure keeps the program's own hooks.
func (all *committers) configure(o *client.Options) {
	onSession, onClose := o.OnSession, o.OnClose
	o.InOrder = true
	o.OnSession = func(ctx context.Context, c *client.Client) {
		go all.of(c).resume(ctx)
		if onSession != nil {
			onSession(ctx, c)
		}
	}
	o.OnClose = func(ctx context.Context, c *client.Client) {
		all.of(c).clearOutbox(ctx)
		if onClose != nil {
			onClose(ctx, c)
		}
	}
}
