package session

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// checkFlow rejects the features of the flow extension if the client did not declare it.
func (s *Session) checkFlow() *wireerr.Error {
	if !s.negotiated(extensionFlow) {
		return wireerr.New(wireerr.InvalidArgument, "the frame needs the extension %s, which the session did not declare", extensionFlow)
	}
	return nil
}

// prepareSend rejects a send that uses the flow extension without declaring it. If the send awaits
// a reply, prepareSend registers its correlation id.
func (s *Session) prepareSend(m *aetherv1.SendMessage) *wireerr.Error {
	if !m.GetAwaitReply() {
		if m.GetSequence() == 0 {
			return nil
		}
		return s.checkFlow()
	}
	replies, err := s.replies()
	if err != nil {
		return err
	}
	return replies.Await(m.GetMetadata())
}

// awaitReplies changes the registered correlation ids.
func (s *frameHandler) awaitReplies(f *aetherv1.AwaitReplies) {
	replies, err := s.replies()
	if err == nil {
		err = replies.Cancel(f.GetCancel())
	}
	if err == nil && len(f.GetResume()) > 0 {
		err = replies.Resume(f.GetResume(), f.GetAgeMs())
	}
	if err != nil {
		s.reject("", err.With("frame", "await_replies"))
	}
}

func (s *Session) replies() (*router.Replies, *wireerr.Error) {
	if err := s.checkFlow(); err != nil {
		return nil, err
	}
	return s.sub.Replies(s.st.Context())
}
