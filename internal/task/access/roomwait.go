package access

import (
	"context"

	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// WaitIfFull converts the error of a request that a worker has made in a turn of a call. If the storage quota has
// rejected the request and room would help, the result is the error of an outage, so the worker keeps its write and
// retries it. WaitIfFull returns any other error unchanged, including nil.
func (s *Service) WaitIfFull(ctx context.Context, c *Caller, r writer.TurnRequest, rejected *wireerr.Error) *wireerr.Error {
	shortage := quota.ShortageOf(rejected)
	if shortage == nil || r.GetTurn() == 0 {
		return rejected
	}
	// The request has written nothing, so only this read shows that the call was cancelled meanwhile.
	t, err := s.o.Writer.Read(ctx, r.GetTaskId())
	if err != nil {
		return s.o.Errors.Rejection(err)
	}
	if !t.IsCall() {
		return rejected
	}
	if err := s.o.Machine.MayWrite(s.Actor(c), &t, r.GetTurn()); err != nil {
		return s.o.Errors.Rejection(err)
	}
	return s.waitFor(shortage, c, t.ID)
}

// waitFor records that a call waits for room, and returns the error for its worker.
func (s *Service) waitFor(shortage *quota.Shortage, worker *Caller, callID string) *wireerr.Error {
	s.o.RoomWaits.NoteCall(worker.Session, callID, shortage)
	return shortage.AsOutage()
}
