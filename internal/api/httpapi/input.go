package httpapi

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/input"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxPosting bounds the callbacks that use the store at once; further ones wait. Their senders have no rate limit.
const maxPosting = 4

// Send adds a message to the caller's own call. It is ERR_TURN_ENDED if the call has ended.
func (c *Caller) Send(ctx context.Context, id string, in Input) error {
	if _, err := c.Outline(ctx, id); err != nil { // it hides the calls of other workspaces
		return err
	}
	message := &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_INPUT, Name: in.Name, MediaType: in.MediaType, Data: in.Data}
	err := c.withFiles(ctx, message, in.Files, func() error {
		ctx, cancel := forStore(ctx)
		defer cancel()
		return asError(c.s.Tasks.Waits.SendToCall(ctx, c.task, &aetherv1.SendToCall{TaskId: id, Key: in.Key, Message: message}))
	})
	if errors.Is(err, store.ErrCallEnded) {
		return wireerr.New(wireerr.TurnEnded, "%s", wireerr.From(err).Message)
	}
	return err
}

// CallbackBase returns the base of the URLs of callbacks, or "" if it is unknown. f may be nil.
func (f *Frontend) CallbackBase() string {
	if f == nil || f.o.NoCallbacks {
		return ""
	}
	return f.o.PublicURL
}

// ServeCallback takes a POST to the URL of a callback, whose token is the only credential. It reads the body
// only if the token is valid. The rejection for an ended call is ERR_TURN_ENDED.
func (f *Frontend) ServeCallback(w http.ResponseWriter, r *http.Request, route Route) {
	route.Public = true
	f.Serve(w, r, route, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		err := f.postCallback(w, r) // only the original request has the body
		if err != nil {
			f.rejectUnread(w, r, route, err)
			return
		}
		WriteJSON(w, http.StatusOK, struct{}{})
	}))
}

func (f *Frontend) postCallback(w http.ResponseWriter, r *http.Request) error {
	s := f.services.Load()
	verifying, cancel := forStore(r.Context())
	defer cancel()
	callback, rejected := s.Tasks.Waits.VerifyCallback(verifying, strings.TrimPrefix(r.URL.Path, input.Path))
	if rejected != nil {
		return rejected
	}
	err := f.storeCallback(w, r, callback)
	if err != nil {
		s.Tasks.Waits.RecordRejectedPost(callback, wireerr.From(err))
	}
	return err
}

func (f *Frontend) storeCallback(w http.ResponseWriter, r *http.Request, callback input.Callback) error {
	s, mediaType := f.services.Load(), r.Header.Get("Content-Type")
	if err := CheckName("Content-Type", mediaType); err != nil {
		return err
	}
	body, release, rejected := f.readPublicBody(w, r, input.Path+callback.CallID, min(input.MaxBody, s.Router.MaxPayload()))
	defer release()
	if rejected != nil {
		return rejected
	}
	// A sender that hangs up must not leave a stored body without its wake-up.
	storing, cancel := forStore(context.WithoutCancel(r.Context()))
	defer cancel()
	select {
	case f.posting <- struct{}{}:
		defer func() { <-f.posting }()
	case <-storing.Done():
		return wireerr.New(wireerr.Unavailable, "too many callbacks wait for the store; retry").After(time.Second)
	}
	return asError(s.Tasks.Waits.PostCallback(storing, callback, mediaType, body))
}
