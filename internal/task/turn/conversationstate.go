package turn

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"strconv"
	"strings"

	"golang.org/x/sync/errgroup"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// statePage bounds the entries in one response.
const statePage = 256

// CallState reads or writes the state of a call whose turn the caller owns.
func (s *Service) CallState(ctx context.Context, c *access.Caller, r *aetherv1.CallStateOperation) (*aetherv1.CallStateResponse, *wireerr.Error) {
	if err := s.checkStateOperation(r); err != nil {
		return nil, err
	}
	owns := func(t *store.Task) error {
		if !t.IsCall() {
			return machine.NoTask()
		}
		return s.o.Machine.MayWrite(s.o.Access.Actor(c), t, r.GetTurn())
	}
	t, err := s.o.Writer.Read(ctx, r.GetTaskId())
	if err == nil {
		err = owns(&t)
	}
	if err != nil {
		return nil, s.o.Errors.Rejection(err)
	}
	response := &aetherv1.CallStateResponse{RequestId: r.GetRequestId()}
	switch op := r.GetOp(); op {
	case aetherv1.CallStateOperation_OP_TYPE_PUT, aetherv1.CallStateOperation_OP_TYPE_DELETE:
		w := store.StateWrite{StateEntry: store.StateEntry{Key: r.GetKey(), Value: r.GetValue()}, Delete: op == aetherv1.CallStateOperation_OP_TYPE_DELETE}
		if r.GetFile() != nil {
			w.Value, err = s.o.Access.UploadedValue(ctx, c, r.GetFile())
			if err != nil {
				return nil, s.o.Errors.Rejection(err)
			}
		}
		err = s.o.Store.WriteState(ctx, &t, w, owns)
		if err == nil && t.Replay.Required {
			// A new revision of the call lets the gateway notice if the database loses this write.
			return response, s.record(ctx, c, r, nil, func(*store.Task, *machine.Record) ([]store.TaskEvent, error) { return nil, nil })
		}
	default:
		if err := s.requireReader(ctx, c, &t); err != nil {
			return nil, s.o.Errors.Rejection(err)
		}
		keys := store.StateRange{Prefix: r.GetKey(), After: r.GetAfter(), Exact: op == aetherv1.CallStateOperation_OP_TYPE_GET, Known: r.GetKnownSha256()}
		var lookup errgroup.Group // beside the read, so that it adds no round trip
		if t.Replay.KeepsState && !keys.Exact {
			lookup.Go(func() (err error) {
				response.FollowsStopped, err = s.o.Conversations.FollowsStopped(ctx, &t)
				return err
			})
		}
		if r.GetListOpenCalls() {
			lookup.Go(func() (err error) {
				response.OpenCalls, err = s.o.Conversations.OpenCalls(ctx, &t)
				return err
			})
		}
		if q := r.GetStoppedTool(); q != nil && keys.Exact {
			lookup.Go(func() (err error) {
				response.StoppedTool, err = s.stoppedTool(ctx, &t, q)
				return err
			})
		}
		var entries []store.StateEntry
		entries, response.More, err = s.o.Store.ReadState(ctx, &t, keys, statePage, taskwire.MaxPageBytes)
		err = cmp.Or(lookup.Wait(), err)
		if errors.Is(err, store.ErrOtherKeys) {
			return response, nil
		}
		if err == nil && t.Replay.Journal {
			s.o.Writer.NoteStateRead(t.ID, t.Turn)
		}
		response.Known = len(keys.Known) > 0
		for _, e := range entries {
			entry, rejected := s.stateEntry(e, r)
			if rejected != nil {
				return nil, rejected
			}
			response.Entries = append(response.Entries, entry)
		}
	}
	if errors.Is(err, store.ErrFull) {
		return nil, journal.StateFull()
	}
	return response, s.o.Errors.Rejection(err)
}

// requireReader takes a call from a released SDK if its thread has kept state. The adapters of that SDK
// would not find their messages in it. They read the state before they do anything else.
func (s *Service) requireReader(ctx context.Context, c *access.Caller, t *store.Task) error {
	if !t.Replay.Required || t.Replay.NeedsJournal() || !t.InConversation() || c.Worker.ReadsKeptState() {
		return nil
	}
	kept, err := s.o.Store.HasKeptState(ctx, t.Thread())
	if err != nil || !kept {
		return err
	}
	if _, err := s.o.Writer.Change(ctx, t.ID, machine.UnreadableState{By: s.o.Access.Actor(c), Turn: uint64(t.Turn)}); err != nil {
		return err
	}
	return wireerr.New(wireerr.TurnEnded, machine.UnreadableStateReason)
}

// stateEntry returns an entry as a request reads it. Of a value that exceeds a frame it has one slice.
func (s *Service) stateEntry(e store.StateEntry, r *aetherv1.CallStateOperation) (*aetherv1.CallStateResponse_Entry, *wireerr.Error) {
	if len(e.Value) <= max(taskwire.MaxPageBytes, s.o.MaxPayload()) {
		return &aetherv1.CallStateResponse_Entry{Key: e.Key, Value: e.Value}, nil
	}
	if !r.GetSliced() {
		return nil, wireerr.New(wireerr.PayloadTooLarge, "the value of %q has %d bytes, which this SDK cannot read", e.Key, len(e.Value))
	}
	size, sum := uint64(len(e.Value)), sha256.Sum256(e.Value)
	rest := e.Value[min(r.GetOffset(), size):]
	return &aetherv1.CallStateResponse_Entry{Key: e.Key, Value: rest[:min(len(rest), taskwire.MaxPageBytes)], Size: size, Sha256: sum[:]}, nil
}

func (s *Service) checkStateOperation(r *aetherv1.CallStateOperation) *wireerr.Error {
	badKey := func(key string) bool { return len(key) > machine.MaxText || strings.ContainsRune(key, 0) }
	switch size, limit := len(r.GetValue()), s.o.MaxPayload(); {
	case r.GetOp() == aetherv1.CallStateOperation_OP_TYPE_UNSPECIFIED || !taskwire.KnownEnum(aetherv1.CallStateOperation_OpType_name, int32(r.GetOp())):
		return wireerr.New(wireerr.InvalidArgument, "op %d of a call's state is unknown", r.GetOp())
	case r.GetTaskId() == "" || len(r.GetTaskId()) > taskwire.MaxID || badKey(r.GetStoppedTool().GetCallId()):
		return machine.NoTask()
	case r.GetTurn() == 0:
		return wireerr.New(wireerr.InvalidArgument, "turn is 0")
	case r.GetKey() == "" && r.GetOp() != aetherv1.CallStateOperation_OP_TYPE_LIST:
		return wireerr.New(wireerr.InvalidArgument, "key is empty")
	case badKey(r.GetKey()) || badKey(r.GetAfter()):
		return wireerr.New(wireerr.InvalidArgument, "a key must have at most %d bytes and no NUL", machine.MaxText)
	case size > limit:
		return wireerr.New(wireerr.PayloadTooLarge, "the value has %d bytes; the limit is %d", size, limit).
			With("size", strconv.Itoa(size)).With("limit", strconv.Itoa(limit))
	}
	return nil
}
