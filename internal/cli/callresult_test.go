//go:build integration

package cli

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestCallPrintsTheDataOfAnAnswer(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	servePool(t, launchDev(t, dir), dir, "tool", func(_ context.Context, call *client.Call) error {
		_, err := call.WriteString(strings.TrimPrefix(call.Text, "say:"))
		return errors.Join(err, call.WriteData("", "application/json", []byte(`{"sum":3}`)))
	})
	for text, wantData := range map[string]string{"": "{\"sum\":3}\n", "three": ""} {
		args := []string{"call", "--data-dir", dir, "--as", "us::ann::cli", "--to", "tb::demo::tool", "--text", "say:" + text, "--once", "key" + text}
		for range 2 { // the second command reads a call that has ended
			code, stdout, stderr := command(nil, "", args...)
			_, afterID, _ := strings.Cut(stderr, "\n")
			if code != 0 || stdout != text || !strings.HasSuffix(afterID, wantData) || wantData == "" && strings.Contains(afterID, "sum") {
				t.Errorf("exit %d with the output %q, and on standard error %q", code, stdout, stderr)
			}
		}
		var result struct{ Data struct{ Sum int } }
		out := succeed(t, nil, append(args, "-o", "json")...)
		if err := json.Unmarshal([]byte(out), &result); err != nil || result.Data.Sum != 3 {
			t.Errorf("%s: %v", out, err)
		}
	}
}

func TestWhichPartIsTheDataOfAnAnswer(t *testing.T) {
	t.Parallel()
	part := func(mediaType, data string) client.AnswerEvent {
		return client.AnswerEvent{Kind: client.EventData, MediaType: mediaType, Data: []byte(data)}
	}
	one := part("application/json; charset=utf-8", "1")
	for want, events := range map[string][]client.AnswerEvent{
		`{"data":1}`:           {part("application/json", "0"), one, part("text/csv", "a,b")},
		`{"data":"a,b"}`:       {part("text/csv", "a,b"), part(client.UsageType, "{}")},
		`{"data":"{"}`:         {part("application/json", "{")},
		`{"data":"(2 bytes)"}`: {part("image/png", "\x89P")},
		`{}`:                   {one, {Kind: client.EventReset}},
	} {
		var r callResult
		for _, e := range events {
			r.add(e)
		}
		result := map[string]any{}
		r.addData(result)
		got, err := json.Marshal(result)
		if string(got) != want {
			t.Errorf("got %s, want %s: %v", got, want, err)
		}
	}
}
