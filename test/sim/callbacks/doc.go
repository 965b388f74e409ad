// Package callbacks tests callbacks and messages in a whole deployment, in virtual time.
package callbacks
