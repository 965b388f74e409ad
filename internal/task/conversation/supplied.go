package conversation

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// A caller without a conversation can supply the earlier messages itself. They are stored at the end of the
// call's payload, so that the quota, the export and the erasure cover them. The worker reads them as its history.

// SuppliedKey is the metadata key that marks a call with supplied messages. Its value counts the exchanges.
const SuppliedKey = "aether.history"

// maxSuppliedBytes keeps a page with supplied messages below the clients' message size limit.
const maxSuppliedBytes = 1 << 20

// Exchange is an earlier request with its answer, as a caller reports them. Either may be empty.
type Exchange struct {
	Request string `json:"request,omitempty"`
	Answer  string `json:"answer,omitempty"`
}

// Supply adds earlier messages, oldest first, to a new call without a context id. It drops the oldest
// ones that do not fit into the payload or into one page of a history.
func Supply(t *store.Task, history []Exchange, maxPayload int) {
	if t.ContextID != "" {
		return
	}
	var lines [][]byte
	room := min(maxPayload-len(t.Payload), maxSuppliedBytes)
	for _, exchange := range slices.Backward(history) {
		encoded, _ := json.Marshal(exchange) // strings always encode
		room -= 1 + len(encoded)
		if room < 0 || len(lines) == MaxPage-1 {
			break
		}
		lines = append(lines, slices.Concat([]byte("\n"), encoded))
	}
	if len(lines) == 0 {
		return
	}
	metadata, supplied := map[string]string{}, slices.Concat(lines...)
	maps.Copy(metadata, t.Spec.Metadata)
	metadata[SuppliedKey] = strconv.Itoa(len(lines))
	t.Spec.Metadata, t.Spec.HistoryBytes, t.Payload = metadata, len(supplied), slices.Concat(t.Payload, supplied)
}

// addSupplied adds a call's supplied messages to the page that has the call, as completed calls.
func (s *Service) addSupplied(ctx context.Context, page *aetherv1.ConversationResponse, call *store.Task, limit uint32) error {
	if len(page.GetEntries()) == 0 || call.Spec.HistoryBytes == 0 {
		return nil
	}
	payload, err := s.o.Store.TaskPayload(ctx, call.ID)
	if err != nil {
		return err
	}
	_, supplied := machine.SplitPayload(call, payload)
	lines := json.NewDecoder(bytes.NewReader(supplied)) // newest first
	for lines.More() && len(page.GetEntries()) < int(cmp.Or(limit, DefaultPage)) {
		var exchange Exchange
		if err := lines.Decode(&exchange); err != nil {
			return err
		}
		entry := &aetherv1.ConversationEntry{
			Task: &aetherv1.TaskInfo{
				TaskId: fmt.Sprintf("%s-%d", call.ID, len(page.GetEntries())), Status: aetherv1.TaskStatus_TASK_STATUS_COMPLETED,
				Workspace: call.Workspace, TargetTopic: machine.QueueAddress(call), Call: true,
			},
			Request: &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_INPUT, Attempt: 1, Data: []byte(exchange.Request)},
		}
		if exchange.Answer != "" {
			entry.Events = []*aetherv1.StoredEvent{{Seq: 1, Kind: aetherv1.StoredEvent_KIND_TEXT, Attempt: 1, Data: []byte(exchange.Answer)}}
		}
		page.Entries = append(page.Entries, entry)
	}
	return nil
}
