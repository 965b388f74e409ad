apiVersion: v2
name: aether-gateway
description: A durable, authorised messaging gateway for AI agents. It uses your PostgreSQL, RabbitMQ and Redis.
type: application
version: 1.1.0
# The image has no shell, so the drain uses the sleep action of Kubernetes 1.30.
kubeVersion: ">=1.30.0-0"
