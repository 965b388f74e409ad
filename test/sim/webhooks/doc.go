// Package webhooks tests the delivery of webhooks in a whole deployment, in virtual time.
package webhooks
