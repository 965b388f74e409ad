package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
)

const (
	cellTurnover      = "turnover"
	cellStragglers    = "stragglers"
	cellStragglers10x = "stragglers-10x"

	// turnoverMessages fill a stream of turnoverStream bytes about three times.
	turnoverMessages, turnoverStream = 1_200_000, 128 << 20
	// Ten times baseStragglers fill less than a quarter of a stream of stragglerStream bytes, so one round copies them.
	baseStragglers, stragglerStream = 10_000, 512 << 20
	stragglerAgents                 = 10
	phaseCopy, phaseRead            = "copy", "read"
	// ceilingStragglers is the target of the time for ten times the stragglers, as a multiple. That of the memory
	// allows for the timing of the garbage collector.
	ceilingStragglers, ceilingStragglerMemory = 12, 1.1
)

var turnoverNames = []string{cellTurnover, cellStragglers, cellStragglers10x}

const aboutTurnover = "The streams are small, so that acknowledged traffic makes retention remove their beginning. A straggler is an unread message of 1 KiB, " +
	"which the gateway copies to PostgreSQL before that. Its agent connects when only the copy is left. The memory is the gateway's highest during each phase."

// smallStream returns the settings for one partition of a size.
func smallStream(bytes int) []string {
	return []string{"AETHER_STREAMS_PARTITIONS=1", fmt.Sprint("AETHER_STREAMS_RETENTION_MAX_BYTES=", bytes), fmt.Sprint("AETHER_STREAMS_SEGMENT_BYTES=", bytes/16)}
}

func turnoverCells(o options) []cell {
	messages := shrunk(turnoverMessages, o.shrink)
	small := versus{name: cellTurnover, payload: 256, workload: onePair(messages)}
	turnover := isolated(cell{
		Name: cellTurnover, Title: fmt.Sprintf("one pair, %d × 256 B, while the stream turns over", messages), Systems: []string{nameRabbitMQ},
		Shrunk: o.shrink > 1, rounds: someRounds, takes: deployTime + 12*time.Second/time.Duration(o.shrink),
	}, small.measure, smallStream(shrunk(turnoverStream, o.shrink))...)

	sized := func(name string, count int) cell {
		w := stragglers{count: count, streamBytes: shrunk(stragglerStream, o.shrink)}
		return isolated(cell{
			Name: name, Title: fmt.Sprintf("%d stragglers", count), Systems: []string{nameRabbitMQ},
			rounds: fewRounds, takes: 5*deployTime + 20*time.Second/time.Duration(o.shrink),
		}, w.measure, smallStream(w.streamBytes)...)
	}
	return append([]cell{turnover}, tenfoldCells(o, sized, cellStragglers, cellStragglers10x, baseStragglers)...)
}

// stragglers is the workload of unread messages that outlast their place in the stream.
type stragglers struct{ count, streamBytes int }

// stragglerRun is one round of that workload. The traffic has messages of the same size as the stragglers, so the
// gateway remembers equally many message ids in both cells.
type stragglerRun struct {
	stragglers
	*team
	db           *pgx.Conn
	gateway      int // its process id
	sender, busy *member
	offline      []*member
}

func (w stragglers) measure(ctx context.Context, d *deployment) (outcome, error) {
	db, err := pgx.Connect(ctx, d.services.database.URL())
	if err != nil {
		return outcome{}, err
	}
	defer db.Close(ctx)
	return runTeam(ctx, d.sdk, 1<<10, func(t *team) (outcome, error) {
		r := &stragglerRun{
			stragglers: w, team: t, db: db, gateway: d.gateways[d.system].pid,
			sender: newMember("sender"), busy: newMember("busy"), offline: membersNamed("offline", stragglerAgents),
		}
		return r.run()
	})
}

func (r *stragglerRun) run() (outcome, error) {
	if err := r.join(r.sender, r.busy); err != nil {
		return outcome{}, err
	}
	if err := r.send(r.count, r.offline...); err != nil {
		return outcome{}, err
	}
	copying, err := r.copy()
	if err != nil {
		return outcome{}, err
	}
	// The payloads alone of the later traffic exceed the stream and two of its segments.
	if err := r.send(r.streamBytes>>10*11/8-r.count-int(r.busy.addressed.Load()), r.busy); err != nil {
		return outcome{}, err
	}
	reading, err := r.phase(func() error {
		if err := r.join(r.offline...); err != nil {
			return err
		}
		return r.awaitAll(r.offline...)
	})
	return outcome{Messages: uint64(r.count), Took: copying.Took + reading.Took, Phases: map[string]outcome{phaseCopy: copying, phaseRead: reading}}, err
}

// send sends messages to some members in turn, and waits until the busy one has all of its own.
func (r *stragglerRun) send(count int, to ...*member) error {
	_, err := r.stream(r.sender, inFlight, func(i int) *member {
		if i >= count {
			return nil
		}
		return to[i%len(to)]
	})
	if err != nil {
		return err
	}
	return r.awaitAll(r.busy)
}

// copy makes the stragglers due, and measures their copying. A lock on the table holds the copier back until the
// traffic has paused.
func (r *stragglerRun) copy() (outcome, error) {
	if _, err := r.db.Exec(r.ctx, "begin; lock table message_copies in share mode"); err != nil {
		return outcome{}, err
	}
	const blocked = `select exists (select from pg_locks where not granted and relation = 'message_copies'::regclass)`
	for due := false; !due; {
		if int(r.busy.addressed.Load()) > r.streamBytes>>10 {
			return outcome{}, errors.New("the stream is full, and the gateway has not begun to copy")
		}
		if err := r.send(max(r.streamBytes>>10/256, 1), r.busy); err != nil {
			return outcome{}, err
		}
		if err := r.db.QueryRow(r.ctx, blocked).Scan(&due); err != nil {
			return outcome{}, err
		}
	}
	var before int64
	if err := r.db.QueryRow(r.ctx, "select copied from copy_marks").Scan(&before); err != nil {
		return outcome{}, err
	}
	o, err := r.phase(func() error {
		ctx, cancel := context.WithTimeout(r.ctx, stallLimit)
		defer cancel()
		_, err := r.db.Exec(ctx, "commit")
		for mark := before; err == nil && mark == before; time.Sleep(5 * time.Millisecond) {
			err = r.db.QueryRow(ctx, "select copied from copy_marks").Scan(&mark)
		}
		return err
	})
	if err != nil {
		return o, err
	}
	var copies int
	err = r.db.QueryRow(r.ctx, "select count(*) from message_copies where address <> $1", address(r.busy.name)).Scan(&copies)
	if err == nil && copies != r.count {
		err = fmt.Errorf("the round has copied %d of %d stragglers", copies, r.count)
	}
	return o, err
}

// phase returns the duration of some work, and in Grown the gateway's highest memory meanwhile.
func (r *stragglerRun) phase(work func() error) (outcome, error) {
	began, done := time.Now(), make(chan error, 1)
	go func() { done <- work() }()
	var highest uint64
	for {
		memory, memoryErr := memoryOf(r.gateway)
		highest = max(highest, memory)
		select {
		case err := <-done:
			return outcome{Took: time.Since(began), Grown: float64(highest)}, errors.Join(err, memoryErr)
		case <-time.After(20 * time.Millisecond):
		}
	}
}

// turnovers returns the figures of the cells. The cell turnover is judged against the previous release.
func (r *report) turnovers() []row {
	rows := []row{compare(r.cell(cellTurnover).Title, "ms", r.rounds(cellTurnover, nameRabbitMQ, tookMillis), "", nil)}
	c := r.cell(cellStragglers10x)
	add := func(measure, unit string, of func(*outcome) float64, target goal) {
		w := compare(measure+" "+c.Title, unit, r.rounds(cellStragglers10x, nameRabbitMQ, of), "a tenth", r.rounds(cellStragglers, nameRabbitMQ, of))
		w.Target = c.judged(target)
		rows = append(rows, w)
	}
	for _, phase := range []string{phaseCopy, phaseRead} {
		add("time to "+phase, "ms", ofPhase(phase, tookMillis), atMost(ceilingStragglers))
		add("memory to "+phase, "MiB", ofPhase(phase, grownMiB), atMost(ceilingStragglerMemory))
	}
	return rows
}
