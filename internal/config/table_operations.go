package config

import "time"

// operationKeys are the keys of the audit, tracing, the shutdown and the log.
var operationKeys = []Key{
	{
		Name: "audit.retention", Type: TypeDuration, Default: "90d", Min: seconds(60), Max: int64(10 * 365 * day), ZeroOff: true, Remembered: true,
		Doc:   "Retention of the audit log (connections, denials, operator actions). 0 is no limit.",
		field: func(c *Config) any { return &c.Audit.Retention },
	},
	{
		Name: "audit.completed_tasks", Type: TypeBool, Default: "true",
		Doc: "Record the creation and the end of each task. If false, tasks are audited as calls are: only an unsuccessful end gets a record of its own, " +
			"and the tasks that one creator sends to one address within a second share one.",
		field: func(c *Config) any { return &c.Audit.CompletedTasks },
	},
	{
		Name: "grpc.reflection", Type: TypeBool, Default: "false", DevDefault: "true",
		Doc:   "Enable gRPC reflection, so that tools can list the service.",
		field: func(c *Config) any { return &c.GRPC.Reflection },
	},
	{
		Name: "tracing.endpoint", Type: TypeURL, Schemes: []string{"http", "https"},
		Doc: "The OpenTelemetry endpoint for the spans of calls, tasks, launches and messages: `http://HOST:4317` for OTLP over gRPC, or `https://` for TLS. " +
			"The port 4318 or a path selects OTLP over HTTP. Without it, " +
			"the standard `OTEL_EXPORTER_OTLP_ENDPOINT` applies; without both, tracing is off. A message's trace continues from the `traceparent` in its metadata, and the delivered message carries it on.",
		field: func(c *Config) any { return &c.Tracing.Endpoint },
	},
	{
		Name: "tracing.one_in", Type: TypeInt, Default: "100", Min: 1, Max: 1_000_000_000,
		Doc:   "Trace one in this many messages that have no trace context. A message with a trace context is traced if that trace is sampled.",
		field: func(c *Config) any { return &c.Tracing.OneIn },
	},
	{
		Name: "tracing.calls_one_in", Type: TypeInt, Default: "1", Min: 1, Max: 1_000_000_000,
		Doc:   "Trace one in this many calls and tasks that have no trace context. A child follows its parent. Give all gateways the same value.",
		field: func(c *Config) any { return &c.Tracing.CallsOneIn },
	},
	{
		Name: "shutdown.timeout", Type: TypeDuration, Default: "20s", Min: int64(100 * time.Millisecond), Max: seconds(3600),
		Doc:   "The maximum duration of a graceful shutdown, regardless of clients.",
		field: func(c *Config) any { return &c.Shutdown.Timeout },
	},
	{
		Name: "log.level", Type: TypeString, Default: "info", Values: []string{"debug", "info", "warn", "error"},
		Doc:   "The minimum log level.",
		field: func(c *Config) any { return &c.Log.Level },
	},
	{
		Name: "log.format", Type: TypeString, Default: "auto", Values: []string{"auto", "json", "text"},
		Doc:   "`auto` is text on a terminal and JSON otherwise.",
		field: func(c *Config) any { return &c.Log.Format },
	},
}
