package a2a

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"
	"unicode"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/internal/base/isotime"
)

// rpcHead has the members of a JSON-RPC request that the library does not pass on as they are.
type rpcHead struct {
	ID     json.RawMessage `json:"id"`
	Method string          `json:"method"`
	Params *struct {
		Status string          `json:"status"`
		After  json.RawMessage `json:"statusTimestampAfter"`
	} `json:"params"`
}

// readHead returns the head of a request. The library reports a malformed one. readHead adds the
// optional member params, which the library requires, and converts [afterParam].
func readHead(r *http.Request) (head rpcHead) {
	body, _ := io.ReadAll(r.Body) // the frontend has read it into memory
	if json.Unmarshal(body, &head) == nil && head.Method != "" && head.Params == nil {
		body = append(body[:bytes.LastIndexByte(body, '}')], `,"params":{}}`...)
	}
	if head.Params != nil && head.Params.After != nil {
		body = standardise(body, []string{"params", afterParam}, func(text string) (any, error) { return isotime.Parse(text, nil) })
	}
	r.Body = &unread{body}
	return head
}

// afterParam is the time in a list's filter. The library takes it only in RFC 3339.
const afterParam = "statusTimestampAfter"

// withStandardTime returns the query of a URL with [afterParam] in that form. The library reports a malformed time.
func withStandardTime(u *url.URL) string {
	query := u.Query()
	after, err := isotime.Parse(query.Get(afterParam), nil)
	if err != nil {
		return u.RawQuery
	}
	query.Set(afterParam, after.UTC().Format(time.RFC3339Nano))
	return query.Encode()
}

// unread is a body that frees its memory at its end, because the response may last for long.
type unread struct{ rest []byte }

func (u *unread) Read(p []byte) (int, error) {
	n := copy(p, u.rest)
	if u.rest = u.rest[n:]; len(u.rest) == 0 {
		u.rest = nil
		return n, io.EOF
	}
	return n, nil
}

func (*unread) Close() error { return nil }

// rejectNewMethod answers a request for version 0.3 whose method is named as in version 1.0, with a
// capital letter. It reports whether it did.
func rejectNewMethod(w http.ResponseWriter, head rpcHead) bool {
	if head.Method == "" || !unicode.IsUpper(rune(head.Method[0])) {
		return false
	}
	text := fmt.Sprintf("version 0.3 has no method %.64q; %s", head.Method, versionHint)
	writeJSON(w, http.StatusOK, map[string]any{"jsonrpc": "2.0", "id": head.ID, "error": map[string]any{"code": -32601, "message": text}})
	return true
}

// checkStatus rejects an unknown state in a list's filter. The library would make it "unspecified".
func checkStatus(status string) error {
	if _, known := filters[a2a.TaskState(status)]; known || status == "" || status == "TASK_STATE_UNSPECIFIED" {
		return nil
	}
	return invalid("status %.64q is not a task state, such as %s", status, a2a.TaskStateWorking)
}

// extensionsOf returns the extensions that a request asks for, in the header of either version.
func extensionsOf(r *http.Request) string {
	values := r.Header.Values(a2a.SvcParamExtensions)
	if len(values) == 0 {
		values = r.Header.Values("X-" + a2a.SvcParamExtensions)
	}
	return strings.Join(values, ",")
}
