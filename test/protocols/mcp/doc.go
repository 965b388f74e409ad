// Package mcp tests the gateway's MCP endpoints and `gateway join --mcp` from outside: the built
// program, with the official clients and servers. The tests that need Node or two gateways run in `make test-infra`.
package mcp
