package httpapi

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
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
	reject := func(body []byte, err error) {
		if s := f.services.Load(); s != nil {
			s.noteHookRejection(r, body, RejectionOf(err))
		}
		f.rejectUnread(w, r, route, err)
	}
	// Only the original request has the body.
	err := f.serve(w, r, route, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		s := f.services.Load()
		h, known := s.hookOf(r)
		if !known {
			reject(nil, wireerr.New(wireerr.NotFound, "the configuration has no hook %.64q", strings.TrimPrefix(r.URL.Path, hook.Path)))
			return
		}
		body, release, rejected := f.readPublicBody(w, r, r.URL.Path, s.Router.MaxPayload())
		defer release()
		if rejected != nil {
			reject(nil, rejected)
		} else if err := s.postHook(w, r, h, body); err != nil {
			reject(body, err)
		}
	}))
	if err != nil {
		reject(nil, err)
	}
}

// hookOf returns the hook that a request names, or a zero one.
func (s *Services) hookOf(r *http.Request) (h *hook.Hook, known bool) {
	i := slices.IndexFunc(s.Hooks, func(h hook.Hook) bool { return hook.Path+h.Name == r.URL.Path })
	if i < 0 {
		return &hook.Hook{}, false
	}
	return &s.Hooks[i], true
}

// noteHookRejection shows a rejection in the log, the metrics and the status of its id. The sender may never try again.
func (s *Services) noteHookRejection(r *http.Request, body []byte, x *Rejection) {
	h, known := s.hookOf(r)
	source, send := "", &aetherv1.SendMessage{MessageId: h.ClaimedID(r.Header, body, s.Hooks)}
	if known {
		source, send.TargetTopic = h.Sender.Name(), h.To.String()
	}
	s.HookRejections.Add(h.Name, send.GetMessageId(), x.Status, x.Err)
	s.Router.Inspector().Reject(source, send, x.Err)
}

// postHook returns an error only if it has not responded.
func (s *Services) postHook(w http.ResponseWriter, r *http.Request, h *hook.Hook, body []byte) error {
	if err := h.Verify(r.Header, body, s.Now()); err != nil {
		return err
	}
	if response := h.Handshake(body); response != nil {
		WriteJSON(w, http.StatusOK, response)
		return nil
	}
	event, rejected := h.Event(r.Header, body)
	if rejected != nil {
		return rejected
	}
	to, err := h.To.For(event.Payload)
	if err != nil {
		return wireerr.InvalidField("body", "%v", err)
	}
	event.Workspace = to.Workspace()
	if h.To.WorkspaceVaries() && !s.Router.Workspaces().Created(event.Workspace) { // a sender must not create workspaces
		return wireerr.New(wireerr.NotFound, "%s", workspace.NotFoundText(event.Workspace))
	}
	ctx, cancel := forStore(r.Context())
	defer cancel()
	// As at a connect, this creates the workspace if the configuration allows that. Publish reports a missing one.
	if err := s.Router.Workspaces().Ensure(ctx, event.Workspace, event.Source); err != nil && !errors.Is(err, workspace.ErrNotFound) {
		return wireerr.New(wireerr.Unavailable, "the workspace cannot be created now; send the request again").Because(err)
	}
	duplicate, err := s.Router.Publish(r.Context(), &h.Sender, to, event)
	if err == nil {
		WriteJSON(w, http.StatusOK, hookReceipt{ID: event.MessageID, Subject: event.Subject, Duplicate: duplicate})
		return nil
	}
	if wireerr.From(err).Retryable {
		return wireerr.New(wireerr.Unavailable, "the log has not confirmed the event; send the request again").After(time.Second).Because(err)
	}
	return err
}
