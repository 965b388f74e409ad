package transcript

import (
	"fmt"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Transcript folds the events of a call into an A2A task, and turns each into an update.
type Transcript struct {
	a2a.TaskInfo
	Artifacts Artifacts
	// History has the caller's messages and the agent's questions.
	History []*a2a.Message
	// Answer is the message of a joined server that answered without a task.
	Answer *a2a.Message
	// Metadata is that of a joined server's task.
	Metadata map[string]any
	// Started reports that the call has run, so that it is no longer submitted when it is queued.
	Started bool

	changed  map[string]any  // the metadata for the next status update
	noted    *a2a.TaskStatus // the server's last status in this turn
	question *a2a.TaskStatus // the last question, until it is answered
	asked    uint64          // its seq

	withdrawal *aetherv1.StoredEvent // the note with [Note.Withdraw] whose reset is still to come
	repeating  bool                  // the last reset was for such a note, so the repeated output is folded already
}

// unreadKey is the metadata key that marks a caller's message which no handler has read.
const unreadKey = "unread"

var states = map[aetherv1.TaskStatus]a2a.TaskState{
	aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT:     a2a.TaskStateInputRequired,
	aetherv1.TaskStatus_TASK_STATUS_WAITING_AUTHORITY: a2a.TaskStateAuthRequired,
	aetherv1.TaskStatus_TASK_STATUS_COMPLETED:         a2a.TaskStateCompleted,
	aetherv1.TaskStatus_TASK_STATUS_FAILED:            a2a.TaskStateFailed,
	aetherv1.TaskStatus_TASK_STATUS_REJECTED:          a2a.TaskStateRejected,
	aetherv1.TaskStatus_TASK_STATUS_CANCELLED:         a2a.TaskStateCanceled,
}

// Asks reports whether a task in a state waits for its caller.
func Asks(s a2a.TaskState) bool {
	return s == a2a.TaskStateInputRequired || s == a2a.TaskStateAuthRequired
}

// Settled reports whether a task in a state has ended or waits for its caller.
func Settled(s a2a.TaskState) bool { return s.Terminal() || Asks(s) }

// Add folds the next event, and returns its update or nil.
func (t *Transcript) Add(e *aetherv1.StoredEvent) a2a.Event {
	switch e.GetKind() {
	case aetherv1.StoredEvent_KIND_RESET:
		t.repeating = t.withdrawal != nil && t.withdrawal.GetAttempt() == e.GetAttempt()
		if t.withdrawal = nil; t.repeating {
			return nil
		}
		t.Artifacts.Reset()
		t.noted, t.Answer, t.Metadata, t.changed = nil, nil, nil, nil
	case aetherv1.StoredEvent_KIND_INPUT:
		id := e.GetName()
		if id == "" {
			id = t.messageID(e.GetSeq())
		}
		message := t.own(t.Artifacts.Links.message(e, id))
		if e.GetUnread() {
			message.SetMeta(unreadKey, true)
		}
		t.History = append(t.History, message)
		t.question = nil
	case aetherv1.StoredEvent_KIND_STATUS:
		return t.addStatus(e)
	case aetherv1.StoredEvent_KIND_TEXT, aetherv1.StoredEvent_KIND_DATA:
		if isActivity(e) || t.repeating && e.GetOriginSeq() != 0 {
			return nil
		}
		if n := ParseNote(e); n != nil {
			return t.addNote(n, e)
		}
		return t.ownUpdate(t.Artifacts.Add(e))
	}
	return nil
}

// ownUpdate gives an update, which may be nil, the ids of the task.
func (t *Transcript) ownUpdate(update *a2a.TaskArtifactUpdateEvent) a2a.Event {
	if update == nil {
		return nil
	}
	update.TaskID, update.ContextID = t.TaskID, t.ContextID
	return update
}

func (t *Transcript) addStatus(e *aetherv1.StoredEvent) a2a.Event {
	t.Started = t.Started || e.GetStatus() == aetherv1.TaskStatus_TASK_STATUS_RUNNING || e.GetAttempt() > 1
	if !Settled(states[e.GetStatus()]) || e.GetPaused() {
		t.noted = nil
	}
	if e.GetSeq() != t.asked {
		t.question = nil
	}
	status := t.Status(e)
	if Asks(status.State) && t.question == nil {
		t.question, t.asked, t.noted = &status, e.GetSeq(), nil
		if status.Message != nil {
			t.History = append(t.History, status.Message)
		}
	}
	return t.update(status)
}

func (t *Transcript) addNote(n *Note, e *aetherv1.StoredEvent) a2a.Event {
	switch update := t.Artifacts.Note(n); {
	case update != nil:
		return t.ownUpdate(update)
	case n.Withdraw && e.GetOriginSeq() == 0:
		t.withdrawal = e
	case n.Metadata != nil:
		t.Metadata, t.changed = merged(t.Metadata, n.Metadata), merged(t.changed, n.Metadata)
	case n.Message != nil:
		t.Answer, t.noted = n.Message, &a2a.TaskStatus{State: a2a.TaskStateCompleted, Message: n.Message}
	case n.Status != nil:
		t.noted = n.Status
		if !Settled(n.Status.State) {
			return t.update(t.Status(&aetherv1.StoredEvent{Status: aetherv1.TaskStatus_TASK_STATUS_RUNNING, AtMs: e.GetAtMs()}))
		}
	}
	return nil
}

// Status returns the A2A status for a status event that follows the folded events.
func (t *Transcript) Status(e *aetherv1.StoredEvent) a2a.TaskStatus {
	at := time.UnixMilli(e.GetAtMs())
	status := a2a.TaskStatus{State: states[e.GetStatus()], Timestamp: &at}
	switch {
	case e.GetStatus() == aetherv1.TaskStatus_TASK_STATUS_QUEUED && !t.Started:
		status.State = a2a.TaskStateSubmitted
	case !Settled(status.State) || e.GetPaused():
		status.State = a2a.TaskStateWorking
	}
	switch noted := t.noted; {
	case Asks(status.State) && t.question != nil:
		return *t.question
	case noted != nil && (noted.State == status.State || Asks(noted.State) && Asks(status.State)):
		status.State = noted.State
		if noted.Message != nil {
			status.Message = t.own(noted.Message)
		}
	case len(e.GetData()) > 0 || e.GetQuestion() != nil:
		status.Message = t.own(&a2a.Message{ID: t.messageID(e.GetSeq()), Role: a2a.MessageRoleAgent, Parts: a2a.ContentParts{decode("", e.GetData())}})
		addQuestion(status.Message, e.GetQuestion())
	}
	return status
}

// The metadata keys of a question's message.
const (
	ChoicesKey   = "aether.choices"
	ApproversKey = "aether.approvers"
)

// addQuestion adds a question's data to its message as a part, and its lists as metadata. q may be nil.
func addQuestion(m *a2a.Message, q *aetherv1.Question) {
	if q.GetMediaType() != "" {
		m.Parts = append(m.Parts, decode(q.GetMediaType(), q.GetData()))
	}
	if len(q.GetChoices()) > 0 {
		m.SetMeta(ChoicesKey, q.GetChoices())
	}
	if len(q.GetApprovers()) > 0 {
		m.SetMeta(ApproversKey, q.GetApprovers())
	}
}

func (t *Transcript) update(status a2a.TaskStatus) a2a.Event {
	update := &a2a.TaskStatusUpdateEvent{TaskID: t.TaskID, ContextID: t.ContextID, Status: status, Metadata: t.changed}
	t.changed = nil
	return update
}

// own returns a copy of a message with the ids of the task.
func (t *Transcript) own(m *a2a.Message) *a2a.Message {
	own := *m
	own.TaskID, own.ContextID = t.TaskID, t.ContextID
	return &own
}

func (t *Transcript) messageID(seq uint64) string { return fmt.Sprintf("%s-%d", t.TaskID, seq) }
