package wireerr

import (
	"fmt"
	"maps"
)

// fieldDetail names the part of a request that has caused an error.
const fieldDetail = "field"

// InvalidField returns the error for a member of a request's body, a parameter or a header.
func InvalidField(field, format string, args ...any) *Error {
	return New(InvalidArgument, "%.128s: %s", field, fmt.Sprintf(format, args...)).With(fieldDetail, field)
}

// WithField returns a copy of the error that names a field as its cause.
func (e *Error) WithField(field string) *Error {
	named := *e
	named.Details = maps.Clone(e.Details)
	return named.With(fieldDetail, field)
}

// Field returns the field that has caused the error, or "".
func (e *Error) Field() string { return e.Details[fieldDetail] }
