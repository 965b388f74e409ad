package auth

import (
	"errors"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// codedError is a sentinel error with a gRPC status code.
type codedError struct {
	code codes.Code
	text string
}

func (r *codedError) Error() string { return r.text }

// The package's errors wrap one of these, often with a detail that says what to do.
var (
	ErrNoCredential           error = &codedError{codes.Unauthenticated, "no credential was presented"}
	ErrConflictingCredentials error = &codedError{codes.InvalidArgument, "the connection presented conflicting credentials"}
	ErrUnsupportedCredential  error = &codedError{codes.Unauthenticated, "credentials of this type are not supported"}

	ErrTokenTooLarge  error = &codedError{codes.Unauthenticated, "the token is larger than 16 KiB"}
	ErrMalformedToken error = &codedError{codes.Unauthenticated, "the token is not a well-formed JWT"}
	ErrAlgorithm      error = &codedError{codes.Unauthenticated, "the token's algorithm is not accepted"}
	ErrUnknownKey     error = &codedError{codes.Unauthenticated, "the token is signed with a key that the gateway does not have"}
	ErrSignature      error = &codedError{codes.Unauthenticated, "the token's signature does not match any key"}
	ErrNoExpiry       error = &codedError{codes.Unauthenticated, "the token has no expiry"}
	ErrExpired        error = &codedError{codes.Unauthenticated, "the token has " + wireerr.PhraseExpired}
	ErrNotYetValid    error = &codedError{codes.Unauthenticated, "the token is not valid yet"}
	ErrIssuer         error = &codedError{codes.Unauthenticated, "the token is from another issuer"}
	ErrAudience       error = &codedError{codes.Unauthenticated, "the token is for " + wireerr.PhraseOtherAudience}
	ErrClaims         error = &codedError{codes.Unauthenticated, "the token's claims do not form a valid identity"}

	// ErrRevoked means that the credential is genuine but was revoked.
	ErrRevoked error = &codedError{codes.Unauthenticated, "the credential was " + wireerr.PhraseRevoked}
	// ErrNarrowed means that the credential has lost some of its workspaces since it was verified.
	ErrNarrowed error = &codedError{codes.Unavailable, "the credential now covers fewer workspaces, so reconnect"}
	// ErrAPIKey does not reveal whether the key is unknown, revoked or expired.
	ErrAPIKey error = &codedError{codes.Unauthenticated, "the API key is not accepted"}
	// ErrTaskToken does not reveal whether the token is unknown or its attempt has ended.
	ErrTaskToken error = &codedError{codes.Unauthenticated, "the task token is not accepted: it is valid for one identity, from the assignment of its task until the task ends"}
	// ErrCertificate means that the only credential is a certificate that is unmapped or no
	// longer valid.
	ErrCertificate error = &codedError{codes.Unauthenticated, "the client certificate is not accepted as a credential, and no other was presented"}
	// ErrKeysUnavailable means that the credential cannot be checked now. The client should retry.
	ErrKeysUnavailable error = &codedError{codes.Unavailable, "the keys to verify this credential are unavailable; reconnect"}

	// ErrKeyPending means that the issuer may have published the token's key since the last fetch.
	ErrKeyPending error = &codedError{codes.Unavailable, "retry in a few seconds, after the gateway has fetched the issuer's keys again"}

	// ErrKind means that the token is genuine, but its issuer may not assert its kind.
	ErrKind error = &codedError{codes.PermissionDenied, "the token's issuer may not assert this kind of principal"}
	// ErrRequirement means that the token is genuine, but lacks a claim that its provider requires.
	ErrRequirement error = &codedError{codes.PermissionDenied, "the token does not meet the gateway's requirements"}
	// ErrNotCovered means that the credential is valid, but not for the claimed identity.
	ErrNotCovered error = &codedError{codes.PermissionDenied, "the credential does not cover this identity"}
	// ErrInvalidIdentity means that the claimed identity is malformed.
	ErrInvalidIdentity error = &codedError{codes.InvalidArgument, "the identity is not valid"}

	// ErrKeyFile reports an unusable key file to the operator. It never reaches a client.
	ErrKeyFile error = &codedError{codes.FailedPrecondition, "the key file cannot be used"}
	// ErrKeyAlgorithm reports a key of an unsupported algorithm.
	ErrKeyAlgorithm error = &codedError{codes.FailedPrecondition, "unsupported key type; expected RSA, P-256, P-384, P-521, Ed25519, or an HS256 secret"}
	// ErrCannotSign means that no secret or private key is available.
	ErrCannotSign error = &codedError{codes.FailedPrecondition, "a public key cannot sign; specify the private key file"}
	// ErrCertificates reports an invalid table of client certificates.
	ErrCertificates error = &codedError{codes.FailedPrecondition, "invalid client certificate entry"}
)

// Code returns the gRPC code of an error of this package. It returns OK for nil, and Internal
// for any other error.
func Code(err error) codes.Code {
	if err == nil {
		return codes.OK
	}
	if r, ok := errors.AsType[*codedError](err); ok {
		return r.code
	}
	return codes.Internal
}

// Status converts an error of this package to a gRPC status. For ErrKeyPending it adds a retry
// delay, because a client's own backoff could overshoot by seconds.
func Status(err error) *status.Status {
	st := status.New(Code(err), err.Error())
	if errors.Is(err, ErrKeyPending) {
		if with, err := st.WithDetails(&errdetails.RetryInfo{RetryDelay: durationpb.New(missFetchInterval)}); err == nil {
			return with
		}
	}
	return st
}
