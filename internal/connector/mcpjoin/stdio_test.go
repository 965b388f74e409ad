package mcpjoin

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestHandshakeWithASilentServer(t *testing.T) {
	const (
		discovered  = `"result":{"supportedVersions":["2026-07-28"],"capabilities":{}}`
		initialized = `"result":{"protocolVersion":"2025-11-25","capabilities":{},"serverInfo":{"name":"old"}}`
		rejected    = `"error":{"code":-32022,"message":"wrong revision"}`
		unknown     = `"error":{"code":-32601,"message":"unknown method"}`
	)
	for name, c := range map[string]struct{ discover, initialize, want string }{
		"slow and new":     {discovered, rejected, "2026-07-28"},
		"slow and old":     {unknown, initialized, "2025-11-25"},
		"ignores discover": {"", initialized, "2025-11-25"},
		"rejects both":     {unknown, rejected, "wrong revision"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
				defer cancel()
				requests, stdin := io.Pipe()
				stdout, responses := io.Pipe()
				go func() { // answers only after it has both requests
					answers := map[string]string{"server/discover": c.discover, "initialize": c.initialize}
					var out strings.Builder
					for in, n := json.NewDecoder(requests), 1; ; n++ {
						var r struct {
							ID     int
							Method string
						}
						if in.Decode(&r) != nil {
							return
						}
						if answer := answers[r.Method]; answer != "" {
							fmt.Fprintf(&out, `{"jsonrpc":"2.0","id":%d,%s}`+"\n", r.ID, answer)
						}
						if n == 2 {
							fmt.Fprint(responses, out.String())
						}
					}
				}()
				defer responses.Close()
				defer requests.Close()
				l := newLink(stdin, stdout, "", newHub(), slog.New(slog.DiscardHandler))
				err := l.handshake(ctx, true)
				got := fmt.Sprint(err)
				if err == nil {
					got = map[bool]string{true: modern, false: legacy}[l.modern]
				}
				if !strings.Contains(got, c.want) {
					t.Errorf("got %s, want %s", got, c.want)
				}
			})
		})
	}
}

func readMessages(t *testing.T, output string) string {
	t.Helper()
	var all strings.Builder
	for m := (&messageReader{lines: bufio.NewReaderSize(strings.NewReader(output), 16), limit: 200, log: slog.New(slog.DiscardHandler)}); ; {
		line, err := m.next()
		if m.long != nil && strings.Contains(string(line), `"error"`) {
			t.Error("a failure keeps the spool of the rejected message")
		}
		if all.Write(line); err != nil {
			return all.String()
		}
	}
}

func TestABadLineFailsOnlyItsCall(t *testing.T) {
	const good = `{"jsonrpc":"2.0","id":9,"result":{}}` + "\n"
	large := `{"id":1,"text":"` + strings.Repeat(`}\"\\`, 2000) + `"}`
	for line, want := range map[string]string{
		`{"jsonrpc":"2.0","id":7,"result":` + large + `}`:       "the limit is 200",
		`{"result":` + large + `,"jsonrpc":"2.0","id":7}`:       "the limit is 200",
		`{"jsonrpc":"2.0","id":7,"result":{"n":NaN}}`:           "UPSTREAM_RESET",
		`{"jsonrpc":"2.0","id":7,"result":{"n":1}}  `:           `{"n":1}`,
		`{"jsonrpc":"2.0","method":"m","params":` + large + `}`: "",
		`{"jsonrpc":"2.0","id":`:                                "",
		"a greeting":                                            "",
	} {
		got, ok := strings.CutSuffix(readMessages(t, line+"\n"+good), good)
		if !ok || want == "" && got != "" || want != "" && (!strings.Contains(got, want) || !strings.Contains(got, `"id":7`)) {
			t.Errorf("%.60s: got %.200q, want %q", line, got, want)
		}
	}
}

func FuzzMessageReader(f *testing.F) {
	f.Add(`{"jsonrpc":"2.0","id":7,"result":{"n":NaN}}` + "\n" + `{"jsonrpc":"2.0","id":8,"result":{}} x`)
	f.Fuzz(func(t *testing.T, output string) {
		for line := range strings.Lines(readMessages(t, output)) {
			if _, err := jsonrpc.DecodeMessage([]byte(line)); err != nil || !json.Valid([]byte(line)) {
				t.Errorf("passed on %q: %v", line, err)
			}
		}
	})
}
