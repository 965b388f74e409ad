// Package rawgrpc tests the gateway as a black box. It runs the built program as `gateway dev`, and as
// `gateway serve` on real RabbitMQ and PostgreSQL servers, and calls it over gRPC. Tokens come from
// `gateway token create`, and readiness from /readyz.
//
// Every scenario runs in both modes. Tests inject faults by killing a server or by putting a proxy
// in front of it. They connect as any client does, so their results hold for every client.
package rawgrpc
