package hook

import (
	"crypto/hmac"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// scheme checks the signatures of one kind of sender with one secret. It is safe for concurrent use.
type scheme interface {
	verify(header http.Header, body []byte, now time.Time) *wireerr.Error
}

// These are the causes of the errors of verify that a caller tells apart.
var (
	errMismatch = errors.New("hook: no signature matches")
	errStale    = errors.New("hook: the signed time is not current")
)

// minStandardSecret is the length of 24 bytes in base64, the least that Standard Webhooks allows.
const minStandardSecret = 32

func newScheme(f Format, secret string) (scheme, error) {
	if secret == "" {
		return nil, errors.New("is empty")
	}
	switch f.Scheme {
	case "hmac":
		return plainHMAC{f, secret}, nil
	case "slack":
		return plainHMAC{slackFormat, secret}, nil
	case "github":
		return github{secret}, nil
	case "stripe":
		return stripe{secret}, nil
	case "standard":
		signer, err := standardwebhooks.NewWebhook(secret)
		if err != nil || len(strings.TrimPrefix(secret, "whsec_")) < minStandardSecret {
			return nil, errors.New("must hold at least 24 bytes in base64; create it with: openssl rand -base64 32")
		}
		return standard{signer}, nil
	}
	return nil, fmt.Errorf("the scheme %q is unknown", f.Scheme)
}

// github signs only the body.
type github struct{ secret string }

func (s github) verify(header http.Header, body []byte, _ time.Time) *wireerr.Error {
	const name = "X-Hub-Signature-256"
	return checkSignatures(header, name, header.Values(name), "sha256="+hexHMAC(s.secret, "", body))
}

// stripe signs the time and the body. Its header has the form "t=TIME,v1=SIGNATURE,v1=SIGNATURE".
type stripe struct{ secret string }

func (s stripe) verify(header http.Header, body []byte, now time.Time) *wireerr.Error {
	const name = "Stripe-Signature"
	var seconds string
	var signatures []string
	for item := range strings.SplitSeq(header.Get(name), ",") {
		switch key, value, _ := strings.Cut(strings.TrimSpace(item), "="); key {
		case "t":
			seconds = value
		case "v1":
			signatures = append(signatures, value)
		}
	}
	if _, err := signedTime(name, seconds, now); err != nil {
		return err
	}
	return checkSignatures(header, name, signatures, hexHMAC(s.secret, seconds+".", body))
}

// standard follows the specification Standard Webhooks, which signs the id, the time and the body.
type standard struct{ signer *standardwebhooks.Webhook }

func (s standard) verify(header http.Header, body []byte, now time.Time) *wireerr.Error {
	prefix := standardPrefix(header)
	timeHeader, name := prefix+"timestamp", prefix+"signature"
	at, rejected := signedTime(timeHeader, header.Get(timeHeader), now)
	if rejected != nil {
		return rejected
	}
	valid, err := s.signer.Sign(header.Get(prefix+"id"), at, body)
	if err != nil {
		return wireerr.From(err)
	}
	return checkSignatures(header, name, strings.Fields(header.Get(name)), valid)
}

// standardPrefix returns the beginning of a request's three headers. Svix has its own names for them.
func standardPrefix(header http.Header) string {
	if header.Get("webhook-signature") == "" && header.Get("svix-signature") != "" {
		return "svix-"
	}
	return "webhook-"
}

// checkSignatures accepts one valid signature among several, which a sender has while it changes its secret.
func checkSignatures(header http.Header, name string, given []string, valid string) *wireerr.Error {
	if len(header.Values(name)) == 0 {
		return wireerr.New(wireerr.Unauthenticated, "the request lacks the header %s; check that the sender has a secret, and the hook the right scheme", name)
	}
	isValid := func(signature string) bool { return subtle.ConstantTimeCompare([]byte(signature), []byte(valid)) == 1 }
	if slices.ContainsFunc(given, isValid) {
		return nil
	}
	return wireerr.New(wireerr.Unauthenticated, "the header %s has no valid signature of this body; check that the sender and the hook have the same secret", name).Because(errMismatch)
}

// signedTime parses the Unix seconds from a place in a request, and rejects a time that is not current.
func signedTime(place, text string, now time.Time) (time.Time, *wireerr.Error) {
	seconds, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return time.Time{}, wireerr.New(wireerr.Unauthenticated, "%s has no time in Unix seconds", place)
	}
	if seconds < now.Add(-tolerance).Unix() || seconds > now.Add(tolerance).Unix() {
		return time.Time{}, wireerr.New(wireerr.Unauthenticated, "the time in %s is more than %s from the gateway's clock", place, tolerance).Because(errStale)
	}
	return time.Unix(seconds, 0), nil
}

// hexHMAC returns the HMAC-SHA256 of a prefix and a body.
func hexHMAC(secret, prefix string, body []byte) string {
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(prefix))
	mac.Write(body)
	return hex.EncodeToString(mac.Sum(nil))
}
