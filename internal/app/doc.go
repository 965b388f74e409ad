// Package app runs a gateway as a process. [Serve] opens the ports, the keys and the backends that the
// configuration names, waits for servers that are unavailable, starts package gateway on them, and drains it
// at a signal.
//
// It knows no flag and no command. The commands that work on a deployment without serving it, such as doctor,
// migrate and move, use its other functions, so that they reach the servers exactly as a gateway does.
package app
