// Package restarts restarts and kills the processes of a deployment while tasks run. The deployment has two
// gateways on RabbitMQ, PostgreSQL and Redis, and `gateway run` launches the tasks' creators and workers.
//
// With AETHER_TEST_LONG=1, each test of restarts runs 300 tasks of five seconds through three rounds of restarts, and the
// gateways have the default limits and timeouts. Otherwise it runs a few shorter tasks through one round.
// The test of delayed tasks has 2,000 of them, or else 40.
package restarts
