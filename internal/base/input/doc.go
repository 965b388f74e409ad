// Package input reads files and values in the forms in which people save and
// type them: in UTF-8 or UTF-16 with a byte order mark, with Windows line ends,
// in quotes, or with ~ and variables in a path. It guesses no encoding.
//
// The program reads every text file through it, so that equivalent files give
// the same result. Message payloads are bytes and do not pass through it. The
// package knows no file format apart from PEM, and its errors repeat no content.
package input
