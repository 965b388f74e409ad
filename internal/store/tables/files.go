package tables

import (
	"cmp"
	"context"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Files = (*Tables)(nil)

const (
	fileColumns = `id, workspace, uploader, name, media_type, size, sha256, secret, state, created_at, due_at, tombstone`
	insertFile  = `insert into files (` + fileColumns + `) values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12) on conflict do nothing`
	insertLink  = `insert into file_links (task_id, file_id, role, linked_at) values ($1, $2, $3, $4) on conflict do nothing`
	advanceFile = `update files set state = $2, sha256 = $3, due_at = $4 where id = $1 and state = $5 and due_at > $6`
	fileState   = `select state from files where id = $1`

	// fileReferences returns whether a stored call contains a file, whether a schedule does, and the time of its newest link.
	fileReferences = `select
		coalesce((select 1 from file_links l join tasks t on t.id = l.task_id where l.file_id = $1 and l.role <> 'handler' limit 1), 0),
		coalesce((select 1 from file_links l join schedules s on s.version = l.task_id where l.file_id = $1 limit 1), 0),
		coalesce((select max(linked_at) from file_links where file_id = $1 and role <> 'handler'), 0)`

	// These select the ids of the files of the call with the id ?.
	filesOfCall    = `select file_id from file_links where task_id = ? and role = 'call'`
	filesOfSteps   = ` union all select file_id from file_links where task_id = ? and role = 'step'`
	filesOfEarlier = ` union all select l.file_id from tasks c
		join tasks t on t.workspace = c.workspace and t.conversation_owner = c.conversation_owner and t.context_id = c.context_id
		join file_links l on l.task_id = t.id and l.role = 'call'
		where c.id = ? and c.gate <> 'replaced' and t.owner <> '' and t.context_id <> '' and t.gate <> 'replaced'
			and (t.created_at, t.id) < (c.created_at, c.id)`
)

// AddFile implements [store.Files].
func (t *Tables) AddFile(ctx context.Context, f store.File, handledCall string) error {
	if err := checkTexts(f.ID, f.Workspace, f.Uploader, f.Name, f.MediaType, handledCall); err != nil {
		return err
	}
	return t.db.Transact(ctx, "add a file", func(w Writer) error {
		_, err := w.Exec(insertFile, f.ID, f.Workspace, f.Uploader, f.Name, f.MediaType, f.Size, f.SHA256, f.Secret, string(f.State), millis(f.CreatedAt), millis(f.DueAt), zeroOrOne(f.Tombstone))
		if err == nil && handledCall != "" {
			_, err = w.Exec(insertLink, handledCall, f.ID, string(store.FileOfHandler), millis(f.CreatedAt))
		}
		return err
	})
}

// Files implements [store.Files].
func (t *Tables) Files(ctx context.Context, q store.FileQuery) (files []store.File, err error) {
	if err := checkTexts(q.ID, q.Uploader, q.TaskID, q.After); err != nil {
		return nil, err
	}
	query, args := selectFiles(q)
	return readEach(ctx, t, "read files", query, args, func(scan Scan) (f store.File, err error) {
		var created, due, tombstone int64
		err = scan(&f.ID, &f.Workspace, &f.Uploader, &f.Name, &f.MediaType, &f.Size, &f.SHA256, &f.Secret, (*string)(&f.State), &created, &due, &tombstone)
		f.CreatedAt, f.DueAt, f.Tombstone = timeOf(created), timeOf(due), tombstone != 0
		return f, err
	})
}

func selectFiles(q store.FileQuery) (query string, args []any) {
	query, args = `select `+fileColumns+` from files where true`, []any{int64(cmp.Or(q.Limit, expireBatch))}
	where := func(set bool, condition string, value any) {
		if set {
			args = append(args, value)
			query += ` and ` + strings.ReplaceAll(condition, "?", "$"+strconv.Itoa(len(args)))
		}
	}
	linked, id := filesOfCall, `id`
	if q.Steps {
		linked += filesOfSteps
	}
	if q.Earlier {
		linked += filesOfEarlier
	}
	if !q.DueBy.IsZero() {
		id = `id || ''` // keeps the planner on the index of due files
	}
	where(q.ID != "", `id = ?`, q.ID)
	where(q.After != "", id+` > ?`, q.After)
	where(q.Uploader != "", `uploader = ?`, q.Uploader)
	where(q.State != "", `state = ?`, string(q.State))
	where(q.TaskID != "", `id in (`+linked+`)`, q.TaskID)
	where(!q.DueBy.IsZero(), `due_at > 0 and due_at <= ?`, millis(q.DueBy))
	return query + ` order by ` + id + ` limit $1`, args
}

// AdvanceFile implements [store.Files].
func (t *Tables) AdvanceFile(ctx context.Context, f store.File, from store.FileState, now time.Time) error {
	changed, err := t.change(ctx, "update a file", advanceFile, f.ID, string(f.State), f.SHA256, millis(f.DueAt), string(from), millis(now))
	if err == nil && changed == 0 {
		return store.ErrNotFound
	}
	return err
}

// LinkFile implements [store.Files].
func (t *Tables) LinkFile(ctx context.Context, id, taskID string, role store.FileRole, now time.Time) error {
	var state store.FileState
	err := t.db.Transact(ctx, "link a file", func(w Writer) (err error) {
		if state, err = t.lockFile(w, id); state == store.FileStored {
			_, err = w.Exec(insertLink, taskID, id, string(role), millis(now))
		}
		return err
	})
	if err == nil && state != store.FileStored {
		return store.ErrNotFound
	}
	return err
}

// lockFile returns a file's state, which is empty if the file is missing.
func (t *Tables) lockFile(w Writer, id string) (state store.FileState, err error) {
	if _, err := one(w, fileState+` `+t.o.ForUpdate, []any{id}, (*string)(&state)); err != nil {
		return "", err
	}
	return state, nil
}

// RemoveFileLinks implements [store.Files].
func (t *Tables) RemoveFileLinks(ctx context.Context, taskID string) error {
	return t.write(ctx, "unlink files", `delete from file_links where task_id = $1 and not exists (select 1 from tasks where id = $1)`, taskID)
}

// ExpireFile implements [store.Files].
func (t *Tables) ExpireFile(ctx context.Context, id string, force bool, now time.Time) (expired bool, err error) {
	err = t.db.Transact(ctx, "expire a file", func(w Writer) error {
		state, err := t.lockFile(w, id)
		if expired = state == store.FileExpired; state == "" || expired {
			return err
		}
		var contained, scheduled, linkedAt int64
		if !force {
			if _, err := one(w, fileReferences, []any{id}, &contained, &scheduled, &linkedAt); err != nil {
				return err
			}
		}
		due := linkedAt + store.FileLinkGrace.Milliseconds()
		switch {
		case contained != 0:
			due = 0
		case scheduled != 0:
			due = millis(now.Add(scheduledFileRecheck))
		case linkedAt == 0 || due <= millis(now):
			state, due, expired = store.FileExpired, 1, true
		}
		_, err = w.Exec(`update files set state = $2, due_at = $3 where id = $1`, id, string(state), due)
		return err
	})
	return expired && err == nil, err
}

// TombstoneFile implements [store.Files]. An update would not run the triggers that adjust the quota.
func (t *Tables) TombstoneFile(ctx context.Context, id string, createdAt, dueAt time.Time) error {
	return t.db.Transact(ctx, "replace a file by a tombstone", func(w Writer) error {
		var workspace string
		found, err := one(w, `delete from files where id = $1 returning workspace`, []any{id}, &workspace)
		if err == nil && found {
			_, err = w.Exec(insertFile, id, workspace, "", "", "", int64(0), "", "", string(store.FileExpired), millis(createdAt), millis(dueAt), int64(1))
		}
		return err
	})
}

// RemoveFile implements [store.Files].
func (t *Tables) RemoveFile(ctx context.Context, id string) error {
	return t.write(ctx, "remove a file", `delete from files where id = $1`, id)
}
