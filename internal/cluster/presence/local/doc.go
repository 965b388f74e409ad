// Package local implements presence in memory, for a deployment with a single gateway.
package local
