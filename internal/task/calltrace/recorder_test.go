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
	"github.com/aether-gateway/gateway/internal/task/machine"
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
		if before.State.Over() {
			t.Attempt++
		}
		if state == store.TaskRunning {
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
		Spec: (&machine.Spec{Traceparent: traceparent}).Encode(),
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
	r, before := New(nil, nil, nil), &store.Task{Owner: "us::ann::", State: store.TaskRunning, Spec: `{"user":"ann"}`}
	w := &store.TaskWrite{Task: *before, Step: &store.CallStep{}}
	w.Task.State = store.TaskCompleted
	if n := testing.AllocsPerRun(10, func() { r.Write(before, w); r.Traceparent(before) }); n > 0 {
		t.Errorf("%v allocations", n)
	}
}
