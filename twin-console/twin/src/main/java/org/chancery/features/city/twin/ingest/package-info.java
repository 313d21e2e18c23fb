/**
 * The protocol between devices and the twin: MQTT, message authentication, sequence numbers and commands (ADR 0050;
 * docs/reference/device-protocol.md for device makers). Brokers queue publishes; one thread validates and commits them, and only then
 * acknowledges them.
 */
package org.chancery.features.city.twin.ingest;
