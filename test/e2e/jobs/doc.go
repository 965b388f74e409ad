// Package jobs tests long, failing and interrupted jobs through the public Go
// SDK with default settings. Each test runs against `gateway dev`. It also runs against
// two `gateway serve` processes with RabbitMQ, PostgreSQL and Redis, unless another
// test checks the same use of those servers.
//
// Tests that need real time, such as an outage, use a shorter duration unless
// AETHER_TEST_LONG=1.
package jobs
