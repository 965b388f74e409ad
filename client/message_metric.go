package client

import (
	"context"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// MetricData is the content of a message of the type [Metric].
type MetricData struct {
	// Entries has 1 to 1,024 quantities.
	Entries []MetricEntry
	// Metadata has at most 64 labels. The gateway sets "workspace".
	Metadata map[string]string
	TraceID  string
}

// MetricEntry is one measured quantity. The metrics bridge defines what Kind means.
type MetricEntry struct {
	Name, Kind string
	Qty        float64
}

// SendMetric sends a metric of the sender's workspace to all connected metrics bridges, and waits for the receipt.
func (c *Client) SendMetric(ctx context.Context, data MetricData, opts ...SendOption) (Receipt, error) {
	metric := &aetherv1.Metric{Metadata: data.Metadata, TraceId: data.TraceID}
	for _, e := range data.Entries {
		metric.Entries = append(metric.Entries, &aetherv1.MetricEntry{Name: e.Name, Kind: e.Kind, Qty: e.Qty})
	}
	payload, err := proto.Marshal(metric)
	if err != nil {
		return Receipt{}, refused(CodeInvalidArgument, "the metric cannot be encoded: %v", err)
	}
	return c.Send(ctx, "metric::*", payload, opts...)
}

// Metric decodes the payload of a message of the type [Metric].
func (m *Message) Metric() (MetricData, error) {
	var metric aetherv1.Metric
	if m.Type != Metric || proto.Unmarshal(m.Payload, &metric) != nil {
		return MetricData{}, refused(CodeInvalidArgument, "the message is not a metric")
	}
	data := MetricData{Metadata: metric.GetMetadata(), TraceID: metric.GetTraceId()}
	for _, e := range metric.GetEntries() {
		data.Entries = append(data.Entries, MetricEntry{Name: e.GetName(), Kind: e.GetKind(), Qty: e.GetQty()})
	}
	return data, nil
}
