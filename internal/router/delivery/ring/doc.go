// Package ring broadcasts the messages of one address. It keeps one ring buffer, with a cursor
// for each reader.
//
// The cost of publishing does not depend on the number of readers with unread messages. A
// reader that has read everything is parked in the list of its filter class, and only a
// message of that class wakes it. A message leaves the ring when every reader has passed it. A
// full ring evicts its oldest message. A reader that falls behind learns how many messages of
// its own filter it has missed.
//
// The package knows neither filters nor frames. The publisher says which classes match a message.
package ring
