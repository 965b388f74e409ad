package journal

import (
	"strconv"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Limits of a write.
const (
	// MaxStateValue is the size of a value of the state, in bytes.
	MaxStateValue = 16 << 20
	maxRecord     = 3 << 20
	maxEntries    = 4096
	maxEntryID    = 512
	maxLabel      = 4096
	digestSize    = 16
	// maxFields bounds the steps and state changes. A step may delete all keys, and put as many others.
	maxFields = 4 * store.MaxStateKeys
	// maxStepFields bounds the encoded fields of one step.
	maxStepFields = 12
	// maxEventFields bounds the encoded fields of all events.
	maxEventFields = 1 << 14
)

// The fields of a JournalChange that have repeated messages.
const (
	recordField protowire.Number = 1
	stepsField  protowire.Number = 2
	eventsField protowire.Number = 5
)

// lateField is JournalRecord.late.
const lateField protowire.Number = 2

func invalid(format string, args ...any) *wireerr.Error {
	return wireerr.New(wireerr.InvalidArgument, format, args...)
}

func tooLarge(what string, size, limit int) *wireerr.Error {
	return wireerr.New(wireerr.PayloadTooLarge, "%s has %d bytes; the limit is %d", what, size, limit).
		With("size", strconv.Itoa(size)).With("limit", strconv.Itoa(limit))
}

// StateFull returns the rejection of a write that exceeds the limits of a call's state.
func StateFull() *wireerr.Error {
	return wireerr.New(wireerr.CallLimit, "the state may have at most %d keys and %d bytes", store.MaxStateKeys, store.MaxStateBytes)
}

func isName(text string) bool {
	return text != "" && len(text) <= machine.MaxText && !strings.ContainsRune(text, 0)
}

// CheckStep validates the name and the content of a step.
func CheckStep(step *aetherv1.CallStep, maxPayload int) *wireerr.Error {
	if !isName(step.GetName()) {
		return invalid("the name of a step must have 1 to %d bytes and no NUL", machine.MaxText)
	}
	return taskevent.CheckContent(&aetherv1.StoredEvent{MediaType: step.GetMediaType(), Data: step.GetData()}, maxPayload)
}

func checkFrame(r *aetherv1.WriteJournal) error {
	switch {
	case r.GetSeq() == 0 || r.GetSeq() > store.MaxJournalBytes:
		return invalid("seq %d is not the number of a record", r.GetSeq())
	case len(r.GetDigest()) != digestSize:
		return invalid("digest has %d bytes, not %d", len(r.GetDigest()), digestSize)
	case len(r.GetChange()) == 0:
		return invalid("change is empty")
	case r.GetPart() >= store.MaxStagedParts:
		return wireerr.New(wireerr.PayloadTooLarge, "a write has at most %d parts", store.MaxStagedParts)
	case r.GetLate() && (r.GetEnd() != nil || r.GetOffset() > 0):
		return invalid("a late write has neither end nor offset")
	case r.GetEnd() != nil:
		return checkEnd(r)
	}
	return nil
}

// decode parses and validates a change.
func decode(encoded []byte, maxPayload int) (*aetherv1.JournalChange, error) {
	if err := checkCounts(encoded); err != nil {
		return nil, err
	}
	change := &aetherv1.JournalChange{}
	if err := proto.Unmarshal(encoded, change); err != nil {
		return nil, invalid("change is not a JournalChange")
	}
	if showing := change.GetShowing(); showing != "" && !isName(showing) {
		return nil, invalid("showing is too long, or has a NUL")
	}
	names := map[string]bool{}
	for _, step := range change.GetSteps() {
		if err := CheckStep(step, maxPayload); err != nil {
			return nil, err
		}
		if names[step.GetName()] {
			return nil, invalid("the change has the step %q twice", step.GetName())
		}
		names[step.GetName()] = true
	}
	for _, state := range change.GetState() {
		if !isName(state.GetKey()) {
			return nil, invalid("a key must have 1 to %d bytes and no NUL", machine.MaxText)
		}
		if size := len(state.GetValue()); size > MaxStateValue {
			return nil, tooLarge("the value", size, MaxStateValue)
		}
	}
	return change, checkEntries(change.GetRecord().GetEntries())
}

func checkEntries(entries []*aetherv1.JournalEntry) error {
	if len(entries) == 0 {
		return invalid("the record has no entry")
	}
	for i, e := range entries {
		switch e.GetKind() {
		case aetherv1.JournalEntry_KIND_WRITE, aetherv1.JournalEntry_KIND_CUT, aetherv1.JournalEntry_KIND_RETRY, aetherv1.JournalEntry_KIND_PART:
		case aetherv1.JournalEntry_KIND_BEGIN, aetherv1.JournalEntry_KIND_END, aetherv1.JournalEntry_KIND_ABANDON,
			aetherv1.JournalEntry_KIND_SHOW, aetherv1.JournalEntry_KIND_RESULT, aetherv1.JournalEntry_KIND_REOPEN, aetherv1.JournalEntry_KIND_TRY:
			if e.GetId() == "" {
				return invalid("entry %d names no operation", i)
			}
		default:
			return invalid("entry %d has the unknown kind %d", i, e.GetKind())
		}
		if len(e.GetId()) > maxEntryID {
			return invalid("the id of entry %d has more than %d bytes", i, maxEntryID)
		}
		if len(e.GetLabel()) > maxLabel {
			return invalid("the label of entry %d has more than %d bytes", i, maxLabel)
		}
	}
	return nil
}

// checkCounts bounds the messages of a change before it is decoded. An empty one takes two bytes on the wire,
// and a hundred times as much in memory.
func checkCounts(encoded []byte) error {
	var entries, recordBytes, stepFields, eventFields int
	var hasLate bool
	fields := eachField(encoded, func(number protowire.Number, value []byte) {
		if number == recordField {
			entries += eachField(value, func(number protowire.Number, _ []byte) {
				hasLate = hasLate || number == lateField
			})
			recordBytes += len(value)
		}
		if number == eventsField {
			eventFields += 1 + eachField(value, nil)
		}
		if number == stepsField {
			stepFields = max(stepFields, eachField(value, nil))
		}
	})
	switch {
	case hasLate:
		return invalid("only the gateway sets the late output of a record")
	case recordBytes > maxRecord:
		return tooLarge("the record", recordBytes, maxRecord)
	case entries > maxEntries || fields > maxFields:
		return wireerr.New(wireerr.PayloadTooLarge, "a change has at most %d entries, and %d steps and keys", maxEntries, maxFields)
	case eventFields > maxEventFields:
		return invalid("the change has too many events or files")
	case stepFields > maxStepFields:
		return invalid("a step has at most one file")
	}
	return nil
}

// eachField counts the fields of an encoded message, up to the first malformed one. It passes those with a
// length to visit, which may be nil.
func eachField(encoded []byte, visit func(protowire.Number, []byte)) (count int) {
	for ; len(encoded) > 0; count++ {
		number, kind, size := protowire.ConsumeField(encoded)
		if size < 0 {
			break
		}
		if kind == protowire.BytesType && visit != nil {
			_, _, tagSize := protowire.ConsumeTag(encoded)
			value, _ := protowire.ConsumeBytes(encoded[tagSize:])
			visit(number, value)
		}
		encoded = encoded[size:]
	}
	return count
}
