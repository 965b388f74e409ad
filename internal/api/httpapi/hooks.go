package httpapi

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/api/hook"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// hookReceipt is the response to a request whose event is in the log.
type hookReceipt struct {
	ID        string `json:"id"`
	Subject   string `json:"subject"`
	Duplicate bool   `json:"duplicate"`
}

// ServeHook takes a POST to a hook, whose signature is the only credential.
func (f *Frontend) ServeHook(w http.ResponseWriter, r *http.Request, route Route) {
	route.Public = true
	f.Serve(w, r, route, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if err := f.postHook(w, r); err != nil { // only the original request has the body
			f.rejectUnread(w, r, route, err)
		}
	}))
}

// postHook returns an error only if it has not responded.
func (f *Frontend) postHook(w http.ResponseWriter, r *http.Request) error {
	s, name := f.services.Load(), strings.TrimPrefix(r.URL.Path, hook.Path)
	i := slices.IndexFunc(s.Hooks, func(h hook.Hook) bool { return h.Name == name })
	if i < 0 {
		return wireerr.New(wireerr.NotFound, "the configuration has no hook %.64q", name)
	}
	h := &s.Hooks[i]
	body, release, rejected := f.readPublicBody(w, r, hook.Path+name, s.Router.MaxPayload())
	defer release()
	if rejected != nil {
		return rejected
	}
	event, rejected := h.Event(r.Header, body, s.Now())
	if rejected != nil {
		return rejected
	}
	ctx, cancel := forStore(r.Context())
	defer cancel()
	// As at a connect, this creates the workspace if the configuration allows that. Publish reports a missing one.
	if err := s.Router.Workspaces().Ensure(ctx, event.Workspace, event.Source); err != nil && !errors.Is(err, workspace.ErrNotFound) {
		return wireerr.New(wireerr.Unavailable, "the workspace cannot be created now; send the request again").Because(err)
	}
	duplicate, err := s.Router.Publish(r.Context(), &h.Sender, h.To, event)
	if err == nil {
		WriteJSON(w, http.StatusOK, hookReceipt{ID: event.MessageID, Subject: event.Subject, Duplicate: duplicate})
		return nil
	}
	if wireerr.From(err).Retryable {
		return wireerr.New(wireerr.Unavailable, "the log has not confirmed the event; send the request again").After(time.Second).Because(err)
	}
	return err
}
