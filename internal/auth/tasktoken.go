package auth

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"strings"
)

// TaskTokenPrefix starts every task token, and no other credential.
const TaskTokenPrefix = "tt_"

var taskTokenEncoding = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

// taskTokenBytes is the number of random bytes in a token. With that much entropy, a fast
// unsalted hash is safe, and the store can look the token up by its hash.
const taskTokenBytes = 32

// maxTaskToken is the maximum number of bytes after the prefix.
const maxTaskToken = 256

// NewTaskToken generates a worker's credential for one task. The gateway stores only the hash,
// and gives the text to the worker.
func NewTaskToken() (text, hash string) {
	b := make([]byte, taskTokenBytes)
	rand.Read(b) //nolint:errcheck // it never fails
	text = TaskTokenPrefix + taskTokenEncoding.EncodeToString(b)
	return text, taskTokenHash(text)
}

// TaskTokenHash returns the hash under which a task token is stored. ok is false if the token
// is malformed.
func TaskTokenHash(text string) (hash string, ok bool) {
	rest, prefixed := strings.CutPrefix(text, TaskTokenPrefix)
	if !prefixed || rest == "" || len(rest) > maxTaskToken {
		return "", false
	}
	for i := range len(rest) {
		switch c := rest[i]; {
		case 'a' <= c && c <= 'z', 'A' <= c && c <= 'Z', '0' <= c && c <= '9', c == '-', c == '_':
		default:
			return "", false
		}
	}
	return taskTokenHash(text), true
}

func taskTokenHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])
}

func isTaskToken(text string) bool { return strings.HasPrefix(text, TaskTokenPrefix) }

// TaskRun is one attempt of a task.
type TaskRun struct {
	// Task is empty unless the credential is a task token.
	Task    string
	Attempt int32
	// Specifier is the id already assigned to a non-unique task.
	Specifier string
	// Hosted means that the task is the launch of an agent in a host.
	Hosted bool
}

// TaskTokens looks up task tokens. It must be safe for concurrent use.
type TaskTokens interface {
	// Find returns the attempt of the token with this hash, and claims that cover one
	// identity. The error wraps ErrTaskToken if the token is unknown or its attempt has ended,
	// and ErrKeysUnavailable if the tasks are unavailable.
	Find(ctx context.Context, hash string) (TaskRun, Claims, error)
}

// verifyTaskToken checks a task token. The token has no expiry; it ends with its attempt.
func (v *Verifier) verifyTaskToken(ctx context.Context, text string) (*Credential, error) {
	hash, ok := TaskTokenHash(text)
	if v.taskTokens == nil || !ok {
		return nil, ErrTaskToken
	}
	run, claims, err := v.taskTokens.Find(ctx, hash)
	if err != nil {
		return nil, err
	}
	if err := claims.check(); err != nil {
		return nil, err
	}
	c := v.credential(&claims, TypeTaskToken)
	c.KeyID, c.Run = run.Task, run
	return c, nil
}

// WithTaskTokens returns a copy of the Verifier that also accepts task tokens.
func (v *Verifier) WithTaskTokens(tokens TaskTokens) *Verifier {
	clone := *v
	clone.taskTokens = tokens
	return &clone
}
