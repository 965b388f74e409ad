//go:build integration || race

package openai_test

import "testing"

func TestAnEmptyKeyIsRejected(t *testing.T) {
	t.Parallel()
	s := start(t).Serve()
	ann := s.User("ann")
	for _, body := range []string{chat("hi"), streamed(chat("hi"))} {
		ann.With("Idempotency-Key", "").Post(completions, body).Want(400, "error.code=ERR_INVALID_ARGUMENT", "error.param=Idempotency-Key")
	}
	s.WantCalls(0)
}
