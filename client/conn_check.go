package client

import (
	"cmp"
	"strconv"
	"strings"
	"unicode/utf8"
)

// The gateway's bounds for requests about tasks, keys and progress, in bytes.
const (
	maxID       = 128
	maxTaskText = 256
	maxKey      = 512
	maxValue    = 1 << 20
)

// checkText rejects an identifier that the gateway cannot accept.
func checkText(name, text string, limit int) *Error {
	switch {
	case len(text) > limit:
		return refused(CodeInvalidArgument, "%s has %d bytes; the limit is %d", name, len(text), limit)
	case !utf8.ValidString(text) || strings.ContainsRune(text, 0):
		return refused(CodeInvalidArgument, "%s is not valid UTF-8 or contains NUL", name)
	}
	return nil
}

// checkSize rejects a payload that is too large.
func checkSize(name string, size, limit int) *Error {
	if size <= limit {
		return nil
	}
	e := refused(CodePayloadTooLarge, "%s has %d bytes; the limit is %d", name, size, limit)
	e.Details = map[string]string{"size": strconv.Itoa(size), "limit": strconv.Itoa(limit)}
	return e
}

// checkKey rejects the key of a value or a checkpoint.
func checkKey(key string) *Error {
	return cmp.Or(checkSize("the key", len(key), maxKey), checkText("the key", key, maxKey))
}

// checkMap rejects a map of texts that the gateway cannot accept.
func checkMap(name string, m map[string]string) *Error {
	size := 0
	for k, v := range m {
		if !utf8.ValidString(k) || !utf8.ValidString(v) {
			return refused(CodeInvalidArgument, "%s is not valid UTF-8", name)
		}
		size += len(k) + len(v)
	}
	if len(m) > maxMetadataKeys || size > maxMetadataBytes {
		return refused(CodeInvalidArgument, "%s has %d keys and %d bytes; the limits are %d and %d", name, len(m), size, maxMetadataKeys, maxMetadataBytes)
	}
	return nil
}

// payloadLimit is the size of the largest payload that the gateway accepts.
func (c *Client) payloadLimit() int { return c.Session().MaxPayload }
