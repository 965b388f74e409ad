package wireerr

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"google.golang.org/grpc/codes"
)

var update = flag.Bool("update", false, "write docs/reference/errors.md instead of comparing it")

// page renders the table as the documentation page.
func page() []byte {
	var b bytes.Buffer
	b.WriteString(`# Errors

<!-- Made from the table in internal/wire/wireerr by "go generate ./internal/wire/wireerr"; do not edit. -->

A rejected request gets one ErrorResponse with its ` + "`request_id`" + `; the stream stays open unless the code is
terminal. The same conditions end a handshake or a unary call with the gRPC status of the table.

- *Retry*: the same request may succeed later, but not before ` + "`retry_after_ms`" + ` if that is set. Retry a send
  with the same ` + "`message_id`" + `, so that the gateway deduplicates it. The ` + "`retryable`" + ` field of an individual error takes
  precedence over this table.
- *Ends*: the session cannot continue as it is. All other errors affect only one request.
- *Fault*: who can fix it: the client, the server, or an operator (policy).

| Code | Retry | Ends | Fault | gRPC status | Meaning |
| --- | --- | --- | --- | --- | --- |
`)
	word := map[bool]string{true: "yes", false: "no"}
	for _, e := range Table() {
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s | %s | %s |\n", e.Code, word[e.Retryable], word[e.Terminal], e.Fault, e.GRPC, e.Sentence)
	}
	b.WriteString(`
## How streams end

| gRPC status | When | What to do |
| --- | --- | --- |
| AlreadyExists, "DuplicateIdentityError" | Another session holds the identity, or held it on a gateway that died less than 5 s ago. | End that session, name it in ` + "`resume_session_id`" + `, or try again after 5 s. |
| Aborted, "SUPERSEDED" | Another connection has resumed this session; a FORCE_DISCONNECT signal with that code precedes this status. | Do not reconnect. |
| Aborted, "an operator has ended the session" | An operator has ended this session; a FORCE_DISCONNECT signal with the code KICKED precedes this status. | Do not reconnect automatically. |
| ResourceExhausted at connect | Too many clients are connecting at once (` + "`admission.rate`" + `). | Reconnect after the delay in RetryInfo. |
| ResourceExhausted at connect, "has reached its session limit" | The workspace, or the credential or user, has too many sessions (` + "`limits.sessions_per_workspace`, `limits.sessions_per_credential`" + `). | End some sessions; reconnect after the delay in RetryInfo. |
| ResourceExhausted later | The client does not read its responses, sent a frame above 4 MiB, or its large frames exceed its [share of the memory](../operate/operations.md#memory-of-requests). | Read the stream; send smaller frames, or fewer at once. |
| Unavailable | The gateway is starting, is shutting down, cannot reach a dependency or could not renew its leases; or the connection broke. | Reconnect, to another gateway if there is one, after the delay in RetryInfo or of the GRACEFUL_DISCONNECT signal. |
| PermissionDenied, "MEMBERSHIP_REVOKED" or "WORKSPACE_DELETED" in a preceding FORCE_DISCONNECT signal | An operator has removed the user from the workspace, or has deleted the workspace. | Do not reconnect to this workspace. |
| FailedPrecondition at connect | A required extension is not supported; or the workspace does not exist, and automatic creation is off (` + "`workspaces.auto_create`" + `). | Correct the client; an operator creates the workspace. |
| Unauthenticated, "REVOKED" in a preceding FORCE_DISCONNECT signal | An operator has revoked the API key or the token. | Reconnect with another credential. |
| Unauthenticated, PermissionDenied | The credential is invalid or expired, or does not cover the claimed identity. | Get another credential. |
| InvalidArgument, DeadlineExceeded | The first frame was not an init, a second init arrived, or no init arrived within 10 s. | Correct the client. |

A workspace that does not exist is ` + "`ERR_NOT_FOUND`" + ` for a send and a request, and FailedPrecondition at connect. If
` + "`workspaces.auto_create`" + ` is off, an operator must create it.

## Codes of the Go SDK

An error of package ` + "`client`" + ` has one of the codes above, or one of these client-side codes:

| Code | Meaning |
| --- | --- |
| ` + "`CLIENT_DUPLICATE_IDENTITY`" + ` | Another session holds the identity (AlreadyExists at connect). |
| ` + "`CLIENT_DISCONNECTED`" + ` | An operator, or a later session that resumed this one, ended the session permanently. |
| ` + "`CLIENT_TOKEN_SOURCE`" + ` | The TokenSource returned an error, which is in the chain. |
| ` + "`CLIENT_CONNECTION`" + ` | The connection broke, or no gateway listens at the address. |
| ` + "`CLIENT_NOT_SENT`" + ` | The call ended before the message was handed to the gateway. |
| ` + "`CLIENT_UNKNOWN_OUTCOME`" + ` | The call ended before the gateway responded; the message may have been stored. Retry with the same message id. |
| ` + "`CLIENT_GAVE_UP`" + ` | The context of a blocking call ended; its error is in the chain. |
| ` + "`CLIENT_CLOSED`" + ` | The client was closed. |
| ` + "`CLIENT_NO_REPLY`" + ` | A Request ended before its reply arrived; the request itself may have been stored and processed. If the receiver has dropped the request, the error has its reason, and is not retryable. |
| ` + "`CLIENT_CALL_FAILED`" + ` | A call failed; the message is the handler's error. |
| ` + "`CLIENT_CALL_CANCELLED`" + ` | A call was cancelled. |
| ` + "`CLIENT_NEEDS_INPUT`" + ` | A call waits for the caller's reply; the message is the question. |
| ` + "`CLIENT_DIVERGED`" + ` | A resumable handler differs from its earlier runs, and cannot continue safely; the message names the operation. |
| ` + "`CLIENT_STEP_FAILED`" + ` | A step failed, in this run of the handler or an earlier one; the message is its error. |
| ` + "`CLIENT_QUESTION_EXPIRED`" + ` | A question of a resumable handler got no reply in time. |
| ` + "`CLIENT_RELEASED`" + ` | A resumable call has released its worker. The handler should return; a later run continues the call. |
| ` + "`CLIENT_HTTP_FAILED`" + ` | An HTTP call timed out, its server was unreachable, or its response broke off. |

The codes of the TypeScript SDK are in [web/sdk](../build/typescript.md#errors).
`)
	return b.Bytes()
}

func TestPage(t *testing.T) {
	t.Parallel()
	file := filepath.Join("..", "..", "..", "docs", "reference", "errors.md")
	if *update {
		if err := os.WriteFile(file, page(), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	got, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, page()) {
		t.Error("docs/reference/errors.md does not match the table; run: go generate ./internal/wire/wireerr")
	}
}

func TestTable(t *testing.T) {
	t.Parallel()
	shape := regexp.MustCompile(`^(ERR_[A-Z]+(_[A-Z]+)*|KV_ERROR)$`)
	seen := map[Code]bool{}
	for _, e := range Table() {
		switch {
		case !shape.MatchString(string(e.Code)):
			t.Errorf("%s: not a code", e.Code)
		case seen[e.Code]:
			t.Errorf("%s: twice", e.Code)
		case e.Fault.String() == "unknown":
			t.Errorf("%s: nobody's fault", e.Code)
		case e.GRPC == codes.OK || e.GRPC == codes.Unknown:
			t.Errorf("%s: gRPC status %s", e.Code, e.GRPC)
		case !strings.HasSuffix(e.Sentence, ".") || strings.Contains(e.Sentence, "|"):
			t.Errorf("%s: %q is not a sentence for the table", e.Code, e.Sentence)
		case e.Retryable && e.Fault == Client:
			t.Errorf("%s: a client's fault must not be retryable", e.Code)
		case e.Retryable && e.Terminal:
			t.Errorf("%s: a terminal error must not be retryable", e.Code)
		}
		seen[e.Code] = true
		if got, ok := Lookup(e.Code); !ok || got != e {
			t.Errorf("%s: Lookup gives %+v, %v", e.Code, got, ok)
		}
	}
	if len(seen) != 31 {
		t.Errorf("%d codes, want 31", len(seen))
	}
	if _, ok := Lookup("ERR_SOMETHING"); ok {
		t.Error("an unknown code is found")
	}
}

func TestError(t *testing.T) {
	t.Parallel()
	cause := errors.New("secret cause")
	e := New(RateLimited, "over %d messages per second", 5).After(1500*time.Microsecond).With("limit", "5").Because(cause)
	if e.Code != RateLimited || !e.Retryable || e.RetryAfterMillis() != 2 || e.Details["limit"] != "5" || e.GRPC() != codes.ResourceExhausted {
		t.Errorf("%+v", e)
	}
	if !errors.Is(e, cause) || strings.Contains(e.Error(), "secret") {
		t.Errorf("cause: %v", e)
	}
	if got := From(fmt.Errorf("while sending: %w", e)); got != e {
		t.Errorf("From does not find the error: %v", got)
	}
	if e := New("ERR_NO_SUCH", "x"); e.Code != Internal {
		t.Errorf("unknown code: %v", e)
	}
}

func TestFromHidesForeignErrors(t *testing.T) {
	t.Parallel()
	if From(nil) != nil {
		t.Error("From(nil) is an error")
	}
	e := From(fmt.Errorf("password=hunter2: %w", io.ErrUnexpectedEOF))
	if e.Code != Internal || strings.Contains(e.Error(), "hunter2") || !errors.Is(e, io.ErrUnexpectedEOF) {
		t.Errorf("%v", e)
	}
}

func TestBounds(t *testing.T) {
	t.Parallel()
	for _, text := range []string{strings.Repeat("€", 1000), "x" + strings.Repeat("\U0001f600", 1000), strings.Repeat("\xff", 5000), "a\xc3"} {
		e := New(InvalidTopic, "%s", text).With(text, text)
		if len(e.Message) > maxMessage || !utf8.ValidString(e.Message) {
			t.Errorf("message of %d bytes, valid %v", len(e.Message), utf8.ValidString(e.Message))
		}
		for k, v := range e.Details {
			if len(k) > maxDetail || len(v) > maxDetail || !utf8.ValidString(k) || !utf8.ValidString(v) {
				t.Errorf("detail of %d and %d bytes", len(k), len(v))
			}
		}
	}
	if got := bound(strings.Repeat("€", 1000), maxMessage); !strings.HasSuffix(got, "€") || strings.Contains(got, "?") {
		t.Errorf("a character was cut in two: …%q", got[len(got)-6:])
	}
	e := New(Internal, "x")
	for i := range 100 {
		e.With(fmt.Sprint(i), "v")
	}
	if len(e.Details) != maxDetails {
		t.Errorf("%d details", len(e.Details))
	}
}
