package main

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// findings are what the output of a failed stage says.
type findings struct {
	// output is the part that concerns the failures.
	output   string
	failures []failure
}

type failure struct {
	name string
	// firstError may have several lines. It is empty if the output has none.
	firstError string
	// repeat is the command that runs this test alone.
	repeat []string
}

var (
	// packageResult ends the output of a package.
	packageResult = regexp.MustCompile(`^(ok  |FAIL|\?   )\t(\S+)`)
	failedGoTest  = regexp.MustCompile(`(?m)^( *)--- FAIL: (\S+) \(`)
	// unfinishedGoTest matches an entry of the list that follows a timeout.
	unfinishedGoTest = regexp.MustCompile(`(?m)^\t\t(Test\S*) \(\w+\)$`)
)

// readGoTest leaves out the packages that have passed. build are the flags that change what a test does.
func readGoTest(output string, build []string) findings {
	var found findings
	var pending strings.Builder // the lines since the last result
	for line := range strings.Lines(output) {
		result := packageResult.FindStringSubmatch(line)
		if result == nil || result[1] == "FAIL" {
			pending.WriteString(line)
		}
		if result == nil {
			continue
		}
		text := pending.String()
		pending.Reset()
		found.output += text // before a passed package, it may have the compiler's errors about a later one
		if result[1] != "FAIL" {
			continue
		}
		dir := "." + strings.TrimPrefix(result[2], module)
		target := dir
		if slices.Contains(build, "bench") {
			target = "." + strings.TrimPrefix(dir, "./bench")
		}
		repeat := slices.Concat([]string{goScript, "test"}, build, []string{"-vet=off", "-count=1"})
		tests := failedGoTests(text)
		if len(tests) == 0 { // the package did not compile, or has failed outside its tests
			found.failures = append(found.failures, failure{dir, packageError(output, text, result[2]), append(repeat, target)})
		}
		for _, test := range tests {
			pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(test), "/", "$/^") + "$"
			found.failures = append(found.failures, failure{dir + " " + test, firstGoError(text, dir, test), slices.Concat(repeat, []string{"-run", pattern, target})})
		}
	}
	found.output += pending.String()
	return found
}

// maxSubtests is the most failed subtests of one test that the runner lists. Beyond that it lists the test.
const maxSubtests = 3

// failedGoTests returns the innermost failed tests in the output of one package.
func failedGoTests(output string) []string {
	var tests []string
	subtests := map[string][]string{}
	for _, match := range failedGoTest.FindAllStringSubmatch(output, -1) {
		indent, name := match[1], match[2]
		if indent == "" {
			tests = append(tests, name)
			continue
		}
		test, _, isSubtest := strings.Cut(name, "/")
		if isSubtest {
			isParent := func(other string) bool { return strings.HasPrefix(name, other+"/") }
			subtests[test] = append(slices.DeleteFunc(subtests[test], isParent), name)
		}
	}
	var innermost []string
	for _, test := range tests {
		if n := len(subtests[test]); n == 0 || n > maxSubtests {
			innermost = append(innermost, test)
		} else {
			innermost = append(innermost, subtests[test]...)
		}
	}
	for _, match := range unfinishedGoTest.FindAllStringSubmatch(output, -1) {
		innermost = append(innermost, match[1])
	}
	return innermost
}

// failedPytest matches a line of pytest's short summary.
var failedPytest = regexp.MustCompile(`(?m)^(?:FAILED|ERROR) (\S+?\.py(?:::[^\s\[]+(?:\[.*?\])?)?)(?: - (.*))?$`)

// readPytest reads the output of a command of scripts/python.sh.
func readPytest(output, command string) findings {
	found := findings{output: output}
	for _, match := range failedPytest.FindAllStringSubmatch(output, -1) {
		found.failures = append(found.failures, failure{match[1], cmp.Or(match[2], collectionError(output, match[1])), []string{pythonScript, command, match[1]}})
	}
	return found
}

var (
	// failedNodeTest matches the file, the name and the error of a test in Node's list of failures.
	failedNodeTest = regexp.MustCompile(`(?m)^test at (.+):\d+:\d+\n✖ (.*?)(?: \([\d.]+ms\))?$((?:\n .*|\n$)*)`)
	sdkTestFile    = regexp.MustCompile(`web/sdk/(?:dist/)?test/([\w-]+)\.test\.[jt]s$`)
)

// readNodeTest keeps the list of failures with which Node ends its report.
func readNodeTest(output string) findings {
	found := findings{output: output}
	const heading = "✖ failing tests:"
	if start := strings.Index(output, heading); start >= 0 {
		found.output = output[start:]
	}
	for _, match := range failedNodeTest.FindAllStringSubmatch(found.output, -1) {
		file, repeat := filepath.Base(match[1]), []string{webScript}
		if own := sdkTestFile.FindStringSubmatch(match[1]); own != nil {
			file, repeat = own[1]+".test.ts", append(repeat, own[1])
		}
		message, _, _ := strings.Cut(match[3], "    at ")
		found.failures = append(found.failures, failure{file + ": " + match[2], message, repeat})
	}
	return found
}

var plainWord = regexp.MustCompile(`^[\w./=:,-]+$`)

// shellLine quotes the words of a command for a POSIX shell.
func shellLine(words []string) string {
	quoted := slices.Clone(words)
	for i, word := range words {
		if !plainWord.MatchString(word) {
			quoted[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(quoted, " ")
}
