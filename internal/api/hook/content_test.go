package hook

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"
)

func TestIDAndSubject(t *testing.T) {
	t.Parallel()
	header := http.Header{"Webhook-Id": {"w"}, "X-Github-Delivery": {"g"}, "X-Github-Event": {"issues"}}
	standard, stripe := Format{Scheme: "standard"}, Format{Scheme: "stripe"}
	action, pair := Format{Scheme: "github", Type: []string{"x-github-event", "/action"}}, Format{Scheme: "stripe", ID: []string{"/a", "/b"}}
	for _, c := range []struct {
		format     Format
		body, want string
	}{
		{standard, "\ufeff" + `{"type":"paid"}`, `w in.paid {"type":"paid"}`},
		{standard, "\xff\xfe" + strings.Join(strings.Split(`{"type":"paid"}`, ""), "\x00") + "\x00", `w in.paid {"type":"paid"}`},
		{standard, "\ufeffplain", "w in \ufeffplain"},
		{standard, `{"TYPE":"card","type":"paid","Type":"card"}`, "w in.paid "},
		{standard, `{"Type":"paid"}`, "w in.paid "},
		{standard, `{"type":5,"Type":"card"}`, "w in "},
		{standard, `{"type":"paid","sum":NaN}`, "w in {"},
		{standard, `{"sensor":{"type":"scale"},"kg":NaN}`, "w in {"},
		{standard, `{"type":"a"}` + "\n" + `{"type":"b"}`, "w in {"},
		{stripe, `{"id":"e1",`, "not valid JSON"},
		{stripe, `{}`, "no id"},
		{pair, `{"a":"x","b":NaN}`, "not valid JSON"},
		{Format{Scheme: "hmac", ID: []string{"id"}}, "plain", "no id"},
		{stripe, `{"id":"e1","ID":"e2"}`, "e1 in "},
		{action, `{"action":"opened"}`, "g in.issues.opened "},
		{action, `payload=%7B%22action%22%3A%22opened%22%7D`, "g in.issues.opened "},
		{action, `{}`, "g in.issues "},
		{action, `action=opened`, "not valid JSON"},
		{pair, `{"a":"x:y","b":12345678901234567890}`, "x%3Ay:12345678901234567890 in "},
		{pair, `{"a":"x"}`, "/b"},
		{Format{Scheme: "hmac"}, "abc", "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad in abc"},
	} {
		e, err := newHook(t, c.format).Event(header, []byte(c.body))
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprintf("%s %s %s", e.MessageID, e.Subject, e.Payload)
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%+v with %q: got %q, want %q", c.format, c.body, got, c.want)
		}
	}
}

func TestSignedTimeInInvalidJSON(t *testing.T) {
	t.Parallel()
	body, s := []byte(`{"at":1,`), plainHMAC{Format{Header: "Signature", Time: "/at"}, "secret"}
	err := s.verify(http.Header{"Signature": {hexHMAC(s.secret, "", body)}}, body, time.Unix(1, 0))
	if err == nil || !strings.Contains(err.Message, "not valid JSON") {
		t.Errorf("got %v, want an error that names the invalid JSON", err)
	}
}

func TestJSONInAnUnmarkedEncodingIsRejected(t *testing.T) {
	t.Parallel()
	wide := strings.Join(strings.Split(`{"type":"paid"}`, ""), "\x00") + "\x00"
	const rejected = "send it as UTF-8"
	for _, c := range []struct{ mediaType, compression, body, want string }{
		{"application/json", "", wide, rejected},
		{"application/cloudevents+json; charset=utf-16", "", wide, rejected},
		{"application/json", "", "\xff\xfe" + wide, "subject in.paid."},
		{"application/json", "", `{"type":"paid","name":"H` + "\xe9" + `l"}`, "subject in.paid."},
		{"application/json", "", `{"type":"paid","sum":NaN}`, "subject in."},
		{"application/json", "gzip", "\x1f\x8b\x08\x00", "subject in."},
		{"application/octet-stream", "", wide, "subject in."},
	} {
		header := http.Header{"Webhook-Id": {"w"}, "Content-Type": {c.mediaType}, "Content-Encoding": {c.compression}}
		e, err := newHook(t, Format{Scheme: "standard"}).Event(header, []byte(c.body))
		got := fmt.Sprint(err)
		if err == nil {
			got = "subject " + e.Subject + "."
		}
		if !strings.HasSuffix(got, c.want) {
			t.Errorf("%s %q gave %s, want %s", c.mediaType, c.body, got, c.want)
		}
	}
}
