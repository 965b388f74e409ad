package redis

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"strconv"

	goredis "github.com/redis/go-redis/v9"
)

// Scripts make every decision about leases. Redis runs them one at a time, by its own clock.
var (
	//go:embed lua/prelude.lua
	prelude string
	//go:embed lua/beat.lua
	beatSource string
	//go:embed lua/claim.lua
	claimSource string
	//go:embed lua/take.lua
	takeSource string
	//go:embed lua/register.lua
	registerSource string
	//go:embed lua/release.lua
	releaseSource string
	//go:embed lua/yield.lua
	yieldSource string
	//go:embed lua/mark.lua
	markSource string
	//go:embed lua/confirm.lua
	confirmSource string
	//go:embed lua/activate.lua
	activateSource string
	//go:embed lua/find.lua
	findSource string
	//go:embed lua/leave.lua
	leaveSource string
	//go:embed lua/scan.lua
	scanSource string
	//go:embed lua/count.lua
	countSource string

	beatScript     = goredis.NewScript(prelude + beatSource)
	claimScript    = goredis.NewScript(prelude + claimSource)
	takeScript     = goredis.NewScript(prelude + takeSource)
	registerScript = goredis.NewScript(prelude + registerSource)
	releaseScript  = goredis.NewScript(prelude + releaseSource)
	yieldScript    = goredis.NewScript(prelude + yieldSource)
	markScript     = goredis.NewScript(prelude + markSource)
	confirmScript  = goredis.NewScript(prelude + confirmSource)
	activateScript = goredis.NewScript(prelude + activateSource)
	findScript     = goredis.NewScript(prelude + findSource)
	leaveScript    = goredis.NewScript(prelude + leaveSource)
	scanScript     = goredis.NewScript(prelude + scanSource)
	countScript    = goredis.NewScript(prelude + countSource)
)

// The statuses that scripts return.
const (
	statusOK        = "OK"
	statusOther     = "INC"   // Redis has another incarnation
	statusDead      = "DEAD"  // Redis has no current heartbeat of this instance
	statusWait      = "WAIT"  // the grace period is not over
	statusTomb      = "TOMB"  // the session's claim was abandoned
	statusUsed      = "USED"  // the session already has a lease
	statusHeld      = "HELD"  // another session holds a name
	statusTake      = "TAKE"  // the claim may take over from the holder
	statusMoved     = "MOVED" // the holder has changed meanwhile
	statusDuplicate = "DUP"   // another instance has the configured name
	statusNone      = "NONE"  // no such session
)

var errReply = errors.New("unexpected response from a script")

// reply is a script's result: a status and its values. A getter for a missing or mistyped value
// returns the zero value and sets bad.
type reply struct {
	status string
	values []any
	bad    bool
}

// run runs a script under the given incarnation.
func (p *Presence) run(ctx context.Context, s *goredis.Script, incarnation string, args ...any) (reply, error) {
	return p.runOn(ctx, p.client, s, incarnation, args...)
}

// runOnBeatClient runs a script on the heartbeat's own connection, which a burst of claims cannot
// delay.
func (p *Presence) runOnBeatClient(ctx context.Context, s *goredis.Script, incarnation string, args ...any) (reply, error) {
	return p.runOn(ctx, p.beatClient, s, incarnation, args...)
}

func (p *Presence) runOn(ctx context.Context, client *goredis.Client, s *goredis.Script, incarnation string, args ...any) (reply, error) {
	ctx, cancel := context.WithTimeout(ctx, p.server.timeout)
	defer cancel()
	v, err := s.Run(ctx, client, []string{p.base}, p.args(incarnation, args)...).Result()
	return parseReply(v, err)
}

func (p *Presence) args(incarnation string, args []any) []any {
	return append([]any{p.serverNow(), incarnation, p.self.ID, p.o.TTL.Milliseconds()}, args...)
}

func parseReply(v any, err error) (reply, error) {
	if err != nil {
		return reply{}, err
	}
	list, _ := v.([]any)
	if len(list) == 0 {
		return reply{}, errReply
	}
	status, ok := list[0].(string)
	if !ok {
		return reply{}, errReply
	}
	return reply{status: status, values: list[1:]}, nil
}

func (r *reply) value(i int) any {
	if i >= len(r.values) {
		r.bad = true
		return nil
	}
	return r.values[i]
}

func (r *reply) text(i int) string {
	s, ok := r.value(i).(string)
	r.bad = r.bad || !ok
	return s
}

func (r *reply) number(i int) int64 {
	n, ok := r.value(i).(int64)
	r.bad = r.bad || !ok
	return n
}

func (r *reply) list(i int) []string {
	values, ok := r.value(i).([]any)
	r.bad = r.bad || !ok
	list := make([]string, 0, len(values))
	for _, v := range values {
		s, ok := v.(string)
		r.bad = r.bad || !ok
		list = append(list, s)
	}
	return list
}

// err returns an error if the reply was malformed.
func (r *reply) err() error {
	if r.bad {
		return fmt.Errorf("%w: %s", errReply, r.status)
	}
	return nil
}

func decimal(n uint64) string { return strconv.FormatUint(n, 10) }
