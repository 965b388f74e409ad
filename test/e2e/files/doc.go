// Package files tests the files of calls on a whole gateway: links, permissions, released clients, A2A and MCP.
package files
