package hook

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// scheme is the format of one kind of sender, with a secret. It is safe for concurrent use.
type scheme interface {
	verify(header http.Header, body []byte, now time.Time) *wireerr.Error
	// read gets only requests that verify has accepted.
	read(header http.Header, body []byte) delivery
}

// delivery is the content of a request. idField names the place of its id, for an error.
type delivery struct {
	id, idField, eventType string
	payload                []byte
}

// minStandardSecret is the length of 24 bytes in base64, the least that Standard Webhooks allows.
const minStandardSecret = 32

func newScheme(name, secret string) (scheme, error) {
	if secret == "" {
		return nil, errors.New("is empty")
	}
	switch name {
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
	return nil, fmt.Errorf("the scheme %q is unknown", name)
}

// github signs only the body.
type github struct{ secret string }

func (s github) verify(header http.Header, body []byte, _ time.Time) *wireerr.Error {
	const name = "X-Hub-Signature-256"
	return checkSignatures(name, header.Values(name), "sha256="+hexHMAC(s.secret, "", body))
}

func (github) read(header http.Header, body []byte) delivery {
	const idHeader = "X-GitHub-Delivery"
	// GitHub's default content type is a form, whose only field has the JSON.
	if field, isForm := bytes.CutPrefix(body, []byte("payload=")); isForm {
		if decoded, err := url.QueryUnescape(string(field)); err == nil {
			body = []byte(decoded)
		}
	}
	return delivery{id: header.Get(idHeader), idField: idHeader, eventType: header.Get("X-GitHub-Event"), payload: body}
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
	return checkSignatures(name, signatures, hexHMAC(s.secret, seconds+".", body))
}

func (stripe) read(_ http.Header, body []byte) delivery { return readJSON(body) }

// standard follows the specification Standard Webhooks, which signs the id, the time and the body.
type standard struct{ signer *standardwebhooks.Webhook }

func (s standard) verify(header http.Header, body []byte, now time.Time) *wireerr.Error {
	const timeHeader, name = standardwebhooks.HeaderWebhookTimestamp, standardwebhooks.HeaderWebhookSignature
	at, rejected := signedTime(timeHeader, header.Get(timeHeader), now)
	if rejected != nil {
		return rejected
	}
	valid, err := s.signer.Sign(header.Get(standardwebhooks.HeaderWebhookID), at, body)
	if err != nil {
		return wireerr.From(err)
	}
	return checkSignatures(name, strings.Fields(header.Get(name)), valid)
}

func (standard) read(header http.Header, body []byte) delivery {
	d := readJSON(body)
	d.id, d.idField = header.Get(standardwebhooks.HeaderWebhookID), standardwebhooks.HeaderWebhookID
	return d
}

// readJSON takes the id and the type from a body.
func readJSON(body []byte) delivery {
	var members struct {
		ID   string `json:"id"`
		Type string `json:"type"`
	}
	_ = json.Unmarshal(body, &members) // a member that is not a string, or a body that is not JSON, leaves ""
	return delivery{id: members.ID, idField: "id", eventType: members.Type, payload: body}
}

// hexHMAC returns the HMAC-SHA256 of a prefix and a body.
func hexHMAC(secret, prefix string, body []byte) string {
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(prefix))
	mac.Write(body)
	return hex.EncodeToString(mac.Sum(nil))
}
