//go:build !linux

package postgres

func privateCopy(content []byte) (path string, remove func(), err error) { return tempCopy(content) }
