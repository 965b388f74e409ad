package agent

import (
	"bytes"
	"encoding/json"
)

// The directions in which embed searches.
const forward, backward = 1, -1

// originsOf maps the positions in a handler's list to those that the same elements had before the handler. It leaves
// out the elements that are new or changed.
//
// It distinguishes equal elements by their order and their neighbours. If the handler has removed some of them, that may
// leave several candidates for an element. The element then has an origin only if those are interchangeable, and
// otherwise certain is false.
func originsOf(before, after []json.RawMessage, interchangeable func(i, j int) bool) (origins map[int]int, certain bool) {
	was, is := positionsOf(before), positionsOf(after)
	gained := func(element json.RawMessage) int { return len(is[string(element)]) - len(was[string(element)]) }
	notGained := func(element json.RawMessage) bool { return gained(element) <= 0 }
	notLost := func(element json.RawMessage) bool { return gained(element) >= 0 }
	movedTo := embed(before, after, notLost, forward)
	earliest, latest := embed(after, before, notGained, forward), embed(after, before, notGained, backward)

	origins, certain = map[int]int{}, true
	for element, former := range was {
		present := is[element]
		if len(present) >= len(former) {
			for n, origin := range former {
				at, keptOrder := movedTo[origin]
				if !keptOrder {
					at = present[n]
				}
				origins[at] = origin
			}
			continue
		}
		run := map[int]int{} // it is the same for two of the former positions if all from one to the other are interchangeable
		for n, origin := range former[1:] {
			run[origin] = run[former[n]]
			if !interchangeable(former[n], origin) {
				run[origin]++
			}
		}
		for _, at := range present {
			first, last := former[0], former[len(former)-1]
			if earliest != nil {
				first, last = earliest[at], latest[at]
			}
			if run[first] == run[last] {
				origins[at] = first
			} else {
				certain = false
			}
		}
	}
	return origins, certain
}

// changedOrigins is originsOf for the elements that have changed, and whose id is unique in both lists. unchanged is the
// result of originsOf. lost has the former positions of the elements that may have changed too, but have no such id.
func changedOrigins(before, after []json.RawMessage, unchanged map[int]int) (origins map[int]int, lost []int) {
	if len(unchanged) == len(before) || len(unchanged) == len(after) {
		return nil, nil // the handler has only added elements, or only removed some
	}
	kept := make([]bool, len(before))
	for _, origin := range unchanged {
		kept[origin] = true
	}
	ids := idsOf(before)
	was, is := positionsOf(ids), positionsOf(idsOf(after))
	origins = map[int]int{}
	for origin, id := range ids {
		switch present := is[string(id)]; {
		case kept[origin], id != nil && len(present) == 0:
		case id != nil && len(present) == 1 && len(was[string(id)]) == 1:
			origins[present[0]] = origin
		default:
			lost = append(lost, origin)
		}
	}
	return origins, lost
}

// idsOf returns each element's member "id", in any case. It is nil if that is missing, null or an empty string.
func idsOf(list []json.RawMessage) []json.RawMessage {
	ids := make([]json.RawMessage, len(list))
	for i, element := range list {
		id := parts[struct{ ID json.RawMessage }](element).ID
		if string(id) != "null" && string(id) != `""` {
			ids[i] = id
		}
	}
	return ids
}

func positionsOf(list []json.RawMessage) map[string][]int {
	positions := map[string][]int{}
	for i, element := range list {
		positions[string(element)] = append(positions[string(element)], i)
	}
	return positions
}

// embed finds the selected elements of part in whole, in the same order, and each as soon as possible in the direction
// of the search. It maps their positions in part to those in whole, and returns nil if they are not all found.
func embed(part, whole []json.RawMessage, selected func(json.RawMessage) bool, direction int) map[int]int {
	found, i, j := map[int]int{}, 0, 0
	if direction == backward {
		i, j = len(part)-1, len(whole)-1
	}
	for 0 <= i && i < len(part) {
		switch {
		case !selected(part[i]):
			i += direction
		case j < 0 || j == len(whole):
			return nil
		case bytes.Equal(part[i], whole[j]):
			found[i] = j
			i, j = i+direction, j+direction
		default:
			j += direction
		}
	}
	return found
}
