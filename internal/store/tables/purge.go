package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	selectUnpurged = `select name from workspaces where deleted_at is not null and purged = 0 order by name`

	// stillDeleted keeps a purge from deleting the rows of a recreated workspace.
	stillDeleted    = ` and exists (select 1 from workspaces where name = $4 and deleted_at is not null)`
	purgedPositions = `delete from positions where address >= $1 and address < $2 and (identity, address) in
		(select identity, address from positions where address >= $1 and address < $2 limit $3)` + stillDeleted
	purgedNotes = `delete from notes where address >= $1 and address < $2 and address in
		(select address from notes where address >= $1 and address < $2 limit $3)` + stillDeleted
	purgedSegments = `delete from segments where address >= $1 and address < $2 and (address, last_position) in
		(select address, last_position from segments where address >= $1 and address < $2 limit $3)` + stillDeleted
	purgedMarks = `delete from marks where identity >= $1 and identity < $2 and (identity, address) in
		(select identity, address from marks where identity >= $1 and identity < $2 limit $3)` + stillDeleted
	purgedPools = `delete from pools where address >= $1 and address < $2 and address in
		(select address from pools where address >= $1 and address < $2 limit $3)` + stillDeleted
	purgedRetries = `delete from retries where address >= $1 and address < $2 and (address, position) in
		(select address, position from retries where address >= $1 and address < $2 limit $3)` + stillDeleted

	purgedListings = `delete from listings where (address, last_position) in
		(select address, last_position from listings where address >= $1 and address < $2 limit $3)` + stillDeleted
	purgedCopies = `delete from message_copies where ` + someCopies + `address >= $1 and address < $2 limit $3)` + stillDeleted
	// purgedSentCopies takes the range of addresses that have no workspace of their own.
	purgedSentCopies = `delete from message_copies where ` + someCopies + `workspace = $4 and address >= $1 and address < $2 limit $3)` + stillDeleted
	setPurged        = `update workspaces set purged = 1 where name = $1 and deleted_at <= $2`
)

// rowRange is a range of strings that includes from and excludes below.
type rowRange struct{ from, below string }

// rangesOf returns the ranges of a workspace's durable addresses. No segment begins or ends with
// a colon, so the ranges of two workspaces never overlap.
func rangesOf(workspace string) []rowRange {
	var all []rowRange
	for _, prefix := range []string{"ag", "ta", "tb", "tu"} {
		from := prefix + "::" + workspace + "::"
		if below, ok := prefixEnd(from); ok {
			all = append(all, rowRange{from, below})
		}
	}
	event := "event::" + workspace
	return append(all, rowRange{event, event + "\x01"}) // no name has a control character
}

// PurgeWorkspaces implements [store.Workspaces].
func (t *Tables) PurgeWorkspaces(ctx context.Context) (int64, error) {
	names, err := t.texts(ctx, "list deleted workspaces", selectUnpurged)
	if err != nil {
		return 0, err
	}
	var total int64
	for _, name := range names {
		n, err := t.purge(ctx, name)
		total += n
		if err != nil {
			return total, err
		}
	}
	return total, nil
}

// purge deletes the remaining rows of a deleted workspace. It marks the workspace as purged
// only if the cooldown had ended before it began.
func (t *Tables) purge(ctx context.Context, name string) (total int64, err error) {
	cooledDown := t.o.Now().Add(-store.WorkspaceCooldown).UnixMilli()
	for _, r := range rangesOf(name) {
		for _, query := range []string{purgedPositions, purgedNotes, purgedSegments, purgedMarks, purgedPools, purgedRetries, purgedListings, purgedCopies} {
			n, err := t.purgeRange(ctx, query, r, name)
			total += n
			if err != nil {
				return total, err
			}
		}
	}
	for _, r := range []rowRange{{"us::", "us:;"}, {"route::", "route:;"}} { // users and forwarders skip its messages
		n, err := t.purgeRange(ctx, purgedSentCopies, r, name)
		total += n
		if err != nil {
			return total, err
		}
	}
	err = t.purgeDeadLetters(ctx, name)
	if err != nil {
		return total, err
	}
	n, err := t.purgeTasks(ctx, name)
	total += n
	if err != nil {
		return total, err
	}
	n, _, err = t.removeAllKV(ctx, "purge a workspace", purgeKVWorkspace, name)
	if total += n; err != nil {
		return total, err
	}
	err = t.write(ctx, "purge a workspace", setPurged, name, cooledDown)
	return total, err
}

func (t *Tables) purgeRange(ctx context.Context, query string, r rowRange, name string) (int64, error) {
	for total := int64(0); ; {
		removed, err := t.change(ctx, "purge a workspace", query, r.from, r.below, expireBatch, name)
		if err != nil {
			return total, err
		}
		total += removed
		if removed < expireBatch {
			return total, nil
		}
	}
}
