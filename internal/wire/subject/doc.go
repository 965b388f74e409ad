// Package subject compiles and matches patterns: the filters of subscribers and the patterns
// of access rules.
//
// Three grammars compile to one form, a [Pattern]. It has literal and wildcard segments, an
// optional tail, and limits on the names that it matches. Matching is one pass from left to
// right, without allocation.
//
//   - [Segmented] is the grammar of filters. "*" matches one segment, a final "#" matches
//     zero or more, and the empty pattern matches everything. Segments may be empty.
//   - In [Subtree], "*" matches one segment, and a trailing ".*" one or more. Names with
//     an empty segment or more than 20 segments never match.
//   - [Strict] is like Subtree, but a trailing "*" also matches exactly one segment.
//
// A "*" in a matched name is literal text. All comparisons are byte for byte.
//
// The separator is "." for subjects ([Compile]), and "::" for addresses and identities
// ([CompileAddress]). A [Filter] combines several patterns, and [Classes] matches those of all
// readers of an address at once. Package address decides which names are valid addresses.
package subject
