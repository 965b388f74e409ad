package agent

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
)

// A shape describes a type of a newer release, and the type that an older release has in its place.
type shape struct {
	newer, older reflect.Type
	element      *shape  // of a pointer, map or list
	fields       []*part // of a struct
}

// A part is a field of the newer struct. The older one has it too, unless it is added.
type part struct {
	*shape
	name           string
	added, retired bool
}

// opaque decodes itself, and a newer release has given it a field.
type (
	opaque      struct{ N int }
	newerOpaque struct{ N, Added int }
)

func (o *opaque) UnmarshalJSON(data []byte) error {
	type plain opaque
	return json.Unmarshal(data, (*plain)(o))
}

// A model makes random types, values and changes. It applies each change to the older value, as a handler would, and to
// the newer one, which thereby becomes what the newer release must read afterwards.
type model struct {
	*rand.Rand
	serial  int
	retired []string
}

func (m *model) next() int {
	m.serial++
	return m.serial
}

func (m *model) shape(depth int, path string) *shape {
	around := func(element *shape, wrap func(reflect.Type) reflect.Type) *shape {
		return &shape{newer: wrap(element.newer), older: wrap(element.older), element: element}
	}
	switch kind := m.IntN(8); {
	case depth == 0 || kind == 0:
		return &shape{newer: reflect.TypeFor[int](), older: reflect.TypeFor[int]()}
	case kind == 1:
		return &shape{newer: reflect.TypeFor[newerOpaque](), older: reflect.TypeFor[opaque]()}
	case kind == 2:
		return around(m.structure(depth, path), reflect.PointerTo)
	case kind == 3:
		return around(m.shape(depth-1, path), func(t reflect.Type) reflect.Type { return reflect.MapOf(reflect.TypeFor[string](), t) })
	case kind <= 5:
		return around(m.structure(depth, path), reflect.SliceOf)
	}
	return m.structure(depth, path)
}

// structure returns a struct whose first field is a number in both releases. It tells the elements of a list apart.
func (m *model) structure(depth int, path string) *shape {
	s := &shape{}
	var newer, older []reflect.StructField
	for i := range 2 + m.IntN(3) {
		p := &part{name: fmt.Sprint("F", i), added: i > 0 && m.IntN(3) == 0}
		key := fmt.Sprint("key", i)
		p.shape = m.shape(min(i, 1)*(depth-1), join(path, key))
		option := []string{"", ",omitempty", ",omitzero"}[m.IntN(3)]
		newerKey := []string{key, fmt.Sprint("KEY", i)}[m.IntN(2)]
		newer = append(newer, reflect.StructField{Name: p.name, Type: p.newer, Tag: reflect.StructTag(fmt.Sprintf(`json:"%s%s"`, newerKey, option))})
		if !p.added {
			older = append(older, reflect.StructField{Name: p.name, Type: p.older, Tag: reflect.StructTag(fmt.Sprintf(`json:"%s%s"`, key, option))})
		} else if p.retired = m.IntN(5) == 0; p.retired {
			m.retired = append(m.retired, join(path, key))
		}
		s.fields = append(s.fields, p)
	}
	s.newer, s.older = reflect.StructOf(newer), reflect.StructOf(older)
	return s
}

// fill gives a value of either release random content. No two of its numbers are equal.
func (m *model) fill(v reflect.Value) {
	switch v.Kind() {
	case reflect.Int:
		v.SetInt(int64(m.next()))
	case reflect.Struct:
		for _, field := range v.Fields() {
			m.fill(field)
		}
	case reflect.Pointer:
		if m.IntN(5) > 0 {
			v.Set(m.value(v.Type().Elem()).Addr())
		}
	case reflect.Slice:
		for range m.IntN(4) {
			v.Set(reflect.Append(v, m.value(v.Type().Elem())))
		}
	default:
		v.Set(reflect.MakeMap(v.Type()))
		for range m.IntN(3) {
			v.SetMapIndex(reflect.ValueOf(fmt.Sprint(m.next())), m.value(v.Type().Elem()))
		}
	}
}

func (m *model) value(t reflect.Type) reflect.Value {
	v := reflect.New(t).Elem()
	m.fill(v)
	return v
}

// as returns what another type reads of a value.
func as(t reflect.Type, value any) reflect.Value {
	v := reflect.New(t)
	err := json.Unmarshal(assemble(value), v.Interface())
	if err != nil {
		panic(err)
	}
	return v.Elem()
}

// change changes a value if active is set. In any case it removes from newer what is not promised to stay.
func (m *model) change(s *shape, older, newer reflect.Value, active bool) {
	chance := func(n int) bool { return active && m.IntN(n) == 0 }
	switch kind := older.Kind(); {
	case kind == reflect.Int:
		if chance(3) {
			older.SetInt(int64(m.IntN(2) * m.next()))
			newer.Set(older)
		}
	case s.fields != nil:
		for _, p := range s.fields {
			if p.retired {
				newer.FieldByName(p.name).SetZero()
			} else if !p.added {
				m.change(p.shape, older.FieldByName(p.name), newer.FieldByName(p.name), active)
			}
		}
	case kind == reflect.Struct:
		newer.Set(as(s.newer, older.Interface()))
	case chance(8):
		older.SetZero()
		newer.SetZero()
	case kind == reflect.Pointer && !older.IsNil():
		m.change(s.element, older.Elem(), newer.Elem(), active)
	case kind == reflect.Pointer && chance(2):
		m.fill(older)
		newer.Set(as(s.newer, older.Interface()))
	case kind == reflect.Map:
		m.changeMap(s, older, newer, active)
	case kind == reflect.Slice:
		m.changeList(s, older, newer, active)
	}
}

func (m *model) changeMap(s *shape, older, newer reflect.Value, active bool) {
	keys := map[string]reflect.Value{}
	for _, key := range older.MapKeys() {
		keys[key.String()] = key
	}
	for _, name := range slices.Sorted(maps.Keys(keys)) {
		key := keys[name]
		var o, n reflect.Value // these delete the entry
		if !active || m.IntN(4) > 0 {
			o, n = as(s.element.older, older.MapIndex(key).Interface()), as(s.element.newer, newer.MapIndex(key).Interface())
			m.change(s.element, o, n, active)
		}
		older.SetMapIndex(key, o)
		newer.SetMapIndex(key, n)
	}
	if active && len(keys) > 0 && m.IntN(2) == 0 {
		key, added := reflect.ValueOf(fmt.Sprint(m.next())), m.value(s.element.older)
		older.SetMapIndex(key, added)
		newer.SetMapIndex(key, as(s.element.newer, added.Interface()))
	}
}

func (m *model) changeList(s *shape, older, newer reflect.Value, active bool) {
	var pairs [][2]reflect.Value
	addNew := func(o reflect.Value) { pairs = append(pairs, [2]reflect.Value{o, as(s.element.newer, o.Interface())}) }
	for i := range older.Len() {
		o, n := older.Index(i), newer.Index(i)
		switch fate := m.IntN(6); {
		case !active || fate > 1:
			m.change(s.element, o, n, false)
			pairs = append(pairs, [2]reflect.Value{o, n})
		case fate == 1: // a changed element is as good as new, and the others are removed
			o.Field(0).SetInt(int64(m.next()))
			addNew(o)
		}
	}
	if active && m.IntN(2) == 0 {
		addNew(m.value(s.element.older))
	}
	if active && m.IntN(2) == 0 {
		m.Shuffle(len(pairs), func(i, j int) { pairs[i], pairs[j] = pairs[j], pairs[i] })
	}
	older.SetZero()
	newer.SetZero()
	for _, pair := range pairs {
		older.Set(reflect.Append(older, pair[0]))
		newer.Set(reflect.Append(newer, pair[1]))
	}
}

func TestANewerTypeReadsWhatItWroteWithTheChangesOfAnOlderOne(t *testing.T) {
	const seeds = 150
	kept := 0
	for seed := range uint64(seeds) {
		m := &model{Rand: rand.New(rand.NewPCG(seed, 0))}
		s := m.shape(3, "")
		newer := m.value(s.newer)
		v := versions{stored: assemble(newer.Interface())}
		older := as(s.older, v.stored)
		v.before = assemble(older.Interface())
		m.change(s, older, newer, true)
		v.after = assemble(older.Interface())

		written := newMerger(m.retired).merge(s.older, "", v)
		if written == nil {
			written = v.after
		} else {
			kept++
		}
		// An empty map reads back as nil if its field is omitted, so both sides take the same trip.
		got, want := assemble(as(s.newer, as(s.newer, written).Interface()).Interface()), assemble(as(s.newer, newer.Interface()).Interface())
		if string(got) != string(want) {
			t.Fatalf("seed %d, %v, retired %v:\nstored %s\nafter  %s\ngot    %s\nwant   %s", seed, s.older, m.retired, v.stored, v.after, got, want)
		}
	}
	if kept < seeds/4 {
		t.Errorf("only %d of %d cases had a field to keep", kept, seeds)
	}
}

// The lists have few distinct values, so most elements equal others. The handler only removes some.
func TestARemovedElementNeverGivesItsFieldsToAnEqualOne(t *testing.T) {
	type newer struct{ Value, Serial int }
	type older struct{ Value int }
	r := rand.New(rand.NewPCG(1, 0))
	for range 300 {
		var all, remaining []newer
		for i := range 1 + r.IntN(7) {
			all = append(all, newer{r.IntN(3), i + 1})
			if r.IntN(4) > 0 {
				remaining = append(remaining, all[i])
			}
		}
		olderType := reflect.TypeFor[[]older]()
		v := versions{assemble(all), assemble(as(olderType, all).Interface()), assemble(as(olderType, remaining).Interface())}
		m := newMerger(nil)
		got := make([]newer, len(remaining))
		copy(got, parts[[]newer](m.merge(olderType, "", v)))
		for i, element := range got {
			if element != remaining[i] && (element.Serial != 0 || len(m.ambiguous) == 0) {
				t.Fatalf("of %v, the handler has left %v, but the state has %v; reported: %v", all, remaining, got, m.ambiguous)
			}
		}
	}
}
