// Package hosts tests agent.Host and the gateway's rules for hosted implementations, in virtual time.
package hosts
