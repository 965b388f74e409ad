package cli

import (
	"fmt"
	"reflect"

	"github.com/alecthomas/kong"
)

// numberMappers make the parser report a malformed integer as a [usageError]. Its own error
// names the Go type.
func numberMappers() (options []kong.Option) {
	defaults := kong.NewRegistry().RegisterDefaults()
	for _, zero := range []any{0, int32(0), int64(0), uint64(0)} {
		kind := reflect.TypeOf(zero)
		standard := defaults.ForType(kind)
		options = append(options, kong.TypeMapper(kind, kong.MapperFunc(func(ctx *kong.DecodeContext, target reflect.Value) error {
			name, token := ctx.Value.Name, ctx.Scan.Peek()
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
