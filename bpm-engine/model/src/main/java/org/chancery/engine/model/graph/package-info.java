/**
 * The graph of a BPMN file: its scopes, nodes and sequence flows. It accepts invalid models, so that rules can report
 * their errors. It is a view of the DOM and therefore not thread-safe. The conformance checker has its own model.
 */
package org.chancery.engine.model.graph;
