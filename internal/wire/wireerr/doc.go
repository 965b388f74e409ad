// Package wireerr is the table of the errors that clients see. For each code it states whether a
// retry may help, whether the session ends, who is at fault and what to do. The documentation page
// of the errors is generated from it.
//
// Every package that rejects a client's frame returns an [Error], which the session converts to an
// ErrorResponse. The package knows neither protocol messages nor sessions, and imports none of our
// packages.
//
// Internal details do not reach clients. An error that is not an *Error becomes ERR_INTERNAL with a
// fixed text (see [From]), causes stay out of the message, and texts are bounded and valid UTF-8.
package wireerr

//go:generate go test -run TestPage -update .
