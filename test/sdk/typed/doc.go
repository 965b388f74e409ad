// Package typed tests client/agent, client/access and client/clienttest against the built gateway.
package typed
