package redis

import (
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// directory is this gateway's cache of all leases (delivery rule C7).
//
// Scripts publish each change with a version that rises by one. The directory is complete up to the
// version applied if it has seen every change up to it. After a missed change, a scan reloads it
// page by page, while further changes arrive.
//
// Each heartbeat returns the current version. Once the directory has applied that version, it is
// known to be correct as of the time when the heartbeat was sent. Its answers are certain while
// that time is within [presence.MaxStaleness].
type directory struct {
	now func() time.Time

	mu          sync.RWMutex
	incarnation string
	names       map[string]entry // by name; wild has the wildcards, by prefix
	wild        map[string]entry
	alive       map[string]presence.Instance
	lastChange  map[string]uint64 // the version of each instance's last change
	asOf        time.Time         // all changes before this time are applied
	beatAt      time.Time         // when the heartbeat that set alive was sent

	synced  bool   // applied is valid
	applied uint64 // all changes up to this version are applied

	// The state of a running scan. Changes and pages arrive in any order, so a freed name leaves a
	// tombstone that keeps an older page from restoring it. generation marks the entries that the
	// scan has seen, and broken is set if a change may be missing.
	scanning    bool
	generation  uint32
	tombstones  map[string]uint64
	first, last uint64 // the versions of the changes received; 0 if none
	broken      bool

	// pendingBeats are the heartbeats whose version is not applied yet. At maxPendingBeats, a new
	// one replaces the last, which can only make asOf older. The first shows how long the directory
	// has been behind.
	pendingBeats []beatVersion
}

type entry struct {
	session, boot string
	epoch         uint64
	version       uint64
	generation    uint32
	active        bool
}

type beatVersion struct {
	version uint64
	at      time.Time
}

const maxPendingBeats = 16

func newDirectory(now func() time.Time) *directory {
	d := &directory{now: now, alive: map[string]presence.Instance{}}
	d.reset("")
	return d
}

// reset clears the directory for a new incarnation. The caller holds d.mu, unless d is new.
func (d *directory) reset(incarnation string) {
	d.incarnation = incarnation
	d.names, d.wild = map[string]entry{}, map[string]entry{}
	d.lastChange = map[string]uint64{}
	d.asOf = time.Time{}
	d.synced, d.applied = false, 0
	d.scanning, d.tombstones = false, nil
	d.pendingBeats = nil
}

// setIncarnation resets the directory if it belongs to another incarnation.
func (d *directory) setIncarnation(incarnation string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.incarnation != incarnation {
		d.reset(incarnation)
	}
}

// beat applies the response to a heartbeat that was sent at the given time: the live gateways and
// the version. It returns the gateways that have died since the last one. It returns none during
// the grace period of a new incarnation, because the others may not have registered yet.
func (d *directory) beat(incarnation string, version uint64, peers []presence.Instance, at time.Time, grace bool) (died []presence.Instance) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.incarnation != incarnation {
		d.reset(incarnation)
	}
	before := d.alive
	d.alive = make(map[string]presence.Instance, len(peers))
	for _, peer := range peers {
		d.alive[peer.ID] = peer
	}
	for boot, v := range d.lastChange {
		if v > version {
			d.alive[boot] = before[boot] // it made a change after this heartbeat
			continue
		}
		delete(d.lastChange, boot)
	}
	for boot, peer := range before {
		if _, ok := d.alive[boot]; ok {
			continue
		}
		if grace {
			d.alive[boot] = peer
		} else {
			died = append(died, peer)
		}
	}
	d.beatAt = at
	if len(d.pendingBeats) == maxPendingBeats {
		d.pendingBeats = d.pendingBeats[:maxPendingBeats-1]
	}
	d.pendingBeats = append(d.pendingBeats, beatVersion{version, at})
	d.advance()
	return died
}

// advance moves asOf to the last heartbeat whose version is applied.
func (d *directory) advance() {
	if !d.synced {
		return
	}
	for len(d.pendingBeats) > 0 && d.pendingBeats[0].version <= d.applied {
		d.asOf = d.pendingBeats[0].at
		d.pendingBeats = d.pendingBeats[1:]
	}
}

// unsync records that changes may be missed, until a scan that starts later has ended.
func (d *directory) unsync() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.synced = false
	d.broken = true
}

// behind reports whether the directory lacks a version that a heartbeat before the given time
// returned.
func (d *directory) behind(before time.Time) bool {
	d.mu.RLock()
	defer d.mu.RUnlock()
	return d.synced && len(d.pendingBeats) > 0 && d.pendingBeats[0].at.Before(before)
}

// apply applies a published change. It reports false if an earlier one is missing, so that a scan
// is needed.
func (d *directory) apply(incarnation string, version uint64, changes []change) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if incarnation != d.incarnation {
		return true // the next heartbeat decides which incarnation is current
	}
	if d.scanning {
		if d.first == 0 {
			d.first = version
		} else if version != d.last+1 {
			d.broken = true
		}
		d.last = version
	} else if d.synced && version <= d.applied {
		return true // the scan has covered it
	}
	for _, c := range lastOf(changes) {
		if c.session == "" {
			d.remove(c.name, version)
			continue
		}
		d.put(c, version, false)
		if _, ok := d.alive[c.boot]; !ok {
			d.alive[c.boot] = presence.Instance{ID: c.boot}
		}
		d.lastChange[c.boot] = version
	}
	if d.scanning || !d.synced {
		return true
	}
	if version != d.applied+1 {
		d.synced = false
		return false
	}
	d.applied = version
	d.advance()
	return true
}

// lastOf keeps only the last change of each name. The changes in one message share a version, so
// the directory could not order them.
func lastOf(changes []change) []change {
	if len(changes) < 2 {
		return changes
	}
	last := make(map[string]int, len(changes))
	for i, c := range changes {
		last[c.name] = i
	}
	kept := make([]change, 0, len(last))
	for i, c := range changes {
		if last[c.name] == i {
			kept = append(kept, c)
		}
	}
	return kept
}

func (d *directory) nameMap(name string) (map[string]entry, string) {
	if prefix, ok := presence.Wildcard(name); ok {
		return d.wild, prefix
	}
	return d.names, name
}

// put sets a name's holder, unless the directory has a later version. scanned marks the name as
// seen by the running scan. A change does not, because it may be older than the scan, with the
// name's release still on its way.
func (d *directory) put(c change, version uint64, scanned bool) {
	set, key := d.nameMap(c.name)
	old, ok := set[key]
	if scanned {
		old.generation = d.generation
	}
	switch {
	case d.tombstones[c.name] > version:
		return
	case ok && old.version > version:
		set[key] = old
		return
	}
	boot := c.boot
	if known, ok := d.alive[boot]; ok {
		boot = known.ID // share one string between all entries
	}
	set[key] = entry{session: c.session, boot: boot, epoch: c.epoch, version: version, generation: old.generation, active: c.active}
}

func (d *directory) remove(name string, version uint64) {
	set, key := d.nameMap(name)
	if old, ok := set[key]; !ok || old.version <= version {
		delete(set, key)
	}
	if d.scanning {
		d.tombstones[name] = max(d.tombstones[name], version)
	}
}

// scanBegin starts a scan. It must precede the first page, and follow the confirmation of the
// subscription.
func (d *directory) scanBegin() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.scanning, d.tombstones = true, map[string]uint64{}
	d.generation++
	d.first, d.last, d.broken = 0, 0, false
}

// applyPage applies a page of a scan, which was read at version. It reports false if the scan was
// aborted.
func (d *directory) applyPage(incarnation string, version uint64, rows []change) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.scanning || d.incarnation != incarnation {
		return false
	}
	for _, c := range rows {
		d.put(c, version, true)
	}
	return true
}

// scanEnd ends a scan whose first page had the version began. It removes the older entries that the
// scan did not see. It reports false if changes are missing.
func (d *directory) scanEnd(incarnation string, began uint64) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.scanning || d.incarnation != incarnation {
		return false
	}
	d.scanning, d.tombstones = false, nil
	if d.broken || d.first > began+1 {
		d.synced = false
		return false
	}
	for _, set := range []map[string]entry{d.names, d.wild} {
		for key, e := range set {
			if e.generation != d.generation && e.version <= began {
				delete(set, key)
			}
		}
	}
	d.synced, d.applied = true, max(began, d.last)
	d.advance()
	return true
}

// scanAbort ends a failed scan.
func (d *directory) scanAbort() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.scanning, d.tombstones, d.synced = false, nil, false
}

// lookup returns the holder of name on a live gateway. certain is as in [presence.Directory].
func (d *directory) lookup(name string) (e entry, held, certain bool) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	if d.asOf.IsZero() || presence.Elapsed(d.asOf, d.now()) > presence.MaxStaleness {
		return entry{}, false, false
	}
	if e, held = d.names[name]; held && d.isAlive(e) {
		return e, true, true
	}
	if prefix, ok := presence.Wildcard(name); ok {
		name = prefix
	}
	for prefix := range presence.Prefixes(name) {
		if e, held = d.wild[prefix]; held && d.isAlive(e) {
			return e, true, true
		}
	}
	return entry{}, false, true
}

func (d *directory) isAlive(e entry) bool {
	_, ok := d.alive[e.boot]
	return ok
}

// sessionsOf returns the sessions that the directory lists for an instance.
func (d *directory) sessionsOf(boot string) map[string]struct{} {
	d.mu.RLock()
	defer d.mu.RUnlock()
	sessions := map[string]struct{}{}
	for _, set := range []map[string]entry{d.names, d.wild} {
		for _, e := range set {
			if e.boot == boot {
				sessions[e.session] = struct{}{}
			}
		}
	}
	return sessions
}

func (d *directory) instances() (list []presence.Instance, certain bool) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	for _, peer := range d.alive {
		list = append(list, peer)
	}
	return list, !d.beatAt.IsZero() && presence.Elapsed(d.beatAt, d.now()) <= presence.MaxStaleness
}

// size returns the number of names.
func (d *directory) size() int {
	d.mu.RLock()
	defer d.mu.RUnlock()
	return len(d.names) + len(d.wild)
}
