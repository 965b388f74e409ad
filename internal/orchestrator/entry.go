package orchestrator

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Limits of a registry entry. All parameters of a launch must fit into one frame.
const (
	maxParams     = 64
	maxParamName  = 128      // bytes
	maxParamValue = 4 << 10  // bytes
	maxParamBytes = 16 << 10 // bytes of all names and values
)

// ErrEntry is wrapped by the errors for an invalid registry entry or invalid overrides. Their
// texts may be shown to clients.
var ErrEntry = errors.New("invalid launch configuration")

func checkEntry(i *store.Implementation) error {
	if err := address.ValidSegment(i.Name); err != nil {
		return fmt.Errorf("%w: implementation: %w", ErrEntry, err)
	}
	if i.Workspace != "" {
		if err := address.ValidWorkspace(i.Workspace); err != nil {
			return fmt.Errorf("%w: workspace: %w", ErrEntry, err)
		}
	}
	if err := address.ValidSegment(i.Profile); err != nil {
		return fmt.Errorf("%w: profile: %w", ErrEntry, err)
	}
	if i.Hosted && len(i.Overridable) > 0 {
		return fmt.Errorf("%w: a hosted implementation has no overridable launch parameters, because one launch serves all tasks of an agent", ErrEntry)
	}
	if len(i.Overridable) > maxParams {
		return fmt.Errorf("%w: %d launch parameters are overridable; the limit is %d", ErrEntry, len(i.Overridable), maxParams)
	}
	for _, name := range i.Overridable {
		if err := checkParamName(name); err != nil {
			return err
		}
	}
	return checkParams(i.Params)
}

func checkParams(params map[string]string) error {
	if len(params) > maxParams {
		return fmt.Errorf("%w: %d launch parameters; the limit is %d", ErrEntry, len(params), maxParams)
	}
	size := 0
	for name, value := range params {
		if err := checkParamName(name); err != nil {
			return err
		}
		if len(value) > maxParamValue || !utf8.ValidString(value) || strings.ContainsRune(value, 0) {
			return fmt.Errorf("%w: launch parameter %q needs a value of at most %d bytes of UTF-8", ErrEntry, name, maxParamValue)
		}
		size += len(name) + len(value)
	}
	if size > maxParamBytes {
		return fmt.Errorf("%w: the launch parameters have %d bytes; the limit is %d", ErrEntry, size, maxParamBytes)
	}
	return nil
}

func checkParamName(name string) error {
	switch {
	case name == "" || len(name) > maxParamName || !utf8.ValidString(name) || strings.ContainsFunc(name, func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsPrint(r) }):
		return fmt.Errorf("%w: the name of a launch parameter needs 1 to %d bytes of printable text without white space", ErrEntry, maxParamName)
	case strings.EqualFold(name, dispatch.TokenParam):
		return fmt.Errorf("%w: launch parameter %s is reserved for the worker's credential", ErrEntry, dispatch.TokenParam)
	}
	return nil
}

// CheckOverrides checks that a launch may set these parameters. An error wraps [ErrEntry].
func CheckOverrides(i *store.Implementation, overrides map[string]string) error {
	if err := checkParams(overrides); err != nil {
		return err
	}
	for name := range overrides {
		if !slices.Contains(i.Overridable, name) {
			return fmt.Errorf("%w: launch parameter %q of implementation %q is not overridable", ErrEntry, name, i.Name)
		}
	}
	return nil
}

const hidden = "(hidden)"

// secretWords mark a launch parameter as secret if its name contains one.
var secretWords = []string{"token", "secret", "password", "passwd", "credential", "apikey", "api_key", "api-key", "private_key", "private-key"}

// RedactParams returns a copy of launch parameters for display. It hides the values whose names
// suggest a secret.
func RedactParams(params map[string]string) map[string]string {
	if len(params) == 0 {
		return nil
	}
	redacted := make(map[string]string, len(params))
	for name, value := range params {
		lower := strings.ToLower(name)
		if slices.ContainsFunc(secretWords, func(w string) bool { return strings.Contains(lower, w) }) {
			value = hidden
		}
		redacted[name] = value
	}
	return redacted
}
