package tables

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Implementations = (*Tables)(nil)

const (
	selectImplementations    = `select name, workspace, profile, params, overridable, created_by, created_at, hosted from implementations `
	selectAllImplementations = selectImplementations + `order by name, workspace`
	selectImplementation     = selectImplementations + `where name = $1 and workspace = $2`
	countOtherImpls          = `select count(*) from implementations where not (name = $1 and workspace = $2)`
	putImplementation        = `insert into implementations (name, workspace, profile, params, overridable, created_by, created_at, hosted)
		values ($1, $2, $3, $4, $5, $6, $7, $8) on conflict (name, workspace) do update set
		profile = excluded.profile, params = excluded.params, overridable = excluded.overridable,
		created_by = excluded.created_by, created_at = excluded.created_at, hosted = excluded.hosted`
	deleteImplementation   = `delete from implementations where name = $1 and workspace = $2`
	endImplementationsOfWS = `delete from implementations where workspace = $1`
)

// implementationsCounter numbers the changes of implementations.
const implementationsCounter = "implementations"

// PutImplementation implements [store.Implementations].
func (t *Tables) PutImplementation(ctx context.Context, i store.Implementation) (store.Implementation, error) {
	texts := append([]string{i.Name, i.Workspace, i.Profile, i.CreatedBy}, i.Overridable...)
	for k, v := range i.Params {
		texts = append(texts, k, v)
	}
	if err := checkTexts(texts...); err != nil {
		return store.Implementation{}, err
	}
	params, err := jsonText(i.Params, len(i.Params) == 0, "{}")
	if err != nil {
		return store.Implementation{}, err
	}
	overridable, err := jsonText(i.Overridable, len(i.Overridable) == 0, "[]")
	if err != nil {
		return store.Implementation{}, err
	}
	now := t.now()
	i.CreatedAt = time.UnixMilli(now)
	err = t.db.Transact(ctx, "register an implementation", func(w Writer) error {
		// The counter's lock serialises the writers, so that the count is exact.
		if _, err := takeNumbers(w, implementationsCounter, 1); err != nil {
			return err
		}
		var others int64
		if _, err := one(w, countOtherImpls, []any{i.Name, i.Workspace}, &others); err != nil {
			return err
		}
		if others >= store.MaxImplementations {
			return store.ErrFull
		}
		changed, err := w.Exec(putImplementation, i.Name, i.Workspace, i.Profile, params, overridable, i.CreatedBy, now, flag(i.Hosted))
		return signalIfChanged(w, changed, err, store.SubjectImplementations)
	})
	if err != nil {
		return store.Implementation{}, err
	}
	return i, nil
}

// jsonText returns v as JSON, or none if empty is set.
func jsonText(v any, empty bool, none string) (string, error) {
	if empty {
		return none, nil
	}
	b, err := json.Marshal(v)
	return string(b), err
}

// RemoveImplementation implements [store.Implementations].
func (t *Tables) RemoveImplementation(ctx context.Context, name, workspace string) (store.Implementation, error) {
	if err := checkTexts(name, workspace); err != nil {
		return store.Implementation{}, err
	}
	var found []store.Implementation
	err := t.db.Transact(ctx, "remove an implementation", func(w Writer) (err error) {
		if _, err = takeNumbers(w, implementationsCounter, 1); err != nil {
			return err
		}
		if found, err = readImplementations(w, selectImplementation, name, workspace); err != nil {
			return err
		}
		if len(found) == 0 {
			return store.ErrNotFound // rolls the version back
		}
		changed, err := w.Exec(deleteImplementation, name, workspace)
		return signalIfChanged(w, changed, err, store.SubjectImplementations)
	})
	if err != nil {
		return store.Implementation{}, err
	}
	return found[0], nil
}

// endImplementations deletes a workspace's entries, so that they do not apply to a new
// workspace of the same name.
func endImplementations(w Writer, workspace string) error {
	if _, err := takeNumbers(w, implementationsCounter, 1); err != nil {
		return err
	}
	changed, err := w.Exec(endImplementationsOfWS, workspace)
	return signalIfChanged(w, changed, err, store.SubjectImplementations)
}

// Implementations implements [store.Implementations].
func (t *Tables) Implementations(ctx context.Context) ([]store.Implementation, int64, error) {
	var version int64
	var all []store.Implementation
	err := t.db.Read(ctx, "read implementations", func(r Reader) (err error) {
		// The counter is read first, so that the list is at least as new as the version.
		version = 0
		if _, err = one(r, selectCounter, []any{implementationsCounter}, &version); err != nil {
			return err
		}
		all, err = readImplementations(r, selectAllImplementations)
		return err
	})
	if err != nil {
		return nil, 0, err
	}
	return all, version, nil
}

// ImplementationsVersion implements [store.Implementations].
func (t *Tables) ImplementationsVersion(ctx context.Context) (version int64, err error) {
	_, err = t.readRow(ctx, "read the version of implementations", selectCounter, []any{implementationsCounter}, &version)
	return version, err
}

func readImplementations(r Reader, query string, args ...any) (all []store.Implementation, err error) {
	err = r.Query(query, args, func(scan Scan) error {
		var i store.Implementation
		var at, hosted int64
		var params, overridable string
		if err := scan(&i.Name, &i.Workspace, &i.Profile, &params, &overridable, &i.CreatedBy, &at, &hosted); err != nil {
			return err
		}
		i.CreatedAt, i.Hosted = time.UnixMilli(at), hosted != 0
		if params != "{}" {
			if err := json.Unmarshal([]byte(params), &i.Params); err != nil {
				return fmt.Errorf("launch parameters: %w", err)
			}
		}
		if overridable != "[]" {
			if err := json.Unmarshal([]byte(overridable), &i.Overridable); err != nil {
				return fmt.Errorf("overridable parameters: %w", err)
			}
		}
		all = append(all, i)
		return nil
	})
	return all, err
}
