package calltrace

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	collector "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	tracev1 "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
)

// history is one call on a gateway. Each of its transitions takes a second.
type history struct {
	store.TaskEvents
	*Recorder
	call   store.Task
	stored []store.TaskEvent
}

func (h *history) ReadTaskEvents(context.Context, []store.TaskCursor, int, int) ([]store.TaskEventPage, error) {
	return []store.TaskEventPage{{Events: h.stored}}, nil
}

func (h *history) move(states ...store.TaskState) {
	for _, state := range states {
		before, t := h.call, &h.call
		t.State, t.Rev, t.ChangedAt, t.EndedAt = state, t.Rev+1, t.ChangedAt.Add(time.Second), t.ChangedAt.Add(time.Second)
		if before.State.Over() || !t.IsCall() && state == store.TaskQueued && before.State != store.TaskHibernated {
			t.Attempt++
		}
		if state == store.TaskRunning && t.IsCall() {
			t.Turn++
		}
		h.stored = append(h.stored, store.TaskEvent{Kind: store.EventStatus, Name: string(state), Attempt: t.Attempt, At: t.ChangedAt})
		h.Write(&before, &store.TaskWrite{Task: *t})
	}
}

// export returns the spans that a collector gets over HTTP for a call.
func export(t *testing.T, oneIn int64, traceparent string, run func(*history)) (spans []*tracev1.Span) {
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var request collector.ExportTraceServiceRequest
		body, _ := io.ReadAll(r.Body)
		if r.URL.Path == "/otel/v1/traces" && proto.Unmarshal(body, &request) == nil {
			spans = append(spans, request.GetResourceSpans()[0].GetScopeSpans()[0].GetSpans()...)
		}
	}))
	to, _ := tracing.FromURL(server.URL + "/otel/")
	tracer, err := tracing.Open(t.Context(), tracing.Options{Endpoint: to.Endpoint, HTTP: to.HTTP, CallsOneIn: oneIn})
	if err != nil {
		t.Fatal(err)
	}
	h := &history{call: store.Task{
		ID: "call", Owner: "us::ann::", Implementation: "writer", State: store.TaskQueued, CreatedAt: time.Unix(1, 0), ChangedAt: time.Unix(1, 0),
		Spec: store.Spec{Traceparent: traceparent},
	}}
	h.Recorder = &Recorder{tracer: tracer, events: h, endLater: func(call *store.Task) { h.exportCall(t.Context(), call) }}
	run(h)
	_ = tracer.Close(t.Context())
	server.Close()
	return spans
}

// outline describes the spans below a parent, with their seconds. A failed one has an exclamation mark.
func outline(spans []*tracev1.Span, parent []byte) (text string) {
	for _, s := range spans {
		if bytes.Equal(s.GetParentSpanId(), parent) {
			mark := map[bool]string{true: "!"}[s.GetStatus().GetCode() == tracev1.Status_STATUS_CODE_ERROR]
			text += fmt.Sprintf("(%s%s %d-%d%s)", s.GetName(), mark, s.GetStartTimeUnixNano()/1e9, s.GetEndTimeUnixNano()/1e9, outline(spans, s.GetSpanId()))
		}
	}
	return text
}

func TestRetriedCallKeepsOneRoot(t *testing.T) {
	t.Parallel()
	spans := export(t, 1, "", func(h *history) {
		h.move(store.TaskRunning)
		h.Step(&h.call, &store.CallStep{Name: "plan", SavedMS: 3000, DurationMS: 1000})
		h.move(store.TaskFailed, store.TaskQueued, store.TaskRunning, store.TaskCompleted)
	})
	const want = "(invoke_agent writer! 1-3(queue 1-2)(turn! 2-3(step plan 2-3))(queue 4-5)(turn 5-6)(invoke_agent writer 4-6))"
	if got := outline(spans, nil); got != want {
		t.Errorf("the trace is\n%s, want\n%s", got, want)
	}
}

func TestSpansOfTasksAndLaunches(t *testing.T) {
	t.Parallel()
	const cause = "00-0123456789abcdef0123456789abcdef-0123456789abcdef-01"
	const queued, assigned, running = store.TaskQueued, store.TaskAssigned, store.TaskRunning
	for name, c := range map[string]struct {
		mode                store.TaskMode
		launch, traceparent string
		states              []store.TaskState
		want                string
	}{
		"a retry and a sleep": {
			store.TaskPool, "", "",
			[]store.TaskState{running, queued, running, store.TaskHibernated, running, store.TaskCompleted},
			"(task import 1-7(queue 1-2)(attempt! 2-3)(queue 3-4)(attempt 4-5)(sleep 5-6)(attempt 6-7))",
		},
		"its own launch": {
			store.TaskTargeted, "ag::w::writer::1", cause,
			[]store.TaskState{assigned, running, store.TaskFailed},
			"(task import! 1-4(queue 1-2)(launch writer 2-3)(attempt! 3-4))",
		},
		"a launch with two attempts": {
			store.TaskStart, "ag::w::writer::1", cause,
			[]store.TaskState{assigned, store.TaskStarting, queued, assigned, running, store.TaskFailed},
			"(launch writer! 1-4)(launch writer 5-6)",
		},
		"a launch without a cause": {store.TaskStart, "ag::w::writer::1", "", []store.TaskState{assigned, running}, ""},
	} {
		spans := export(t, 1, c.traceparent, func(h *history) {
			h.call.Owner, h.call.Type, h.call.Attempt, h.call.Mode, h.call.Launch = "", "import", 1, c.mode, c.launch
			h.move(c.states...)
		})
		var parent []byte
		if c.traceparent != "" {
			parent = []byte("\x01\x23\x45\x67\x89\xab\xcd\xef")
		}
		ids := map[string]bool{}
		for _, s := range spans {
			ids[string(s.GetSpanId())] = true
		}
		if got := outline(spans, parent); got != c.want || len(ids) != strings.Count(c.want, "(") {
			t.Errorf("%s: the trace has %d ids, and is\n%s, want\n%s", name, len(ids), got, c.want)
		}
	}
}

func TestCallersTraceDecidesTheSampling(t *testing.T) {
	t.Parallel()
	const traceID, never = "0123456789abcdef0123456789abcdef", 1e9
	for _, c := range []struct {
		traceparent string
		oneIn       int64
		traced      bool
	}{{"", never, false}, {"00-" + traceID + "-0123456789abcdef-00", 1, false}, {"00-" + traceID + "-0123456789abcdef-01", never, true}} {
		var ofHandler string
		spans := export(t, c.oneIn, c.traceparent, func(h *history) {
			h.move(store.TaskRunning)
			ofHandler = h.Traceparent(&h.call)
			h.move(store.TaskCompleted)
		})
		if (len(spans) > 0) != c.traced || (ofHandler != "") != c.traced {
			t.Fatalf("%+v: %d spans, and the handler gets %q", c, len(spans), ofHandler)
		}
		if c.traced && !strings.Contains(ofHandler, fmt.Sprintf("%s-%x", traceID, spans[1].GetSpanId())) {
			t.Errorf("the handler gets %s, which is not its turn in the caller's trace", ofHandler)
		}
	}
}

func TestNoTracerCostsNoAllocation(t *testing.T) {
	r, before := New(nil, nil, nil), &store.Task{Owner: "us::ann::", State: store.TaskRunning, Spec: store.Spec{User: "ann"}}
	w := &store.TaskWrite{Task: *before, Step: &store.CallStep{}}
	w.Task.State = store.TaskCompleted
	if n := testing.AllocsPerRun(10, func() { r.Write(before, w); r.Traceparent(before) }); n > 0 {
		t.Errorf("%v allocations", n)
	}
}
