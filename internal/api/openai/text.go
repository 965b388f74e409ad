package openai

import (
	"bytes"
	"strings"
)

// withdrawal follows streamed text that is no longer valid. The protocol cannot take text back.
const withdrawal = "\n\n---\n\n*The agent has withdrawn the text above.*\n\n"

// withoutWithdrawn returns the valid part of an earlier answer.
func withoutWithdrawn(text string) string {
	line := strings.TrimRight(withdrawal, "\n") // a client may trim the answer
	if at := strings.LastIndex(text, line); at >= 0 {
		return strings.TrimPrefix(text[at+len(line):], "\n\n")
	}
	return text
}

// appendOnly passes text that can be reset to a client that can only append. Its methods return what to send.
type appendOnly struct {
	// sent is the client's text since the last withdrawal. After a reset, only its first valid bytes are confirmed.
	sent  []byte
	valid int
}

func (t *appendOnly) reset() { t.valid = 0 }

func (t *appendOnly) add(piece []byte) (send string) {
	known := min(len(piece), len(t.sent)-t.valid)
	if !bytes.HasPrefix(t.sent[t.valid:], piece[:known]) {
		send, known = t.settle(), 0
	}
	t.sent, t.valid = append(t.sent, piece[known:]...), t.valid+len(piece)
	return send + string(piece[known:])
}

// settle withdraws the text that has not been repeated since a reset.
func (t *appendOnly) settle() (send string) {
	if t.valid == len(t.sent) {
		return ""
	}
	t.sent = t.sent[:t.valid]
	return withdrawal + string(t.sent)
}
