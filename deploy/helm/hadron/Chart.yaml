apiVersion: v2
name: hadron
description: A cluster of the Hadron event-streaming broker, with its workers
type: application
version: 2.0.0-SNAPSHOT
appVersion: 2.0.0-SNAPSHOT
kubeVersion: ">=1.28.0-0"
