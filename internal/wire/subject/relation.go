package subject

// Covers reports whether p matches every name that q matches, so that a permission for p
// includes q. It is conservative: in doubt, it reports false.
func (p *Pattern) Covers(q *Pattern) bool {
	if !sameSeparator(p, q) || p.noEmpty && !q.noEmpty {
		return false
	}
	minDepth := q.minDepth()
	if p.tail == NoTail {
		if q.tail != NoTail || len(p.segments) != len(q.segments) {
			return false
		}
	} else if minDepth < p.minDepth() {
		return false
	}
	for i, s := range p.segments {
		// A literal cannot cover a wildcard or the tail of q.
		if s.Any {
			continue
		}
		if i >= len(q.segments) || q.segments[i].Any || q.segments[i].Text != s.Text {
			return false
		}
	}
	return true
}

// Overlaps reports whether some name matches both patterns.
func (p *Pattern) Overlaps(q *Pattern) bool {
	if !sameSeparator(p, q) {
		return false
	}
	depth := max(p.minDepth(), q.minDepth())
	if !p.TakesDepth(depth) || !q.TakesDepth(depth) {
		return false
	}
	for i := range min(len(p.segments), len(q.segments)) {
		a, b := p.segments[i], q.segments[i]
		if !a.Any && !b.Any && a.Text != b.Text {
			return false
		}
	}
	return !needsEmptySegment(p, q) && !needsEmptySegment(q, p)
}

// needsEmptySegment reports whether p has an empty literal, which q cannot match.
func needsEmptySegment(p, q *Pattern) bool {
	if !q.noEmpty {
		return false
	}
	for _, s := range p.segments {
		if !s.Any && s.Text == "" {
			return true
		}
	}
	return false
}

// sameSeparator reports whether both patterns are valid and have the same separator.
func sameSeparator(p, q *Pattern) bool {
	return p != nil && q != nil && p.grammar != 0 && q.grammar != 0 && p.separator == q.separator
}

// minDepth returns the smallest number of segments that the pattern matches.
func (p *Pattern) minDepth() int {
	n := len(p.segments)
	if p.tail == OneOrMore || n == 0 {
		n++ // the empty name also has one segment
	}
	return n
}
