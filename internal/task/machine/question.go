package machine

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Limits of a question.
const (
	// MaxQuestionData is the size of its data, in bytes.
	MaxQuestionData = 256 << 10
	maxChoices      = 64
	maxApprovers    = 64
	maxWaitKey      = 128
	// tokenLength gives a [store.Wait.Token] 80 random bits.
	tokenLength = 16
	// defaultQuestionTimeout applies to the questions of resumable calls.
	defaultQuestionTimeout = 7 * 24 * time.Hour
)

// ErrNoQuestion is the cause of the error for a reply that names a question, if its call has no open one.
var ErrNoQuestion = errors.New("task: the call has no open question")

// WireQuestion returns the question as clients see it; nil for nil.
func WireQuestion(q *store.Question) *aetherv1.Question {
	if q == nil {
		return nil
	}
	return &aetherv1.Question{MediaType: q.MediaType, Data: q.Data, Choices: q.Choices, Approvers: q.Approvers, Decisions: q.Decisions}
}

// QuestionOf returns the question of a wait, or nil. w may be nil.
func QuestionOf(w *store.Wait) *store.Question {
	if w == nil {
		return nil
	}
	return w.Question
}

// TokenOf returns the [store.Wait.Token] of a wait, or "". w may be nil.
func TokenOf(w *store.Wait) string {
	if w == nil {
		return ""
	}
	return w.Token
}

// Questions is what the stored events show of a call's questions.
type Questions struct {
	// Open is the id of the open question, or 0. It is needed if the request names a question.
	Open uint64
	// Named is the question that the request names, if that is closed. It lets a late approver
	// learn so.
	Named *store.Question
	// Replied reports that the call has had a reply. It is needed if the call waits at a question
	// and the request has no reply.
	Replied bool
	// Standing is the wait of the question that is open although the call was woken, or nil.
	Standing *store.Wait
}

// Stand sets the question that is open although the call was woken.
func (q *Questions) Stand(id uint64, w *store.Wait) { q.Open, q.Standing = id, w }

// AskedFor returns the child whose question a task waits at, or nil.
func AskedFor(t *store.Task) *store.ChildQuestion {
	if w := t.Wait; w != nil {
		return w.Child
	}
	return nil
}

// addApplication validates the fields of a WaitSpec that belong to urn:aether:apps, and adds them.
func addApplication(w *store.Wait, p *aetherv1.WaitSpec, now time.Time) *wireerr.Error {
	q, asks, sleeps := p.GetQuestion(), p.GetReason() == aetherv1.WaitReason_WAIT_REASON_INPUT, p.GetReason() == aetherv1.WaitReason_WAIT_REASON_HIBERNATION
	bad := func(format string, args ...any) *wireerr.Error {
		return wireerr.New(wireerr.InvalidArgument, format, args...)
	}
	timed := p.GetScheduledWakeUnixMs() != 0 || len(p.GetDependsOn()) > 0 && p.GetShowing() == ""
	switch {
	case !asks && (q != nil || p.GetChildId() != ""), p.GetKey() != "" && (!asks && !sleeps || timed):
		return bad("wait_spec: question, key or child_id does not fit the other fields")
	case p.GetChildId() != "" && (q != nil || p.GetKey() != "" || timed || p.GetTimeoutMs() != 0 || p.GetChildQuestion() == 0):
		return bad("wait_spec: child_id takes child_question and nothing else")
	case len(p.GetKey()) > maxWaitKey || len(p.GetChildId()) > MaxText:
		return bad("wait_spec: key or child_id is too long")
	case len(q.GetChoices()) > maxChoices || slices.ContainsFunc(q.GetChoices(), func(c string) bool { return c == "" || len(c) > MaxText }):
		return bad("a question has at most %d choices, each of 1 to %d bytes", maxChoices, MaxText)
	case !validDecisions(q):
		return bad("a question has at most %d decisions, each with a name of 1 to %d bytes and one of the choices", maxChoices, MaxText)
	case len(q.GetApprovers()) > maxApprovers:
		return bad("the question has %d approvers; the limit is %d", len(q.GetApprovers()), maxApprovers)
	}
	for _, user := range q.GetApprovers() {
		if err := CheckApprover(user); err != nil {
			return err
		}
	}
	if len(q.GetData())+len(q.GetMediaType())+len(q.GetChoices())+len(q.GetApprovers()) > 0 {
		w.Question = &store.Question{
			MediaType: q.GetMediaType(), Data: q.GetData(), Choices: q.GetChoices(), Approvers: q.GetApprovers(), Decisions: q.GetDecisions(),
		}
	}
	switch w.Key = p.GetKey(); {
	case p.GetChildId() != "":
		w.Child, w.DependsOn = &store.ChildQuestion{ID: p.GetChildId(), Question: p.GetChildQuestion()}, []string{p.GetChildId()}
	case w.Key != "" && sleeps:
		w.WakeMS, w.TimeoutMS, w.Timeout = now.UnixMilli()+w.Timeout, 0, 0
	case w.Key != "" && w.Timeout == 0:
		w.Timeout = defaultQuestionTimeout.Milliseconds()
		w.TimeoutMS = timeoutAt(w.Timeout, now)
	}
	return nil
}

// mayAsk checks the parts of a wait that only a call has.
func (c *Change) mayAsk(o *Operation) error {
	t, w := c.Before, o.Wait
	switch {
	case w.Journaled() || w.Ordered:
		if err := c.m.MayReplay(o.By, t, o.Request.GetTurn()); err != nil {
			return err
		}
	case t.Replay.Required && w.Reason != int32(aetherv1.WaitReason_WAIT_REASON_DEPENDENCY):
		return wireerr.New(wireerr.InvalidArgument, "the question or sleep of a resumable call needs wait_spec.key")
	case w.Question != nil && !t.IsCall():
		return wireerr.New(wireerr.InvalidArgument, "only a call can have wait_spec.question")
	}
	if !w.HasOwnApprovers() { // a child was checked when it asked
		return nil
	}
	for _, user := range w.Question.Approvers {
		if err := c.m.mayReach(o.By.Principal, user, t.Workspace); err != nil {
			return err
		}
	}
	return nil
}

// isReply reports whether an operation carries a caller's input.
func (o *Operation) isReply() bool {
	return o.Request.GetOp() == aetherv1.TaskOperation_OP_TYPE_RESUME && len(o.Request.GetEvents()) > 0
}

// byApprover reports whether an operation is the reply of an approver, who needs no role in the call.
// Without a role the approver must name the question.
func (c *Change) byApprover(o *Operation) bool {
	if !o.isReply() || o.Request.GetQuestion() == 0 {
		return false
	}
	q := o.Questions.Named
	if o.Request.GetQuestion() == o.Questions.Open {
		q = QuestionOf(cmp.Or(o.Questions.Standing, c.Before.Wait))
	}
	return c.m.Approves(o.By, c.Before, q)
}

// resume handles RESUME. A reply reaches only the question that it names. Without a reply, a
// question that follows an earlier reply stays open, because the handler could only start over.
func (c *Change) resume(o *Operation, why string) error {
	o.Selection, o.Interjected, o.Approver, o.Answered = nil, false, "", nil // after a conflict, the operation may meet another question
	t, r := &c.Task, o.Request
	w := cmp.Or(o.Questions.Standing, t.Wait)
	hasInput, named := len(r.GetEvents()) > 0, r.GetQuestion()
	otherToken := r.GetQuestionToken() != "" && r.GetQuestionToken() != TokenOf(w)
	// The waits of a resumable call for a time or for its children take no reply.
	working := !t.State.Over() && (!Suspended(t.State) || t.Replay.Required && t.Phase() != store.PhaseAsking)
	switch {
	case !hasInput && (w.Journaled() || t.IsCall() && t.Phase() == store.PhaseAsking && (o.Questions.Replied || QuestionOf(t.Wait).Restricted())):
		return ErrUnchanged
	case named != 0 && o.Questions.Open == 0:
		return wireerr.New(wireerr.InvalidArgument, "question %d is already answered or closed: the task is %s", named, StateText(t.State)).Because(ErrNoQuestion)
	case named != 0 && named != o.Questions.Open:
		return wireerr.New(wireerr.StaleQuestion, "question %d is already answered or closed: the call waits at another question", named)
	case otherToken && t.Phase() != store.PhaseAsking && t.State != store.TaskWaitingAuthority:
		return wireerr.New(wireerr.InvalidArgument, "the question of this token is already answered or closed: the task is %s", StateText(t.State)).Because(ErrNoQuestion)
	case otherToken:
		return wireerr.New(wireerr.StaleQuestion, "the question of this token is closed or lost: the call waits at another question")
	case hasInput && working && r.GetInterject() && o.Questions.Standing == nil:
		o.Interjected = true
		return nil // the input is stored without a transition
	case hasInput && working && Suspended(t.State) && o.Questions.Standing == nil:
		return wireerr.New(wireerr.InvalidArgument, "the call has no open question: it is %s", StateText(t.State))
	case hasInput && w != nil && w.Question != nil:
		if err := c.accepts(o, w.Question); err != nil {
			return err
		}
	}
	if o.Questions.Standing != nil {
		return nil // the call is awake or held, and its handler finds the reply later
	}
	return c.move(Resume, why)
}

// accepts checks a reply against the approvers and the choices of the open question, and sets o.Selection and o.Approver.
func (c *Change) accepts(o *Operation, q *store.Question) error {
	if q.Restricted() && !c.m.Approves(o.By, c.Before, q) {
		return wireerr.New(wireerr.PermissionDenied, "only an approver may reply: %s", strings.Join(q.Approvers, ", "))
	}
	if q.Restricted() {
		o.Approver = o.By.Person()
	}
	o.Answered = q
	var err error
	o.Selection, err = Select(q, o.Request.GetEvents()[0])
	return err
}

// PassedReply is the reply that an ancestor has accepted for the question of this call.
type PassedReply struct {
	Reply *Operation
	// Question is the id that the parent has asked for, and Open that of the open question. Open must
	// have been read after the task.
	Question, Open uint64
}

func (in PassedReply) apply(c *Change) error {
	if in.Question != in.Open || AskedFor(c.Before) != nil {
		return ErrUnchanged
	}
	if q := QuestionOf(c.Before.Wait); q != nil {
		if err := c.accepts(in.Reply, q); err != nil {
			return err
		}
	}
	return c.asCreator(c.move(Resume, ""))
}

// asCreator takes the result of a reply by another than the call's creator. The call continues in the
// creator's name, so the creator must still be allowed to send.
func (c *Change) asCreator(err error) error {
	if err != nil {
		return err
	}
	if denied := c.creatorMaySend(); denied != nil {
		return denied
	}
	return nil
}

// ChildQuestionClosed resumes a call that waits at the question of a child, which is closed.
type ChildQuestionClosed struct {
	// Operation is the [Operation.Digest] of the reply, or empty. The call records it, so that the
	// retry of that reply succeeds.
	Operation string
}

func (in ChildQuestionClosed) apply(c *Change) error {
	if AskedFor(c.Before) == nil {
		return ErrUnchanged
	}
	c.Task.Operations = appendWord(c.Task.Operations, in.Operation, maxOperations)
	return c.move(Resume, "")
}
