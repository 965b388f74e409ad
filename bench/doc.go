// Bench measures the gateway against baselines, in one run on one machine.
//
//	go run -C bench .                     about a minute and a half: the most important figures
//	go run -C bench . -quick              about six minutes: every cell, with few samples
//	go run -C bench . -full               about 90 minutes: every cell, the previous release, enough samples for a p99
//	go run -C bench . -report report.md   the same, written to bench/report.md
//	go run -C bench . -cells python       only the calls from Python, against JetStream and DBOS
//	go run -C bench . -cells jetstream    only the comparison with NATS JetStream; -shrink 10 makes it smaller
//
// Two baselines are a bare gRPC relay, which only forwards the same messages, and the stream client
// alone between a producer and a consumer. The bound is their throughput in series on shared cores,
// 1/(1/relay + 1/raw). Absolute figures depend on the machine, so the targets are ratios.
//
// The third baseline is NATS JetStream. Both systems run the same workloads
// through their public Go SDKs, each round on empty storage.
//
// Everything has the same process layout: clients in this process, the relay or
// the gateway in a process of its own, the broker and the database in theirs.
// Servers are private: loopback, free ports, temporary directories. While it
// measures it checks that each message comes once, in order, and is receipted.
//
// The benchmark is a module of its own. Nothing imports it.
package main
