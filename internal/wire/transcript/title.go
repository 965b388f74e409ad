package transcript

import (
	"encoding/json"
	"regexp"
	"strings"
)

// firstText matches the first text of a request's parts up to its end, or up to the last whole escape.
var firstText = regexp.MustCompile(`"parts":\[.*?[{,]"text":("(?:[^"\\]|\\[^u]|\\u[0-9a-f]{4})*)`)

// Title returns the text in the first bytes of a request, or nil if they have none.
func Title(mediaType string, head []byte) []byte {
	if mediaType == "" || strings.HasPrefix(strings.ToLower(mediaType), "text/") {
		return head
	}
	var text string
	if match := firstText.FindSubmatch(head); mediaType != RequestType || match == nil || json.Unmarshal([]byte(string(match[1])+`"`), &text) != nil {
		return nil
	}
	return []byte(text)
}
