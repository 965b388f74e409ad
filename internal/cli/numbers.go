package cli

import (
	"fmt"
	"reflect"
	"regexp"

	"github.com/alecthomas/kong"
)

var leadingZeros = regexp.MustCompile(`^([+-]?)0+([0-9]+)$`)

// numberMappers make the parser report a malformed integer as a [usageError]. Its own error
// names the Go type.
func numberMappers() (options []kong.Option) {
	defaults := kong.NewRegistry().RegisterDefaults()
	for _, zero := range []any{0, int32(0), int64(0), uint64(0)} {
		kind := reflect.TypeOf(zero)
		standard := defaults.ForType(kind)
		options = append(options, kong.TypeMapper(kind, kong.MapperFunc(func(ctx *kong.DecodeContext, target reflect.Value) error {
			name, token := ctx.Value.Name, ctx.Scan.Peek()
			// The parser would read 010 as octal.
			if m := leadingZeros.FindStringSubmatch(token.String()); m != nil && !token.IsEOL() {
				ctx.Scan.Pop()
				ctx.Scan.PushTyped(m[1]+m[2], token.Type)
			}
			if standard.Decode(ctx, target) == nil {
				return nil
			}
			if ctx.Value.Flag != nil {
				name = "--" + name
			}
			if token.IsEOL() {
				return usagef("%s: expected a whole number", name)
			}
			return usagef("%s: %q is not a whole number, or is out of range", name, fmt.Sprint(token.Value))
		})))
	}
	return options
}
