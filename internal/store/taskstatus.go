package store

// Paused reports whether a pause has suspended the task. Its state is then that of a question.
func (t *Task) Paused() bool { return !t.PausedAt.IsZero() }

// Polls reports whether a call sleeps between two polls of a step, or makes the next one. It checks the
// state, because a stored call may still have Polling after its polls have ended.
func (t *Task) Polls() bool {
	return t.Polling && (t.State == TaskHibernated || t.State == TaskQueued || t.State == TaskAssigned || t.State == TaskRunning)
}

// Status returns the name of the status event for a task's state. Polls and the tries of a held call do not change it.
func (t *Task) Status() string {
	switch {
	case t.Paused():
		return StatusPaused
	case t.Held(), t.Polls():
		return string(TaskHibernated)
	case t.State == TaskAssigned, t.State == TaskStarting:
		return string(TaskQueued)
	}
	return string(t.State)
}

// ExpectsResult reports whether a task carries work that can end with a result. A call has output instead.
func (t *Task) ExpectsResult() bool { return !t.IsCall() && t.Mode != TaskStart }

// FirstEvents returns the history of a new task. A call can be stored together with its worker's
// claim, and its history still starts as queued.
func (t *Task) FirstEvents() []TaskEvent {
	first := t.event(EventStatus, t.Status(), t.Reason)
	first.Seq = 1
	if !t.IsCall() || first.Name != string(TaskRunning) {
		return []TaskEvent{first}
	}
	running := t.event(EventStatus, first.Name, "")
	running.Seq, running.Bytes = 2, first.Bytes+running.Bytes
	first.Name = string(TaskQueued)
	return []TaskEvent{first, running}
}

// TransitionEvents returns the events that an update of a task adds: a reset for a new attempt, and
// a status event for a new attempt or a new status. They are not numbered, and the Bytes of each
// is its own size.
func (t *Task) TransitionEvents() []TaskEvent {
	switch {
	case t.Attempt != t.StoredAttempt:
		return []TaskEvent{t.event(EventReset, "", ""), t.event(EventStatus, t.Status(), t.Reason)}
	case t.Status() != t.StoredStatus:
		return []TaskEvent{t.event(EventStatus, t.Status(), t.Reason)}
	}
	return nil
}

// MarkStored records that the task's history includes its status and its attempt.
func (t *Task) MarkStored() {
	t.StoredStatus, t.StoredAttempt, t.StatusWait = t.Status(), t.Attempt, ""
	t.AnnounceEnd = false
}

// RepeatStatus makes the next write add a status event, even if the status is unchanged.
func (t *Task) RepeatStatus() { t.StoredStatus, t.StatusWait = "", t.Wait.Encode() }

// event returns an event that the store writes. Its name does not count as content.
func (t *Task) event(kind TaskEventKind, name, reason string) TaskEvent {
	e := TaskEvent{TaskID: t.ID, Attempt: t.Attempt, Kind: kind, Name: name, Data: []byte(reason), At: t.ChangedAt}
	if kind == EventStatus && t.State != TaskQueued {
		e.Detail.Wait = t.StatusWait
	}
	e.Detail.HeldBelow = kind == EventStatus && t.HeldBelow && t.ShowsHold()
	e.Detail.KeepsResults = kind == EventStatus && t.State == TaskCompleted && t.ExpectsResult()
	e.Bytes = e.Size() - int64(len(name))
	return e
}
