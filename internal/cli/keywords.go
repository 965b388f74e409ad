package cli

import (
	"reflect"

	"github.com/alecthomas/kong"

	"github.com/aether-gateway/gateway/internal/config"
)

// keywordsInAnyCase passes each flag and argument that has the tag enum or keyword through
// [config.Keyword]. The tag keyword is for values that the command or the gateway checks.
func keywordsInAnyCase(k *kong.Kong) error {
	return kong.Visit(k.Model, func(node kong.Visitable, next kong.Next) error {
		value, ok := node.(*kong.Value)
		if !ok || value.Enum == "" && !value.Tag.Has("keyword") {
			return next(nil)
		}
		decode := value.Mapper.Decode
		value.Mapper = kong.MapperFunc(func(ctx *kong.DecodeContext, target reflect.Value) error {
			if token := ctx.Scan.Peek(); token.IsValue() {
				ctx.Scan.Pop()
				ctx.Scan.PushTyped(config.Keyword(token.String()), token.Type)
			}
			return decode(ctx, target)
		})
		return next(nil)
	})
}
