package httpapitest

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
)

// Client sends requests with a set of headers.
type Client struct {
	shop   *Shop
	header http.Header
}

// As returns a client with a token.
func (s *Shop) As(token string) Client {
	return Client{s, http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}}}
}

// User returns the client of a user.
func (s *Shop) User(name string) Client { return s.As(s.UserToken(name, "shop")) }

// With returns a client with one more header.
func (c Client) With(name, value string) Client {
	c.header = c.header.Clone()
	c.header.Set(name, value)
	return c
}

// Get is [Client.Do] for the method GET.
func (c Client) Get(path string) *Response { return c.Do(http.MethodGet, path, "") }

// Post is [Client.Do] for the method POST.
func (c Client) Post(path, body string) *Response { return c.Do(http.MethodPost, path, body) }

// Do sends a request. A relative path is below /v1/ws/shop.
func (c Client) Do(method, path, body string) *Response {
	t := c.shop.t
	t.Helper()
	if !strings.HasPrefix(path, "/") {
		path = "/v1/ws/shop/" + path
	}
	request, err := http.NewRequestWithContext(c.shop.Ctx, method, c.shop.URL+path, strings.NewReader(body))
	Check(t, err)
	request.Header = c.header
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(request) //nolint:bodyclose // closed with the test
	Check(t, err)
	t.Cleanup(func() { response.Body.Close() })
	r := &Response{Response: response, t: t, lines: bufio.NewScanner(response.Body)}
	if !strings.HasPrefix(response.Header.Get("Content-Type"), httpapi.EventStreamType) {
		whole, err := io.ReadAll(response.Body)
		Check(t, err)
		r.JSON = JSON(whole)
	}
	return r
}

// JSON is an encoded value.
type JSON string

// At returns the value at a path such as "calls.0.id" as text, or "". The step "#" is the length of an array.
func (j JSON) At(path string) string {
	var value any
	_ = json.Unmarshal([]byte(j), &value) // other text has no values
	for step := range strings.SplitSeq(path, ".") {
		object, _ := value.(map[string]any)
		array, isArray := value.([]any)
		switch index, err := strconv.Atoi(step); {
		case isArray && step == "#":
			value = len(array)
		case err == nil && index < len(array):
			value = array[index]
		default:
			value = object[step]
		}
	}
	if value == nil {
		return ""
	}
	return fmt.Sprint(value)
}

// Response has either a whole body, or events that are still to be read.
type Response struct {
	*http.Response
	JSON
	t     *testing.T
	lines *bufio.Scanner
}

// Want ends the test unless the response has a status, and values that are given as "PATH=VALUE".
func (r *Response) Want(status int, values ...string) *Response {
	r.t.Helper()
	matches := r.StatusCode == status
	for _, pair := range values {
		path, want, _ := strings.Cut(pair, "=")
		matches = matches && r.At(path) == want
	}
	if !matches {
		r.t.Fatalf("%s %s: got %d %.2000s, want %d with %q", r.Request.Method, r.Request.URL, r.StatusCode, r.JSON, status, values)
	}
	return r
}

// Event is a server-sent event.
type Event struct {
	Name, ID string
	JSON
}

// Events yields the events that have not been read yet.
func (r *Response) Events(yield func(Event) bool) {
	var e Event
	for r.lines.Scan() {
		switch field, value, _ := strings.Cut(r.lines.Text(), ": "); field {
		case "event":
			e.Name = value
		case "id":
			e.ID = value
		case "data":
			e.JSON = JSON(value)
		case "":
			if e.JSON != "" && !yield(e) {
				return
			}
			e = Event{}
		}
	}
	Check(r.t, r.lines.Err())
}

// Until returns the next event that has a value at a path.
func (r *Response) Until(path string) Event {
	r.t.Helper()
	for e := range r.Events {
		if e.At(path) != "" {
			return e
		}
	}
	r.t.Fatalf("the response has no event with %s: %d %s", path, r.StatusCode, r.JSON)
	return Event{}
}
