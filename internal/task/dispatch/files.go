package dispatch

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// needsFiles reports whether the handler of an assignment works on files that its content does not embed.
func needsFiles(a *aetherv1.TaskAssignment) bool {
	mediaType, data, refs := a.GetCall().GetMediaType(), a.GetPayload(), a.GetCall().GetFiles()
	if reply := a.GetCall().GetInput(); reply != nil {
		mediaType, data, refs = reply.GetMediaType(), reply.GetData(), reply.GetFiles()
	}
	return slices.ContainsFunc(refs, func(ref *aetherv1.FileRef) bool { return !transcript.Embeds(mediaType, data, ref) })
}

// candidatesForFiles narrows the candidates for a queued call with files to the workers that can fetch them.
// The call waits while those are full. If the pool has none, it goes to another worker and fails there.
func (d *Dispatcher) candidatesForFiles(ctx context.Context, t *store.Task, need candidateRequest, all []candidate) []candidate {
	if !t.IsCall() || !slices.ContainsFunc(all, func(c candidate) bool { return c.NoFiles }) || t.Turn == 0 && t.Spec.Files == "" {
		return all
	}
	next := *t
	next.Turn++
	a, err := d.tasks.Assignment(ctx, &next)
	if d.o.LogFailure("reading the input of a task failed", err); err == nil && !needsFiles(a) {
		return all
	}
	need.Files = true
	if able, absent := d.candidates(ctx, need); !absent {
		return able
	}
	return all
}

// refuseFiles fails the attempt of a call whose worker cannot fetch its files, and reports whether it could.
func (d *Dispatcher) refuseFiles(ctx context.Context, t *store.Task, w *Worker) bool {
	reason := wireerr.New(wireerr.NotImplemented, "the call %s has files, which the SDK of %s cannot fetch; upgrade that SDK", t.ID, w.Identity)
	_, err := d.tasks.Change(ctx, t.ID, &machine.Operation{
		By: machine.Actor{Holder: w.holder(), Principal: &w.Principal, Implementation: w.Implementation},
		Request: &aetherv1.TaskOperation{
			Op: aetherv1.TaskOperation_OP_TYPE_FAIL, Turn: uint64(t.Turn), Reason: reason.Error(), Failure: &aetherv1.HandlerFailure{Chosen: true},
		},
	})
	d.o.LogFailure("failing a call with files failed", err)
	if err == nil && w.Notify != nil {
		w.Notify(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Error{Error: &aetherv1.ErrorResponse{Code: string(reason.Code), Message: reason.Message}}})
	}
	return err == nil
}
