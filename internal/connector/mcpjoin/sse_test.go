package mcpjoin

import (
	"bufio"
	"bytes"
	"strings"
	"testing"
)

// An event becomes one line for the link, and no input before it changes the event that follows.
func FuzzNextEvent(f *testing.F) {
	for _, seed := range []string{"", ": comment", "event: endpoint\r\ndata: /a", "data: {\ndata: }", "event: x\n\ndata", "data:\n\n\n"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, before string) {
		lines := bufio.NewScanner(strings.NewReader(before + "\n\nevent: message\ndata: [1,\ndata:2]\n\n"))
		lines.Buffer(nil, maxMessage)
		var last string
		for name, data, ok := nextEvent(lines); ok; name, data, ok = nextEvent(lines) {
			if bytes.ContainsRune(data, '\n') {
				t.Errorf("the data %q has several lines", data)
			}
			last = name + " " + string(data)
		}
		if last != "message [1, 2]" {
			t.Errorf("the last event is %q", last)
		}
	})
}
