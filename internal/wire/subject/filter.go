package subject

import "slices"

// Filter matches a subject if any of its patterns does. A nil Filter matches everything. It is
// immutable and safe for concurrent use.
type Filter struct {
	patterns []*Pattern // distinct, sorted by text
}

// NewFilter compiles [Segmented] patterns and drops duplicates. It returns nil if there are no
// patterns or one matches everything. The error is an [*Error].
func NewFilter(texts ...string) (*Filter, error) {
	if len(texts) == 0 {
		return nil, nil
	}
	texts = slices.Clone(texts)
	slices.Sort(texts)
	texts = slices.Compact(texts)
	f := &Filter{patterns: make([]*Pattern, 0, len(texts))}
	everything := false
	for _, text := range texts {
		p, err := Compile(Segmented, text)
		if err != nil {
			return nil, err
		}
		everything = everything || len(p.segments) == 0
		f.patterns = append(f.patterns, p)
	}
	if everything {
		return nil, nil
	}
	return f, nil
}

// Patterns returns the distinct patterns, or nil for a nil Filter. The caller must not modify them.
func (f *Filter) Patterns() []*Pattern {
	if f == nil {
		return nil
	}
	return f.patterns
}

// Match reports whether the filter matches a subject, which may be empty. It does not allocate.
func (f *Filter) Match(s []byte) bool {
	if f == nil {
		return true
	}
	for _, p := range f.patterns {
		if p.MatchBytes(s) {
			return true
		}
	}
	return false
}
