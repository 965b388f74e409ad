package permit

import "context"

type yieldKey struct{}

// WithYield returns a context for a request that holds a permit to use the store.
// The service calls yield while the request waits for a shared statement or for a read
// with a bound of its own, and resume before the request continues.
func WithYield(ctx context.Context, yield func() (resume func())) context.Context {
	return context.WithValue(ctx, yieldKey{}, yield)
}

// WithoutYield returns a context with which a request keeps its permit.
func WithoutYield(ctx context.Context) context.Context {
	return context.WithValue(ctx, yieldKey{}, nil)
}

// Yield releases the permit of a context from [WithYield], if it has one.
func Yield(ctx context.Context) (resume func()) {
	if release, ok := ctx.Value(yieldKey{}).(func() func()); ok {
		return release()
	}
	return func() {}
}
