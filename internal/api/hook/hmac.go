package hook

import (
	"encoding/base64"
	"encoding/hex"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// minMillis tells Unix milliseconds from seconds. It is in 1973 as the former, and in 5138 as the latter.
const minMillis = 100_000_000_000

var (
	slackFormat = Format{Header: "X-Slack-Signature", Prefix: "v0:{X-Slack-Request-Timestamp}:", Time: "X-Slack-Request-Timestamp"}
	placeholder = regexp.MustCompile(`\{[^{}]+\}`)
	// encodedSum finds the signatures in a header among their labels, such as "sha256=", and their padding.
	encodedSum  = regexp.MustCompile(`[\w+/-]{43,}`)
	fromURLSafe = strings.NewReplacer("-", "+", "_", "/")
)

// plainHMAC signs the format's prefix and the body.
type plainHMAC struct {
	Format
	secret string
}

func (s plainHMAC) verify(header http.Header, body []byte, now time.Time) *wireerr.Error {
	var signatures []string
	for _, text := range encodedSum.FindAllString(strings.Join(header.Values(s.Header), ","), -1) {
		sum, err := hex.DecodeString(text)
		if err != nil {
			sum, _ = base64.RawStdEncoding.DecodeString(fromURLSafe.Replace(text))
		}
		signatures = append(signatures, hex.EncodeToString(sum))
	}
	prefix := placeholder.ReplaceAllStringFunc(s.Prefix, func(name string) string { return header.Get(strings.Trim(name, "{}")) })
	err := checkSignatures(header, s.Header, signatures, hexHMAC(s.secret, prefix, body))
	if err != nil || s.Time == "" {
		return err
	}
	c := s.contentOf(header, body)
	if c.isUnreadable(s.Time) {
		return wireerr.New(wireerr.Unauthenticated, "the signed time at %s: %s", s.Time, notJSON)
	}
	_, err = signedTime(s.Time, inSeconds(c.at(s.Time)), now)
	return err
}

// inSeconds converts a time in RFC 3339 or Unix milliseconds to Unix seconds.
func inSeconds(text string) string {
	if at, err := time.Parse(time.RFC3339, text); err == nil {
		return strconv.FormatInt(at.Unix(), 10)
	}
	if n, err := strconv.ParseInt(text, 10, 64); err == nil && n >= minMillis {
		return strconv.FormatInt(n/1000, 10)
	}
	return text
}
