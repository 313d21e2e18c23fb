/**
 * The Raft groups that commit the ledger's leaves. Apache Ratis stays inside these packages.
 *
 * <p>Each package depends only on those before it: {@code storage}, {@code membership}, {@code transport},
 * {@code consensus}, {@code subjectkeys}, {@code voter}, {@code keys}, {@code cluster}, {@code group},
 * {@code keyadmin}, {@code backup}.
 */
package org.chancery.ledger.raft;
