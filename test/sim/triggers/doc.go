// Package triggers tests triggers and exclusive calls in a whole deployment, in virtual time.
package triggers
