package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	insertWitness = `insert into witnesses (part, reader, position, checksum, base)
		select cast($1 as bigint), cast($2 as bigint), cast($3 as bigint), cast($4 as bigint), cast($5 as bigint)
		where not exists (select 1 from index_marks m where m.part = $1 and m.generation > $6)`
	selectWitnesses = `select w.reader, w.position, max(w.checksum), max(w.base)
		from (select reader, max(position) as position from witnesses where part = $1 group by reader) highest
			join witnesses w on w.part = $1 and w.reader = highest.reader and w.position = highest.position
		group by w.reader, w.position`
	dropWitnesses = `delete from witnesses where part = $1`
)

var (
	insertOneWitness = &Bulk{Row: insertWitness, Rows: insertWitness}
	trimWitnesses    = &Bulk{
		Row: `delete from witnesses where part = $1 and reader = $2 and position <= $3`,
		Rows: `delete from witnesses w using unnest($2::bigint[], $3::bigint[]) as t (r, p)
			where w.part = $1 and w.reader = t.r and w.position <= t.p`,
	}
)

func witnessArgs(log store.LogRef) []any {
	return []any{int64(log.Partition), log.Reader, log.Position, log.Checksum, log.Base, log.Generation}
}

// vouch stores the witness of a log, or returns [store.ErrOtherLog].
func vouch(w Writer, log store.LogRef) error {
	if log.Generation == 0 {
		return nil
	}
	stored, err := w.Exec(insertWitness, witnessArgs(log)...)
	if err == nil && stored == 0 {
		return store.ErrOtherLog
	}
	return err
}

// witnessSteps returns the steps that store the highest witness of each reader among commits.
func witnessSteps(commits []store.Commit) (steps []Step) {
	highest := map[store.LogRef]store.LogRef{}
	for _, c := range commits {
		key := store.LogRef{Partition: c.Log.Partition, Generation: c.Log.Generation, Witness: store.Witness{Reader: c.Log.Reader}}
		if known, found := highest[key]; c.Log.Reader != 0 && (!found || c.Log.Position > known.Position) {
			highest[key] = c.Log
		}
	}
	for _, log := range highest {
		steps = append(steps, Step{Bulk: insertOneWitness, N: 1, Args: witnessArgs(log)})
	}
	return steps
}

// Witnesses implements [store.Backlogs].
func (t *Tables) Witnesses(ctx context.Context, partition int) (list []store.Witness, err error) {
	return readRows(ctx, t, "read the witnesses of a log", selectWitnesses, []any{int64(partition)}, func(w *store.Witness) []any {
		return []any{&w.Reader, &w.Position, &w.Checksum, &w.Base}
	})
}

// TrimWitnesses implements [store.Backlogs].
func (t *Tables) TrimWitnesses(ctx context.Context, partition int, upTo []store.Witness) error {
	readers, positions := make([]int64, len(upTo)), make([]int64, len(upTo))
	for i, w := range upTo {
		readers[i], positions[i] = w.Reader, w.Position
	}
	_, err := t.bulk(ctx, "trim the witnesses of a log", trimWitnesses, len(upTo), int64(partition), readers, positions)
	return err
}
