package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

var (
	// goTestEntry matches a line that says whose output follows, or a message with its file, its line number and its text.
	goTestEntry = regexp.MustCompile(`(?m)^ *(?:(?:=== \w+|--- \w+:) +(\S+)|(\S+\.go):(\d+): )`)
	goCrash     = regexp.MustCompile(`(?m)^(?:panic|fatal error): .*`)
	unindented  = regexp.MustCompile(`\n\S`)
	logCall     = regexp.MustCompile(`\.Logf?\(`)
	pythonError = regexp.MustCompile(`(?m)^E .*`)
)

// firstGoError returns the first error of a test or its failed subtests, from the output of the package in dir.
func firstGoError(output, dir, test string) string {
	var firstLog string
	var isOwn bool
	for _, place := range goTestEntry.FindAllStringIndex(output, -1) {
		entry := goTestEntry.FindStringSubmatch(output[place[0]:place[1]])
		if name := entry[1]; name != "" {
			isOwn = name == test || strings.HasPrefix(name, test+"/") && strings.Contains(output, "--- FAIL: "+name+" (")
			continue
		}
		if !isOwn {
			continue
		}
		message := entry[0] + before(unindented, before(goTestEntry, output[place[1]:]))
		if !onlyLogs(filepath.Join(dir, entry[2]), entry[3]) {
			return message
		}
		firstLog = cmp.Or(firstLog, message)
	}
	return cmp.Or(goCrash.FindString(output), firstLog)
}

// before returns the text up to the first match after its start, or else all of it.
func before(pattern *regexp.Regexp, text string) string {
	for _, place := range pattern.FindAllStringIndex(text, 2) {
		if place[0] > 0 {
			return text[:place[0]]
		}
	}
	return text
}

// onlyLogs reports whether a line of a test calls Log or Logf, whose output looks like that of an error.
func onlyLogs(file, lineNumber string) bool {
	source, _ := os.ReadFile(file) // the message of another package's file counts as an error
	lines := strings.Split(string(source), "\n")
	n, _ := strconv.Atoi(lineNumber)
	return n >= 1 && n <= len(lines) && logCall.MatchString(lines[n-1])
}

// packageError explains the failure of a package without a failed test. The compiler's errors may be
// anywhere in the stage's output.
func packageError(stageOutput, packageOutput, importPath string) string {
	compilerError := regexp.MustCompile(`(?m)^# ` + regexp.QuoteMeta(importPath) + `(?:_test)?(?: .*)?\n(.*)`)
	if match := compilerError.FindStringSubmatch(stageOutput); match != nil {
		return match[1]
	}
	_, afterTests, _ := strings.Cut(packageOutput, "PASS\n")
	return cmp.Or(goCrash.FindString(packageOutput), afterTests, packageOutput)
}

// collectionError returns why pytest could not import a file, which its summary may leave out.
func collectionError(output, file string) string {
	_, report, _ := strings.Cut(output, " ERROR collecting "+file+" ")
	return strings.TrimPrefix(pythonError.FindString(report), "E")
}

// oneLine returns the beginning of a text, without line breaks.
func oneLine(text string) string {
	return fmt.Sprintf("%.240s", strings.Join(strings.Fields(text), " "))
}
