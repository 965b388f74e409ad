//go:build release

package infra

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	collector "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	tracev1 "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"
)

// spanSink is an OTLP collector that keeps all spans, and the attributes of the last resource.
type spanSink struct {
	collector.UnimplementedTraceServiceServer
	resource atomic.Pointer[string]
	mu       sync.Mutex
	spans    []*tracev1.Span
}

func (s *spanSink) Export(_ context.Context, r *collector.ExportTraceServiceRequest) (*collector.ExportTraceServiceResponse, error) {
	text := ""
	for _, a := range r.GetResourceSpans()[0].GetResource().GetAttributes() {
		text += a.GetKey() + "=" + a.GetValue().GetStringValue() + "\n"
	}
	s.resource.Store(&text)
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, resource := range r.GetResourceSpans() {
		for _, scope := range resource.GetScopeSpans() {
			s.spans = append(s.spans, scope.GetSpans()...)
		}
	}
	return &collector.ExportTraceServiceResponse{}, nil
}

func (s *spanSink) received() []*tracev1.Span {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.spans)
}

func (s *spanSink) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var request collector.ExportTraceServiceRequest
	body, err := io.ReadAll(r.Body)
	if err != nil || r.URL.Path != "/v1/traces" || r.Header.Get("X-Key") != "k" || proto.Unmarshal(body, &request) != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	_, _ = s.Export(r.Context(), &request)
}

func TestStandardTracingVariables(t *testing.T) {
	begin(t)
	sink := &spanSink{}
	overHTTP := httptest.NewServer(sink)
	defer overHTTP.Close()
	overGRPC := grpc.NewServer()
	defer overGRPC.Stop()
	collector.RegisterTraceServiceServer(overGRPC, sink)
	l, err := net.Listen("tcp4", "127.0.0.1:0")
	must(t, err)
	go func() { _ = overGRPC.Serve(l) }()

	d := deploy(t, "OTEL_SERVICE_NAME=edge", "OTEL_RESOURCE_ATTRIBUTES=team=agents", "OTEL_TRACES_SAMPLER=always_on", "OTEL_EXPORTER_OTLP_HEADERS=x-key=k")
	for protocol, env := range map[string][]string{
		"grpc": {"OTEL_EXPORTER_OTLP_ENDPOINT=http://" + l.Addr().String()},
		"http": {"OTEL_EXPORTER_OTLP_ENDPOINT=" + overHTTP.URL, "OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf"},
	} {
		g := d.with(env...).serve()
		exchange(t, d.agent("a"+protocol, g.GRPC), d.agent("b"+protocol, g.GRPC), "traced")
		g.stop() // exports the queued spans
		resource := sink.resource.Swap(nil)
		if resource == nil {
			t.Fatalf("%v: no spans", env)
		}
		wantText(t, "the resource", *resource, "service.name=edge\n", "team=agents\n", "service.instance.id=")
		wantText(t, "the report of doctor", d.with(env...).run(0, "doctor"), "accepts connections")
	}
}
