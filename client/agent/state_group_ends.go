package agent

import (
	"context"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// An end normally goes from its message to a stored key. Two kinds of end are in neither: one whose message has expired
// unread, and one for which the storage quota had no room, if the process has ended since. So the agent compares its open
// groups with the gateway's tasks once in each session, and a join reads each missing end from its task.

const (
	// A position follows each prefix. The gateway knows both prefixes.
	taskKeyPrefix = "aether.group/"
	endKeyPrefix  = "aether.ends/"
	// tasksPerPage is the most that the gateway allows.
	tasksPerPage = 500
)

// position names a task by the id of its group, and its index there.
type position struct {
	group string
	index int
}

func (p position) taskKey() string { return taskKeyPrefix + p.group + "/" + strconv.Itoa(p.index) }
func (p position) endKey() string  { return endsPrefix(p.group) + strconv.Itoa(p.index) }

func endsPrefix(group string) string { return endKeyPrefix + group + "/" }

func parsePosition(key, prefix string) (_ position, ok bool) {
	rest, ok := strings.CutPrefix(key, prefix)
	group, number, _ := strings.Cut(rest, "/")
	index, err := strconv.ParseUint(number, 10, 31)
	return position{group, int(index)}, ok && err == nil
}

// endNotice is the payload of the message about a task's end, and the value of an end's stored key.
type endNotice struct {
	ID          string            `json:"task_id,omitempty"`
	Status      client.TaskStatus `json:"status"`
	Reason      string            `json:"reason,omitempty"`
	Key         string            `json:"key,omitempty"`
	Result      json.RawMessage   `json:"result,omitempty"`
	ResultError string            `json:"result_error,omitempty"`

	dropped error // takes the place of ResultError in an end that is read from its task
}

// resultError returns why the task has completed without its result, or nil.
func (n *endNotice) resultError() error {
	if code, message, found := strings.Cut(n.ResultError, ": "); found {
		return &client.Error{Code: client.Code(code), Message: message}
	}
	return n.dropped
}

// tally is what a session knows about the ends of one group. No index is in two of heard, unheard and gone.
type tally struct {
	// heard has the ends that the agent has handled. The value is nil unless the end has found no room in a key.
	heard map[int][]byte
	// The comparison has found the unheard tasks ended, the last one at lastUnheard. It has not found the gone ones.
	// The messages about both kinds may still be on their way.
	unheard, gone map[int]bool
	lastUnheard   time.Time
	compared      bool
	// storedEarly has the ends that are in their keys before their messages' turn. They count only from that turn.
	storedEarly map[int]bool
}

func newTally() *tally {
	return &tally{heard: map[int][]byte{}, unheard: map[int]bool{}, gone: map[int]bool{}, storedEarly: map[int]bool{}}
}

func (t *tally) ended() int { return len(t.heard) + len(t.unheard) + len(t.gone) }

func (t *tally) hasHeard(index int) bool {
	_, heard := t.heard[index]
	return heard
}

func (t *tally) hear(index int, unstored []byte) {
	t.heard[index] = unstored
	delete(t.unheard, index)
	delete(t.gone, index)
	delete(t.storedEarly, index)
}

// reopen forgets that a task has ended, because it runs again.
func (t *tally) reopen(index int) {
	delete(t.heard, index)
	delete(t.unheard, index)
}

// releaseEnds deletes the ends of the groups that a commit closes, when a quota has denied that commit. Only the
// commit would free them otherwise. After a failure, the commit's next try comes here again.
func (cm *committer) releaseEnds(ctx context.Context) {
	for _, id := range cm.closedByCommit {
		_ = cm.keys.DeleteEnds(ctx, endsPrefix(id))
	}
}

// eachStoredEnd reads the keys of a group's ends.
func (cm *committer) eachStoredEnd(ctx context.Context, g group, visit func(index int, notice []byte)) error {
	return cm.persist(ctx, "reading the ends of tasks", func() error {
		for entry, err := range cm.keys.List(ctx, endsPrefix(g.ID)) {
			if err != nil {
				return err
			}
			if p, ok := parsePosition(entry.Key, endKeyPrefix); ok && p.index < g.Size {
				visit(p.index, entry.Value)
			}
		}
		return nil
	})
}

// readTallies begins the tallies of a record that has just been read.
func (cm *committer) readTallies(ctx context.Context) error {
	cm.tallies = map[string]*tally{}
	for _, g := range cm.record.Groups {
		t := newTally()
		err := cm.eachStoredEnd(ctx, g, func(index int, _ []byte) { t.hear(index, nil) })
		if err != nil {
			return err
		}
		cm.tallies[g.ID] = t
	}
	return nil
}

// updateTallies follows a write of the record. This session hears each end of a new group, so that needs no comparison.
func (cm *committer) updateTallies(former *record) {
	for _, id := range former.groupsNotIn(&cm.record) {
		delete(cm.tallies, id)
	}
	for _, id := range cm.record.groupsNotIn(former) {
		cm.tallies[id] = newTally()
		cm.tallies[id].compared = true
	}
}

// compareGroups finds the tasks that have ended without a stored end. The outbox must have been sent.
func (cm *committer) compareGroups(ctx context.Context) error {
	for _, g := range cm.record.Groups {
		t := cm.tallies[g.ID]
		if t.compared {
			continue
		}
		var tasks map[int]*client.TaskInfo
		err := cm.persist(ctx, "listing the tasks of a group", func() (err error) {
			tasks, err = cm.tasksOf(ctx, g.ID)
			return err
		})
		if err != nil {
			return err
		}
		t.compare(g.Size, tasks)
	}
	return nil
}

func (t *tally) compare(size int, tasks map[int]*client.TaskInfo) {
	for index := range size {
		switch task := tasks[index]; {
		case t.hasHeard(index):
		case task == nil:
			t.gone[index] = true
		case task.Status.Over():
			t.unheard[index] = true
			if task.Ended.After(t.lastUnheard) {
				t.lastUnheard = task.Ended
			}
		}
	}
	t.compared = true
}

// tasksOf returns the tasks that the gateway has of a group, by their indexes.
func (cm *committer) tasksOf(ctx context.Context, id string) (map[int]*client.TaskInfo, error) {
	found := map[int]*client.TaskInfo{}
	filter := client.TaskFilter{KeyPrefix: taskKeyPrefix + id + "/", Limit: tasksPerPage}
	for {
		tasks, next, err := cm.client.Tasks(ctx, filter)
		if err != nil {
			return nil, err
		}
		for _, task := range tasks {
			if p, ok := parsePosition(task.Key, taskKeyPrefix); ok {
				found[p.index] = task
			}
		}
		if filter.Page = next; next == "" {
			return found, nil
		}
	}
}

// readEnds returns the ends of a group whose tasks have all ended. One of them is open if it has been retried since.
func (cm *committer) readEnds(ctx context.Context, g group) ([]endNotice, error) {
	ends := make([]endNotice, g.Size)
	for index := range ends {
		ends[index] = parts[endNotice](cm.tallies[g.ID].heard[index])
	}
	err := cm.eachStoredEnd(ctx, g, func(index int, notice []byte) { ends[index] = parts[endNotice](notice) })
	if err != nil {
		return nil, err
	}
	return ends, cm.persist(ctx, "reading the tasks of a group", func() error { return cm.readMissingEnds(ctx, g, ends) })
}

func (cm *committer) readMissingEnds(ctx context.Context, g group, ends []endNotice) (err error) {
	var tasks map[int]*client.TaskInfo
	for index := range ends {
		if ends[index].Status != "" {
			continue
		}
		if tasks == nil {
			tasks, err = cm.tasksOf(ctx, g.ID)
		}
		if err == nil {
			ends[index], err = cm.endOf(ctx, tasks[index])
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// endOf reads the end of a task from a list. listed is nil if the list lacks the task.
func (cm *committer) endOf(ctx context.Context, listed *client.TaskInfo) (endNotice, error) {
	lost := endNotice{Status: client.TaskFailed, Reason: "it has expired before the agent could store its end, so its outcome is unknown"}
	if listed == nil {
		return lost, nil
	}
	task, err := cm.client.Task(ctx, listed.ID)
	switch {
	case client.CodeOf(err) == client.CodeNotFound:
		return lost, nil
	case err != nil:
		return endNotice{}, err
	}
	end := endNotice{ID: task.ID, Status: task.Status, Reason: task.Reason}
	end.Result, end.dropped = task.Result()
	return end, nil
}
