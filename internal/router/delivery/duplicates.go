package delivery

// Twin handles a duplicate, read at position, of this gateway's message seq (delivery rules
// P6, S3). If seq was delivered live, that delivery takes the position and Twin reports true,
// so the caller skips the duplicate. Otherwise Twin discards seq if it is held for a fence,
// and the caller delivers the duplicate in its place.
func (in *Inbox) Twin(seq uint64, position int64) (delivered bool) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	for i := range in.expected.len() {
		if e := *in.expected.at(i); e.seq == seq {
			in.place(e.id, position)
			in.expected.remove(i)
			return true
		}
	}
	for i := range in.held {
		if in.held[i].seq == seq {
			in.addAssigned(-len(in.held[i].envelope))
			in.held = append(in.held[:i], in.held[i+1:]...)
			break
		}
	}
	return false
}

// Again handles this gateway's message seq, which the log shows at position to be a duplicate.
// It delivers nothing. If seq was already delivered live, that delivery takes the position.
func (in *Inbox) Again(seq uint64, position int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.matchLive(seq, position)
}
