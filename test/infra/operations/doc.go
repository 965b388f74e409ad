// Package operations tests what an operator relies on, with the built gateway: lists and alerts
// under overload, the backup procedures of docs/operate/backup.md, and the files in deploy.
package operations
