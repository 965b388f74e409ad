// Package auth authenticates connections. It verifies tokens, API keys and client
// certificates, and checks that they cover the identity in the init frame.
//
// [Verifier.Authenticate] finds the connection's credential, verifies it into a [Credential],
// and binds the claimed [Identity] to it. The result is an acl.Principal. [Mint] and [Inspect]
// serve the command line.
//
// Tokens are JWTs with the claims of [Claims]. Their keys come from a [KeySource]: a fixed set
// ([Keys]), watched files ([FileKeys]) or another server ([JWKS]). Each key is pinned to its
// algorithm, which prevents `none` and algorithm confusion. A file that could be a public key
// is never used as a secret. A [Provider] has its own keys, and maps its tokens' claims to
// [Claims]. [APIKeys] looks up API keys, and [Certificates] maps client certificates.
// [Failures] throttles IP addresses that keep failing.
//
// Every rejection wraps one of the package's errors, and [Code] returns its gRPC status. No
// error or String method reveals a token or a secret.
//
// The package does not decide permissions or track connections. Each session watches the
// expiry of its own credential.
//
// # Rules that an operator may meet
//
// A client that presents both a token and a certificate is authenticated by the token. Of the entries that match a
// certificate, the first one counts. Removing a CA ends the sessions of its certificates. Failed logins are throttled
// by the connection's IP address, and X-Forwarded-For is ignored. A role that is longer than 128 bytes is ignored.
//
// A provider's token without aud is checked by client_id, or else by azp. A user's token must have each configured
// scope, except openid, profile, email, address, phone, groups, roles, offline_access and .default. A claim may hold
// one value or a list, and scope and scp are separated by spaces. A user namespace has at most 32 bytes.
package auth
