package auth

import (
	"fmt"
	"strings"
)

// Presented is a connection's unverified credential. It prints without the token.
type Presented struct {
	token sealed[string]
}

// Token returns the JWT, API key or task token for Verify. It must not be logged.
func (p Presented) Token() string { return p.token.value() }

// String implements fmt.Stringer without the token.
func (p Presented) String() string {
	if p.token.value() == "" {
		return "no credential"
	}
	if isAPIKey(p.token.value()) {
		return "an API key"
	}
	if isTaskToken(p.token.value()) {
		return "a task token"
	}
	return "a token"
}

// GoString keeps the token out of %#v as well.
func (p Presented) GoString() string { return p.String() }

const bearerScheme = "bearer"

// The keys of the credentials in an init frame.
var (
	tokenFields  = []string{"authorization", "bearer_token"}
	apiKeyFields = []string{"x-api-key", "api_key"}
)

const taskTokenField = "token"

// FromMetadataAndInit finds a connection's credential in the `authorization` metadata and the
// init frame's credentials. These keys are read:
//
//   - `authorization`, `bearer_token`: any credential, with an optional "Bearer " prefix
//   - `x-api-key`, `api_key`: an API key
//   - `token`: a task token
//
// Empty values and unknown keys are ignored, and the same credential may appear more than
// once. The error is ErrConflictingCredentials for different credentials, ErrNoCredential for
// none, ErrAPIKey or ErrTaskToken for a value of the wrong type, and ErrUnsupportedCredential
// for another authorization scheme.
func FromMetadataAndInit(md []string, init map[string]string) (Presented, error) {
	values := append([]string(nil), md...)
	for _, field := range tokenFields {
		values = append(values, init[field])
	}
	found, firstProblem := "", error(nil)
	take := func(credential string, problem error) bool {
		if found != "" && found != credential {
			return false
		}
		if found = credential; firstProblem == nil {
			firstProblem = problem
		}
		return true
	}
	for _, v := range values {
		token, scheme := splitScheme(v)
		switch {
		case scheme != "" && scheme != bearerScheme:
			// Do not quote the scheme: if the client omitted it, this is part of a secret.
			if !take(v, fmt.Errorf("%w: authorization schemes other than Bearer", ErrUnsupportedCredential)) {
				return Presented{}, ErrConflictingCredentials
			}
		case token != "" && !take(token, nil):
			return Presented{}, ErrConflictingCredentials
		}
	}
	for _, field := range apiKeyFields {
		key, problem := strings.TrimSpace(init[field]), error(nil)
		if key != "" && !isAPIKey(key) {
			problem = ErrAPIKey
		}
		if key != "" && !take(key, problem) {
			return Presented{}, ErrConflictingCredentials
		}
	}
	token, problem := strings.TrimSpace(init[taskTokenField]), error(nil)
	if token != "" && !isTaskToken(token) {
		problem = ErrTaskToken
	}
	if token != "" && !take(token, problem) {
		return Presented{}, ErrConflictingCredentials
	}
	switch {
	case firstProblem != nil:
		return Presented{}, firstProblem
	case found == "":
		return Presented{}, ErrNoCredential
	}
	return Presented{token: seal(found)}, nil
}

// splitScheme splits an authorization value. The scheme is in lower case, or "" if absent.
func splitScheme(v string) (token, scheme string) {
	v = strings.TrimSpace(v)
	if strings.EqualFold(v, bearerScheme) {
		return "", ""
	}
	before, after, ok := strings.Cut(v, " ")
	if !ok {
		return v, ""
	}
	return strings.TrimSpace(after), strings.ToLower(before)
}
