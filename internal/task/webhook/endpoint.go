package webhook

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// allWorkspaces is the entry of [Endpoint.Workspaces] that matches each workspace.
	allWorkspaces = "*"
	// minSecret is the length of 24 bytes in base64, the least that Standard Webhooks allows.
	minSecret = 32
)

var validName = regexp.MustCompile(`^[\w.-]{1,64}$`)

// Endpoint is a receiver of events.
type Endpoint struct {
	// Name identifies the endpoint's backlog, so that its other fields can change.
	Name, URL string
	// Secret is base64, after the optional prefix "whsec_".
	Secret string
	// Workspaces and Events select its events. Empty Events mean all.
	Workspaces, Events []string
}

// Check returns the first invalid option of an endpoint. The error contains neither its secret nor its URL.
func (e *Endpoint) Check() error {
	if !validName.MatchString(e.Name) {
		return errors.New("name must have 1 to 64 letters, digits, dots, hyphens or underscores")
	}
	if u, err := url.Parse(e.URL); err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" {
		return errors.New("url must be an http or https URL")
	}
	if _, err := standardwebhooks.NewWebhook(e.Secret); err != nil || len(strings.TrimPrefix(e.Secret, "whsec_")) < minSecret {
		return errors.New("secret_file must hold at least 24 bytes in base64; create it with: openssl rand -base64 32")
	}
	if len(e.Workspaces) == 0 {
		return fmt.Errorf("workspaces is empty; %q means all", allWorkspaces)
	}
	for _, workspace := range e.Workspaces {
		if err := address.ValidWorkspace(workspace); err != nil && workspace != allWorkspaces {
			return fmt.Errorf("workspaces: %w", err)
		}
	}
	for _, name := range e.Events {
		if name != CallEnded && name != QuestionAsked {
			return fmt.Errorf("events: %.64q is neither %s nor %s", name, CallEnded, QuestionAsked)
		}
	}
	return nil
}

func (e *Endpoint) covers(workspace string) bool {
	return slices.Contains(e.Workspaces, workspace) || slices.Contains(e.Workspaces, allWorkspaces)
}

func (e *Endpoint) wants(workspace, eventType string) bool {
	return e.covers(workspace) && (len(e.Events) == 0 || slices.Contains(e.Events, eventType))
}

// request returns one signed try of a delivery.
func (e *Endpoint) request(ctx context.Context, d *store.WebhookDelivery, now time.Time) (*http.Request, error) {
	signer, err := standardwebhooks.NewWebhook(e.Secret)
	if err != nil {
		return nil, err
	}
	signature, err := signer.Sign(d.ID, now, []byte(d.Body))
	if err != nil {
		return nil, err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, e.URL, strings.NewReader(d.Body))
	if err != nil {
		return nil, err
	}
	r.URL.RawQuery = strings.ReplaceAll(r.URL.RawQuery, " ", "%20") // net/url escapes only the path
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set(standardwebhooks.HeaderWebhookID, d.ID)
	r.Header.Set(standardwebhooks.HeaderWebhookTimestamp, strconv.FormatInt(now.Unix(), 10))
	r.Header.Set(standardwebhooks.HeaderWebhookSignature, signature)
	return r, nil
}
