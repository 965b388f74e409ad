package taskevent

// index is a map of maps that keeps no empty inner map. The zero value is ready to use.
type index[K comparable, V any] map[string]map[K]V

func (x *index[K, V]) put(outer string, inner K, v V) {
	if *x == nil {
		*x = index[K, V]{}
	}
	if (*x)[outer] == nil {
		(*x)[outer] = map[K]V{}
	}
	(*x)[outer][inner] = v
}

func (x *index[K, V]) remove(outer string, inner K) {
	delete((*x)[outer], inner)
	if len((*x)[outer]) == 0 {
		delete(*x, outer)
	}
}
