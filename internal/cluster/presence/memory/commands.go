package memory

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
)

// entry is the value of a key. Commands do not check its type.
type entry struct {
	text    string
	members map[string]string // a hash's values, a sorted set's scores, or a set's empty strings
	expires time.Time         // zero: never
}

// call runs a command in the forms that the driver and its scripts use. The caller holds s.mu.
func (s *Server) call(args []string) any {
	name, args := strings.ToUpper(args[0]), args[1:]
	switch name {
	case "PING":
		return "PONG"
	case "INFO":
		return "run_id:" + s.runID() + "\r\n"
	case "TIME":
		now := time.Now()
		return []any{strconv.FormatInt(now.Unix(), 10), strconv.Itoa(now.Nanosecond() / 1000)}
	case "PUBLISH":
		return s.publish(args[0], args[1])
	case "EVAL":
		return s.scripts.eval(args[0], args[1:])
	case "EVALSHA":
		return s.scripts.evalDigest(args[0], args[1:])
	case "DEL", "UNLINK":
		before := len(s.keys)
		for _, key := range args {
			delete(s.keys, key)
		}
		return int64(before - len(s.keys))
	case "EXISTS", "GET", "SET", "INCR", "PEXPIRE":
		return s.onKey(name, args[0], args[1:])
	}
	command, known := collectionCommands[name]
	if !known {
		return failure("ERR unknown command '" + name + "'")
	}
	e := cmp.Or(s.find(args[0]), &entry{})
	if e.members == nil {
		e.members = map[string]string{}
	}
	reply := command(e.members, args[1:])
	s.keys[args[0]] = e
	if len(e.members) == 0 {
		delete(s.keys, args[0])
	}
	return reply
}

// find returns the entry of a key, or nil if there is none or it has expired.
func (s *Server) find(key string) *entry {
	e := s.keys[key]
	if e != nil && !e.expires.IsZero() && time.Now().After(e.expires) {
		delete(s.keys, key)
		return nil
	}
	return e
}

func (s *Server) onKey(name, key string, args []string) any {
	after := func(ms string) time.Time { return time.Now().Add(time.Duration(number(ms)) * time.Millisecond) }
	e := s.find(key)
	switch {
	case name == "SET":
		e = &entry{text: args[0]}
		if len(args) == 3 { // PX and its milliseconds
			e.expires = after(args[2])
		}
		s.keys[key] = e
		return "OK"
	case name == "INCR":
		e = cmp.Or(e, &entry{})
		n := int64(number(e.text)) + 1
		e.text, s.keys[key] = strconv.FormatInt(n, 10), e
		return n
	case name == "GET" && e == nil:
		return nil
	case name == "GET":
		return e.text
	case name == "PEXPIRE" && e != nil:
		e.expires = after(args[0])
	}
	return oneIf(e != nil)
}

// collectionCommands are the commands on hashes, sets and sorted sets.
var collectionCommands = map[string]func(m map[string]string, args []string) any{
	"HGET":   get,
	"ZSCORE": get,
	"HDEL":   remove,
	"SREM":   remove,
	"ZREM":   remove,
	"HEXISTS": func(m map[string]string, args []string) any {
		return oneIf(get(m, args) != nil)
	},
	"HMGET": func(m map[string]string, args []string) any {
		values := make([]any, len(args))
		for i := range args {
			values[i] = get(m, args[i:])
		}
		return values
	},
	"HGETALL": func(m map[string]string, _ []string) any { return withValues(m, byName(m)) },
	"HSET":    put,
	"SADD":    func(m map[string]string, args []string) any { return put(m, []string{args[0], ""}) },
	"ZADD":    func(m map[string]string, args []string) any { return put(m, []string{args[1], args[0]}) },
	"SMEMBERS": func(m map[string]string, _ []string) any {
		return list(byName(m))
	},
	"SRANDMEMBER": func(m map[string]string, args []string) any {
		names := byName(m)
		switch {
		case len(args) > 0:
			return list(names[:min(len(names), int(number(args[0])))])
		case len(names) > 0:
			return names[0]
		}
		return nil
	},
	// The driver asks only for the whole range.
	"ZRANGE": func(m map[string]string, args []string) any {
		if len(args) == 3 { // WITHSCORES
			return withValues(m, byScore(m))
		}
		return list(byScore(m))
	},
	"ZRANGEBYSCORE": func(m map[string]string, args []string) any {
		return limited(args[2:], slices.DeleteFunc(byScore(m), func(name string) bool {
			return number(m[name]) < number(args[0]) || number(m[name]) > number(args[1])
		}))
	},
	"ZRANGEBYLEX": func(m map[string]string, args []string) any {
		return limited(args[2:], slices.DeleteFunc(byName(m), func(name string) bool {
			return beyond(name, args[0], -1) || beyond(name, args[1], 1)
		}))
	},
}

func get(m map[string]string, args []string) any {
	if value, found := m[args[0]]; found {
		return value
	}
	return nil
}

func put(m map[string]string, args []string) any {
	before := len(m)
	for pair := range slices.Chunk(args, 2) {
		m[pair[0]] = pair[1]
	}
	return int64(len(m) - before)
}

func remove(m map[string]string, args []string) any {
	before := len(m)
	for _, name := range args {
		delete(m, name)
	}
	return int64(before - len(m))
}

// beyond reports whether a name lies outside a lower (side -1) or upper (side 1) bound of ZRANGEBYLEX.
func beyond(name, bound string, side int) bool {
	if bound == "-" || bound == "+" {
		return false
	}
	order := strings.Compare(name, bound[1:])
	return order == side || order == 0 && bound[0] == '('
}

// limited applies the arguments "LIMIT offset count", if present.
func limited(limit, names []string) []any {
	if len(limit) == 3 {
		names = names[min(len(names), int(number(limit[1]))):]
		names = names[:min(len(names), int(number(limit[2])))]
	}
	return list(names)
}

func byName(m map[string]string) []string { return slices.Sorted(maps.Keys(m)) }

func byScore(m map[string]string) []string {
	names := byName(m)
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(number(m[a]), number(m[b])) })
	return names
}

func list(names []string) []any {
	values := make([]any, len(names))
	for i, name := range names {
		values[i] = name
	}
	return values
}

func withValues(m map[string]string, names []string) []any {
	values := make([]any, 0, 2*len(names))
	for _, name := range names {
		values = append(values, name, m[name])
	}
	return values
}

// number returns 0 for text that is not a number.
func number(text string) float64 {
	n, _ := strconv.ParseFloat(text, 64)
	return n
}

func oneIf(b bool) int64 {
	if b {
		return 1
	}
	return 0
}
