package topology

import "slices"

// Pipeline consumes from topics and publishes to topics.
type Pipeline struct {
	ID                  string
	Consumes, Publishes []string
}

// FindCycles returns one cycle for each set of pipelines that feed each other. A cycle begins and
// ends with the same node, and writes topics as "topic:NAME". takes reports whether a consumer of
// one name receives what is published under another; nil compares the names.
func FindCycles(pipelines []Pipeline, takes func(consumed, published string) bool) [][]string {
	if takes == nil {
		takes = func(consumed, published string) bool { return consumed == published }
	}
	// next[i] are the pipelines that pipeline i feeds, and via holds the connecting topics.
	next := make([][]int, len(pipelines))
	via := map[[2]int]string{}
	for i, p := range pipelines {
		for j, q := range pipelines {
			for _, out := range p.Publishes {
				if slices.ContainsFunc(q.Consumes, func(in string) bool { return takes(in, out) }) {
					next[i] = append(next[i], j)
					via[[2]int{i, j}] = out
					break
				}
			}
		}
	}
	var cycles [][]string
	done := make([]bool, len(pipelines)) // part of a cycle that was found
	for start := range pipelines {
		if done[start] {
			continue
		}
		cycle := shortest(next, start)
		if cycle == nil {
			continue
		}
		var nodes []string
		for k, i := range cycle[:len(cycle)-1] {
			done[i] = true
			before := cycle[len(cycle)-2]
			if k > 0 {
				before = cycle[k-1]
			}
			nodes = append(nodes, "topic:"+via[[2]int{before, i}], pipelines[i].ID)
		}
		cycles = append(cycles, append(nodes, nodes[0]))
	}
	return cycles
}

// shortest returns the shortest cycle through start, or nil.
func shortest(next [][]int, start int) []int {
	from := map[int]int{}
	queue := []int{start}
	for len(queue) > 0 {
		i := queue[0]
		queue = queue[1:]
		for _, j := range next[i] {
			if j == start {
				cycle := []int{start}
				for k := i; k != start; k = from[k] {
					cycle = append(cycle, k)
				}
				cycle = append(cycle, start)
				slices.Reverse(cycle)
				return cycle
			}
			if _, seen := from[j]; !seen {
				from[j] = i
				queue = append(queue, j)
			}
		}
	}
	return nil
}
