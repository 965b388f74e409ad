// Package tlsfile provides a server's TLS configuration from PEM files, and reloads the files
// when they change. Open connections are not affected.
//
// It verifies client certificates against the configured CAs. Package auth maps them to identities.
package tlsfile
