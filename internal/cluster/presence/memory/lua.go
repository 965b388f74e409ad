package memory

import (
	"crypto/sha1" //nolint:gosec // Redis names a script by this digest
	"fmt"
	"strconv"
	"strings"
	"sync"

	lua "github.com/yuin/gopher-lua"
)

// compiled maps a script's digest to its *lua.FunctionProto. All servers share it.
var compiled sync.Map

// interpreter runs scripts with the part of Redis's Lua library that the driver uses.
type interpreter struct{ state *lua.LState }

func newInterpreter(call func(args []string) any) *interpreter {
	l := lua.NewState(lua.Options{SkipOpenLibs: true, RegistryMaxSize: 1 << 20})
	for _, open := range []lua.LGFunction{lua.OpenBase, lua.OpenTable, lua.OpenString, lua.OpenMath} {
		l.Push(l.NewFunction(open))
		l.Call(0, 0)
	}
	command := func(protected bool) lua.LGFunction {
		return func(l *lua.LState) int {
			args := make([]string, l.GetTop())
			for i := range args {
				args[i] = l.CheckString(i + 1)
			}
			reply := call(args)
			if text, failed := reply.(failure); failed && !protected {
				l.RaiseError("%s", text)
			}
			l.Push(toLua(l, reply))
			return 1
		}
	}
	l.SetGlobal("redis", l.SetFuncs(l.NewTable(), map[string]lua.LGFunction{"call": command(false), "pcall": command(true)}))
	l.SetGlobal("cmsgpack", l.SetFuncs(l.NewTable(), map[string]lua.LGFunction{"pack": pack, "unpack": unpack}))
	l.SetGlobal("tonumber", l.NewFunction(toNumber))
	return &interpreter{l}
}

// eval implements EVAL. args holds the number of keys, the keys and the arguments.
func (in *interpreter) eval(source string, args []string) any {
	function, err := in.state.LoadString(source)
	if err != nil {
		return scriptFailure(err)
	}
	digest := fmt.Sprintf("%x", sha1.Sum([]byte(source))) //nolint:gosec // see the import
	compiled.Store(digest, function.Proto)
	return in.evalDigest(digest, args)
}

// evalDigest implements EVALSHA.
func (in *interpreter) evalDigest(digest string, args []string) any {
	found, _ := compiled.Load(digest)
	proto, ok := found.(*lua.FunctionProto)
	if !ok {
		return failure("NOSCRIPT No matching script")
	}
	l, keys := in.state, 1+int(number(args[0]))
	l.SetGlobal("KEYS", toLua(l, list(args[1:keys])))
	l.SetGlobal("ARGV", toLua(l, list(args[keys:])))
	l.Push(l.NewFunctionFromProto(proto))
	if err := l.PCall(0, 1, nil); err != nil {
		return scriptFailure(err)
	}
	defer l.Pop(1)
	return fromLua(l.Get(-1))
}

func scriptFailure(err error) failure {
	return failure("ERR " + strings.Join(strings.Fields(err.Error()), " "))
}

// toLua converts a reply as Redis does.
func toLua(l *lua.LState, reply any) lua.LValue {
	switch v := reply.(type) {
	case int64:
		return lua.LNumber(v)
	case string:
		return lua.LString(v)
	case failure:
		table := l.NewTable()
		table.RawSetString("err", lua.LString(v))
		return table
	case []any:
		table := l.CreateTable(len(v), 0)
		for _, item := range v {
			table.Append(toLua(l, item))
		}
		return table
	}
	return lua.LFalse
}

// fromLua converts a script's result as Redis does.
func fromLua(value lua.LValue) any {
	switch v := value.(type) {
	case lua.LNumber:
		return int64(v)
	case lua.LString:
		return string(v)
	case lua.LBool:
		if v {
			return int64(1)
		}
	case *lua.LTable:
		items := make([]any, v.Len())
		for i := range items {
			items[i] = fromLua(v.RawGetInt(i + 1))
		}
		return items
	}
	return nil
}

// toNumber replaces the library's tonumber, which rejects an exponent without a decimal point.
func toNumber(l *lua.LState) int {
	if n, err := strconv.ParseFloat(l.Get(1).String(), 64); err == nil {
		l.Push(lua.LNumber(n))
	} else {
		l.Push(lua.LNil)
	}
	return 1
}

// pack stands in for cmsgpack.pack. Only unpack reads the result, so it uses the Redis protocol.
// The scripts' records hold strings, integers, true and lists; true comes back as 1.
func pack(l *lua.LState) int {
	var fields []any
	l.CheckTable(1).ForEach(func(key, value lua.LValue) {
		if lua.LVAsBool(value) {
			fields = append(fields, key.String(), fromLua(value))
		}
	})
	l.Push(lua.LString(encode(nil, fields)))
	return 1
}

func unpack(l *lua.LState) int {
	value, _, _ := decode([]byte(l.CheckString(1)))
	fields, _ := value.([]any)
	record := l.CreateTable(0, len(fields)/2)
	for ; len(fields) >= 2; fields = fields[2:] {
		record.RawSet(toLua(l, fields[0]), toLua(l, fields[1]))
	}
	l.Push(record)
	return 1
}
