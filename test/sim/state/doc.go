// Package state tests agent.State in a whole deployment, in virtual time.
package state
