package delivery

import "sort"

// maxAnnounced limits the announced redeliveries that have not arrived yet. Further ones
// arrive without the redelivered flag.
const maxAnnounced = 4096

// Expects reports whether this gateway's message seq was delivered live and has not been read
// from the log yet.
func (in *Inbox) Expects(seq uint64) bool {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	n := in.expected.len()
	i := sort.Search(n, func(i int) bool { return in.expected.at(i).seq >= seq })
	return i < n && in.expected.at(i).seq == seq && in.expected.at(i).id != 0
}

// Announce flags this gateway's upcoming message seq as a redelivery. It retries a message
// that was delivered live but never stored.
func (in *Inbox) Announce(seq uint64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	if in.announced == nil {
		in.announced = map[uint64]struct{}{}
	}
	if len(in.announced) < maxAnnounced {
		in.announced[seq] = struct{}{}
	}
}

// isAnnounced reports whether seq was announced as a redelivery. The caller removes the entry
// once the message is queued.
func (in *Inbox) isAnnounced(seq uint64) bool {
	_, announced := in.announced[seq]
	return announced
}
