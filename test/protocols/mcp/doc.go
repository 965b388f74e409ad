// Package mcp tests the gateway's MCP endpoints and `gateway join --mcp` from outside: the built
// program, with the official clients and servers. The tests that need Node or two gateways have the tag release.
package mcp
