// Package input keeps the input into running calls: the bodies that other systems post to callbacks, and the
// further messages of callers. Both are stored beside a call's events, so neither can pass for the reply to a
// question, and no reader of the call gets a body. Package wait checks the permissions and wakes the call.
package input

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"iter"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// pageBytes bounds one read of a list, unless that has a single input.
const pageBytes = 2 << 20

// Lists reads and writes the lists of calls. It is safe for concurrent use.
type Lists struct{ Store store.CallInputs }

// Stored is an input with its place among the events of its call; see [store.CallInput].
type Stored struct {
	Event            *aetherv1.StoredEvent
	SentSeq, ReadSeq int64
}

// Add appends an input, unless the list has one with the same key and content. Without a key, the content is
// the key. A key with other content is ERR_KEY_REUSED, and a full list is ERR_CALL_LIMIT. If ifNew is not nil, it
// is the result for an input that the list does not have yet.
func (l Lists) Add(ctx context.Context, call *store.Task, list, key string, e *aetherv1.StoredEvent, ifNew error) error {
	data, err := proto.Marshal(e)
	if err != nil {
		return err
	}
	err = l.Store.AddCallInput(ctx, call, store.CallInput{List: list, Digest: digestOf(key, e), Data: data, OnlyRetry: ifNew != nil})
	switch {
	case errors.Is(err, store.ErrInputKey):
		return wireerr.New(wireerr.KeyReused, "the key belongs to a message with other content")
	case !errors.Is(err, store.ErrFull):
		return err
	case ifNew != nil:
		return ifNew
	case list == store.MessageList:
		return wireerr.New(wireerr.CallLimit, "a call takes at most %d messages, of %d bytes together", store.MaxInputs, store.MaxInputBytes)
	}
	return wireerr.New(wireerr.CallLimit, "a callback takes at most %d bodies, of %d bytes together", store.MaxInputs, store.MaxInputBytes)
}

// digestOf returns the [store.CallInput.Digest] of an input. A file that is uploaded again does not change it.
func digestOf(key string, e *aetherv1.StoredEvent) []byte {
	content := sha256.New()
	fmt.Fprintf(content, "%q", file.Fingerprint(file.Encode(e.GetFiles())))
	content.Write(e.GetData())
	if key == "" {
		return content.Sum(nil)
	}
	hashedKey := sha256.Sum256([]byte(key))
	return content.Sum(hashedKey[:])
}

// Read answers a worker's request. The call must have been read for this request.
func (l Lists) Read(ctx context.Context, call *store.Task, r *aetherv1.ReadInput) (*aetherv1.InputPage, error) {
	page := &aetherv1.InputPage{RequestId: r.GetRequestId()}
	q := store.InputQuery{TaskID: call.ID, After: int64(r.GetAfter())}
	switch {
	case r.GetCallback() != "":
		q.List = ListOf(r.GetCallback())
	case call.MessageBytes == 0 && !machine.Joins(call): // the list of such a call may just have grown
		return page, nil
	default:
		q.List, q.MaxBytes = store.MessageList, pageBytes
	}
	inputs, err := l.page(ctx, q)
	for _, in := range inputs {
		page.Inputs = append(page.Inputs, in.Event)
	}
	if len(inputs) > 0 {
		err = l.Store.MarkInputsRead(ctx, call.ID, q.List, q.After+int64(len(inputs)))
	}
	return page, err
}

// Arrived reports whether one of a call's callbacks, by name, has more bodies than the handler has got. The
// empty name stands for the messages.
func (l Lists) Arrived(ctx context.Context, id string, got map[string]uint32) (bool, error) {
	if len(got) == 0 {
		return false, nil
	}
	lengths, err := l.Store.CountCallInputs(ctx, id)
	for name, count := range got {
		list := store.MessageList
		if name != "" {
			list = ListOf(name)
		}
		if lengths[list] > int64(count) {
			return true, nil
		}
	}
	return false, err
}

// All yields the inputs of a list, oldest first. It ends after an error.
func (l Lists) All(ctx context.Context, id, list string) iter.Seq2[Stored, error] {
	return func(yield func(Stored, error) bool) {
		q := store.InputQuery{TaskID: id, List: list, MaxBytes: pageBytes}
		for {
			inputs, err := l.page(ctx, q)
			if err != nil {
				yield(Stored{}, err)
			}
			if len(inputs) == 0 {
				return
			}
			for _, in := range inputs {
				if !yield(in, nil) {
					return
				}
			}
			q.After += int64(len(inputs))
		}
	}
}

// page returns no inputs with an error.
func (l Lists) page(ctx context.Context, q store.InputQuery) ([]Stored, error) {
	rows, err := l.Store.CallInputs(ctx, q)
	if err != nil {
		return nil, err
	}
	inputs := make([]Stored, len(rows))
	for i, row := range rows {
		inputs[i] = Stored{Event: &aetherv1.StoredEvent{}, SentSeq: row.SentSeq, ReadSeq: row.ReadSeq}
		if err := proto.Unmarshal(row.Data, inputs[i].Event); err != nil {
			return nil, fmt.Errorf("decode an input of call %s: %w", q.TaskID, err)
		}
	}
	return inputs, nil
}
